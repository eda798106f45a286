import { randomUUID } from 'node:crypto';
import { Readable } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import type { RowDataPacket, Connection as Session } from 'mysql2/promise';
import { messageOf, QuorateError } from '../../../errors/catalogue.ts';
import type { Access, LogBlock, LogPlace, WrittenLog } from '../../../reconciler/backup.ts';
import { openSession, sessionWith } from '../client/session.ts';
import { mysqlError } from '../errors.ts';
import { endLog } from './binlog-cut.ts';
import {
  beginsTransaction,
  dumpCommand,
  endsRows,
  isAboutServer,
  isDescription,
  logMagic,
  tellsBefore,
} from './binlog-events.ts';

/**
 * Follows the binary log of the primary as its replicas do. Each server has files of its own, and what they have in common is which
 * transactions they have. So a table says of each file that is kept which transactions are in it or before, and from there any of the
 * servers can go on. What is kept twice is passed over when it is replayed.
 */

/** How long a server may take to answer, in milliseconds. */
const answerTimeoutMs = 10_000;

/** How often the server says that it is there, and after how long a silence it is lost, in milliseconds. */
const heartbeatMs = 2000;
const longestSilenceMs = 15_000;

/** How often a write of ours shows until when all is here, in milliseconds. */
const markEveryMs = 10_000;

/** So many events wait for their reader before the server is let wait, too. Each may be as large as a row. */
const mostWaiting = 32;

const table = 'quorate.log';

/** The file that is written to. All that is in none of the files before it is in this one, or comes later. */
export async function presentFile(session: Session): Promise<string | undefined> {
  const [row] = await ask<{ file: string }>(session, `SELECT MAX(file) AS file FROM ${table}`).catch(
    // There is no such table: nobody keeps a log.
    (error: { errno?: number }) => {
      if (error.errno === 1146 || error.errno === 1049) return [];
      throw error;
    },
  );
  return row?.file ?? undefined;
}

export const log: WrittenLog = {
  async *follow(host, last, access) {
    const sessions: Session[] = [];
    const end = () => {
      for (const session of sessions) session.destroy();
    };
    access.signal.addEventListener('abort', end);
    try {
      for (let count = 0; count < 2; count++) sessions.push(await sessionAt(host, access));
      const [source, writer] = sessions as [Session, Session];
      if ((await idOf(source)) !== (await idOf(writer))) throw new Error('another server takes over');
      yield* blocksFrom(source, writer, last);
    } catch (error) {
      access.signal.throwIfAborted();
      if (error instanceof QuorateError) throw error;
      const why = `${host}: ${messageOf(error)}`;
      // The server has deleted its files from then.
      const isGone = (error as { errno?: number }).errno === 1236;
      throw isGone ? new QuorateError('LOG_INTERRUPTED', why) : mysqlError('MYSQL_UNREACHABLE', why);
    } finally {
      access.signal.removeEventListener('abort', end);
      end();
    }
  },

  endAt: endLog,
};

async function sessionAt(host: string, { password }: Access): Promise<Session> {
  const session = await openSession(sessionWith({ host, password, timeoutMs: answerTimeoutMs }));
  // A lost connection ends what is asked on it, too.
  session.on('error', () => undefined);
  return session;
}

async function ask<Row extends object>(session: Session, sql: string, values: string[] = []): Promise<Row[]> {
  const [rows] = await session.query<RowDataPacket[]>({ sql, values, timeout: answerTimeoutMs });
  return rows as unknown as Row[];
}

const idOf = async (session: Session) =>
  (await ask<{ id: string }>(session, 'SELECT @@server_uuid AS id'))[0]?.id;

/** A write of ours that has yet to arrive. */
interface Mark {
  text: string;
  untilMs: number;
  /** The transactions that were there before it. */
  has: string;
}

async function* blocksFrom(
  source: Session,
  writer: Session,
  last: LogPlace | undefined,
): AsyncGenerator<LogBlock> {
  let kept = await begin(writer, last);
  let file = '';
  let offset = 0;
  let marked: Mark | undefined;
  const ended = new AbortController();
  const block = (data: Buffer): LogBlock => {
    offset += data.length;
    return { file, offset: offset - data.length, data };
  };
  const setMark = async () => {
    const [now] = await ask<{ ms: string; has: string }>(
      writer,
      `SELECT TIMESTAMPDIFF(MICROSECOND, '1970-01-01', UTC_TIMESTAMP(3)) DIV 1000 AS ms, @@GLOBAL.gtid_executed AS has`,
    );
    marked = { text: randomUUID(), untilMs: Number(now?.ms), has: now?.has ?? '' };
    await ask(writer, `REPLACE INTO ${table} VALUES (?, ?, ?)`, [file, marked.text, kept]);
  };
  const marks = async () => {
    for (; ; await sleep(markEveryMs, undefined, ended)) if (!marked) await setMark();
  };

  const events = eventsOf(source, kept);
  let transaction: Buffer[] = [];
  try {
    for await (const event of events as AsyncIterable<Buffer>) {
      if (isAboutServer(event)) continue;
      if (tellsBefore(event)) {
        yield block(event);
        continue;
      }
      const isFirst = file === '';
      if (isDescription(event) || beginsTransaction(event)) {
        const whole = transaction;
        transaction = [];
        // Not even one that is large is in memory twice while it is kept.
        if (whole.length > 0) yield block(Buffer.concat(whole.splice(0)));
      }
      if (isDescription(event)) {
        file = nextFile(file || last?.file);
        offset = 0;
        yield block(Buffer.concat([logMagic, event]));
        if (isFirst) marks().catch((error) => events.destroy(error));
        continue;
      }
      transaction.push(event);
      if (!marked || !endsRows(event)) continue;
      const whole = Buffer.concat(transaction);
      if (!whole.includes(marked.text)) continue;
      transaction = [];
      const { untilMs, has } = marked;
      marked = undefined;
      yield { ...block(whole), untilMs };
      // Whoever asks for more has kept this.
      kept = has;
    }
  } finally {
    ended.abort();
    events.destroy();
  }
}

