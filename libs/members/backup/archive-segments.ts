import { refuseNewer } from '../../compat/format.ts';
import { QuorateError } from '../../errors/catalogue.ts';
import type { Manifest } from './manifest.ts';
import { timeInName, timeName } from './time-name.ts';

/**
 * The log archive is stored next to the backups, as immutable segments. A segment's name holds all its metadata, so a
 * listing shows which times are recoverable. Pure.
 */

/** The archive's directory within a cluster's backup directory. */
export const logFolder = 'log';

export interface ArchiveSegment {
  /** The directory of one gapless run of segments. Its name starts with the run's start time. */
  stretch: string;
  /** Sequence number within the run. */
  number: number;
  /** Writes acknowledged by this time, in Unix milliseconds, are in this segment or an earlier one. */
  untilMs: number;
  file: string;
  offset: number;
  sizeBytes: number;
  /** Of the content before compression, like `sizeBytes`. */
  sha256: string;
  /** A zstd file, in the subfolder `format-2`. Earlier releases did not compress. */
  isCompressed?: true;
}

/** How a segment's name begins. */
const stemOf = ({
  stretch,
  number,
  isCompressed,
}: Pick<ArchiveSegment, 'stretch' | 'number' | 'isCompressed'>): string =>
  `${stretch}/${isCompressed ? 'format-2/' : ''}${String(number).padStart(9, '0')}`;

export function segmentName(segment: ArchiveSegment): string {
  const { untilMs, file, offset, sizeBytes, sha256, isCompressed } = segment;
  const name = [stemOf(segment), timeName(untilMs), file, offset, sizeBytes, sha256].join('_');
  return isCompressed ? `${name}.zst` : name;
}

/** For `Store.list`: the hundred compressed segments around this number, however long the stretch is. */
export const segmentsNear = (stretch: string, number: number): string =>
  `${stemOf({ stretch, number, isCompressed: true }).slice(0, -2)}*`;

const pattern = /^(.+?)\/(?:format-2\/)?(\d{9})_\d{8}T\d{6}_([^/]+)_(\d+)_(\d+)_([0-9a-f]{64})(\.zst)?$/;

/** A later format is archived in a folder `format-N`. */
const laterFormat = /(?:^|\/)format-(\d+)\//;

/** Parses and sorts segment names. Duplicates from two briefly overlapping pods both count. Throws FORMAT_NEWER. */
export const segmentsIn = (names: readonly string[]): ArchiveSegment[] =>
  names
    .flatMap((name): ArchiveSegment[] => {
      refuseNewer(name, laterFormat.exec(name)?.[1], 2);
      const [, stretch = '', number, file = '', offset, sizeBytes, sha256 = '', ending] =
        pattern.exec(name) ?? [];
      if (number === undefined) return [];
      const counted = { number: Number(number), offset: Number(offset), sizeBytes: Number(sizeBytes) };
      return [
        {
          stretch,
          file,
          sha256,
          untilMs: timeInName(name),
          ...counted,
          ...(ending && { isCompressed: true as const }),
        },
      ];
    })
    .sort((a, b) => (a.stretch === b.stretch ? a.number - b.number : a.stretch < b.stretch ? -1 : 1));

type Begun = Pick<Manifest, 'takenAt' | 'logFile'>;

/**
 * The gapless log since this backup started, from the beginning of a file. If nothing of the backup's own log file was
 * archived, it starts at the previous file.
 */
export function segmentsSince(
  { takenAt, logFile }: Begun,
  pieces: readonly ArchiveSegment[],
): ArchiveSegment[] {
  const stretch = pieces.findLast((piece) => timeInName(piece.stretch) <= Date.parse(takenAt))?.stretch;
  const own = pieces.filter((piece) => piece.stretch === stretch);
  const begun = own.findLast(({ file }) => logFile !== undefined && file <= logFile);
  if (!begun) return [];
  let first = own.findIndex(({ file }) => file === begun.file);
  // A needed file is needed from its beginning. Parts may have been archived twice.
  for (let before = -1; before !== first; ) {
    before = first;
    const files = new Set(own.slice(first).map(({ file }) => file));
    first = own.findIndex(({ file }) => files.has(file));
  }
  const found = own.slice(first);
  const gap = found.findIndex(({ number }, index) => number > (found[index - 1]?.number ?? number) + 1);
  return gap === -1 ? found : found.slice(0, gap);
}

/**
 * The segments needed for PITR to this time. Throws LOG_MISSING if they are missing, or if the backup started or ended
 * later.
 */
export function segmentsUntil(
  atMs: number,
  backup: Begun & Pick<Manifest, 'endedAt'>,
  pieces: readonly ArchiveSegment[],
): ArchiveSegment[] {
  const moment = new Date(atMs).toISOString();
  const { endedAt } = backup;
  if (atMs < Date.parse(endedAt))
    throw new QuorateError(
      'LOG_MISSING',
      `the target time ${moment} is before the end of the backup, ${endedAt}`,
    );
  const found = segmentsSince(backup, pieces);
  const last = found.findIndex(({ untilMs }) => untilMs >= atMs);
  if (last !== -1) return found.slice(0, last + 1);
  const end = found.at(-1);
  const kept = end
    ? `the archive ends at ${new Date(end.untilMs).toISOString()}`
    : `nothing was archived after the backup of ${backup.takenAt}`;
  throw new QuorateError('LOG_MISSING', `the target time is ${moment}, but ${kept}`);
}

/** The segments that neither this backup nor a later one needs. */
export function segmentsBefore(backup: Begun, pieces: readonly ArchiveSegment[]): ArchiveSegment[] {
  const [first] = segmentsSince(backup, pieces);
  return first ? pieces.slice(0, pieces.indexOf(first)) : [];
}
