import type { World } from '../../members/index.ts';
import { turnTls } from '../../members/tls/certificates.ts';
import { modeInTime, onlyTls, tlsIn } from '../../members/tls/modes.ts';
import type { CassandraSaid } from './facts.ts';
import { tlsFolder, tlsPair } from './pod/start.ts';
import type { CassandraSpec } from './resource.ts';

/**
 * How members come to speak TLS while they serve, and cease to. They have four modes of it, and restart for each: without TLS; they hear
 * those that come with it, too; they come to the others with it themselves, and clients are told to; they hear nothing else.
 */
const modes = [
  {},
  { internode_encryption: 'none', optional: true },
  { internode_encryption: 'all', optional: true },
  { internode_encryption: 'all', optional: false },
];
const [hears, comes] = [1, 2];

const lineOf = (name: string, settings: object): string => `${name}: ${JSON.stringify(settings)}\n`;
const membersLine = (settings: object) => lineOf('server_encryption_options', settings);

/** In which of them a member is that has this configuration. */
export const modeIn = (text: string): number =>
  Math.max(
    0,
    modes.findIndex((mode) => text.includes(membersLine(mode).replace('}\n', ','))),
  );

/** From 5.0 on, whoever comes with TLS and is not heard comes again without. */
const comesAgain = (version: string): boolean => Number.parseInt(version, 10) >= 5;

/** Whether a member of this version and mode is heard by one in that other mode. */
export function isHeard(version: string, mode: number, by: number): boolean {
  const isPlain = mode < comes || (mode === comes && comesAgain(version));
  return (isPlain && by !== onlyTls) || (mode >= comes && by >= hears);
}

/** The world, whose members are made to speak TLS as far as they may by now. */
export function withTls(world: World<CassandraSpec, CassandraSaid>): World<CassandraSpec, CassandraSaid> {
  const { spec, template, pods } = world;
  const present = pods.map(({ config = '' }) => modeIn(config));
  const turn = turnTls(world, spec.tls !== undefined, onlyTls, present);
  const mode = modeInTime(world, turn.mode);
  const { files, issuesFor } = turn;
  const { config } = template;
  if (mode === 0 || !config) return { ...world, template: { ...template, issuesFor } };
  const isOnly = mode === onlyTls;
  // They read a renewed certificate without a restart, and an authority is renewed with its key.
  const tls = tlsIn(mode, { files, trusts: '' });
  const stores = {
    ssl_context_factory: { class_name: 'org.apache.cassandra.security.PEMBasedSslContextFactory' },
    keystore: tlsPair,
    truststore: `${tlsFolder}/${files.authority}`,
  };
  const text = [
    config.text,
    // All members have one certificate, and only they have one of this authority.
    membersLine({ ...modes[mode], require_client_auth: true, ...stores }),
    lineOf('client_encryption_options', { enabled: true, optional: !isOnly, ...stores }),
  ].join('');
  const settings = { ...template.settings, 'spec.tls': tls };
  return { ...world, template: { ...template, issuesFor, tls, config: { ...config, text }, settings } };
}
