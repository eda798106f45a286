import { performance } from 'node:perf_hooks';

/**
 * How long a member may take to answer. A saturated or starved operator needs seconds for its own part of a login. With a
 * fixed limit it would find every member unreachable, and could not finish a switchover that has already stopped the writes.
 */

/** A frozen member delays a reconcile by this much. */
const usualMs = 1500;
const longestMs = 6000;
/** A burst of work must not delay a failover. */
const windowMs = 5000;

/** A login and its queries take so many turns of the event loop, at most. */
const turnsPerAnswer = 30;

/**
 * It grows once the event loop is idle for less than a quarter of the time, but only as far as its turns are slow. A worker is always
 * busy after the loss of a node, and must then not take longer to notice it.
 */
export const timeoutAt = (utilization: number, turnMs: number): number =>
  Math.round(
    Math.min(longestMs, usualMs * Math.max(1, 0.25 / (1 - utilization)), usualMs + turnsPerAnswer * turnMs),
  );

const turnCount = (): number => performance.nodeTiming.uvMetricsInfo.loopCount;

let last = { usage: performance.eventLoopUtilization(), turns: turnCount(), timeoutMs: usualMs };

export function answerTimeoutMs(): number {
  const usage = performance.eventLoopUtilization();
  const { idle, active, utilization } = performance.eventLoopUtilization(usage, last.usage);
  if (idle + active >= windowMs) {
    const turns = turnCount();
    last = { usage, turns, timeoutMs: timeoutAt(utilization, active / Math.max(1, turns - last.turns)) };
  }
  return last.timeoutMs;
}
