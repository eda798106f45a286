import { createWriteStream, existsSync } from 'node:fs';
import { mkdir, open, rename, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { isError, QuorateError } from '../../libs/errors/catalogue.ts';
import {
  type ArchiveSegment,
  logFolder,
  segmentName,
  segmentsIn,
  segmentsUntil,
} from '../../libs/members/backup/archive-segments.ts';
import type { FetchJob, VerifyJob } from '../../libs/members/backup/job.ts';
import type { Manifest } from '../../libs/members/backup/manifest.ts';
import { sizeText } from '../../libs/members/backup/size.ts';
import type { LogArchiving } from '../../libs/reconciler/backup.ts';
import { fetchedFolder } from './fetch.ts';
import { checkPart, type Reading, readManifest, readPart } from './read.ts';

/** Finds, verifies and downloads the archive segments for PITR. */

/** How long to wait for the archive to reach a recent target time. */
const timeoutMs = 60_000;

/** Most segments are small, so they are read concurrently. */
const maxAtOnce = 16;

const isRecent = (ms: number): boolean => Math.abs(Date.now() - ms) < timeoutMs;

/**
 * Rejects with LOG_MISSING if the archive does not cover the target time, and with VOLUME_TOO_SMALL if the restore
 * would not fit.
 */
export async function findLog({ job, store, signal }: Reading, at: string): Promise<ArchiveSegment[]> {
  const backup = await readManifest(store, job.folder, signal);
  for (const atMs = Date.parse(at); ; await sleep(1000, undefined, { signal })) {
    const names = await store.list(join(dirname(job.folder), logFolder), signal);
    try {
      const pieces = segmentsUntil(atMs, backup, segmentsIn(names.map(({ name }) => name)));
      checkDiskSpace(job, backup, pieces);
      return pieces;
    } catch (error) {
      if (!isError(error, 'LOG_MISSING') || !isRecent(atMs)) throw error;
    }
  }
}

/** The volume must hold both the backup and the data directory built from it. */
export function checkDiskSpace(
  { roomBytes }: VerifyJob,
  { parts }: Manifest,
  pieces: ArchiveSegment[],
): void {
  const sum = (some: { sizeBytes: number }[]) => some.reduce((bytes, { sizeBytes }) => bytes + sizeBytes, 0);
  const [backup, log] = [sum(parts), sum(pieces)];
  if (roomBytes === undefined || 2 * backup + log <= roomBytes) return;
  const needed = `twice ${sizeText(backup)} of the backup${log > 0 ? `, plus ${sizeText(log)} of archived log` : ''}`;
  throw new QuorateError('VOLUME_TOO_SMALL', `${sizeText(roomBytes)} are less than ${needed}`);
}

async function inTurn(
  pieces: ArchiveSegment[],
  read: (piece: ArchiveSegment) => Promise<void>,
): Promise<void> {
  for (let index = 0; index < pieces.length; index += maxAtOnce)
    await Promise.all(pieces.slice(index, index + maxAtOnce).map(read));
}

const partOf = (reading: Reading, piece: ArchiveSegment) => ({
  ...reading,
  name: segmentName(piece),
  check: checkPart({ ...piece, name: piece.file }),
});

export async function verifyLog(reading: Reading, at: string): Promise<void> {
  await inTurn(await findLog(reading, at), (piece) => readPart(partOf(reading, piece)));
}

/** Downloads once into the folder `log`, and writes the target time to the file `until`. */
export async function fetchLog(
  reading: Reading & { job: FetchJob; log?: LogArchiving | undefined },
  at: string,
): Promise<void> {
  const folder = join(reading.job.dataFolder, fetchedFolder);
  const whole = join(folder, 'log');
  if (existsSync(whole)) return;
  const half = join(folder, 'log.half');
  await rm(half, { recursive: true, force: true });
  await mkdir(half, { recursive: true });
  const pieces = await findLog(reading, at);
  for (const file of new Set(pieces.map(({ file: each }) => each)))
    await (await open(join(half, file), 'w')).close();
  await inTurn(pieces, (piece) => {
    const target = createWriteStream(join(half, piece.file), {
      flags: 'r+',
      start: piece.offset,
      flush: true,
    });
    return readPart({ ...partOf(reading, piece), target });
  });
  await reading.log?.endAt?.(half, Date.parse(at));
  await writeFile(join(folder, 'until'), at, { flush: true });
  await rename(half, whole);
}
