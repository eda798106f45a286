import type { z } from 'zod';
import { compareVersions } from '../../members/spec/versions.ts';
import type { EtcdSpec } from './resource.ts';

/** `spec.config`: etcd's own settings, by the names of its flags. Pure. */

type Settings = Record<string, unknown>;

/** What a value must look like, and how that is said. */
type Kind = readonly [RegExp, string];

const count: Kind = [/^\d+$/, 'must be a whole number'];
const duration: Kind = [/^(\d+(\.\d+)?(ms|s|m|h))+$/, 'must be a time, e.g. "30s" or "2h"'];
const either: Kind = [/^(true|false)$/, 'must be true or false'];
const oneOf = (...values: string[]): Kind => [
  new RegExp(`^(${values.join('|')})$`),
  `must be one of ${values.join(', ')}`,
];

/**
 * Those that are known, because etcd itself refuses to start with a value that it cannot read, and says nothing of a name
 * that it does not know.
 */
const known = new Map<string, Kind>(
  Object.entries({
    'quota-backend-bytes': count,
    'auto-compaction-mode': oneOf('periodic', 'revision'),
    'auto-compaction-retention': [/^(\d+|(\d+(ms|s|m|h))+)$/, 'must be a number, or a time, e.g. "12h"'],
    'snapshot-count': count,
    'max-snapshots': count,
    'max-wals': count,
    'heartbeat-interval': count,
    'election-timeout': count,
    'pre-vote': either,
    'max-txn-ops': count,
    'max-request-bytes': count,
    'backend-batch-interval': duration,
    'backend-batch-limit': count,
    'grpc-keepalive-min-time': duration,
    'grpc-keepalive-interval': duration,
    'grpc-keepalive-timeout': duration,
    'log-level': oneOf('debug', 'info', 'warn', 'error'),
    metrics: oneOf('basic', 'extensive'),
    'enable-pprof': either,
    'bcrypt-cost': count,
    'auth-token-ttl': count,
  }),
);

/** Those that Quorate makes itself: who a member is, where it listens, where its data is, and its certificates. */
const own =
  /^(name|data-dir|wal-dir|config-file|force-new-cluster|strict-reconfig-check|initial-|listen-|advertise-|discovery|proxy|cert-|key-|client-|trusted-|auto-tls|peer-)/;

/** By it, each member would begin a cluster of its own at each start. No flag of ours takes it back. */
const forcing = 'ETCD_FORCE_NEW_CLUSTER';

export const isForcing = ({ pod = {} }: Pick<EtcdSpec, 'pod'>): boolean =>
  [...(pod.env ?? []), ...(pod.etcdEnv ?? [])].some(
    ({ name, ...given }) => name === forcing && given['value'] !== 'false',
  );

const variableOf = (name: string): string => `ETCD_${name.toUpperCase().replaceAll('-', '_')}`;

export function checkSettings(settings: Settings, context: z.RefinementCtx): void {
  const problem = (name: string, message: string) =>
    context.addIssue({ code: 'custom', path: [name], message });
  for (const [name, value] of Object.entries(settings)) {
    const [pattern, message] = known.get(name) ?? [];
    if (own.test(name)) problem(name, 'Quorate sets this itself: remove it');
    else if (!pattern || !message)
      problem(name, `is no setting that Quorate knows: set ${variableOf(name)} in spec.pod.etcdEnv`);
    else if (!pattern.test(String(value))) problem(name, message);
  }
  // etcd refuses to start otherwise.
  const [heartbeat, election] = [
    Number(settings['heartbeat-interval'] ?? 100),
    Number(settings['election-timeout'] ?? 1000),
  ];
  if (election < 5 * heartbeat || election > 50_000)
    problem('election-timeout', 'must be at least five times heartbeat-interval, and at most 50000');
}

/** What does not go together with the rest of the spec, by the name of the setting. */
export function conflicts({ config = {}, version, pod = {} }: Pick<EtcdSpec, 'config' | 'version' | 'pod'>) {
  const variables = [...(pod.env ?? []), ...(pod.etcdEnv ?? [])].map(({ name }) => name);
  const found = Object.keys(config)
    .filter((name) => variables.includes(variableOf(name)))
    .map((name) => ({ name, message: 'is also among the variables of spec.pod: remove it there' }));
  const problem = (name: string, message: string) => found.push({ name, message });
  const [mode, retention] = ['auto-compaction-mode', 'auto-compaction-retention'];
  const isOld = compareVersions(version.replace(/^v/, ''), '3.3.0') < 0;
  const isNumber = /^\d+$/.test(String(config[retention] ?? 0));
  if (isOld && mode in config) problem(mode, 'there is none before etcd 3.3: remove it');
  else if (isOld && !isNumber) problem(retention, 'must be a number of hours before etcd 3.3');
  else if (config[mode] === 'revision' && !isNumber) problem(retention, 'must be a number of revisions');
  return found;
}

/**
 * Old revisions go after a day, unless the spec says anything of compaction: a database that keeps them all gets full. As a number of
 * hours, which every version reads.
 */
function defaultsFor({ config = {}, pod = {} }: Pick<EtcdSpec, 'config' | 'pod'>): Settings {
  const variables = [...(pod.env ?? []), ...(pod.etcdEnv ?? [])].map(({ name }) => name);
  const given = [...Object.keys(config).map(variableOf), ...variables];
  const isGiven = given.some((name) => name.startsWith(variableOf('auto-compaction-')));
  return isGiven ? {} : { 'auto-compaction-retention': 24 };
}

/** As variables: of a value that it cannot read in a flag, etcd says nothing in its last words but how it is called. */
export const settingVariables = (spec: Pick<EtcdSpec, 'config' | 'pod'>): { name: string; value: string }[] =>
  Object.entries({ ...defaultsFor(spec), ...spec.config })
    .map(([name, value]) => ({ name: variableOf(name), value: String(value) }))
    .sort((a, b) => (a.name < b.name ? -1 : 1));
