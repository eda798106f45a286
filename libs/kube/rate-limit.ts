import { wait } from '../service/backoff.ts';

/** The sustained rate and the burst. */
export interface RateLimit {
  perSecond: number;
  burst: number;
}

/**
 * A token bucket, like client-go's QPS and burst. Calls resolve in order. An aborted call resolves early and returns
 * its token.
 */
export function createRateLimit(
  { perSecond, burst }: RateLimit,
  nowMs: () => number = () => performance.now(),
): (signal?: AbortSignal) => Promise<void> {
  const intervalMs = 1000 / perSecond;
  /** When the bucket is full again, absent further requests. */
  let fullMs = Number.NEGATIVE_INFINITY;
  return async (signal) => {
    const now = nowMs();
    fullMs = Math.max(fullMs, now) + intervalMs;
    const delayMs = fullMs - burst * intervalMs - now;
    if (delayMs <= 0) return;
    await wait(delayMs, signal);
    if (signal?.aborted) fullMs -= intervalMs;
  };
}
