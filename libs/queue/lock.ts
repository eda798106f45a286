/** The lock of one run, which says when it can no longer be trusted. */
export interface Lock {
  readonly signal: AbortSignal;
  /** The run is no longer wanted. */
  abort(reason: string): void;
  /** Throws the reason when the lock cannot be trusted right now, even where a timer is late. */
  check(): void;
  /** Ends the renewals and the watch. */
  stop(): void;
}

/** What Redis has said to a renewal; `unknown` after an error. */
export type Renewal = 'renewed' | 'lost' | 'unknown';

/**
 * Renews the lock after each quarter of its duration, and aborts when that has not succeeded for three quarters. Redis lets
 * go of it after the whole, counted from no earlier than `takenAtMs` (of `performance.now()`), and only then may another
 * worker begin: the last quarter is what the aborted run has to stop what it is doing. `renew` never rejects.
 */
export function holdLock(durationMs: number, takenAtMs: number, renew: () => Promise<Renewal>): Lock {
  const controller = new AbortController();
  const trustedMs = 0.75 * durationMs;
  let sinceMs = takenAtMs;
  let isRenewing = false;
  let isStopped = false;
  let timer: NodeJS.Timeout | undefined;
  const leftMs = () => sinceMs + trustedMs - performance.now();
  const stop = () => {
    isStopped = true;
    clearTimeout(timer);
  };
  const abort = (reason: string) => {
    stop();
    controller.abort(new Error(reason));
  };
  const abortIfLate = () => {
    if (leftMs() <= 0) abort('the lock was not renewed in time');
  };
  const tendAfter = (delayMs: number) => {
    timer = setTimeout(tend, Math.ceil(Math.max(0, Math.min(delayMs, leftMs()))));
  };

  async function tend(): Promise<void> {
    abortIfLate();
    if (isStopped) return;
    tendAfter(durationMs / 4);
    // Requests wait for a Redis that is away, and would pile up.
    if (isRenewing) return;
    isRenewing = true;
    const sentAtMs = performance.now();
    const renewal = await renew();
    isRenewing = false;
    if (renewal === 'renewed') sinceMs = sentAtMs;
    else if (renewal === 'lost' && !isStopped) abort('the lock was lost');
  }

  tendAfter(takenAtMs + durationMs / 4 - performance.now());
  return {
    signal: controller.signal,
    abort,
    check() {
      abortIfLate();
      controller.signal.throwIfAborted();
    },
    stop,
  };
}
