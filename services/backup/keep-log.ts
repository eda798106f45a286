import { createHash } from 'node:crypto';
import { Readable } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { isError, messageOf } from '../../libs/errors/catalogue.ts';
import { type LogPiece, logFolder, pieceName, piecesIn } from '../../libs/members/backup/archive-segments.ts';
import { clusterFolder, type LogJob, type LogProgress } from '../../libs/members/backup/job.ts';
import { timeInName, timeName } from '../../libs/members/backup/time-name.ts';
import type { Access, LogBlock, WrittenLog } from '../../libs/reconciler/backup.ts';
import type { Store } from '../../libs/store/store.ts';
import type { Cipher } from './read.ts';

/** So much of the log is in memory at most, and in one object. */
const mostBytes = 16 << 20;

/** How long to wait after a failure, in milliseconds. */
const pauseMs = 1000;

interface Keeping {
  job: LogJob;
  log: WrittenLog;
  store: Store;
  cipher: Cipher | undefined;
  /** Asked for each time anew: what it takes to come to members changes. */
  access(): Access;
  signal: AbortSignal;
  /** What others may know of it. */
  told: LogProgress;
}

/**
 * Keeps the log of a cluster for as long as that lives. What is not in the store yet is asked for again after each failure, also by
 * another pod: so nothing is ever missing between two pieces. Where it is gone, another stretch begins.
 */
export async function keepLog(keeping: Keeping): Promise<never> {
  const { job, log, access, told, signal } = keeping;
  const home = `${clusterFolder(job.cluster)}/${logFolder}`;
  let last: LogPiece | undefined;
  for (let isKnown = false; ; ) {
    try {
      if (!isKnown) last = await lastOf(keeping, home);
      isKnown = true;
      // One of which nothing is kept yet begins now.
      if (!last?.number) last = firstOf(`${home}/${timeName(Date.now())}-${job.life}`);
      const place = last.number > 0 ? { file: last.file, offset: last.offset + last.sizeBytes } : undefined;
      Object.assign(told, { sinceMs: timeInName(last.stretch), untilMs: place && last.untilMs });
      for await (const piece of piecesOf(log.follow(job.host, place, access()), last)) {
        await write(piece, keeping);
        last = piece;
        told.untilMs = piece.untilMs;
        delete told.trouble;
      }
    } catch (error) {
      signal.throwIfAborted();
      const trouble = messageOf(error);
      if (trouble !== told.trouble) console.error(trouble);
      told.trouble = trouble;
      if (isError(error, 'LOG_INTERRUPTED')) last = undefined;
      await sleep(pauseMs, undefined, { signal });
    }
  }
}

/** It is behind when nothing was kept for so long, in milliseconds. */
const lateMs = 60_000;

/** What others are told of it: little that changes while all is well. */
export const saidOf = ({ sinceMs, untilMs, trouble }: LogProgress, nowMs: number): LogProgress =>
  untilMs !== undefined && nowMs - untilMs < lateMs
    ? { sinceMs }
    : { ...(untilMs !== undefined && { sinceMs, untilMs }), trouble };

/** Before the first piece of a stretch there is one of nothing. */
const firstOf = (stretch: string): LogPiece => ({
  stretch,
  number: 0,
  untilMs: timeInName(stretch),
  file: '',
  offset: 0,
  sizeBytes: 0,
  sha256: '',
});

/**
 * Two pods may have kept the same for a moment: what follows the shorter piece follows both. Where another life was the last, this one
 * begins anew: a backup made since then belongs to that one.
 */
async function lastOf({ job, store, signal }: Keeping, home: string) {
  const pieces = piecesIn((await store.list(home, signal)).map(({ name }) => name));
  const { stretch, number } = pieces.at(-1) ?? {};
  if (!stretch?.endsWith(`-${job.life}`)) return undefined;
  return pieces
    .filter((piece) => piece.stretch === stretch && piece.number === number)
    .sort((a, b) => a.offset + a.sizeBytes - (b.offset + b.sizeBytes))[0];
}

type Piece = LogPiece & { blocks: Buffer[] };

/** Puts blocks together until something was confirmed with them, until they are many, or until the next file begins. */
async function* piecesOf(blocks: AsyncIterable<LogBlock>, before: LogPiece): AsyncGenerator<Piece> {
  let piece: Piece | undefined;
  let { number, untilMs } = before;
  const { stretch } = before;
  const whole = ({ blocks: own, ...rest }: Piece): Piece => {
    const hash = createHash('sha256');
    for (const block of own) hash.update(block);
    return { ...rest, blocks: own, untilMs, sha256: hash.digest('hex') };
  };
  for await (const { file, offset, data, untilMs: until } of blocks) {
    if (piece && (piece.file !== file || piece.sizeBytes + data.length > mostBytes)) {
      yield whole(piece);
      piece = undefined;
    }
    piece ??= { stretch, number: ++number, untilMs, file, offset, sizeBytes: 0, sha256: '', blocks: [] };
    piece.blocks.push(data);
    piece.sizeBytes += data.length;
    if (until === undefined) continue;
    untilMs = Math.max(untilMs, until);
    yield whole(piece);
    piece = undefined;
  }
  if (piece) yield whole(piece);
}

async function write({ blocks, ...piece }: Piece, { store, cipher, signal }: Keeping) {
  const source = Readable.from(blocks, { objectMode: false });
  await store.write(pieceName(piece), cipher ? source.pipe(cipher.encrypt()) : source, signal);
}
