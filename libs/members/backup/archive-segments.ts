import { refuseNewer } from '../../compat/format.ts';
import { QuorateError } from '../../errors/catalogue.ts';
import type { Manifest } from './manifest.ts';
import { timeInName, timeName } from './time-name.ts';

/**
 * How the log of a cluster is kept, beside its backups: in pieces of its files, each an object that never changes. What has to be
 * known of a piece is in its name, so a list of names tells to which moments one can go back. Pure.
 */

/** The folder of it, in that of all backups of a cluster. */
export const logFolder = 'log';

export interface LogPiece {
  /** The folder of all that follow each other without a gap. Its name begins with the time when that began. */
  stretch: string;
  /** Counts the pieces of the stretch. */
  number: number;
  /** What was confirmed to clients by then is in this piece or before, in milliseconds since 1970. */
  untilMs: number;
  file: string;
  offset: number;
  sizeBytes: number;
  sha256: string;
}

export const pieceName = ({ stretch, number, untilMs, file, offset, sizeBytes, sha256 }: LogPiece): string =>
  `${stretch}/${[String(number).padStart(9, '0'), timeName(untilMs), file, offset, sizeBytes, sha256].join('_')}`;

const pattern = /^(.+)\/(\d{9})_\d{8}T\d{6}_([^/]+)_(\d+)_(\d+)_([0-9a-f]{64})$/;

/** A later format is archived in a folder `format-N`. The names above are format 1. */
const laterFormat = /(?:^|\/)format-(\d+)\//;

/** Those that have such a name, in their order. Where two pods have kept the same for a moment, both count. Throws FORMAT_NEWER. */
export const piecesIn = (names: readonly string[]): LogPiece[] =>
  names
    .flatMap((name): LogPiece[] => {
      refuseNewer(name, laterFormat.exec(name)?.[1], 1);
      const [, stretch = '', number, file = '', offset, sizeBytes, sha256 = ''] = pattern.exec(name) ?? [];
      if (number === undefined) return [];
      const counted = { number: Number(number), offset: Number(offset), sizeBytes: Number(sizeBytes) };
      return [{ stretch, file, sha256, untilMs: timeInName(name), ...counted }];
    })
    .sort((a, b) => (a.stretch === b.stretch ? a.number - b.number : a.stretch < b.stretch ? -1 : 1));

type Begun = Pick<Manifest, 'takenAt' | 'logFile'>;

/**
 * All that was written since this backup began, without a gap, from the beginning of a file on. Where nothing was kept of its own file, the
 * one before has that, too.
 */
export function piecesSince({ takenAt, logFile }: Begun, pieces: readonly LogPiece[]): LogPiece[] {
  const stretch = pieces.findLast((piece) => timeInName(piece.stretch) <= Date.parse(takenAt))?.stretch;
  const own = pieces.filter((piece) => piece.stretch === stretch);
  const begun = own.findLast(({ file }) => logFile !== undefined && file <= logFile);
  if (!begun) return [];
  let first = own.findIndex(({ file }) => file === begun.file);
  // Of a file that is needed, its beginning is, too. Some of it may have been kept twice.
  for (let before = -1; before !== first; ) {
    before = first;
    const files = new Set(own.slice(first).map(({ file }) => file));
    first = own.findIndex(({ file }) => files.has(file));
  }
  const found = own.slice(first);
  const gap = found.findIndex(({ number }, index) => number > (found[index - 1]?.number ?? number) + 1);
  return gap === -1 ? found : found.slice(0, gap);
}

/** Those that bring the backup to the moment. Throws LOG_MISSING where they are not there, or where it has begun or ended later. */
export function piecesUntil(
  atMs: number,
  backup: Begun & Pick<Manifest, 'endedAt'>,
  pieces: readonly LogPiece[],
): LogPiece[] {
  const moment = new Date(atMs).toISOString();
  const { endedAt } = backup;
  if (atMs < Date.parse(endedAt))
    throw new QuorateError('LOG_MISSING', `${moment} was asked for, and the backup ended later: ${endedAt}`);
  const found = piecesSince(backup, pieces);
  const last = found.findIndex(({ untilMs }) => untilMs >= atMs);
  if (last !== -1) return found.slice(0, last + 1);
  const end = found.at(-1);
  const kept = end
    ? `all is kept until ${new Date(end.untilMs).toISOString()}`
    : `nothing is kept since the backup of ${backup.takenAt}`;
  throw new QuorateError('LOG_MISSING', `${moment} was asked for, and ${kept}`);
}

/** Those that nobody needs who restores this backup or a later one. */
export function piecesBefore(backup: Begun, pieces: readonly LogPiece[]): LogPiece[] {
  const [first] = piecesSince(backup, pieces);
  return first ? pieces.slice(0, pieces.indexOf(first)) : [];
}
