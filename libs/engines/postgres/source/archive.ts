import { setTimeout as sleep } from 'node:timers/promises';
import {
  type Following,
  isError,
  type LogBlock,
  messageOf,
  type SourceLink,
} from '../../../sdk/internal/plan.ts';
import { historyOf, segmentAt, segmentBytes } from '../backup/wal-files.ts';
import { escapeLiteral } from '../client/driver.ts';
import { isDesignated } from '../client/query.ts';
import { databaseFolder, passedOver } from '../pod/files.ts';
import { alterSystem, type Database, writeFile } from './connections.ts';
import { type HeldWal, heldWal, startOf } from './held-wal.ts';
import { formatPosition, switchesIn } from './history.ts';
import type { Side } from './side.ts';

/** Writes the source's archived WAL into `pg_wal` of the designated primary, where recovery looks for it every second. */

/** One call works for at most this long, and waits this long for the archive. */
const [workMs, waitMs] = [5000, 200];

/** How far the files may be ahead of the replay, so that they do not fill the volume. */
const maxAheadBytes = 256 << 20;

const bytesPerStatement = 2 << 20;

const walFolder = `${databaseFolder}/pg_wal`;

const recreate =
  'delete this cluster and its PVCs and create it again, or set source.host in place of source.archive';

/** Reads the archive for one server process. */
interface Reader {
  started: string;
  blocks: AsyncIterator<LogBlock>;
  next?: Promise<IteratorResult<LogBlock>> | undefined;
  held: HeldWal;
  /** Blocks that wait only for the replay. */
  due: LogBlock[];
  /** Where each written block begins, and up to what time it is complete. */
  written: { bytes: number; untilMs: number }[];
  problem?: string;
}

type Fed = Pick<Following, 'lag' | 'problem'>;

export function archiveFeed(
  archive: NonNullable<SourceLink['archive']>,
): (member: Database, own: Side) => Promise<Fed> {
  let reader: Reader | undefined;
  const close = (): void => {
    reader?.blocks.return?.().catch(() => undefined);
    reader = undefined;
  };
  return async (member, own) => {
    if (own.conninfo !== '') await alterSystem(member, 'primary_conninfo', '');
    if (reader?.started !== own.started) close();
    reader ??= {
      ...{ started: own.started, held: heldWal(), due: [], written: [] },
      blocks: archive({ file: segmentAt(own), offset: 0 })[Symbol.asyncIterator](),
    };
    try {
      return await feed(reader, member, own);
    } catch (error) {
      close();
      if (isError(error, 'LOG_INTERRUPTED')) return { problem: `${messageOf(error)}: ${recreate}` };
      throw error;
    }
  };
}

async function feed(reader: Reader, member: Database, own: Side): Promise<Fed> {
  const { due, held } = reader;
  for (const endMs = Date.now() + workMs; Date.now() < endMs && !reader.problem;) {
    const [block] = due;
    if (!block) {
      reader.next ??= reader.blocks.next();
      const read = await Promise.race([reader.next, sleep(waitMs)]);
      if (read) reader.next = undefined;
      due.push(...(read && !read.done ? held.add(read.value, Date.now()) : held.overdue(Date.now())));
      if (!read && due.length === 0) break;
    } else if (block.file.endsWith('.history')) {
      const left = switchesIn(block.data.toString()).find(({ timeline }) => timeline === own.timeline);
      if (left && left.bytes < own.bytes)
        reader.problem = `this cluster is at ${formatPosition(own)}, but the source has left that timeline at ${formatPosition(left)}: ${recreate}`;
      else await writeHistory(member, own, block);
      due.shift();
    } else {
      const bytes = startOf(block);
      if (bytes - own.bytes > maxAheadBytes) break;
      // Earlier segments may already be recycled.
      if (bytes + block.data.length > own.bytes - (own.bytes % segmentBytes)) await writeBlock(member, block);
      reader.written.push({ bytes, untilMs: block.untilMs ?? 0 });
      due.shift();
    }
  }
  if (reader.problem) return { problem: reader.problem };
  const replayed = reader.written.findLastIndex(({ bytes }) => bytes <= own.bytes);
  reader.written.splice(0, Math.max(0, replayed));
  const untilMs = replayed < 0 ? undefined : reader.written[0]?.untilMs;
  return untilMs ? { lag: { amount: Math.max(1, (Date.now() - untilMs) / 1000), unit: 'seconds' } } : {};
}

/** Recovery finds a timeline only if every earlier one has a history file, and those that were skipped are not archived. */
async function writeHistory(member: Database, own: Side, { file, data }: LogBlock): Promise<void> {
  const timeline = Number.parseInt(file, 16);
  if (timeline <= own.timeline) return;
  await writeFile(member, `${walFolder}/${historyOf(timeline)}`, data.toString());
  const parent = switchesIn(data.toString()).at(-1)?.timeline ?? timeline;
  for (let skipped = timeline - 1; skipped > parent; skipped--)
    await writeFile(member, `${walFolder}/${historyOf(skipped)}`, `1\t0/1\t${passedOver}\n`);
}

/** As a WAL receiver does: into a file of full size. Recovery rejects a record that is not complete yet, and tries again. */
async function writeBlock(member: Database, { file, offset, data }: LogBlock): Promise<void> {
  const path = `${walFolder}/${file}`;
  for (let done = 0; done < data.length; done += bytesPerStatement) {
    const command = `umask 077; truncate -s ${segmentBytes} ${path} &&
      base64 -d | dd of=${path} bs=65536 seek=${offset + done} oflag=seek_bytes conv=notrunc,fsync status=none`;
    const text = data.subarray(done, done + bytesPerStatement).toString('base64');
    await member.run(`COPY (SELECT '${text}' WHERE ${isDesignated}) TO PROGRAM ${escapeLiteral(command)}`);
  }
}
