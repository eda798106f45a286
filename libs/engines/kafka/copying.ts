import { Readable } from 'node:stream';
import type * as Kafka from '@platformatic/kafka';
import type { Copying, CopyPart } from '../../engine/copying.ts';
import {
  formatFrame,
  groupsFile,
  type KeptPosition,
  type KeptTopic,
  messagesFile,
  topicsFile,
} from './backup-files.ts';
import { type Brokers, ends, offsetAt, openBrokers } from './brokers.ts';
import { loadKafka } from './connection.ts';
import { kafkaError } from './errors.ts';
import { fill } from './fill.ts';
import { type Message, messagesIn } from './messages.ts';
import { featuresOf } from './questions.ts';
import { isRefusal } from './refusals.ts';
import { metadataVersion } from './said.ts';
import { copiesFor } from './settings.ts';
import { ofTopic } from './topic-requests.ts';

/** So much is asked for at once, and so much becomes one batch, in bytes. */
const [fetchBytes, batchBytes] = [1 << 20, 1 << 18];

/** So long a transaction may hold up a partition, in milliseconds. Kafka ends one after 15 minutes by default. */
const longestHoldMs = 20 * 60_000;

/** Numbers of Kafka's protocol. */
const [readCommitted, setForTopic] = [1, 1];

/** How far a consumer group is in a partition. `read` counts up while that is copied. */
type Position = KeptPosition & { offset: bigint };

