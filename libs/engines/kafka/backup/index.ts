import { Readable } from 'node:stream';
import type * as Kafka from '@platformatic/kafka';
import type { BackupDriver, BackupFile } from '../../../reconciler/backup.ts';
import { type Brokers, ends, offsetAt, openBrokers } from '../brokers.ts';
import { loadKafka, type Use } from '../client/connection.ts';
import { featuresOf } from '../client/queries.ts';
import { isRefusal } from '../client/refusals.ts';
import { topicResource } from '../client/topics.ts';
import { replicationDefaults } from '../config.ts';
import { kafkaError } from '../errors.ts';
import { metadataVersion } from '../facts.ts';
import {
  formatFrame,
  groupsFile,
  type SavedPosition,
  type SavedTopic,
  savedPositions,
  savedTopics,
  topicsFile,
} from './files.ts';
import { batchOf, inBatches, type Message, messagesIn } from './messages.ts';
import { fill } from './restore.ts';

const fetchBytes = 1 << 20;

/** How long an open transaction may block a partition. By default, Kafka aborts one after 15 minutes. */
const longestHoldMs = 20 * 60_000;

/** Kafka protocol constants. */
const [readCommitted, setForTopic] = [1, 1];

type Topic = SavedTopic & { isCompacted: boolean; isDeleted?: true };

/** A group's committed offset. `read` is counted while the partition is backed up. */
type Position = SavedPosition & { offset: bigint };

/**
 * Backs up topics through the consumer API, with group positions. A restore rebuilds the internal topics from these.
 */
export const backupDriver: BackupDriver = {
  smallest: {
    members: 1,
    config: replicationDefaults(1),
    controllers: undefined,
    topics: undefined,
    externalAccess: undefined,
  },

  async copy(hosts, access) {
    const kafka = await loadKafka();
    const brokers = openBrokers(kafka, hosts, access);
    try {
      // Read before the end offsets, so that a restored group may see a message twice but never skips one.
      const positions = await positionsOf(brokers);
      const topics = await topicsOf(brokers);
      const { known } = await brokers.atAny(featuresOf);
      const level = known.find(({ name }) => name === metadataVersion)?.maxVersion;
      const files: BackupFile[] = [];
      for (const topic of topics) {
        const lasts: bigint[] = [];
        for (let index = 0; index < topic.partitions; index++)
          lasts.push((await askAbout(brokers, topic, index, offsetAt(topic.name, index, ends.last))) ?? 0n);
        const readers = positions.filter((each) => each.topic === topic.name);
        const content = () => framesOf(openBrokers(kafka, hosts, access), topic, lasts, readers);
        files.push({ ...part(topic.file, content), mayBeEmpty: true });
      }
      // The two JSON files describe what was backed up, so they are written last.
      const whole = () => topics.filter(({ isDeleted }) => !isDeleted);
      const isCopied = ({ topic, partition }: Position) =>
        whole().some(({ name, partitions }) => name === topic && partition < partitions);
      const asJson = (name: string, value: () => unknown) =>
        part(name, () => [Buffer.from(JSON.stringify(value()))]);
      return {
        version: `${metadataVersion} ${level}`,
        from: 'the partition leaders',
        parts: [
          ...files,
          asJson(topicsFile, () => savedTopics.parse(whole())),
          asJson(groupsFile, () => savedPositions.parse(positions.filter(isCopied))),
        ],
        // Messages are not counted, because retention also deletes them in a restored cluster.
        counts: async () => ({
          topics: whole().length,
          partitions: whole().reduce((sum, { partitions }) => sum + partitions, 0),
        }),
      };
    } finally {
      brokers.close();
    }
  },

  fill,
};

const part = (name: string, content: () => Iterable<Buffer> | AsyncIterable<Buffer>): BackupFile => ({
  name,
  open: () => Readable.from(content(), { objectMode: false }),
});

/** Fails while any partition has no leader. */
const readTopics: Use<Kafka.metadataV12.MetadataResponseTopic[]> = async (connection, kafka) =>
  (await kafka.metadataV12.api.async(connection, null, false, false)).topics;

const topicsOf = (brokers: Brokers): Promise<Topic[]> =>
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
      return {
        name: name ?? '',
        partitions: partitions.length,
        file: `topic-${place}.batches`,
        // A partition has extra replicas during reassignment.
        copies: Math.min(...partitions.map(({ replicaNodes }) => replicaNodes.length)),
        config: Object.fromEntries(own.map((each) => [each.name, each.value ?? ''])),
        isCompacted: configs.some(
          (each) => each.name === 'cleanup.policy' && each.value?.includes('compact'),
        ),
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
async function positionsOf(brokers: Brokers): Promise<Position[]> {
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
async function askAbout<Value>(
  brokers: Brokers,
  topic: Topic,
  index: number,
  use: Use<Value>,
): Promise<Value | undefined> {
  const answer = await brokers.whileThere(topic.name, index, use);
  if (answer === undefined) topic.isDeleted = true;
  return answer;
}

/** Streams a topic's file. `lasts` are the end offsets at the start of the backup. */
async function* framesOf(
  brokers: Brokers,
  topic: Topic,
  lasts: bigint[],
  readers: Position[],
): AsyncGenerator<Buffer> {
  const kafka = await loadKafka();
  try {
    for (const [partition, last] of lasts.entries())
      for await (const some of inBatches(messagesOf(brokers, topic, partition, last))) {
        for (const reader of readers.filter((each) => each.partition === partition))
          reader.read += some.filter(({ offset }) => offset < reader.offset).length;
        yield formatFrame({ partition, count: some.length, batch: batchOf(kafka, some) });
      }
  } finally {
    brokers.close();
  }
}

/**
 * Reads a partition up to offset `last`, waiting for open transactions. A compacted partition is read to its current
 * end: compaction may have replaced an earlier value with a later one, and its key would be missing.
 */
async function* messagesOf(
  brokers: Brokers,
  topic: Topic,
  index: number,
  last: bigint,
): AsyncGenerator<Message[]> {
  const { name, isCompacted } = topic;
  const first = offsetAt(name, index, ends.first);
  let [from, end] = [(await askAbout(brokers, topic, index, first)) ?? last, last];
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
  for (let untilMs = performance.now() + longestHoldMs; from < end; ) {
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
