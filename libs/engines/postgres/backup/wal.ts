import { Readable } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Client, Connection, QueryConfig, Submittable } from 'pg';
import {
  type BackupAccess,
  type LogArchiving,
  type LogBlock,
  type LogPosition,
  messageOf,
  QuorateError,
} from '../../../sdk/internal/plan.ts';
import { openClient, tlsOptions } from '../client/connection.ts';
import { postgresError } from '../errors.ts';
import { locationOf } from '../facts.ts';
import {
  archiverName,
  digits,
  historyOf,
  nextIn,
  numberOf,
  segmentAt,
  segmentBytes,
  type WalLocation,
} from './wal-files.ts';

/**
 * Streams WAL from the primary, as a replica does. No slot is needed: every member, including a future primary, retains
 * `wal_keep_size` of WAL and no more.
 */

/** Applies to connecting and to commits. */
const queryTimeoutMs = 10_000;

/** Interval of the marker write, which proves up to what time the archive is complete. */
const markEveryMs = 10_000;

/** Interval of status updates, which also request a reply. Replicas report at the same rate. */
const replyEveryMs = 1000;

const receiveTimeoutMs = 15_000;

/** Backpressure threshold, in blocks of at most 128 KiB. */
const maxBufferedBlocks = 32;

/**
 * A marker write that returns its start time. Once it commits, every write acknowledged by that time precedes it in the
 * WAL. This holds across a failover, because a fenced primary acknowledges nothing. No new marker is written while one
 * is waiting.
 */
const mark = `SELECT floor(extract(epoch FROM clock_timestamp()) * 1000)::text AS begun,
  pg_logical_emit_message(true, 'quorate', '')
  WHERE NOT EXISTS (SELECT FROM pg_stat_activity WHERE application_name = '${archiverName}' AND wait_event = 'SyncRep')`;

const reached = `SELECT pg_current_wal_flush_lsn() AS location, pg_walfile_name(pg_current_wal_flush_lsn()) AS file`;

export const log: LogArchiving = {
  async *follow(host, last, access) {
    const ended = new AbortController();
    const end = () => ended.abort();
    const own = { ...access, signal: AbortSignal.any([access.signal, ended.signal]) };
    try {
      const [source, writer] = await Promise.all([
        clientOf(host, own, { replication: 'true' }),
        clientOf(host, own, { database: 'postgres', query_timeout: queryTimeoutMs }),
      ]);
      // A shutdown waits indefinitely for WAL receivers to catch up, but closes this connection first.
      writer.once('end', end);
      const { place, isCurrent, history } = await resumePosition(source, last);
      if (!last) void checkpoint(host, own);
      if (history) yield { file: historyOf(place.timeline), offset: 0, data: history };
      yield* blocksFrom(place, source, isCurrent ? writer : undefined);
    } catch (error) {
      access.signal.throwIfAborted();
      if (error instanceof QuorateError) throw error;
      const why = `${host}: ${messageOf(error)}`;
      // undefined_file: the segment has been removed.
      const isGone = (error as { code?: string }).code === '58P01';
      throw isGone ? new QuorateError('LOG_INTERRUPTED', why) : postgresError('POSTGRES_UNREACHABLE', why);
    } finally {
      end();
    }
  },
};

const clientOf = (
  host: string,
  { password, otherPassword, tls, signal }: BackupAccess,
  more: object,
): Promise<Client> =>
  openClient(
    {
      host,
      password,
      otherPassword,
      application_name: archiverName,
      connectionTimeoutMillis: queryTimeoutMs,
      ...tlsOptions(tls && { authority: tls.authority, name: host }),
      ...more,
    },
    signal,
  );

/** The next change of each page then logs the whole page. ../partial/drops.ts finds the names of dropped tables only in those. */
async function checkpoint(host: string, access: BackupAccess): Promise<void> {
  try {
    const client = await clientOf(host, access, { database: 'postgres' });
    await client.query('CHECKPOINT').finally(() => client.end());
  } catch {
    // The server's next one serves too.
  }
}

/** By host. After a major upgrade the Service leads to other WAL, a moment before this pod is replaced. */
const systems = new Map<string, string | undefined>();

