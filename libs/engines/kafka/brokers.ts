import { setTimeout as sleep } from 'node:timers/promises';
import type * as Kafka from '@platformatic/kafka';
import type { Access } from '../../reconciler/backup.ts';
import { asOurs, connectionFor, type Use } from './client/connection.ts';
import { isRefusal } from './client/refusals.ts';
import { ports, tlsPorts } from './pod/start.ts';

/** The brokers of a cluster, for the pods of backups. Those may restart, and partitions may move meanwhile: all is tried again. */

/** For so long, in milliseconds. */
const patienceMs = 300_000;
const pauseMs = 500;

/** How long one answer may take, in milliseconds. */
export const answerTimeoutMs = 30_000;

type Metadata = Kafka.metadataV12.MetadataResponse;

/** Finds the host of a broker. It throws where there is none at present. */
type Where = (metadata: Metadata) => string | Promise<string>;

export type Brokers = ReturnType<typeof openBrokers>;

export function openBrokers(kafka: typeof Kafka, hosts: string[], { tls, signal }: Access) {
  const open = new Map<string, Kafka.Connection>();
  let known: Metadata | undefined;
  let turn = 0;

  async function once<Value>(host: string, use: Use<Value>): Promise<Value> {
    const trusted = tls && {
      authority: tls.authority,
      name: host,
      pair: { cert: tls.certificate, key: tls.key },
    };
    const before = open.get(host);
    const connection = before ?? connectionFor(kafka, trusted, answerTimeoutMs + 5000);
    open.set(host, connection);
    try {
      if (!before) await connection.connect(host, (tls ? tlsPorts : ports).client);
      return await use(connection, kafka);
    } catch (error) {
      connection.socket?.destroy();
      open.delete(host);
      throw asOurs(host, error);
    }
  }

  /** Another one after each failure. Controllers may be among them. */
  const anyHost = () => hosts[turn % hosts.length] ?? '';

  const readMetadata: Use<Metadata> = (connection) =>
    kafka.metadataV12.api.async(connection, null, false, false).catch((error: unknown) => {
      // A partition without a leader is an error in an answer that is whole.
      if (error instanceof kafka.ResponseError && isRefusal(error, 'LEADER_NOT_AVAILABLE'))
        return error.response as Metadata;
      throw error;
    });

  async function patiently<Value>(run: (metadata: Metadata) => Promise<Value>): Promise<Value> {
    for (const untilMs = performance.now() + patienceMs; ; turn++) {
      signal.throwIfAborted();
      try {
        known ??= await once(anyHost(), readMetadata);
        return await run(known);
      } catch (error) {
        known = undefined;
        if (performance.now() > untilMs) throw error;
        await sleep(pauseMs, undefined, { signal });
      }
    }
  }

  const at = <Value>(where: Where, use: Use<Value>) =>
    patiently(async (metadata) => once(await where(metadata), use));

  function leaderOf({ brokers, topics }: Metadata, topic: string, index: number): string {
    const partition = topics
      .find(({ name }) => name === topic)
      ?.partitions.find((each) => each.partitionIndex === index);
    const leader = brokers.find(({ nodeId }) => nodeId === partition?.leaderId);
    if (!leader) throw new Error(`${topic}-${index} has no leader`);
    return leader.host;
  }

  return {
    atAny: <Value>(use: Use<Value>) => at(anyHost, use),
    atEach: <Value>(use: Use<Value>) =>
      patiently(({ brokers }) => Promise.all(brokers.map(({ host }) => once(host, use)))),
    atLeader: <Value>(topic: string, index: number, use: Use<Value>) =>
      at((metadata) => leaderOf(metadata, topic, index), use),
    /** The same; `undefined` where the topic has been deleted. Only for topics that all brokers have known of. */
    whileThere: <Value>(topic: string, index: number, use: Use<Value>) =>
      patiently(async (metadata) =>
        metadata.topics.some(({ name }) => name === topic)
          ? once(leaderOf(metadata, topic, index), use)
          : undefined,
      ),
    atCoordinator: <Value>(group: string, use: Use<Value>) =>
      at(async () => {
        const { coordinators } = await once(anyHost(), (connection) =>
          kafka.findCoordinatorV4.api.async(connection, 0, [group]),
        );
        return coordinators[0]?.host ?? '';
      }, use),
    close(): void {
      for (const connection of open.values()) connection.socket?.destroy();
    },
  };
}

/** What stands for these ends of a partition in place of a time. */
export const ends = { first: -2n, last: -1n };

/** The offset at that end of a partition. */
export const offsetAt =
  (name: string, partitionIndex: number, timestamp: bigint): Use<bigint> =>
  async (connection, kafka) => {
    const asked = [{ name, partitions: [{ partitionIndex, currentLeaderEpoch: -1, timestamp }] }];
    const { topics } = await kafka.listOffsetsV7.api.async(connection, -1, 0, asked);
    const offset = topics[0]?.partitions[0]?.offset;
    if (offset === undefined) throw new Error(`${name}-${partitionIndex} tells no offset`);
    return offset;
  };
