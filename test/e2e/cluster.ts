import {
  type Connect,
  connectEtcd,
  type EtcdClient,
  type EtcdMember,
} from '../../libs/engines/etcd/client/client.ts';
import { nameFromPeerUrls } from '../../libs/engines/etcd/names.ts';
import type { KubeObject } from '../../libs/kube/object.ts';
import { olderVersion } from '../support/etcd-versions.ts';
import { until } from '../support/wait.ts';
import { startWriter, type Writer } from '../support/writer.ts';
import { canaryEnvironment } from './canary.ts';
import { checkNumbers, describeCluster, isDeleting, namesOf, type PodStatus } from './look.ts';
import { conditionOf, etcdCluster, type Stage, statusOf } from './stage.ts';
import { isReady, type Watched } from './watched.ts';

/** A cluster under test, with a client that writes continuously. */
export interface TestCluster {
  readonly name: string;
  readonly writer: Writer;
  /** Its pods by name; the newest is the last. */
  pods(): KubeObject[];
  pod(name: string): KubeObject;
  /** The etcd member ids, by the name in the peer URL; sorted. */
  ids(): Promise<Record<string, string>>;
  /** The same from the local view of the first member that responds; needs no quorum. */
  remembered(): Promise<Record<string, string>>;
  roles(): Promise<{ leader: string; followers: [string, string, ...string[]] }>;
  /** Sends a signal to the member's own process. */
  signal(pod: string, signal: NodeJS.Signals): Promise<void>;
  /** Waits until etcd, Kubernetes and the status agree on this size, and nothing is left to do. */
  settled(size: number, limitMs?: number): Promise<void>;
  /** Waits until the condition is true with this reason and a matching message. */
  says(type: 'Blocked' | 'Degraded', reason: string, words: RegExp, limitMs?: number): Promise<void>;
  /** Waits until the cluster is settled and neither Blocked nor Degraded. */
  healed(size: number, limitMs?: number): Promise<void>;
  /** Waits for a condition; reports the cluster's state on timeout. */
  until(what: string, condition: () => unknown, limitMs?: number): Promise<void>;
  /** Fails if an acknowledged write is missing or a member number was reused. */
  verify(): Promise<void>;
  /** Stops the writer and verifies. */
  finish(): Promise<void>;
}

export interface TestClusterOptions {
  size?: number;
  claims?: boolean;
  /** The pause after each write. Use a longer one when many clusters run in parallel. */
  betweenWritesMs?: number;
  /** Defaults to plaintext. */
  connect?: Connect;
}

/** A stage and its watches. */
export interface Seen {
  stage: Stage;
  watched: Watched;
}

/** The writer stops when its owner ends, e.g. a test. */
export interface Owner {
  after(end: () => Promise<void>): void;
}

export const specOf = ({ size = 3, claims = false }: TestClusterOptions) => ({
  size,
  version: olderVersion,
  ...(claims && { storage: { keepAfterDelete: 0 } }),
  pod: {
    etcdEnv: canaryEnvironment,
    ...(claims && { persistentVolumeClaimSpec: { resources: { requests: { storage: '1Gi' } } } }),
  },
});

/** Applies a cluster (three members by default) and waits until it is settled. The writer starts at once. */
export async function createCluster(
  seen: Seen,
  owner: Owner,
  name: string,
  options: TestClusterOptions = {},
): Promise<TestCluster> {
  const cluster = adoptCluster(seen, owner, name, options);
  await seen.stage.apply(etcdCluster(name, specOf(options)));
  await cluster.settled(options.size ?? 3);
  return cluster;
}

/** Attaches to a cluster that may still be starting. The writer stops with the test. */
export function adoptCluster(
  { stage, watched }: Seen,
  owner: Owner,
  name: string,
  options: TestClusterOptions,
): TestCluster {
  const { claims = false, betweenWritesMs = 50, connect = connectEtcd } = options;
  const firstAnswer = firstAnswerBy(connect);
  const pods = () => watched.pods(name);
  const pod = (wanted: string) => {
    const found = pods().find(({ metadata }) => metadata.name === wanted);
    if (!found) throw new Error(`there is no pod ${wanted}: ${namesOf(pods())}`);
    return found;
  };
  const endpoints = () => pods().flatMap((each) => endpointOf(each) ?? []);
  const writer = startWriter({ endpoints, prefix: `${name}/`, betweenWritesMs, connect });
  owner.after(() => writer.stop());

  const settled = async (size: number, limitMs = 150_000) => {
    let obstacle: string | undefined = '';
    const condition = async () => {
      obstacle = await obstacleTo(watched, name, size, claims, connect);
      return obstacle === undefined;
    };
    try {
      await until(`${name} has ${size} members and rests`, condition, limitMs);
    } catch (error) {
      throw new Error(`${name} does not come to rest: ${obstacle}\n${describeCluster(watched, name)}`, {
        cause: error,
      });
    }
  };
  const untilTrue = async (what: string, condition: () => unknown, limitMs = 150_000) => {
    try {
      await until(what, condition, limitMs);
    } catch (error) {
      throw new Error(`${name}: ${what}: never\n${describeCluster(watched, name)}`, { cause: error });
    }
  };
  // The writer backs off after each failure, so the cluster may settle before the first write.
  const written = () => until(`${name} acknowledges a write`, () => writer.acknowledged() > 0);
  const verify = async () => {
    await written();
    await writer.verify(endpoints());
    checkNumbers(watched, name);
  };
  return {
    name,
    writer,
    pods,
    pod,
    ids: async () => idsOf(await firstAnswer(endpoints, membersOf)),
    remembered: async () => idsOf(await firstAnswer(endpoints, (client) => client.members())),
    async roles() {
      const leaderId = await firstAnswer(endpoints, leaderOf);
      const members = await firstAnswer(endpoints, membersOf);
      const names = members.map((member) => [member.id, nameFromPeerUrls(member.peerUrls)] as const).sort();
      const leader = names.find(([id]) => id === leaderId)?.[1];
      const [first, second, ...more] = names.flatMap(([, each]) => (each === leader ? [] : [each])).sort();
      if (leader === undefined || first === undefined || second === undefined)
        throw new Error(`${name} has no leader and two followers`);
      return { leader, followers: [first, second, ...more] };
    },
    async signal(wanted, signal) {
      // The pod status lags briefly behind a restart.
      const isSent = async () => (await stage.node.signal([pod(wanted)], signal)) > 0;
      await until(`${wanted} has a process to send ${signal}`, isSent);
    },
    settled,
    until: untilTrue,
    says: (type, reason, words, limitMs) =>
      untilTrue(
        `it is ${type} by ${reason}: ${words}`,
        () => {
          const condition = conditionOf(watched.resource(name), type);
          return condition?.status === 'True' && condition.reason === reason && words.test(condition.message);
        },
        limitMs,
      ),
    async healed(size, limitMs) {
      await settled(size, limitMs);
      const isFalse = (type: string) => conditionOf(watched.resource(name), type)?.status === 'False';
      await untilTrue('nothing is in its way', () => isFalse('Blocked') && isFalse('Degraded'));
    },
    verify,
    async finish() {
      await written();
      await writer.stop();
      await verify();
    },
  };
}

