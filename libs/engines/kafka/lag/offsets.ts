import type * as Kafka from '@platformatic/kafka';
import { mebibyte, withReadLimit } from '../../../sdk/internal/engine.ts';
import { ends as timestamps } from '../brokers.ts';
import type { Use } from '../client/connection.ts';
import { metadataOf } from '../client/metadata.ts';
import { nameOf, type Partition } from '../facts.ts';
import type { Commit, Offsets } from './gauges.ts';

/**
 * Reads the committed offsets of all consumer groups, and then the ends of their partitions. It asks one broker at a time, in small
 * requests, because parsing a large answer would hold up the reconciles of this process. A broker that fails is left out.
 */

/** Runs the call on a new connection to one broker. */
export type AtBroker = <Value>(use: Use<Value>) => Promise<Value>;

const limits = {
  groupsPerBroker: 2000,
  groupNameLength: 255,
  commits: 100_000,
  bytesPerBroker: 4 * mebibyte,
};

const perRequest = { groups: 20, partitions: 2000 };

const chunksOf = <Item>(items: Item[], size: number): Item[][] =>
  Array.from({ length: Math.ceil(items.length / size) }, (_, index) =>
    items.slice(index * size, (index + 1) * size),
  );

/** The library rejects an answer if one of its groups or partitions has an error. The others are still good. */
const despiteErrors = <Response>(kafka: typeof Kafka, asking: Promise<Response>): Promise<Response> =>
  asking.catch((error: unknown) => {
    if (error instanceof kafka.ResponseError) return error.response as Response;
    throw error;
  });

/** Adds the commits of the groups that this broker coordinates. Returns whether those are all. */
const readCommitsInto =
  (commits: Commit[]): Use<boolean> =>
  async (connection, kafka) => {
    const { groups: listed } = await kafka.listGroupsV4.api.async(connection, [], []);
    // Share groups have no offsets.
    const all = listed.filter(({ protocolType }) => protocolType !== 'share').map(({ groupId }) => groupId);
    const names = all
      .filter(({ length }) => length <= limits.groupNameLength)
      .slice(0, limits.groupsPerBroker);
    let isComplete = names.length === all.length;
    for (const some of chunksOf(names, perRequest.groups)) {
      const asked = some.map((groupId) => ({ groupId, memberEpoch: -1, topics: null }));
      const { groups } = await despiteErrors(kafka, kafka.offsetFetchV8.api.async(connection, asked, false));
      if (groups.some(({ errorCode }) => errorCode !== 0)) isComplete = false;
      for (const { groupId: group, topics } of groups)
        for (const { name: topic, partitions } of topics)
          for (const { partitionIndex: index, committedOffset: offset } of partitions) {
            if (commits.length >= limits.commits) return false;
            if (offset >= 0n) commits.push({ group, topic, index, offset });
          }
    }
    return isComplete;
  };

const readEndsInto =
  (ends: Offsets['ends'], led: Partition[]): Use<void> =>
  async (connection, kafka) => {
    for (const some of chunksOf(led, perRequest.partitions)) {
      const asked = [...Map.groupBy(some, ({ topic }) => topic)].map(([name, partitions]) => ({
        name,
        partitions: partitions.map(({ index }) => ({
          partitionIndex: index,
          currentLeaderEpoch: -1,
          timestamp: timestamps.last,
        })),
      }));
      const { topics } = await despiteErrors(kafka, kafka.listOffsetsV7.api.async(connection, -1, 0, asked));
      for (const { name, partitions } of topics)
        for (const { partitionIndex, errorCode, offset } of partitions)
          if (errorCode === 0) ends.set(`${name}-${partitionIndex}`, offset);
    }
  };

/** `brokers` is by node ID. */
export async function readOffsets(brokers: Map<number, AtBroker>): Promise<Offsets> {
  const commits: Commit[] = [];
  const ends: Offsets['ends'] = new Map();
  const complete: number[] = [];
  let answering: AtBroker | undefined;
  for (const [number, at] of brokers) {
    const reading = withReadLimit({ maxBytes: limits.bytesPerBroker }, () => at(readCommitsInto(commits)));
    const isComplete = await reading.catch(() => undefined);
    if (isComplete !== undefined) answering = at;
    if (isComplete) complete.push(number);
  }
  const metadata = await answering?.(metadataOf).catch(() => undefined);
  if (!metadata) return { commits, ends, isComplete: false };
  const consumed = new Set(commits.map(({ topic, index }) => `${topic}-${index}`));
  const partitions = metadata.partitions.filter((partition) => consumed.has(nameOf(partition)));
  for (const [leader = -1, led] of Map.groupBy(partitions, (partition) => partition.leader))
    await brokers
      .get(leader)?.(readEndsInto(ends, led))
      .catch(() => undefined);
  // A broker that is not live coordinates no group.
  return { commits, ends, isComplete: metadata.brokers.every(({ nodeId }) => complete.includes(nodeId)) };
}