/** All topics as a consumer reads them, and how far each group is. Internal topics are made anew from that. */
export const copying: Copying = {
  smallest: {
    ...{ members: 1, config: copiesFor(1) },
    ...{ controllers: undefined, topics: undefined, externalAccess: undefined },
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
      const parts = [part(topicsFile, () => [Buffer.from(JSON.stringify(topics))])];
      for (const [place, { name, partitions }] of topics.entries()) {
        const lasts: (bigint | undefined)[] = [];
        for (let index = 0; index < partitions; index++)
          lasts.push(await brokers.whileThere(name, index, offsetAt(name, index, ends.last)));
        const content = async function* () {
          const own = openBrokers(kafka, hosts, access);
          try {
            for (const [index, end = 0n] of lasts.entries()) {
              const readers = positions.filter(
                ({ topic, partition }) => topic === name && partition === index,
              );
              for await (const some of inBatches(messagesOf(own, name, index, end))) {
                for (const reader of readers)
                  reader.read += some.filter(({ offset }) => offset < reader.offset).length;
                yield formatFrame({ partition: index, count: some.length, batch: batchOf(kafka, some) });
              }
            }
          } finally {
            own.close();
          }
        };
        parts.push({ ...part(messagesFile(place), content), mayBeEmpty: true });
      }
      const kept = () =>
        positions
          .filter(({ topic, partition }) =>
            topics.some(({ name, partitions }) => name === topic && partition < partitions),
          )
          .map(({ offset: _, ...position }) => position);
      return {
        ...{ version: `${metadataVersion} ${level}`, from: 'the leaders of its partitions' },
        parts: [...parts, part(groupsFile, () => [Buffer.from(JSON.stringify(kept()))])],
        // Not the messages: those that are old by then end in a restored cluster, too.
        counts: async () => ({
          topics: topics.length,
          partitions: topics.reduce((sum, { partitions }) => sum + partitions, 0),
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

async function topicsOf(brokers: Brokers): Promise<KeptTopic[]> {
  return brokers.atAny(async (connection, kafka) => {
    const { topics } = await kafka.metadataV12.api.async(connection, null, false, false);
    const ofUsers = topics.filter(({ isInternal }) => !isInternal);
    const asked = ofUsers.map(({ name }) => ({
      resourceType: ofTopic,
      resourceName: name ?? '',
      configurationKeys: null,
    }));
    const { results } = await kafka.describeConfigsV4.api.async(connection, asked, false, false);
    return ofUsers
      .map(({ name, partitions }): KeptTopic => {
        const own = results
          .find(({ resourceName }) => resourceName === name)
          // Limits for moves name members of this cluster.
          ?.configs.filter(
            (each) => each.configSource === setForTopic && !each.name.endsWith('.throttled.replicas'),
          );
        return {
          ...{ name: name ?? '', partitions: partitions.length },
          // One that moves has more for a while.
          copies: Math.min(...partitions.map(({ replicaNodes }) => replicaNodes.length)),
          config: Object.fromEntries((own ?? []).map((each) => [each.name, each.value ?? ''])),
        };
      })
      .sort((a, b) => (a.name < b.name ? -1 : 1));
  });
}

async function positionsOf(brokers: Brokers): Promise<Position[]> {
  const told = await brokers.atEach(async (connection, kafka) => {
    const { groups } = await kafka.listGroupsV4.api.async(connection, [], []);
    // Share groups have no offsets.
    const asked = groups.flatMap(({ groupId, protocolType }) =>
      protocolType === 'share' ? [] : { groupId, memberEpoch: -1, topics: null },
    );
    return asked.length === 0 ? [] : (await kafka.offsetFetchV8.api.async(connection, asked, false)).groups;
  });
  return told
    .flat()
    .flatMap(({ groupId: group, topics }) =>
      topics.flatMap(({ name: topic, partitions }) =>
        partitions.flatMap(({ partitionIndex: partition, committedOffset: offset, metadata = null }) =>
          offset < 0n ? [] : { group, topic, partition, offset, metadata, read: 0 },
        ),
      ),
    );
}

/** All that a partition has before this offset. What a transaction has written there is waited for until that has ended. */
async function* messagesOf(
  brokers: Brokers,
  topic: string,
  index: number,
  end: bigint,
): AsyncGenerator<Message[]> {
  const first = offsetAt(topic, index, ends.first);
  let from = (await brokers.whileThere(topic, index, first)) ?? end;
  for (let untilMs = performance.now() + longestHoldMs; from < end; ) {
    const found = await brokers.whileThere(topic, index, async (connection, kafka) => {
      const partition = { partition: index, currentLeaderEpoch: -1, lastFetchedEpoch: -1 };
      // In this version of the protocol, the name counts as the id.
      const asked = [
        { topicId: topic, partitions: [{ ...partition, fetchOffset: from, partitionMaxBytes: fetchBytes }] },
      ];
      try {
        const { responses } = await kafka.fetchV12.api.async(
          connection,
          1000,
          1,
          fetchBytes,
          readCommitted,
          0,
          -1,
          asked,
          [],
          '',
        );
        return messagesIn(responses[0]?.partitions[0] ?? { abortedTransactions: null }, from, end);
      } catch (error) {
        // They have become too old meanwhile.
        const next = isRefusal(error, 'OFFSET_OUT_OF_RANGE') ? await first(connection, kafka) : from;
        if (next <= from) throw error;
        return { messages: [], next };
      }
    });
    if (!found) return;
    yield found.messages;
    if (found.next > from) untilMs = performance.now() + longestHoldMs;
    if (performance.now() > untilMs)
      throw kafkaError(
        'KAFKA_REFUSED',
        `${topic}-${index}: a transaction hangs at offset ${from}: see kafka-transactions.sh`,
      );
    from = found.next;
  }
}

async function* inBatches(fetched: AsyncIterable<Message[]>): AsyncGenerator<Message[]> {
  let waiting: Message[] = [];
  let bytes = 0;
  for await (const messages of fetched)
    for (const message of messages) {
      waiting.push(message);
      // With some for what stands around it.
      bytes += [message.key, message.value, ...message.headers.flat()].reduce(
        (sum, each) => sum + (each?.length ?? 0),
        16,
      );
      if (bytes < batchBytes) continue;
      yield waiting;
      [waiting, bytes] = [[], 0];
    }
  if (waiting.length > 0) yield waiting;
}

/** Every client can read gzip. */
function batchOf({ createRecordsBatch }: typeof Kafka, messages: Message[]): Buffer {
  // The library writes what is `null` as that, whatever its types say.
  const records = messages.map(({ headers, ...rest }) => ({ ...rest, topic: '', headers: new Map(headers) }));
  return createRecordsBatch(records as Kafka.MessageRecord[], { compression: 'gzip' }).buffer;
}