/** Why the cluster is not settled yet, or `undefined`. */
async function obstacleTo(
  watched: Watched,
  name: string,
  size: number,
  claims: boolean,
  connect: Connect,
): Promise<string | undefined> {
  const resource = watched.resource(name);
  if (!resource) return 'there is no resource';
  const pods = watched.pods(name);
  const podNames = namesOf(pods);
  if (pods.length !== size || !pods.every(isReady) || pods.some(isDeleting)) return `its pods: ${podNames}`;
  const found = namesOf(watched.claims(name));
  if (found !== (claims ? podNames : '') || watched.claims(name).some(isDeleting))
    return `its claims: ${found}`;
  const services = watched.services(name);
  if (namesOf(services) !== `${name} ${name}-client` || services.some(isDeleting)) {
    return `its services: ${namesOf(services)}`;
  }
  const status = statusOf(resource);
  const holds = (type: string) => conditionOf(resource, type)?.status === 'True';
  if (status.observedGeneration !== resource.metadata.generation) return 'its status is of an older spec';
  if (status.phase !== 'Running' || status.size !== size || status.readyMembers !== size) {
    return `its status: ${status.phase}, ${status.readyMembers} of ${status.size} ready`;
  }
  const odd = ['Scaling', 'Recovering', 'Blocked'].filter(holds);
  if (odd.length > 0 || !holds('Available'))
    return `its conditions: ${['not Available?', ...odd].join(', ')}`;
  try {
    for (const pod of pods) {
      const members = await ask(connect, endpointOf(pod) ?? '', membersOf);
      const listed = Object.keys(idsOf(members)).join(' ');
      if (listed !== podNames || members.some(isJoining)) return `its members, says etcd: ${listed}`;
    }
  } catch (error) {
    return String(error);
  }
  return undefined;
}

/** Queries a member and always closes the connection. */
async function ask<Answer>(
  connect: Connect,
  endpoint: string,
  question: (client: EtcdClient) => Promise<Answer>,
): Promise<Answer> {
  const client = connect(endpoint, { timeoutMs: 2000 });
  try {
    return await question(client);
  } finally {
    client.close();
  }
}

/** The first response of any member. On a busy machine, none may respond for a while. */
const firstAnswerBy =
  (connect: Connect) =>
  async <Answer>(
    endpoints: () => string[],
    question: (client: EtcdClient) => Promise<Answer>,
  ): Promise<Answer> => {
    let failure: unknown;
    const answer = async () => {
      try {
        return { value: await Promise.any(endpoints().map((endpoint) => ask(connect, endpoint, question))) };
      } catch (error) {
        failure = error;
        return undefined;
      }
    };
    try {
      return (await until('a member answers', answer, 150_000)).value;
    } catch (error) {
      throw failure ?? error;
    }
  };

/** A quorum read. */
async function membersOf(client: EtcdClient): Promise<EtcdMember[]> {
  await client.readLinearizable();
  return client.members();
}

/** The leader, according to a member that reaches a quorum. There may be none during an election. */
async function leaderOf(client: EtcdClient): Promise<string> {
  await client.readLinearizable();
  const { leaderId } = await client.status();
  if (leaderId === '0') throw new Error('it sees no leader');
  return leaderId;
}

const idsOf = (members: EtcdMember[]): Record<string, string> =>
  Object.fromEntries(members.map((member) => [nameFromPeerUrls(member.peerUrls), member.id] as const).sort());
const isJoining = (member: EtcdMember): boolean => member.isLearner || member.clientUrls.length === 0;

export const endpointOf = (pod: KubeObject): string | undefined => {
  const { podIP } = (pod['status'] ?? {}) as PodStatus;
  return podIP === undefined ? undefined : `${podIP}:2379`;
};
