import { numberOf, segmentAt, type WalLocation } from '../backup/wal-files.ts';

/** Compares the WAL of a standby with that of its source. Pure. */

/** How far a server's WAL goes, and the text of its timeline's history file. */
export interface History extends WalLocation {
  history: string;
}

const hex = (number: number): string => number.toString(16).toUpperCase();

/** TIMELINE:LSN, e.g. `3:0/5000060`. */
export const formatPosition = ({ timeline, bytes }: WalLocation): string =>
  `${timeline}:${hex(Math.floor(bytes / 2 ** 32))}/${hex(bytes % 2 ** 32)}`;

export function parsePosition(text: string): WalLocation | undefined {
  const [, timeline, location] = /^(\d{1,9}):([0-9A-F]{1,8}\/[0-9A-F]{1,8})$/i.exec(text) ?? [];
  return location === undefined ? undefined : { timeline: Number(timeline), bytes: numberOf(location) };
}

/** Where each earlier timeline ended, and why. */
export const switchesIn = (history: string): (WalLocation & { reason: string })[] =>
  history.split('\n').flatMap((line) => {
    const [, timeline, location, reason = ''] = /^\s*(\d+)\t(\S+)\t?(.*)/.exec(line) ?? [];
    return location === undefined ? [] : [{ timeline: Number(timeline), bytes: numberOf(location), reason }];
  });

/** Whether the server has all WAL up to this position. */
export const includes = (server: History, { timeline, bytes }: WalLocation): boolean =>
  [server, ...switchesIn(server.history)].some(
    (each) => each.timeline === timeline && Math.min(each.bytes, server.bytes) >= bytes,
  );

export interface Sides {
  own: History;
  source: History & { isInRecovery: boolean; oldestSegment: string };
  /** Where this cluster's own writes ended. */
  demotedAt: WalLocation | undefined;
  mayDiscard: boolean;
}

/**
 * What the standby must do to follow its source. `diverged`: it has WAL that the source lacks, and that may hold
 * acknowledged writes.
 */
export function courseOf({
  own,
  source,
  demotedAt,
  mayDiscard,
}: Sides): 'stream' | 'copy' | 'rewind' | 'diverged' {
  if (includes(source, own))
    return segmentAt(own).slice(8) < source.oldestSegment.slice(8) ? 'copy' : 'stream';
  // During a switchover, the other side is a standby too, and may be behind.
  if (source.isInRecovery && includes(own, source)) return 'stream';
  const left = switchesIn(source.history).find(({ timeline }) => timeline === own.timeline);
  // Streaming has begun on the new timeline, and replay has yet to get there.
  if (left && left.bytes >= own.bytes) return 'stream';
  if (demotedAt && includes(own, demotedAt) && !includes(source, demotedAt))
    return mayDiscard ? 'rewind' : 'diverged';
  // A failover drops only what was never acknowledged. A point-in-time recovery drops more.
  return left?.reason.startsWith('no recovery target') ? 'rewind' : 'diverged';
}
