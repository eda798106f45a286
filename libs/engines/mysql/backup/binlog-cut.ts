import { createReadStream } from 'node:fs';
import { readdir, rm, truncate } from 'node:fs/promises';
import { join } from 'node:path';
import { QuorateError } from '../../../errors/catalogue.ts';
import { beginsTransaction, committedMs, headerBytes, logMagic, sizeOfEvent } from './binlog-events.ts';

/** Ends a log with the last transaction that clients had committed by then. MySQL itself stops at a transaction, and at no time. */
export async function endLog(folder: string, atMs: number): Promise<void> {
  let isOver = false;
  for (const name of (await readdir(folder)).sort()) {
    const path = join(folder, name);
    if (isOver) {
      await rm(path);
      continue;
    }
    const end = await firstAfter(path, atMs);
    if (end === undefined) continue;
    await truncate(path, end);
    isOver = true;
  }
}

/** The first event of a transaction is longer than this. */
const enoughBytes = headerBytes + 56;

/** Where the first transaction begins that is later than this; `undefined` where there is none. */
async function firstAfter(path: string, atMs: number): Promise<number | undefined> {
  let next = logMagic.length;
  let read: Buffer = Buffer.alloc(0);
  let readAt = 0;
  for await (const block of createReadStream(path, { highWaterMark: 1 << 20 })) {
    read = Buffer.concat([read, block as Buffer]);
    while (next + enoughBytes <= readAt + read.length) {
      const event = read.subarray(next - readAt);
      if (beginsTransaction(event) && committedMs(event) > atMs) return next;
      if (sizeOfEvent(event) < headerBytes)
        throw new QuorateError('BACKUP_DAMAGED', `${path} has no event at ${next}`);
      next += sizeOfEvent(event);
    }
    const done = Math.min(next - readAt, read.length);
    read = read.subarray(done);
    readAt += done;
  }
  return undefined;
}
