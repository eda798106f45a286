import { refuseNewer } from '../../compat/format.ts';
import { timeName } from './time-name.ts';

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

export const digitsOf = (number: number): string => String(number).padStart(9, '0');

/** How a segment's name begins. */
const stemOf = ({
  stretch,
  number,
  isCompressed,
}: Pick<ArchiveSegment, 'stretch' | 'number' | 'isCompressed'>): string =>
  `${stretch}/${isCompressed ? 'format-2/' : ''}${digitsOf(number)}`;

export function segmentName(segment: ArchiveSegment): string {
  const { untilMs, file, offset, sizeBytes, sha256, isCompressed } = segment;
  const name = [stemOf(segment), timeName(untilMs), file, offset, sizeBytes, sha256].join('_');
  return isCompressed ? `${name}.zst` : name;
}

/** For `Store.list`: the hundred segments around this number, in the format of `like`, however long the stretch is. */
export const segmentsNear = (stretch: string, number: number, like: ArchiveSegment): string =>
  `${stemOf({ ...like, stretch, number }).slice(0, -2)}*`;

const pattern = /^(\d{9})_(\d{4})(\d\d)(\d\d)T(\d\d)(\d\d)(\d\d)_(.+?)_(\d+)_(\d+)_([0-9a-f]{64})(\.zst)?$/;

/** A later format is archived in a folder `format-N`. */
const laterFormat = /(?:^|\/)format-(\d+)\//;

/** `undefined` for any other object. Throws FORMAT_NEWER. */
export function segmentOf(name: string): ArchiveSegment | undefined {
  refuseNewer(name, laterFormat.exec(name)?.[1], 2);
  const slash = name.lastIndexOf('/');
  const found = pattern.exec(name.slice(slash + 1));
  if (!found) return undefined;
  const at = (group: number): number => Number(found[group]);
  const segment: ArchiveSegment = {
    stretch: name.slice(0, slash).replace(/\/format-2$/, ''),
    number: at(1),
    untilMs: Date.UTC(at(2), at(3) - 1, at(4), at(5), at(6), at(7)),
    file: found[8] ?? '',
    offset: at(9),
    sizeBytes: at(10),
    sha256: found[11] ?? '',
  };
  if (found[12]) segment.isCompressed = true;
  return segment;
}

/** Parses and sorts segment names. Duplicates from two briefly overlapping pods both count. Throws FORMAT_NEWER. */
export const segmentsIn = (names: readonly string[]): ArchiveSegment[] =>
  names
    .map(segmentOf)
    .filter((segment) => segment !== undefined)
    .sort((a, b) => (a.stretch === b.stretch ? a.number - b.number : a.stretch < b.stretch ? -1 : 1));
