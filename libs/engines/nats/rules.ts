import { majorityOf } from '../../members/facts/serving.ts';
import { memberHost } from '../../members/names.ts';
import type { Rules } from '../../members/rules.ts';
import { script } from '../../members/scripts/load.ts';
import { claimFor, ownPaths } from '../../members/spec/fields.ts';
import type { Answer } from '../../reconciler/contract.ts';
import { versions } from '../versions.ts';
import { tie } from './replication.ts';
import { type NatsSpec, natsResource } from './resource.ts';

export const ports = { client: 4222, cluster: 6222, monitor: 8222 };

/** Who may change the group of servers. Clients need no name, and see streams alone. */
export const system = { user: 'system', pass: 'system' };

/** A server that votes on which streams there are, and where: NATS calls them the meta group. */
export interface Peer {
  id: string;
  name: string;
  /** When the leader heard it last, and 0 if never; absent while it answers each second, as all do. */
  silentSinceMs?: number;
}

/** What a member says of itself. */
export interface Said {
  /** It knows the leader, and has all that it should have of every stream. */
  isCurrent: boolean;
  /** What `/healthz` says if it is not current. */
  complaint?: string;
  /** Its streams have reached `max_file_store`, so it refuses messages. */
  isAtLimit?: true;
  /** It knows of a leader. */
  isLed: boolean;
  /** When its process began. */
  startedAtMs: number;
  /** How many vote, those that are gone included. */
  voters: number;
  /** All of them, where it leads: only the leader knows them. */
  peers?: Peer[];
}

/** The servers that a member looks for when it starts, by their numbers. */
type Start = number[];

const begin = script('libs/engines/nats/pod/start.sh');

const hasJetStream = { httpGet: { path: '/healthz?js-enabled-only=true', port: ports.monitor } };

export const natsRules: Rules<NatsSpec, Answer<Said>, Start> = {
  name: 'nats',
  resource: natsResource,
  versions: () => versions.nats,
  firstNumber: 1,
  mostMembers: 5,
  isLoaded: true,
  template: ({ version, image, members, storage, backup, pod = {}, paused, replaceAfter }) => ({
    replaceAfter,
    version,
    members,
    backup,
    pod,
    paused,
    ports,
    // The image without Alpine has no shell.
    imageOf: (tag) => `${image}:${tag}-alpine`,
    ...claimFor(storage),
    paths: ownPaths,
  }),
  process: ({ cluster, name, start }) => ({
    command: [
      ...['sh', '-c', begin, 'nats-server', '--name', name],
      ...['--addr', '0.0.0.0', '--port', String(ports.client)],
      ...['--http_port', String(ports.monitor), '--jetstream', '--store_dir', '/data'],
      ...['--cluster_name', cluster.name, '--cluster', `nats://0.0.0.0:${ports.cluster}`],
      ...['--routes', start.map((number) => `nats://${memberHost(cluster, number)}:${ports.cluster}`).join()],
    ],
    dataFolder: '/data',
    readinessProbe: { ...hasJetStream, periodSeconds: 1 },
    // However long it takes to read its streams.
    startupProbe: { ...hasJetStream, periodSeconds: 1, failureThreshold: 1_000_000 },
    // After a full disk it hangs, or stays without JetStream, also when there is room again.
    livenessProbe: { ...hasJetStream, periodSeconds: 10, timeoutSeconds: 5, failureThreshold: 12 },
  }),
  listed: (said) => (said.ok ? (said.value.peers ?? []).map(({ name }) => name) : []),
  serves: (said) => said.ok && said.value.isCurrent,
  whyNotServing: (said) => (said.ok ? said.value.complaint : undefined),
  needed: majorityOf,
  tie,
  role: (said) => (said.ok ? (said.value.peers ? 'leader' : 'follower') : undefined),
};
