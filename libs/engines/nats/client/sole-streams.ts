import { expiring } from '../../../sdk/engine.ts';

/**
 * Listing a server's streams costs as much as it has streams, so the answer is kept. A new or deleted stream changes the count, and
 * is seen at once. Only a changed replica count takes this long.
 */
const known = expiring<{ count: number; hasSole: boolean }>(30_000);

/** Whether one of the `count` streams on this server process has no other replica. If they cannot be listed, that is assumed. */
export async function hasSoleStreamAt(
  process: string,
  count: number,
  replicaCounts: () => Promise<number[]>,
  nowMs = performance.now(),
): Promise<boolean> {
  if (count === 0) return false;
  const before = known.get(process, nowMs);
  if (before?.count === count) return before.hasSole;
  const hasSole = await replicaCounts().then(
    (counts) => counts.some((replicas) => replicas < 2),
    () => before?.hasSole ?? true,
  );
  known.set(process, { count, hasSole }, nowMs);
  return hasSole;
}
