/** The lock of one run. Its signal is aborted when it may have expired. */
export interface Lock {
  readonly signal: AbortSignal;
  /** The run is no longer wanted. */
  abort(reason: string): void;
  /** Throws if the lock may have expired, even if its timer is late. */
  check(): void;
  /** Ends the renewals and the watch. */
  stop(): void;
}

/** `unknown` after an error. */
export type RenewResult = 'renewed' | 'lost' | 'unknown';

/**
 * Renews the lock, by default every quarter of its duration, and aborts after three quarters without success. Redis expires it
 * after the full duration, counted from `takenAtMs` (`performance.now()`) at the earliest. So an aborted run has the
 * last quarter to stop. `renew` never rejects.
 */
export function holdLock(
  durationMs: number,
  takenAtMs: number,
  renew: () => Promise<RenewResult>,
  everyMs = durationMs / 4,
): Lock {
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
    tendAfter(everyMs);
    // Requests would pile up while Redis is down.
    if (isRenewing) return;
    isRenewing = true;
    const sentAtMs = performance.now();
    const renewal = await renew();
    isRenewing = false;
    if (renewal === 'renewed') sinceMs = sentAtMs;
    else if (renewal === 'lost' && !isStopped) abort('the lock was lost');
  }

  tendAfter(takenAtMs + everyMs - performance.now());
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
