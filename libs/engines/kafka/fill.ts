import { json } from 'node:stream/consumers';
import type { Access, KeptPart } from '../../engine/copying.ts';
import { QuorateError } from '../../errors/catalogue.ts';
import {
  framesIn,
  groupsFile,
  type KeptPosition,
  type KeptTopic,
  keptPositions,
  keptTopics,
  messagesFile,
  topicsFile,
} from './backup-files.ts';
import { answerTimeoutMs, type Brokers, ends, offsetAt, openBrokers } from './brokers.ts';
import { loadKafka } from './connection.ts';
import { kafkaError } from './errors.ts';
import { isRefusal } from './refusals.ts';
import { requestsOf } from './requests.ts';
import { ofTopic } from './topic-requests.ts';

/** Brings a backup into a cluster that no client has come to yet. */

/** With these a topic takes every message as it is, and keeps it. It gets its own settings in the end. */
const whileFilled = {
  ...{ 'cleanup.policy': 'delete', 'retention.ms': '-1', 'retention.bytes': '-1' },
  ...{ 'max.message.bytes': String(2 ** 30), 'message.timestamp.type': 'CreateTime' },
  'message.timestamp.before.max.ms': String(Number.MAX_SAFE_INTEGER),
  'message.timestamp.after.max.ms': String(Number.MAX_SAFE_INTEGER),
};

const listOf = (config: Record<string, string>) =>
  Object.entries(config).map(([name, value]) => ({ name, value }));

export async function fill(hosts: string[], parts: KeptPart[], access: Access): Promise<void> {
  const partOf = (name: string): KeptPart => {
    const found = parts.find((part) => part.name === name);
    if (!found) throw new QuorateError('BACKUP_DAMAGED', `it has no file ${name}`);
    return found;
  };
  const contentOf = async (name: string) => {
    let value: unknown;
    await partOf(name).read(async (content) => {
      value = await json(content);
    });
    return value;
  };
  const topics = keptTopics.parse(await contentOf(topicsFile));
  const positions = keptPositions.parse(await contentOf(groupsFile));
  const brokers = openBrokers(await loadKafka(), hosts, access);
  try {
    for (const [place, topic] of topics.entries()) {
      await makeAnew(brokers, topic, hosts.length);
      await partOf(messagesFile(place)).read((content) => send(brokers, topic, content));
      const resources = [{ resourceType: ofTopic, resourceName: topic.name, configs: listOf(topic.config) }];
      await brokers.atAny((connection, kafka) =>
        kafka.alterConfigsV2.api.async(connection, resources, false),
      );
    }
    for (const [group, some] of Map.groupBy(positions, (each) => each.group))
      await commit(brokers, group, some);
  } finally {
    brokers.close();
  }
}

/** An attempt before may have left a part of it. */
async function makeAnew(
  brokers: Brokers,
  { name, partitions, copies }: KeptTopic,
  count: number,
): Promise<void> {
  await brokers.atAny(async (connection, kafka) => {
    await kafka.deleteTopicsV6.api.async(connection, [{ name }], answerTimeoutMs).catch((error: unknown) => {
      if (!isRefusal(error, 'UNKNOWN_TOPIC_OR_PARTITION')) throw error;
    });
    const shape = { numPartitions: partitions, replicationFactor: Math.min(copies, count), assignments: [] };
    await kafka.createTopicsV7.api.async(
      connection,
      [{ name, ...shape, configs: listOf(whileFilled) }],
      answerTimeoutMs,
      false,
    );
  });
}

/** Consumer groups count on each message being there once. One whose answer was lost may be there twice, and then all begins anew. */
async function send(
  brokers: Brokers,
  { name, partitions }: KeptTopic,
  content: AsyncIterable<Buffer>,
): Promise<void> {
  const sent = Array.from({ length: partitions }, () => 0);
  for await (const { partition, count, batch } of framesIn(content)) {
    await brokers.atLeader(name, partition, (connection, kafka) =>
      requestsOf(kafka).produceBatch.async(connection, name, partition, batch, answerTimeoutMs),
    );
    sent[partition] = (sent[partition] ?? 0) + count;
  }
  for (const [partition, count] of sent.entries()) {
    const has = await brokers.atLeader(name, partition, offsetAt(name, partition, ends.last));
    if (has !== BigInt(count))
      throw kafkaError('KAFKA_REFUSED', `${name}-${partition} has ${has} messages, and was sent ${count}`);
  }
}

async function commit(brokers: Brokers, group: string, positions: KeptPosition[]): Promise<void> {
  const topics = [...Map.groupBy(positions, ({ topic }) => topic)].map(([name, some]) => ({
    name,
    partitions: some.map(({ partition, read, metadata }) => ({
      ...{ partitionIndex: partition, committedOffset: BigInt(read) },
      ...{ committedLeaderEpoch: -1, committedMetadata: metadata },
    })),
  }));
  await brokers.atCoordinator(group, (connection, kafka) =>
    kafka.offsetCommitV8.api.async(connection, group, -1, '', null, topics),
  );
}
