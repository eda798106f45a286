import { Readable } from 'node:stream';
import type { BackupDriver, BackupFile } from '../../../sdk/internal/plan.ts';
import { type Brokers, ends, offsetAt, openBrokers } from '../brokers.ts';
import { loadKafka } from '../client/connection.ts';
import { kafkaError } from '../errors.ts';
import { collisionsAmong } from '../topics.ts';
import { formatFrame, groupsFile, savedPositions, savedTopics, topicsFile } from './files.ts';
import { batchOf, inBatches } from './messages.ts';
import { askAbout, messagesOf, type Position, positionsOf, type Topic, topicsOf, versionOf } from './read.ts';
import { fill, preflight } from './restore.ts';

/** Groups are read in parallel. With one for each topic, every small topic would wait for its own upload. */
const topicGroups = 16;

/**
 * Backs up topics through the consumer API, with group positions. A restore rebuilds the internal topics from these.
 */
export const backupDriver: BackupDriver = {
  // It takes all brokers to hold what they held.
  smallest: { topics: undefined, externalAccess: undefined },
  notCopied: ['listeners', 'anonymous'],

  async copy(hosts, access) {
    const kafka = await loadKafka();
    const brokers = openBrokers(kafka, hosts, access);
    try {
      // Read before the end offsets, so that a restored group may see a message twice but never skips one.
      const positions = await positionsOf(brokers);
      const topics = await topicsOf(brokers);
      const [pair] = collisionsAmong(topics.map(({ name }) => name));
      if (pair) throw kafkaError('KAFKA_TOPICS_COLLIDE', pair.sort().join(' and '));
      const version = await versionOf(brokers);
      const files: BackupFile[] = [];
      let retentionMs: number | null = null;
      for (const topic of topics) {
        const lasts: bigint[] = [];
        for (let index = 0; index < topic.partitions; index++)
          lasts.push((await askAbout(brokers, topic, index, offsetAt(topic.name, index, ends.last))) ?? 0n);
        if (topic.retentionMs !== undefined && lasts.some((last) => last > 0n))
          retentionMs = Math.min(retentionMs ?? topic.retentionMs, topic.retentionMs);
        const readers = positions.filter((each) => each.topic === topic.name);
        const content = () => framesOf(openBrokers(kafka, hosts, access), topic, lasts, readers);
        const group = String(Math.floor((files.length * topicGroups) / topics.length));
        files.push({ ...part(topic.file, content), mayBeEmpty: true, group });
      }
      // The two JSON files describe what was backed up, so they are written last.
      const whole = () => topics.filter(({ isDeleted }) => !isDeleted);
      const isCopied = ({ topic, partition }: Position) =>
        whole().some(({ name, partitions }) => name === topic && partition < partitions);
      const asJson = (name: string, value: () => unknown) =>
        part(name, () => [Buffer.from(JSON.stringify(value()))]);
      return {
        version,
        from: 'the partition leaders',
        retentionMs,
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
  preflight,

  contents: async () => (await import('../contents.ts')).contentsDriver,
};

const part = (name: string, content: () => Iterable<Buffer> | AsyncIterable<Buffer>): BackupFile => ({
  name,
  open: () => Readable.from(content(), { objectMode: false }),
});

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
