import { QuorateError } from '../../../libs/errors/catalogue.ts';
import type { ArchiveSegment } from '../../../libs/members/backup/archive-segments.ts';
import type { Manifest } from '../../../libs/members/backup/manifest.ts';
import { timeInName } from '../../../libs/members/backup/time-name.ts';
import {
  type Archive,
  measure,
  openStretch,
  type Stretch,
  segmentsOf,
  split,
  stretchesIn,
} from './stretch.ts';

/** Which segments a backup needs. `home` is its cluster's directory. */

type Begun = Pick<Manifest, 'takenAt' | 'logFile'>;

/** A gapless part of a stretch. */
export interface LogRange {
  stretch: Stretch;
  from: number;
  last: ArchiveSegment;
  sizeBytes: number;
}

/** The number of the segment that begins this file. If nothing of the file was archived, that of the previous file. */
export async function startOfFile(stretch: Stretch, logFile: string): Promise<number | undefined> {
  const { before: begun } = await split(stretch, ({ file }) => file <= logFile);
  if (!begun) return undefined;
  // A needed file is needed from its beginning. Parts of an earlier one may have been archived again in between.
  for (let lowest = begun.file; ;) {
    const needed = lowest;
    const { before, after = begun } = await split(stretch, ({ file }) => file < needed);
    if (before && before.number >= after.number)
      for await (const { file } of segmentsOf(stretch, after.number, before.number))
        if (file < lowest) lowest = file;
    if (lowest === needed) return after.number;
  }
}

async function startOf(archive: Archive, home: string, { takenAt, logFile }: Begun) {
  if (logFile === undefined) return undefined;
  const earlier = (await stretchesIn(archive, home)).filter(
    (folder) => timeInName(folder) <= Date.parse(takenAt),
  );
  const stretch = await openStretch(archive, earlier.toReversed());
  const from = stretch && (await startOfFile(stretch, logFile));
  return stretch && from !== undefined ? { stretch, from, earlier } : undefined;
}

/** The log since this backup started. It ends at a gap, or where it has reached `atMs`. */
export async function logSince(
  archive: Archive,
  home: string,
  backup: Begun,
  atMs = Number.POSITIVE_INFINITY,
): Promise<LogRange | undefined> {
  const start = await startOf(archive, home, backup);
  if (!start) return undefined;
  const { stretch, from } = start;
  let { after: last = stretch.last } = await split(
    stretch,
    ({ number, untilMs }) => number < from || untilMs < atMs,
  );
  for (;;) {
    const { sizeBytes, missing } = await measure(stretch, from, last.number);
    if (!missing) return { stretch, from, last, sizeBytes };
    const { before } = await split(stretch, ({ number }) => number < missing.first);
    if (!before || before.number < from) return undefined;
    last = before;
  }
}

/** The log for PITR to this time. Throws LOG_MISSING if it is incomplete, or if the backup ended later. */
export async function logUntil(
  archive: Archive,
  home: string,
  backup: Begun & Pick<Manifest, 'endedAt'>,
  atMs: number,
): Promise<LogRange> {
  const moment = new Date(atMs).toISOString();
  const { endedAt } = backup;
  if (atMs < Date.parse(endedAt))
    throw new QuorateError(
      'LOG_MISSING',
      `the target time ${moment} is before the end of the backup, ${endedAt}`,
    );
  const found = await logSince(archive, home, backup, atMs);
  if (found && found.last.untilMs >= atMs) return found;
  const kept = found
    ? `the archive ends at ${new Date(found.last.untilMs).toISOString()}`
    : `nothing was archived after the backup of ${backup.takenAt}`;
  throw new QuorateError('LOG_MISSING', `the target time is ${moment}, but ${kept}`);
}

/** Throws LOG_MISSING at the end if a segment was deleted after the range was found. */
export async function* segmentsWithin({ stretch, from, last }: LogRange): AsyncGenerator<ArchiveSegment> {
  const present = new Uint8Array(last.number - from + 1);
  for await (const segment of segmentsOf(stretch, from, last.number)) {
    present[segment.number - from] = 1;
    yield segment;
  }
  if (present.includes(0))
    throw new QuorateError(
      'LOG_MISSING',
      `segment ${from + present.indexOf(0)} of ${stretch.folder} was deleted`,
    );
}

/** The segments that neither this backup nor a later one needs. */
export async function* segmentsBefore(
  archive: Archive,
  home: string,
  backup: Begun,
): AsyncGenerator<ArchiveSegment> {
  const start = await startOf(archive, home, backup);
  if (!start) return;
  for (const folder of start.earlier.filter((each) => each < start.stretch.folder)) {
    const stretch = await openStretch(archive, [folder]);
    if (stretch) yield* segmentsOf(stretch);
  }
  yield* segmentsOf(start.stretch, 0, start.from - 1);
}
