import type { World } from '../../members/index.ts';
import { type MemberTls, memberTls, turnTls } from '../../members/tls/certificates.ts';
import { isKnown, onlyTls } from '../../members/tls/modes.ts';
import { settingsIn, withSetting } from './config.ts';
import type { MongodbSaid } from './facts.ts';
import { tlsFolder, tlsPair } from './pod/start.ts';
import type { MongodbSpec } from './resource.ts';

/**
 * How members come to speak TLS while they serve, and cease to. MongoDB has four modes of it, and members whose modes are neighbours
 * understand each other. So all are brought from one to the next: upwards with one restart in all, downwards with one for each.
 */
const modes = ['disabled', 'allowTLS', 'preferTLS', 'requireTLS'];

export const modeIn = (text: string): string => {
  const { net } = settingsIn(text) as { net?: { tls?: { mode: string } } };
  return net?.tls?.mode ?? 'disabled';
};

/** Whether a member that runs in one mode can be told to go on in the other. */
export const canTurn = (from: string, to: string): boolean =>
  from === to || (from !== 'disabled' && modes.indexOf(to) > modes.indexOf(from));

/** The world, whose members are made to speak TLS as far as they may by now. */
export function withTls(world: World<MongodbSpec, MongodbSaid>): World<MongodbSpec, MongodbSaid> {
  const { spec, template, pods } = world;
  const present = pods.map(({ config = '' }) => modes.indexOf(modeIn(config)));
  const turn = turnTls(world, spec.tls !== undefined, onlyTls, present);
  // Applications have to know before they are refused without it. A pod sees a changed Secret late.
  const isEarly = world.notes?.formed && present.length > 0 && !present.includes(onlyTls) && !isKnown(world);
  const mode = isEarly ? Math.min(turn.mode, onlyTls - 1) : turn.mode;
  const { files, trusts, fromMs, issuesFor } = turn;
  const { config } = template;
  if (mode === 0 || !config) return { ...world, template: { ...template, issuesFor } };
  const tls: MemberTls = memberTls.parse({ clients: { files, own: files, isChecked: false, trusts } });
  const settings = {
    mode: modes[mode],
    certificateKeyFile: tlsPair,
    CAFile: `${tlsFolder}/${files.authority}`,
    allowConnectionsWithoutCertificates: true,
  };
  const text = withSetting(config.text, 'net', { tls: settings });
  return {
    ...world,
    template: {
      ...template,
      issuesFor,
      tls: { ...tls, fromMs },
      config: { ...config, text },
      settings: { ...template.settings, 'spec.tls': tls },
    },
  };
}
