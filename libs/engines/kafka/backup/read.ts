import type * as Kafka from '@platformatic/kafka';
import { type Brokers, ends, offsetAt } from '../brokers.ts';
import type { Use } from '../client/connection.ts';
import { featuresOf } from '../client/queries.ts';
import { isRefusal } from '../client/refusals.ts';
import { topicResource } from '../client/topics.ts';
import { kafkaError } from '../errors.ts';
import { metadataVersion } from '../facts.ts';
import type { SavedPosition, SavedTopic } from './files.ts';
import { type Message, messagesIn } from './messages.ts';

/** Reads topics, messages and group positions, for backups and comparisons. */

const fetchBytes = 1 << 20;

/** How long an open transaction may block a partition. By default, Kafka aborts one after 15 minutes. */
const longestHoldMs = 20 * 60_000;

/** Kafka protocol constants. */
const [readCommitted, setForTopic] = [1, 1];

export interface ReadTopic {
  name: string;
  isCompacted: boolean;
  isDeleted?: true;
}

export type Topic = SavedTopic & ReadTopic & Record<'retentionMs' | 'retentionBytes', number | undefined>;

/** A group's committed offset. `read` is counted while the partition is backed up. */
export type Position = SavedPosition & { offset: bigint };

export async function versionOf(brokers: Brokers): Promise<string> {
  const { known } = await brokers.atAny(featuresOf);
  return `${metadataVersion} ${known.find(({ name }) => name === metadataVersion)?.maxVersion}`;
}

/** Fails while any partition has no leader. */
const readTopics: Use<Kafka.metadataV12.MetadataResponseTopic[]> = async (connection, kafka) =>
  (await kafka.metadataV12.api.async(connection, null, false, false)).topics;

export const topicsOf = (brokers: Brokers): Promise<Topic[]> =>
  brokers.atAny(async (connection, kafka) => {
    const ofUsers = (await readTopics(connection, kafka)).filter(({ isInternal }) => !isInternal);
    const asked = ofUsers.map(({ name }) => ({
      resourceType: topicResource,
      resourceName: name ?? '',
      configurationKeys: null,
    }));
    const { results } = await kafka.describeConfigsV4.api.async(connection, asked, false, false);
    return ofUsers.map(({ name, partitions }, place): Topic => {
      const { configs = [] } = results.find(({ resourceName }) => resourceName === name) ?? {};
      // Reassignment throttles refer to broker IDs of this cluster.
      const own = configs.filter(
        (each) => each.configSource === setForTopic && !each.name.endsWith('.throttled.replicas'),
      );
      const setting = (key: string): string => configs.find((each) => each.name === key)?.value ?? '';
      const limit = (key: string): number | undefined =>
        setting('cleanup.policy').includes('delete') && Number(setting(key)) >= 0
          ? Number(setting(key))
          : undefined;
      return {
        name: name ?? '',
        partitions: partitions.length,
        file: `topic-${place}.batches`,
        // A partition has extra replicas during reassignment.
        copies: Math.min(...partitions.map(({ replicaNodes }) => replicaNodes.length)),
        config: Object.fromEntries(own.map((each) => [each.name, each.value ?? ''])),
        isCompacted: setting('cleanup.policy').includes('compact'),
        retentionMs: limit('retention.ms'),
        retentionBytes: limit('retention.bytes'),
      };
    });
  });

const readPositions: Use<Position[]> = async (connection, kafka) => {
  const { groups } = await kafka.listGroupsV4.api.async(connection, [], []);
  // Share groups have no offsets.
  const asked = groups.flatMap(({ groupId, protocolType }) =>
    protocolType === 'share' ? [] : { groupId, memberEpoch: -1, topics: null },
  );
  const reported =
    asked.length === 0 ? [] : (await kafka.offsetFetchV8.api.async(connection, asked, false)).groups;
  return reported.flatMap(({ groupId: group, topics }) =>
    topics.flatMap(({ name: topic, partitions }) =>
      partitions.flatMap(({ partitionIndex: partition, committedOffset: offset, metadata = null }) =>
        offset < 0n ? [] : { group, topic, partition, offset, metadata, read: 0 },
      ),
    ),
  );
};

/** Each broker lists the groups that it coordinates. Retries after a coordinator change, which could hide a group. */
export async function positionsOf(brokers: Brokers): Promise<Position[]> {
  const epochs = async () => {
    const ofGroups = (await brokers.atAny(readTopics)).find(({ name }) => name === '__consumer_offsets');
    return (ofGroups?.partitions ?? []).reduce((sum, { leaderEpoch }) => sum + leaderEpoch, 0);
  };
  for (let attempts = 0; attempts < 20; attempts++) {
    const before = await epochs();
    const positions = await brokers.atEach(readPositions);
    if (before === (await epochs())) return positions.flat();
  }
  throw kafkaError('KAFKA_REFUSED', 'the group coordinators keep changing');
}

/** Returns `undefined` and excludes the topic from the backup if it has been deleted. */
export async function askAbout<Value>(
  brokers: Brokers,
  topic: ReadTopic,
  index: number,
  use: Use<Value>,
): Promise<Value | undefined> {
  const answer = await brokers.whileThere(topic.name, index, use);
  if (answer === undefined) topic.isDeleted = true;
  return answer;
}

/**
 * Reads a partition up to offset `last`, waiting for open transactions. A compacted partition is read to its current
 * end: compaction may have replaced an earlier value with a later one, and its key would be missing.
 */
export async function* messagesOf(
  brokers: Brokers,
  topic: ReadTopic,
  index: number,
  last: bigint,
  start?: bigint,
): AsyncGenerator<Message[]> {
  const { name, isCompacted } = topic;
  const first = offsetAt(name, index, ends.first);
  let [from, end] = [start ?? (await askAbout(brokers, topic, index, first)) ?? last, last];
  const fetch: Use<ReturnType<typeof messagesIn>> = async (connection, kafka) => {
    const partition = { partition: index, currentLeaderEpoch: -1, lastFetchedEpoch: -1 };
    // This protocol version uses the topic name as the ID.
    const asked = [
      { topicId: name, partitions: [{ ...partition, fetchOffset: from, partitionMaxBytes: fetchBytes }] },
    ];
    const limits = [1000, 1, fetchBytes, readCommitted] as const;
    try {
      const { responses } = await kafka.fetchV12.api.async(connection, ...limits, 0, -1, asked, [], '');
      const found = responses[0]?.partitions[0];
      if (!found) return { messages: [], next: from };
      if (isCompacted && found.lastStableOffset > end) end = found.lastStableOffset;
      return messagesIn(found, from, end);
    } catch (error) {
      // Retention has deleted these messages meanwhile.
      const next = isRefusal(error, 'OFFSET_OUT_OF_RANGE') ? await first(connection, kafka) : from;
      if (next <= from) throw error;
      return { messages: [], next };
    }
  };
  for (let untilMs = performance.now() + longestHoldMs; from < end;) {
    const found = await askAbout(brokers, topic, index, fetch);
    if (!found) return;
    yield found.messages;
    if (found.next > from) untilMs = performance.now() + longestHoldMs;
    if (performance.now() > untilMs)
      throw kafkaError(
        'KAFKA_REFUSED',
        `${name}-${index}: hanging transaction at offset ${from}: see kafka-transactions.sh`,
      );
    from = found.next;
  }
}
