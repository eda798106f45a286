import { type JetStreamManager, jetstreamManager, RetentionPolicy, StorageType } from '@nats-io/jetstream';
import type { NatsConnection } from '@nats-io/transport-node';
import {
  type Bounds,
  type Contents,
  type ContentsDriver,
  checksumOf,
  expiryHorizonMs,
  type Field,
  type Inventory,
  type Range,
} from '../../sdk/engine.ts';
import { type Described, timeout } from './backup/snapshots.ts';
import { connectToStreams, streamsOf } from './backup/streams.ts';
import { natsError } from './errors.ts';

/** Gets messages by their sequence numbers. A consumer would take them out of a work queue. */

interface Messages extends Range, Bounds<number> {
  stream: string;
  maxAgeMs: number;
  allowsTtl: boolean;
  /** Only clients and `max_age` add and remove its messages. */
  isLog?: boolean;
}

/** The headers and the data are in base64. */
interface Stored {
  seq: number;
  subject: string;
  time: string;
  hdrs?: string;
  data?: string;
}

const noMessage = 10037;
const maxRequests = 32;

/** The first message from this sequence number on. */
async function messageFrom(client: NatsConnection, stream: string, seq: number): Promise<Stored | undefined> {
  const reply = await client.request(
    `$JS.API.STREAM.MSG.GET.${stream}`,
    JSON.stringify({ seq, next_by_subj: '>' }),
    { timeout },
  );
  const { message, error } = reply.json<{
    message?: Stored;
    error?: { err_code: number; description: string };
  }>();
  if (error && error.err_code !== noMessage)
    throw natsError('NATS_COPY_BROKEN', `${stream}: ${error.description}`);
  return message;
}

async function* messagesIn(
  client: NatsConnection,
  { stream, from = 1, maxAgeMs, allowsTtl }: Messages,
  end: number,
): AsyncGenerator<Field[]> {
  const oldestMs = maxAgeMs > 0 ? expiryHorizonMs() - maxAgeMs : 0;
  const isLasting = ({ time, hdrs = '' }: Stored): boolean =>
    Date.parse(time) >= oldestMs && !(allowsTtl && /^Nats-TTL: *\d/m.test(atob(hdrs)));
  for (let [next, requests] = [from, 1]; next < end;) {
    const replies = await Promise.all(
      Array.from({ length: requests }, (_, index) => messageFrom(client, stream, next + index)),
    );
    // All requests that fall into a gap get the same message.
    const found = new Map(replies.flatMap((each) => (each ? [[each.seq, each]] : [])));
    if (found.size === 0) return;
    for (const { seq, subject, time, hdrs = '', data = '' } of [...found.values()].filter(isLasting))
      if (seq < end) yield [String(seq), subject, time, hdrs, data];
    [next, requests] = [Math.max(...found.keys()) + 1, Math.min(2 * found.size, maxRequests)];
  }
}

/** Without what depends on the cluster. */
const textOf = (config: object): string =>
  JSON.stringify({ metadata: {}, ...config }, (key, value: unknown) =>
    /^(placement$|num_replicas$|_nats\.)/.test(key) ? undefined : value,
  );

async function inventoryAt(manager: JetStreamManager, dialect: string): Promise<Inventory> {
  const objects: Record<string, string> = {};
  const texts: Record<string, string> = {};
  for (const { config, consumers } of await streamsOf(manager)) {
    const { name, subjects, retention, storage, max_age, max_msgs, max_bytes } = config;
    objects[`stream ${name}`] = JSON.stringify([subjects, retention, storage, max_age, max_msgs, max_bytes]);
    texts[`stream ${name}`] = textOf(config);
    for (const consumer of consumers.filter((each) => !each.inactive_threshold)) {
      const { durable_name, ack_policy, filter_subject, filter_subjects } = consumer;
      objects[`consumer ${name}.${durable_name}`] = JSON.stringify([
        ack_policy,
        filter_subject,
        filter_subjects,
      ]);
      texts[`consumer ${name}.${durable_name}`] = textOf(consumer);
    }
  }
  return { objects, definitions: { dialect, texts } };
}

/** Otherwise messages go with the last consumer that wants them, or come from other streams or from schedules. */
const isLog = ({ retention, mirror, sources, allow_msg_schedules }: Described['config']): boolean =>
  retention !== RetentionPolicy.Interest && !(mirror ?? sources ?? allow_msg_schedules);

const maxPiece = 2000;

/** The newest pieces are small, so that some outlast the limits of a short stream. */
async function* piecesOf(
  client: NatsConnection,
  manager: JetStreamManager,
  table: Messages,
): AsyncGenerator<Messages> {
  const whole = { ...table, expires: false, maxAgeMs: 0 };
  // It has no messages. Its stamp is the last sequence number.
  yield { ...whole, from: Number.MAX_SAFE_INTEGER };
  const { first_seq: first, last_seq: last, messages } = (await manager.streams.info(table.stream)).state;
  const spacing = Math.max(1, Math.floor((last - first) / Math.max(1, messages)));
  for (
    let [to, size] = [last + 1, 1];
    to > Math.max(first, 1);
    size = Math.min(4 * size, maxPiece * spacing)
  ) {
    const from = Math.max(first, to - size);
    const oldest = table.maxAgeMs > 0 ? await messageFrom(client, table.stream, from) : undefined;
    yield { ...whole, from, to, expiresAtMs: oldest && Date.parse(oldest.time) + table.maxAgeMs };
    to = from;
  }
}

const rangeOf = ({ config, state }: Described): Messages => ({
  name: `stream ${config.name}`,
  stream: config.name,
  bytes: state.bytes,
  maxAgeMs: config.max_age / 1e6,
  allowsTtl: Boolean(config.allow_msg_ttl),
  isLog: isLog(config),
  expires: config.max_age > 0 || !isLog(config),
  skipped:
    config.storage === StorageType.Memory
      ? 'backups do not carry the messages of a memory stream'
      : undefined,
});

const contentsAt = (client: NatsConnection, manager: JetStreamManager): Contents<Messages> => ({
  inventory: () => inventoryAt(manager, client.info?.version.split('.', 2).join('.') ?? ''),
  tables: async () => (await streamsOf(manager)).map(rangeOf),
  async *split(range, items) {
    const { first_seq: first, last_seq: last, messages } = (await manager.streams.info(range.stream)).state;
    const step = items * Math.max(1, Math.floor((last - first) / Math.max(1, messages)));
    let { from } = range;
    for (let to = Math.max(first, from ?? 1) + step; to < (range.to ?? last + 1); to += step) {
      yield { ...range, from, to };
      from = to;
    }
    yield { ...range, from };
  },
  splitLog: (table) => (table.isLog ? piecesOf(client, manager, table) : undefined),
  async checksum(range) {
    const end = range.to ?? (await manager.streams.info(range.stream)).state.last_seq + 1;
    return { ...(await checksumOf(messagesIn(client, range, end))), stamp: String(end) };
  },
});

export const contentsDriver: ContentsDriver = {
  async open(hosts, access) {
    const client = await connectToStreams(hosts, access);
    access.signal.addEventListener('abort', () => void client.close());
    if (access.signal.aborted) await client.close();
    return contentsAt(client, await jetstreamManager(client, { timeout }));
  },
};
