import { createHash } from 'node:crypto';
import { Readable } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { constants, createZstdCompress } from 'node:zlib';
import { isError, messageOf, QuorateError } from '../../libs/errors/catalogue.ts';
import { type ArchiveSegment, logFolder, segmentName } from '../../libs/members/backup/archive-segments.ts';
import {
  archiveLateMs,
  clusterFolder,
  type LogJob,
  type LogProgress,
} from '../../libs/members/backup/job.ts';
import { timeInName, timeName } from '../../libs/members/backup/time-name.ts';
import type { BackupAccess, LogArchiving, LogBlock } from '../../libs/reconciler/backup.ts';
import type { Store } from '../../libs/store/store.ts';
import { batchesOf, latestStretch } from './archive/stretch.ts';
import { keyIdOf } from './chunks/objects.ts';
import { readSegment } from './read-log.ts';
import type { Cipher } from './read-object.ts';
import { drain } from './read-object.ts';

/** The size limit of a segment, which is buffered in memory. */
const maxBytes = 16 << 20;

/** The retry delay. */
const pauseMs = 1000;

interface ArchiveContext {
  job: LogJob;
  log: LogArchiving;
  store: Store;
  cipher: Cipher | undefined;
  /** A function, because credentials rotate. */
  access(): BackupAccess;
  signal: AbortSignal;
  /** The progress that the pod reports. */
  progress: LogProgress;
}

/**
 * Archives the WAL or binlog continuously. After a failure, any pod resumes at the last stored segment, so there are no
 * gaps. If that position no longer exists, a new stretch starts.
 */
export async function archiveLog(keeping: ArchiveContext): Promise<never> {
  const { job, log, access, progress, signal } = keeping;
  const home = `${clusterFolder(job.cluster)}/${logFolder}`;
  let last: ArchiveSegment | undefined;
  const checkKey = keyCheck(keeping);
  for (let isKnown = false; ;) {
    try {
      if (!isKnown) last = await lastOf(keeping);
      isKnown = true;
      // A stretch without segments starts now.
      if (!last?.number) last = firstOf(`${home}/${timeName(Date.now())}-${job.life}`);
      const place = last.number > 0 ? { file: last.file, offset: last.offset + last.sizeBytes } : undefined;
      Object.assign(progress, { sinceMs: timeInName(last.stretch), untilMs: place && last.untilMs });
      for await (const piece of segmentsOf(log.follow(job.host, place, access()), last)) {
        await checkKey(last);
        await write(piece, keeping);
        last = piece;
        progress.untilMs = piece.untilMs;
        delete progress.trouble;
      }
    } catch (error) {
      signal.throwIfAborted();
      const trouble = messageOf(error);
      if (trouble !== progress.trouble) console.error(trouble);
      progress.trouble = trouble;
      if (isError(error, 'LOG_INTERRUPTED')) last = undefined;
      await sleep(pauseMs, undefined, { signal });
    }
  }
}

/** If a key was replaced and not kept, nothing can replay the stretch. A new one leads to a new backup. */
function keyCheck(place: ArchiveContext): (last: ArchiveSegment) => Promise<void> {
  let checked: string | undefined;
  return async (last) => {
    const keyId = place.cipher && keyIdOf(place.cipher);
    if (keyId !== checked && last.number > 0) {
      const error = await drain(readSegment(place, { ...last, isCompressed: true })).catch(
        (thrown: unknown) => thrown,
      );
      if (isError(error, 'BACKUP_KEY_WRONG'))
        throw new QuorateError('LOG_INTERRUPTED', 'its encryption key is no longer in the Secret');
    }
    checked = keyId;
  };
}

/** The reported progress stays constant while archiving is healthy. */
export const reportedProgress = ({ sinceMs, untilMs, trouble }: LogProgress, nowMs: number): LogProgress =>
  untilMs !== undefined && nowMs - untilMs < archiveLateMs
    ? { sinceMs }
    : { ...(untilMs !== undefined && { sinceMs, untilMs }), trouble };

/** An empty segment that precedes the first of a stretch. */
const firstOf = (stretch: string): ArchiveSegment => ({
  stretch,
  number: 0,
  untilMs: timeInName(stretch),
  file: '',
  offset: 0,
  sizeBytes: 0,
  sha256: '',
});

/**
 * Two pods may briefly archive the same range, so resume after the shorter segment. If another incarnation of the
 * cluster wrote last, start a new stretch: later backups belong to that incarnation.
 */
async function lastOf(place: ArchiveContext) {
  const stretch = await latestStretch(place, clusterFolder(place.job.cluster));
  if (!stretch?.folder.endsWith(`-${place.job.life}`)) return undefined;
  return (await Array.fromAsync(batchesOf(stretch, stretch.last.number)))
    .flat()
    .sort((a, b) => a.offset + a.sizeBytes - (b.offset + b.sizeBytes))[0];
}

type Piece = ArchiveSegment & { blocks: Buffer[] };

/** A segment ends at a block with a commit time, at the size limit, or at the next file. */
async function* segmentsOf(blocks: AsyncIterable<LogBlock>, before: ArchiveSegment): AsyncGenerator<Piece> {
  let piece: Piece | undefined;
  let { number, untilMs } = before;
  const { stretch } = before;
  const whole = ({ blocks: own, ...rest }: Piece): Piece => {
    const hash = createHash('sha256');
    for (const block of own) hash.update(block);
    return { ...rest, blocks: own, untilMs, sha256: hash.digest('hex') };
  };
  for await (const { file, offset, data, untilMs: until } of blocks) {
    if (piece && (piece.file !== file || piece.sizeBytes + data.length > maxBytes)) {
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

async function write({ blocks, ...piece }: Piece, { store, cipher, signal }: ArchiveContext) {
  const params = { [constants.ZSTD_c_compressionLevel]: 1 };
  const source = Readable.from([Buffer.concat(blocks)], { objectMode: false }).pipe(
    createZstdCompress({ params }),
  );
  await store.write(
    segmentName({ ...piece, isCompressed: true }),
    cipher ? source.pipe(cipher.encrypt()) : source,
    signal,
  );
}
