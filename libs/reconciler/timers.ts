import { AsyncLocalStorage } from 'node:async_hooks';
import { z } from 'zod';

/**
 * Times how long something has been observed, such as a member's silence or a pending write. Any worker may run a cluster's next
 * reconcile, so the timers go from one reconcile to the next with its task. If they are lost, they start again.
 */

export interface Timers {
  /**
   * How long `what` has held, in this reconcile and all those just before it. A reconcile that does not ask ends the timer. `knownMs`
   * is how long the caller has seen it hold.
   */
  lastedMs(what: string, knownMs: number): number;
  /** Whether the last reconcile has asked about it. */
  wasRunning(what: string): boolean;
  /** The durations so far, for the next reconcile. `undefined` if no timer runs. */
  running(): Record<string, number> | undefined;
}

const durations = z.record(z.string(), z.number());

/** `last` is what `running` has returned, and when. */
export function resumeTimers(
  last?: { value: unknown; ageMs: number },
  now = () => performance.now(),
): Timers {
  const before = new Map(Object.entries((last && durations.safeParse(last.value).data) ?? {}));
  const leftAtMs = now() - (last?.ageMs ?? 0);
  const startsMs = new Map<string, number>();
  return {
    lastedMs(what, knownMs) {
      const nowMs = now();
      const earlierMs = before.has(what) ? leftAtMs - (before.get(what) ?? 0) : nowMs;
      const startMs = Math.min(startsMs.get(what) ?? earlierMs, nowMs - knownMs);
      startsMs.set(what, startMs);
      return Math.round(nowMs - startMs);
    },
    wasRunning: (what) => before.has(what),
    running: () =>
      startsMs.size === 0
        ? undefined
        : Object.fromEntries([...startsMs].map(([what, startMs]) => [what, Math.round(now() - startMs)])),
  };
}

const current = new AsyncLocalStorage<Timers>();

export const withTimers = <Result>(timers: Timers, run: () => Result): Result => current.run(timers, run);

/** Those of the running reconcile. A health poll, a forecast and a simulation have none, and know only what their process has seen. */
export const currentTimers = (): Timers | undefined => current.getStore();

/**
 * How long `what` has held, whichever workers have run the reconciles. Call it in each reconcile in which it holds. `knownMs` is how long
 * this process has seen it.
 */
export const lastedMs = (what: string, knownMs: number): number =>
  currentTimers()?.lastedMs(what, knownMs) ?? knownMs;
