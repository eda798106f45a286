import { Readable } from 'node:stream';
import type * as Kafka from '@platformatic/kafka';
import type { Copying, CopyPart } from '../../../reconciler/backup.ts';
import { type Brokers, ends, offsetAt, openBrokers } from '../brokers.ts';
import { loadKafka, type Use } from '../client/connection.ts';
import { featuresOf } from '../client/queries.ts';
import { isRefusal } from '../client/refusals.ts';
import { ofTopic } from '../client/topics.ts';
import { copiesFor } from '../config.ts';
import { kafkaError } from '../errors.ts';
import { metadataVersion } from '../facts.ts';
import {
  formatFrame,
  groupsFile,
  type KeptPosition,
  type KeptTopic,
  keptPositions,
  keptTopics,
  topicsFile,
} from './files.ts';
import { batchOf, inBatches, type Message, messagesIn } from './messages.ts';
import { fill } from './restore.ts';

/** So much is asked for at once, in bytes. */
const fetchBytes = 1 << 20;

/** So long a transaction may hold up a partition, in milliseconds. Kafka ends one after 15 minutes by default. */
const longestHoldMs = 20 * 60_000;

/** Numbers of Kafka's protocol. */
const [readCommitted, setForTopic] = [1, 1];

type Topic = KeptTopic & { isCompacted: boolean; isDeleted?: true };

/** How far a consumer group is in a partition. `read` counts up while that is copied. */
type Position = KeptPosition & { offset: bigint };

/** All topics as a consumer reads them, and how far each group is. Internal topics are made anew from that. */
export const copying: Copying = {
  smallest: {
    members: 1,
    config: copiesFor(1),
    controllers: undefined,
    topics: undefined,
    externalAccess: undefined,
  },

  async copy(hosts, access) {
    const kafka = await loadKafka();
    const brokers = openBrokers(kafka, hosts, access);
    try {
      // Before the ends of partitions: so a restored group may read a message twice, and misses none.
      const positions = await positionsOf(brokers);
      const topics = await topicsOf(brokers);
      const { known } = await brokers.atAny(featuresOf);
      const level = known.find(({ name }) => name === metadataVersion)?.maxVersion;
      const files: CopyPart[] = [];
      for (const topic of topics) {
        const lasts: bigint[] = [];
        for (let index = 0; index < topic.partitions; index++)
          lasts.push((await askAbout(brokers, topic, index, offsetAt(topic.name, index, ends.last))) ?? 0n);
        const readers = positions.filter((each) => each.topic === topic.name);
        const content = () => framesOf(openBrokers(kafka, hosts, access), topic, lasts, readers);
        files.push({ ...part(topic.file, content), mayBeEmpty: true });
      }
      // These two are written last: they tell what was copied.
      const whole = () => topics.filter(({ isDeleted }) => !isDeleted);
      const isCopied = ({ topic, partition }: Position) =>
        whole().some(({ name, partitions }) => name === topic && partition < partitions);
      const asJson = (name: string, value: () => unknown) =>
        part(name, () => [Buffer.from(JSON.stringify(value()))]);
      return {
        version: `${metadataVersion} ${level}`,
        from: 'the leaders of its partitions',
        parts: [
          ...files,
          asJson(topicsFile, () => keptTopics.parse(whole())),
          asJson(groupsFile, () => keptPositions.parse(positions.filter(isCopied))),
        ],
        // Not the messages: those that are old by then end in a restored cluster, too.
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

const part = (name: string, content: () => Iterable<Buffer> | AsyncIterable<Buffer>): CopyPart => ({
  name,
  open: () => Readable.from(content(), { objectMode: false }),
});

/** It is refused while any partition has no leader. */
const readTopics: Use<Kafka.metadataV12.MetadataResponseTopic[]> = async (connection, kafka) =>
  (await kafka.metadataV12.api.async(connection, null, false, false)).topics;

const topicsOf = (brokers: Brokers): Promise<Topic[]> =>
  brokers.atAny(async (connection, kafka) => {
    const ofUsers = (await readTopics(connection, kafka)).filter(({ isInternal }) => !isInternal);
    const asked = ofUsers.map(({ name }) => ({
      resourceType: ofTopic,
      resourceName: name ?? '',
      configurationKeys: null,
    }));
    const { results } = await kafka.describeConfigsV4.api.async(connection, asked, false, false);
    return ofUsers.map(({ name, partitions }, place): Topic => {
      const { configs = [] } = results.find(({ resourceName }) => resourceName === name) ?? {};
      // Limits for moves name members of this cluster.
      const own = configs.filter(
        (each) => each.configSource === setForTopic && !each.name.endsWith('.throttled.replicas'),
      );
      return {
        name: name ?? '',
        partitions: partitions.length,
        file: `topic-${place}.batches`,
        // One that moves has more for a while.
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
  const told =
    asked.length === 0 ? [] : (await kafka.offsetFetchV8.api.async(connection, asked, false)).groups;
  return told.flatMap(({ groupId: group, topics }) =>
    topics.flatMap(({ name: topic, partitions }) =>
      partitions.flatMap(({ partitionIndex: partition, committedOffset: offset, metadata = null }) =>
        offset < 0n ? [] : { group, topic, partition, offset, metadata, read: 0 },
      ),
    ),
  );
};

/** Each broker tells of the groups whose partitions it leads. One that changes hands meanwhile would be told by nobody. */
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
  throw kafkaError('KAFKA_REFUSED', 'consumer groups keep changing their brokers');
}

/** `undefined` where the topic has been deleted. It is left out of the backup then. */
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

/** The file of a topic. `lasts`: where each of its partitions ended when the backup began. */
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
 * All that a partition has before the offset `last`. What a transaction has written there is waited for until that has ended. A compacted
 * one is read until it has no more: a later value may have taken the place of one before `last`, and its key would be missing.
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
    // In this version of the protocol, the name counts as the id.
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
      // They have become too old meanwhile.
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
        `${name}-${index}: a transaction hangs at offset ${from}: see kafka-transactions.sh`,
      );
    from = found.next;
  }
}
