import {
  type Checksum,
  type Contents,
  type ContentsDriver,
  checksumOf,
  expiryHorizonMs,
  type Field,
  hashOf,
  type Range,
} from '../../sdk/engine.ts';
import type { Message } from './backup/messages.ts';
import { messagesOf, positionsOf, type ReadTopic, type Topic, topicsOf, versionOf } from './backup/read.ts';
import { type Brokers, ends, offsetAt, openBrokers } from './brokers.ts';
import { loadKafka } from './client/connection.ts';
import { kafkaError } from './errors.ts';

/** Hashes the committed messages that neither retention nor compaction may remove. Offsets change in a restore. */

interface Log extends Range {
  topic: string;
  /** Without it, the range is the consumer groups' positions in the topic. */
  partition?: number;
  isCompacted?: boolean;
  retentionMs?: number | undefined;
}

/** A compacted partition with more keys is read several times, for a share of them each. */
const [maxKeys, shares] = [500_000, 4n];

const fieldsOf = ({ timestamp, key, value, headers }: Message): Field[] => [
  String(timestamp),
  key,
  value,
  ...headers.flat(),
];

const oldestIn = ({ retentionMs }: Log): number =>
  retentionMs === undefined ? Number.NEGATIVE_INFINITY : expiryHorizonMs() - retentionMs;

async function* messagesAt(
  brokers: Brokers,
  { topic: name, isCompacted = false }: Log,
  partition: number,
  from?: bigint,
): AsyncGenerator<Message> {
  const topic: ReadTopic = { name, isCompacted };
  const last = await brokers.whileThere(name, partition, offsetAt(name, partition, ends.last));
  for await (const messages of messagesOf(brokers, topic, partition, last ?? 0n, from)) yield* messages;
  if (topic.isDeleted) throw kafkaError('KAFKA_REFUSED', `${name}-${partition} does not exist`);
}

async function* inOrder(messages: AsyncIterable<Message>, oldestMs: number): AsyncGenerator<Field[]> {
  let place = 0;
  for await (const message of messages)
    if (message.timestamp >= oldestMs) yield [String(place++), ...fieldsOf(message)];
}

/** The last message of each key whose hash leaves this remainder. */
async function* latestOf(
  read: () => AsyncIterable<Message>,
  oldestMs: number,
  modulus = 1n,
  remainder = 0n,
): AsyncGenerator<Field[]> {
  const latest = new Map<bigint, bigint>();
  for await (const message of read()) {
    const key = hashOf([message.key]);
    if (message.key === null || key % modulus !== remainder) continue;
    if (message.value === null || message.timestamp < oldestMs) latest.delete(key);
    else if (latest.set(key, hashOf(fieldsOf(message))).size > maxKeys) break;
  }
  if (latest.size <= maxKeys) return yield* Array.from(latest.values(), (hash) => [String(hash)]);
  latest.clear();
  for (let share = 0n; share < shares; share++)
    yield* latestOf(read, oldestMs, modulus * shares, remainder + share * modulus);
}

/** A position is known by the message that its group reads next, unless compaction may remove that. */
async function* positionsIn(brokers: Brokers, log: Log, oldestMs: number): AsyncGenerator<Field[]> {
  for (const { group, topic, partition, offset, metadata } of await positionsOf(brokers)) {
    if (topic !== log.topic) continue;
    const next = log.isCompacted
      ? undefined
      : await inOrder(messagesAt(brokers, log, partition, offset), oldestMs).next();
    yield [group, String(partition), metadata ?? '', ...(next?.value ?? [])];
  }
}

function checksumAt(brokers: Brokers, log: Log): Promise<Checksum> {
  const [{ partition }, oldestMs] = [log, oldestIn(log)];
  if (partition === undefined) return checksumOf(positionsIn(brokers, log, oldestMs));
  const read = (): AsyncIterable<Message> => messagesAt(brokers, log, partition);
  return checksumOf(log.isCompacted ? latestOf(read, oldestMs) : inOrder(read(), oldestMs));
}

function logsOf(
  { name: topic, partitions, isCompacted, retentionMs, retentionBytes }: Topic,
  hasGroups: boolean,
): Log[] {
  if (retentionBytes !== undefined)
    return [
      { name: `topic ${topic}`, topic, skipped: 'retention.bytes keeps other messages on each broker' },
    ];
  const log = { topic, isCompacted, retentionMs, expires: retentionMs !== undefined };
  return [
    ...Array.from({ length: partitions }, (_, partition) => ({
      ...log,
      name: `partition ${topic}-${partition}`,
      partition,
    })),
    ...(hasGroups ? [{ ...log, name: `the list of consumer offsets of ${topic}` }] : []),
  ];
}

const contentsAt = (brokers: Brokers): Contents<Log> => ({
  async inventory() {
    const topics = await topicsOf(brokers);
    const byName = (describe: (topic: Topic) => unknown): Record<string, string> =>
      Object.fromEntries(topics.map((topic) => [`topic ${topic.name}`, JSON.stringify(describe(topic))]));
    // A restore drops the settings that its version lacks.
    const texts = byName(({ config }) => Object.entries(config).sort());
    return {
      objects: byName(({ partitions }) => partitions),
      definitions: { dialect: await versionOf(brokers), texts },
    };
  },
  async tables() {
    const consumed = new Set((await positionsOf(brokers)).map(({ topic }) => topic));
    return [
      ...(await topicsOf(brokers)).flatMap((topic) => logsOf(topic, consumed.has(topic.name))),
      { name: 'users, ACLs and quotas', topic: '', skipped: 'backups do not carry them' },
    ];
  },
  checksum: (log) => checksumAt(brokers, log),
});

export const contentsDriver: ContentsDriver = {
  async open(hosts, access) {
    const brokers = openBrokers(await loadKafka(), hosts, access);
    access.signal.addEventListener('abort', brokers.close);
    return contentsAt(brokers);
  },
};