/** Where to resume, according to the server's timeline history. `history` is set when a new timeline starts there. */
async function resumePosition(source: Client, last: LogPosition | undefined) {
  const ask = async <Row extends object>(text: string): Promise<Row | undefined> =>
    (await source.query<Row>({ text, query_timeout: queryTimeoutMs } as QueryConfig)).rows[0];
  const report = await ask<{ timeline: number; xlogpos: string; systemid: string }>('IDENTIFY_SYSTEM');
  const before = systems.get(source.host) ?? report?.systemid;
  systems.set(source.host, report?.systemid);
  if (last && before !== report?.systemid)
    throw new QuorateError('LOG_INTERRUPTED', 'the primary has another system identifier');
  const present = { timeline: Number(report?.timeline), bytes: numberOf(report?.xlogpos ?? '0/0') };
  const read = async (timeline: number): Promise<Buffer> => {
    const found = await ask<{ content: Buffer | string }>(`TIMELINE_HISTORY ${timeline}`);
    return Buffer.from(found?.content ?? '');
  };
  const history = present.timeline === 1 ? '' : (await read(present.timeline)).toString();
  const { place, isBegun } = nextIn(history, present, last);
  return {
    place,
    isCurrent: place.timeline === present.timeline,
    ...(isBegun && { history: await read(place.timeline) }),
  };
}

/** Streams WAL from this LSN, up to the switch point on an old timeline. `writer` writes the markers. */
async function* blocksFrom(
  { timeline, bytes }: WalLocation,
  source: Client,
  writer: Client | undefined,
): AsyncGenerator<LogBlock> {
  const blocks = new Readable({
    objectMode: true,
    highWaterMark: maxBufferedBlocks,
    read: () => socket?.resume(),
  });
  const fail = (error: unknown) => void blocks.destroy(error as Error);
  let socket: Connection['stream'] | undefined;
  let received = bytes;
  let heardMs = performance.now();
  let marked: { bytes: number; untilMs: number } | undefined;
  const push = (block: Omit<LogBlock, 'file' | 'offset'>) => {
    const place = { file: segmentAt({ timeline, bytes: received }), offset: received % segmentBytes };
    received += block.data.length;
    return blocks.push({ ...place, ...block });
  };
  const pushMark = () => {
    if (!marked || received < marked.bytes) return;
    push({ data: Buffer.alloc(0), untilMs: marked.untilMs });
    marked = undefined;
  };
  const setMark = async (on: Client) => {
    const [made] = (await on.query<{ begun: string }>(mark)).rows;
    if (!made) throw new Error('an earlier marker write is still waiting for synchronous replication');
    const [now] = (await on.query<{ location: string; file: string }>(reached)).rows;
    if (!now?.file.startsWith(digits(timeline))) throw new Error('the primary has changed');
    marked = { bytes: numberOf(now.location), untilMs: Number(made.begun) };
    pushMark();
  };

  const query = {
    submit(connection: Connection) {
      socket = connection.stream;
      connection.once('copyDone', () => blocks.push(null));
      const location = locationOf(bytes.toString(16).toUpperCase().padStart(16, '0'));
      connection.query(`START_REPLICATION PHYSICAL ${location} TIMELINE ${timeline}`);
    },
    handleCopyData({ chunk }: { chunk: Buffer }) {
      heardMs = performance.now();
      if (chunk[0] !== messageTypes.data) return;
      // Copy the chunk: the driver may reuse its buffer.
      let data = Buffer.from(chunk.subarray(dataAt));
      while (data.length > 0) {
        const ofFile = data.subarray(0, segmentBytes - (received % segmentBytes));
        if (!push({ data: ofFile })) socket?.pause();
        data = data.subarray(ofFile.length);
      }
      pushMark();
    },
    handleError: fail,
    handleReadyForQuery: () => void blocks.push(null),
    handleRowDescription: () => undefined,
    handleDataRow: () => undefined,
    handleCommandComplete: () => undefined,
  };
  source.query(query as unknown as Submittable);
  source.once('end', () => fail(new Error('the connection was closed')));
  const replies = setInterval(() => {
    if (socket?.isPaused()) heardMs = performance.now();
    if (performance.now() - heardMs > receiveTimeoutMs) fail(new Error('the server does not respond'));
    else reply(source, received);
  }, replyEveryMs);
  const ended = new AbortController();
  const marks = async (on: Client) => {
    for (; !ended.signal.aborted; await sleep(markEveryMs, undefined, ended)) if (!marked) await setMark(on);
  };
  if (writer) marks(writer).catch(fail);
  try {
    yield* blocks;
  } finally {
    clearInterval(replies);
    ended.abort();
  }
}

/** See "Streaming Replication Protocol", START_REPLICATION: WAL data follows a header with the LSN and time. */
const messageTypes = { data: 'w'.charCodeAt(0), reply: 'r'.charCodeAt(0) };
const dataAt = 25;

/** The server disconnects a silent receiver. No flush position is reported. */
function reply(source: Client, received: number): void {
  const message = Buffer.alloc(34);
  message[0] = messageTypes.reply;
  message.writeBigUInt64BE(BigInt(received), 1);
  message[message.length - 1] = 1;
  const { connection } = source as unknown as { connection: { sendCopyFromChunk(chunk: Buffer): void } };
  connection.sendCopyFromChunk(message);
}
