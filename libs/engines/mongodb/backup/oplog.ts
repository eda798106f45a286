import { createReadStream } from 'node:fs';
import { open, readdir, rm, truncate } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { MongoClient, Timestamp } from 'mongodb';
import { messageOf, QuorateError } from '../../../errors/catalogue.ts';
import { byteReader } from '../../../members/backup/byte-reader.ts';
import type { LogArchiving, LogBlock } from '../../../reconciler/backup.ts';
import { driver } from '../client/driver.ts';
import { mongoError } from '../errors.ts';
import { clientPort } from '../ports.ts';
import { connectTo, logFileAt, oplogName, oplogOf, ownNames } from './dump.ts';

/**
 * Archives the oplog entries that a majority has, so none is ever rolled back, and any member can send them. Each block
 * is a file of BSON documents, named by the timestamp of its last entry.
 */

const pollMs = 5000;
const maxBlockBytes = 4 << 20;

/** An idle primary writes every ten seconds. A member that has nothing for longer may be cut off. */
const silenceMs = 30_000;

interface Entry {
  ts: Timestamp;
  ns: string;
  wall: Date;
}

/** The content of an entry may be 16 MiB, and is not needed. */
const entryOf = (raw: Buffer): Entry => driver().BSON.deserialize(raw, { raw: true }) as Entry;

export const log: LogArchiving = {
  async *follow(host, last, access) {
    const client = connectTo(`${host}:${clientPort}`, access);
    const close = () => void client.close().catch(() => undefined);
    access.signal.addEventListener('abort', close);
    try {
      yield* blocksAfter(client, last?.file, access.signal);
    } catch (error) {
      access.signal.throwIfAborted();
      throw error instanceof QuorateError
        ? error
        : mongoError('MONGODB_UNREACHABLE', `${host}: ${messageOf(error)}`);
    } finally {
      access.signal.removeEventListener('abort', close);
      close();
    }
  },

  /** mongorestore replays one file, so the entries after the dump's own are appended to that. */
  async endAt(folder, atMs, logFile = '') {
    const path = join(folder, '..', oplogName);
    let [last, wholeBytes] = [logFile, 0];
    for await (const raw of documentsIn(path)) {
      last = [last, logFileAt(entryOf(raw).ts)].sort()[1] ?? last;
      wholeBytes += raw.length;
    }
    // An interrupted attempt may have left half an entry.
    await truncate(path, wholeBytes);
    await using target = await open(path, 'a');
    let isOver = false;
    for (const name of (await readdir(folder)).sort()) {
      const kept: Buffer[] = [];
      for await (const raw of documentsIn(join(folder, name))) {
        const { ts, wall } = entryOf(raw);
        isOver ||= wall.getTime() > atMs;
        if (isOver || logFileAt(ts) <= last) continue;
        kept.push(raw);
        last = logFileAt(ts);
      }
      await target.appendFile(Buffer.concat(kept));
      await rm(join(folder, name));
    }
    await target.sync();
  },
};

async function* documentsIn(path: string): AsyncGenerator<Buffer> {
  const reader = byteReader(createReadStream(path));
  try {
    for (let head = await reader.read(4); head.length === 4; head = await reader.read(4)) {
      const raw = await reader.read(head.readInt32LE() - 4, head);
      if (raw.length === head.readInt32LE()) yield raw;
    }
  } finally {
    await reader.close();
  }
}

async function* blocksAfter(
  client: MongoClient,
  file: string | undefined,
  signal: AbortSignal,
): AsyncGenerator<LogBlock> {
  const oplog = oplogOf(client);
  let last = file === undefined ? undefined : new (driver().Timestamp)(BigInt(`0x${file}`));
  for (
    let heardMs = Date.now();
    Date.now() - heardMs < silenceMs;
    await sleep(pollMs, undefined, { signal })
  ) {
    const before = last;
    // A new archive begins with the latest entry.
    const entries = before
      ? oplog.find({ ts: { $gte: before } }, { raw: true })
      : oplog.find({}, { raw: true }).sort({ $natural: -1 }).limit(1);
    let block = { documents: [] as Buffer[], bytes: 0, untilMs: 0 };
    function* flush(): Generator<LogBlock> {
      const { documents, untilMs } = block;
      if (last && untilMs > 0)
        yield { file: logFileAt(last), offset: 0, data: Buffer.concat(documents), untilMs };
      block = { documents: [], bytes: 0, untilMs: 0 };
    }
    let isContinued = before === undefined;
    for await (const raw of entries as AsyncIterable<unknown> as AsyncIterable<Buffer>) {
      const { ts, ns, wall } = entryOf(raw);
      if (!isContinued && !(before && ts.equals(before)))
        throw new QuorateError('LOG_INTERRUPTED', 'the oplog no longer has the last archived entry');
      if (isContinued) {
        // A copy: the driver reuses its buffers.
        if (!ownNames.test(ns)) block.documents.push(Buffer.from(raw));
        // Another entry may follow in the same millisecond.
        [last, heardMs, block.untilMs, block.bytes] = [
          ts,
          Date.now(),
          wall.getTime() - 1,
          block.bytes + raw.length,
        ];
      }
      isContinued = true;
      if (block.bytes >= maxBlockBytes) yield* flush();
    }
    yield* flush();
  }
}
