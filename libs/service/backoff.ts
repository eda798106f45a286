import { setTimeout as timer } from 'node:timers/promises';

/** Exponential backoff with up to 50 % jitter. `attempt` 0 is the first retry. */
export function backoffMs(
  attempt: number,
  range: { baseMs: number; capMs: number },
  random: () => number = Math.random,
): number {
  const fullMs = Math.min(range.capMs, range.baseMs * 2 ** Math.min(attempt, 30));
  return Math.round(fullMs * (1 - random() / 2));
}

/** Waits; returns early, without an error, when the signal is aborted. */
export async function wait(delayMs: number, signal?: AbortSignal): Promise<void> {
  try {
    await timer(delayMs, undefined, signal === undefined ? {} : { signal });
  } catch {
    // Aborted. Callers check the signal themselves.
  }
}

/**
 * The time until the next multiple of the period. Timers aligned this way share wake-ups, which cost more than their
 * work.
 */
export function nextTickMs(periodMs: number, nowMs = performance.now()): number {
  // A timer may fire a millisecond early, and would then repeat the tick.
  return Math.ceil(periodMs - (nowMs % periodMs)) + 2;
}