/** Named by the time, and in order whatever the clocks say. */
const nextFile = (before = '0'): string => String(Math.max(Date.now(), Number(before) + 1)).padStart(15, '0');

/** The transactions that are kept already, or need not be. */
async function begin(writer: Session, last: LogPlace | undefined): Promise<string> {
  // What we write is looked for in the log, where it could not be read.
  await writer.query('SET SESSION binlog_transaction_compression = OFF');
  // So that nothing is written to the log of files that are only read, it is asked for first.
  if ((await presentFile(writer)) === undefined) {
    await ask(writer, 'CREATE DATABASE IF NOT EXISTS quorate');
    await ask(
      writer,
      `CREATE TABLE IF NOT EXISTS ${table} (file VARCHAR(15) PRIMARY KEY, mark CHAR(36) NOT NULL, has LONGTEXT NOT NULL)`,
    );
  }
  if (!last) {
    const [now] = await ask<{ has: string }>(writer, 'SELECT @@GLOBAL.gtid_executed AS has');
    return now?.has ?? '';
  }
  // A new primary may have yet to apply what it has got.
  await ask(writer, "SET SESSION group_replication_consistency = 'BEFORE'");
  const [row] = await ask<{ file: string; has: string }>(
    writer,
    `SELECT file, has FROM ${table} WHERE file <= ? ORDER BY file DESC LIMIT 1`,
    [last.file],
  );
  if (!row) throw new QuorateError('LOG_INTERRUPTED', `nobody knows what was kept until ${last.file}`);
  // Nobody goes on from before that any more.
  await ask(writer, `DELETE FROM ${table} WHERE file < ?`, [row.file]);
  return row.has;
}

/** What mysql2 does not tell of its connections. */
interface Wire {
  addCommand(command: { execute(packet: Packet | undefined, wire: Wire): boolean }): void;
  writePacket(packet: { buffer: Buffer; length(): number; writeHeader(sequence: number): void }): void;
  _resetSequenceId(): void;
  pause(): void;
  resume(): void;
  on(event: 'error' | 'end', listener: (error?: Error) => void): void;
}

interface Packet {
  buffer: Buffer;
  offset: number;
  end: number;
  isError(): boolean;
  isEOF(): boolean;
  asError(encoding: string): Error;
}

/** The events of all transactions that are not among these, as a server sends them. */
function eventsOf(source: Session, has: string): Readable {
  const wire = (source as unknown as { connection: Wire }).connection;
  let isPaused = false;
  const events = new Readable({
    objectMode: true,
    highWaterMark: mostWaiting,
    read() {
      if (!isPaused) return;
      isPaused = false;
      // What has waited comes at once, and may be too much again.
      wire.resume();
    },
  });
  const silence = setTimeout(() => {
    if (isPaused) silence.refresh();
    else events.destroy(new Error('the server is silent'));
  }, longestSilenceMs);
  events.once('close', () => clearTimeout(silence));
  wire.on('error', (error) => events.destroy(error));
  wire.on('end', () => events.destroy(new Error('the connection has ended')));
  const dump = {
    execute(packet: Packet | undefined): boolean {
      if (!packet) {
        const command = dumpCommand(has);
        const buffer = Buffer.concat([Buffer.alloc(4), command]);
        const writeHeader = (sequence: number) => {
          buffer.writeUIntLE(command.length, 0, 3);
          buffer[3] = sequence;
        };
        wire._resetSequenceId();
        wire.writePacket({ buffer, length: () => buffer.length, writeHeader });
        return false;
      }
      silence.refresh();
      if (packet.isError()) events.destroy(packet.asError('utf8'));
      else if (packet.isEOF()) events.push(null);
      // The next packet may be written where this one is.
      else if (!events.push(Buffer.from(packet.buffer.subarray(packet.offset + 1, packet.end)))) {
        isPaused = true;
        wire.pause();
      }
      return false;
    },
  };
  // Their sums are sent as they are in its files. Without an id of its own, whoever comes next would end this.
  const settings = `SET @source_binlog_checksum = @@GLOBAL.binlog_checksum, @source_heartbeat_period = ${heartbeatMs * 1e6},
    @replica_uuid = UUID()`;
  ask(source, settings).then(
    () => wire.addCommand(dump),
    (error) => events.destroy(error),
  );
  return events;
}
