import { QuorateError } from '../../../errors/catalogue.ts';
import type { LogPlace } from '../../../reconciler/backup.ts';
import { bytesOf } from '../facts.ts';

/** The files of PostgreSQL's log, and how it goes on where another server has taken over. Pure. */

/** By this name a server knows who follows its log to keep it, and is none of its replicas. */
export const logReader = 'quorate-log';

/** As `initdb` makes them where it is told nothing else. */
export const fileBytes = 16 << 20;

const filesPerName = 2 ** 32 / fileBytes;

/** A place in the log. Each promotion begins a timeline, which has all of the one before until there. */
export interface LogLocation {
  timeline: number;
  bytes: number;
}

export const digits = (number: number): string => number.toString(16).toUpperCase().padStart(8, '0');

/** The file that says which timelines led to this one. */
export const historyOf = (timeline: number): string => `${digits(timeline)}.history`;

export function fileAt({ timeline, bytes }: LogLocation): string {
  const number = Math.floor(bytes / fileBytes);
  return [timeline, Math.floor(number / filesPerName), number % filesPerName].map(digits).join('');
}

function locationIn({ file, offset }: LogPlace): LogLocation {
  const [timeline = 0, high = 0, low = 0] = (file.match(/.{8}/g) ?? []).map((part) =>
    Number.parseInt(part, 16),
  );
  return { timeline, bytes: (high * filesPerName + low) * fileBytes + offset };
}

/** Of what PostgreSQL calls a location, e.g. `1/6B374D8`. */
export const numberOf = (location: string): number => Number.parseInt(bytesOf(location), 16);

/**
 * What comes after `last` at a server that has got to `present`, whose timeline has this history. `isBegun`: a timeline begins with
 * it. A file that two timelines share is read again from its beginning: PostgreSQL wants that of the later one.
 */
export function nextIn(
  history: string,
  present: LogLocation,
  last: LogPlace | undefined,
): { place: LogLocation; isBegun: boolean } {
  const beginningOf = (bytes: number) => bytes - (bytes % fileBytes);
  if (!last) return { place: { ...present, bytes: beginningOf(present.bytes) }, isBegun: false };
  const [from, isHistory] = [locationIn(last), last.file === historyOf(locationIn(last).timeline)];
  if (from.timeline > present.timeline)
    throw new Error(`it is at timeline ${present.timeline}, and ${from.timeline} has begun`);
  const path = [...endsIn(history), { timeline: present.timeline, bytes: Number.POSITIVE_INFINITY }];
  const index = path.findIndex(({ timeline }) => timeline === from.timeline);
  const [before, own, after] = [path[index - 1], path[index], path[index + 1]];
  if (!own) {
    const why = `timeline ${from.timeline} was given up, and did not lead to ${present.timeline}`;
    throw new QuorateError('LOG_INTERRUPTED', why);
  }
  if (isHistory) return { place: { ...own, bytes: beginningOf(before?.bytes ?? 0) }, isBegun: false };
  if (!after || from.bytes < own.bytes) return { place: from, isBegun: false };
  return { place: { timeline: after.timeline, bytes: beginningOf(own.bytes) }, isBegun: true };
}

/** Where each timeline ended that led to the one of this history. */
const endsIn = (history: string): LogLocation[] =>
  history.split('\n').flatMap((line) => {
    const [, timeline, location] = /^\s*(\d+)\t(\S+)/.exec(line) ?? [];
    return location === undefined ? [] : [{ timeline: Number(timeline), bytes: numberOf(location) }];
  });
