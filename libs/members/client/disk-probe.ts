import { messageOf } from '../../errors/catalogue.ts';
import { currentTimers, lastedMs } from '../../reconciler/timers.ts';
import { type DiskReading, diskErrorIn } from '../facts/disk-reading.ts';
import { expiring } from './expiring.ts';
import { knock } from './socket.ts';

/** Turns what a server tells into a disk reading. What is remembered here may be lost at any time: that only delays one. */

export function readingOfError(thrown: unknown): DiskReading {
  const error = diskErrorIn(messageOf(thrown));
  return error ? { state: 'Failed', error } : { state: 'Unknown' };
}

const written = expiring<DiskReading>(5000);

/** For a probe that writes. After a success it rests for 5 s, which adds to the time until a failover. */
export async function probedRarely(address: string, probe: () => Promise<DiskReading>): Promise<DiskReading> {
  const known = written.get(address, performance.now());
  const reading = known ?? (await probe());
  if (!known && reading.state === 'Writable') written.set(address, reading, performance.now());
  return reading;
}

/** A server's counters. It tells either whether a write is pending, or how many it has received. */
export type Progress = {
  /** Changes whenever a write completes. */
  position: string;
} & ({ isPending: boolean } | { received: string });

interface Sample {
  position: string;
  received: string | undefined;
  /** It is not the first sample at this position. */
  isRepeated: boolean;
  pendingAtMs: number | undefined;
}

const samples = expiring<Sample>(60_000);

/** A busy server always has a pending write. It waits only if a later sample finds it at the same position. */
export function readingOfProgress(
  address: string,
  progress: Progress,
  nowMs = performance.now(),
): DiskReading {
  const { position } = progress;
  const last = samples.get(address, nowMs);
  const same = last?.position === position ? last : undefined;
  const count = 'received' in progress ? progress.received : undefined;
  const hasGrown = same !== undefined && same.received !== count;
  const isPending = 'isPending' in progress ? progress.isPending : hasGrown;
  const pendingAtMs = same?.pendingAtMs ?? nowMs;
  // Two counters are not read at the same instant. So later counts are compared with the second sample at a position.
  const received = same?.isRepeated ? same.received : count;
  const isRepeated = same !== undefined;
  samples.set(
    address,
    { position, received, isRepeated, pendingAtMs: isPending ? pendingAtMs : undefined },
    nowMs,
  );
  // Another worker may have taken the earlier samples.
  const wait = `write at ${address} ${position}`;
  const hasWaited = hasGrown || ('received' in progress && currentTimers()?.wasRunning(wait) === true);
  if (!hasWaited && !isPending) return { state: 'Writable' };
  const waitedMs = lastedMs(wait, Math.round(nowMs - pendingAtMs));
  return hasWaited || waitedMs >= 1000 ? { state: 'Waiting', waitedMs, position } : { state: 'Writable' };
}

const stuck = expiring<number>(30_000);

/** For a server that cannot tell what it waits for. `position` is `undefined` if it is not stuck. */
export function readingOfStuck(address: string, position: string | undefined): DiskReading | undefined {
  const nowMs = performance.now();
  const sinceMs = stuck.get(address, nowMs) ?? nowMs;
  if (position === undefined) return void stuck.delete(address);
  stuck.set(address, sinceMs, nowMs);
  const waitedMs = lastedMs(`stall of ${address}`, Math.round(nowMs - sinceMs));
  return { state: 'Waiting', waitedMs, position, isInferred: true };
}

/** Stuck means that a query has timed out, although the kernel accepts connections at `host:port`. */
export const readingOfSilence = async (
  address: string,
  hasTimedOut = false,
): Promise<DiskReading | undefined> =>
  readingOfStuck(address, hasTimedOut && (await knock(address, 200)) === 'accepted' ? 'silent' : undefined);
