import type { World } from '../../members/index.ts';
import { turnTls } from '../../members/tls/certificates.ts';
import { isKnown, modesOf, onlyTls, tlsIn } from '../../members/tls/modes.ts';
import type { PostgresSaid } from './facts.ts';
import { onlyTlsLine } from './pod/files.ts';
import type { PostgresSpec } from './resource.ts';

/**
 * How members come to speak TLS while they serve, and cease to. A pod gets its certificate when it is made, so all of them are made again
 * between the first two modes, one after another. To the others they are told to turn, and read a new certificate, while they run.
 */

/** In the settings of members to whom clients come with TLS, so that they are told of it. */
const clientsLine = '# clients come with TLS';

/** The world, whose members are made to speak TLS as far as they may by now. */
export function withTls(world: World<PostgresSpec, PostgresSaid>): World<PostgresSpec, PostgresSaid> {
  const { spec, template, notes } = world;
  const present = modesOf(world);
  const turn = turnTls(world, spec.tls !== undefined, onlyTls, present);
  // Where all members are away, they return as some that take every client.
  const [first = Math.min(turn.mode, onlyTls - 1)] = present;
  // In the first mode and in the last one, there are clients that members do not take.
  const isChoosy = turn.mode === 0 || turn.mode === onlyTls;
  const isWaiting = notes?.formed && isChoosy && !isKnown(world) && present.every((each) => each === first);
  const mode = isWaiting ? first : turn.mode;
  const { issuesFor } = turn;
  const { config } = template;
  if (mode === 0 || !config) return { ...world, template: { ...template, issuesFor } };
  const lines = [...(mode > 1 ? [clientsLine] : []), ...(mode === onlyTls ? [onlyTlsLine] : [])];
  return {
    ...world,
    template: {
      ...template,
      issuesFor,
      // They restart for no other certificate.
      tls: tlsIn(mode, { ...turn, trusts: '' }),
      config: { ...config, text: [config.text, ...lines.map((line) => `${line}\n`)].join('') },
      settings: { ...template.settings, 'spec.tls': turn.files },
    },
  };
}
