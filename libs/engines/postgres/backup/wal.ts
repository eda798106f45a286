import { Readable } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Client, Connection, QueryConfig, Submittable } from 'pg';
import { messageOf, QuorateError } from '../../../errors/catalogue.ts';
import type { Access, LogBlock, LogPlace, WrittenLog } from '../../../reconciler/backup.ts';
import { openClient, tlsOptions } from '../client/connection.ts';
import { postgresError } from '../errors.ts';
import { locationOf } from '../facts.ts';
import {
  digits,
  fileAt,
  fileBytes,
  historyOf,
  type LogLocation,
  logReader,
  nextIn,
  numberOf,
} from './wal-files.ts';

/**
 * Follows the log of a primary ("write-ahead log") as its replicas do. It needs no slot: each member keeps as much of it as
 * `wal_keep_size` says, also one that is to take over, and no more.
 */

/** How long a server may take to let somebody in, and to confirm a write, in milliseconds. */
const answerTimeoutMs = 10_000;

/** How often a write of ours shows until when all is here, in milliseconds. */
const markEveryMs = 10_000;

/** How often the server is told that we are there, and asked whether it is, in milliseconds. It hears of its replicas as often. */
const replyEveryMs = 1000;

/** One that is silent for so long is lost, in milliseconds. */
const longestSilenceMs = 15_000;

/** So many blocks wait for their reader before the server is let wait, too. Each has 128 KiB at most. */
const mostWaiting = 32;

/**
 * A write, and when it began. Once it is confirmed, all is in the log before it that was confirmed by then: also where another server
 * has taken over since, because one that is given up confirms nothing. While one of ours still waits for that, there is no other.
 */
const mark = `SELECT floor(extract(epoch FROM clock_timestamp()) * 1000)::text AS begun,
  pg_logical_emit_message(true, 'quorate', '')
  WHERE NOT EXISTS (SELECT FROM pg_stat_activity WHERE application_name = '${logReader}' AND wait_event = 'SyncRep')`;

const reached = `SELECT pg_current_wal_flush_lsn() AS location, pg_walfile_name(pg_current_wal_flush_lsn()) AS file`;

export const log: WrittenLog = {
  async *follow(host, last, access) {
    const ended = new AbortController();
    const end = () => ended.abort();
    const own = { ...access, signal: AbortSignal.any([access.signal, ended.signal]) };
    try {
      const [source, writer] = await Promise.all([
        clientOf(host, own, { replication: 'true' }),
        clientOf(host, own, { database: 'postgres', query_timeout: answerTimeoutMs }),
      ]);
      // A server that is to end waits until who follows it has all, however long that takes. This connection it ends before.
      writer.once('end', end);
      const { place, isCurrent, history } = await nextPlace(source, last);
      if (history) yield { file: historyOf(place.timeline), offset: 0, data: history };
      yield* blocksFrom(place, source, isCurrent ? writer : undefined);
    } catch (error) {
      access.signal.throwIfAborted();
      if (error instanceof QuorateError) throw error;
      const why = `${host}: ${messageOf(error)}`;
      // PostgreSQL has deleted the file ("undefined_file").
      const isGone = (error as { code?: string }).code === '58P01';
      throw isGone ? new QuorateError('LOG_INTERRUPTED', why) : postgresError('POSTGRES_UNREACHABLE', why);
    } finally {
      end();
    }
  },
};

const clientOf = (host: string, { password, tls, signal }: Access, more: object): Promise<Client> =>
  openClient(
    {
      host,
      password,
      application_name: logReader,
      connectionTimeoutMillis: answerTimeoutMs,
      ...tlsOptions(tls && { authority: tls.authority, name: host }),
      ...more,
    },
    signal,
  );

/** Where it goes on, by what the server knows of its promotions. `history`: of the one that comes next there. */
async function nextPlace(source: Client, last: LogPlace | undefined) {
  const ask = async <Row extends object>(text: string): Promise<Row | undefined> =>
    (await source.query<Row>({ text, query_timeout: answerTimeoutMs } as QueryConfig)).rows[0];
  const said = await ask<{ timeline: number; xlogpos: string }>('IDENTIFY_SYSTEM');
  const present = { timeline: Number(said?.timeline), bytes: numberOf(said?.xlogpos ?? '0/0') };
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

/** What is written from there on; on a timeline that is over, until its end. `writer`: with which to show until when all is here. */
async function* blocksFrom(
  { timeline, bytes }: LogLocation,
  source: Client,
  writer: Client | undefined,
): AsyncGenerator<LogBlock> {
  const blocks = new Readable({
    objectMode: true,
    highWaterMark: mostWaiting,
    read: () => socket?.resume(),
  });
  const fail = (error: unknown) => void blocks.destroy(error as Error);
  let socket: Connection['stream'] | undefined;
  let received = bytes;
  let heardMs = performance.now();
  let marked: { bytes: number; untilMs: number } | undefined;
  const push = (block: Omit<LogBlock, 'file' | 'offset'>) => {
    const place = { file: fileAt({ timeline, bytes: received }), offset: received % fileBytes };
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
    if (!made) throw new Error('a write still waits until it is confirmed');
    const [now] = (await on.query<{ location: string; file: string }>(reached)).rows;
    if (!now?.file.startsWith(digits(timeline))) throw new Error('another server leads by now');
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
      // The next message may be written where this one is.
      let data = Buffer.from(chunk.subarray(dataAt));
      while (data.length > 0) {
        const ofFile = data.subarray(0, fileBytes - (received % fileBytes));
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
  source.once('end', () => fail(new Error('the connection has ended')));
  const replies = setInterval(() => {
    if (socket?.isPaused()) heardMs = performance.now();
    if (performance.now() - heardMs > longestSilenceMs) fail(new Error('the server is silent'));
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

/** PostgreSQL, "Streaming Replication Protocol", START_REPLICATION: data of the log follows its place and the time. */
const messageTypes = { data: 'w'.charCodeAt(0), reply: 'r'.charCodeAt(0) };
const dataAt = 25;

/** A server ends the connection of somebody who is silent. That we have written anything to a disk it is not told. */
function reply(source: Client, received: number): void {
  const message = Buffer.alloc(34);
  message[0] = messageTypes.reply;
  message.writeBigUInt64BE(BigInt(received), 1);
  message[message.length - 1] = 1;
  const { connection } = source as unknown as { connection: { sendCopyFromChunk(chunk: Buffer): void } };
  connection.sendCopyFromChunk(message);
}
