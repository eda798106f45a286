import { messageOf } from '../errors/catalogue.ts';
import { nextTickMs, wait } from '../service/backoff.ts';
import type { Log } from '../service/log.ts';
import type { Urgency } from './order.ts';
import { askEveryMs, type Poller, takePolls } from './poll-schedule.ts';
import { dueAgainMs } from './redis.ts';
import { addTask, type Producer, type Trigger, triggerKey } from './task.ts';

/** Health polls between runs. A poll changes nothing, so it needs no task or lock, which would cost more than the poll. */

/** No change, a trigger, or `unknown`, which runs the key as if it were due. */
export type PollResult = 'same' | (Trigger & { urgency?: Urgency }) | 'unknown';

export type PollHandler = (key: string, note: unknown, signal: AbortSignal) => Promise<PollResult>;

/** Larger batches would delay event handling. They grow while polls are overdue, and the process still reacts within `slowMs`. */
const batchSizes = { least: 10, most: 160, slowMs: 300 };
/** So many times the worker's concurrency may run at once. After the loss of a node, hundreds of polls only wait for a timeout. */
const pollsPerSlot = 10;
const fullPauseMs = 50;

export interface PollingOptions extends Producer, Poller {
  concurrency: number;
  log: Log;
  signal: AbortSignal;
}

/** Runs due polls until the signal is aborted. */
export async function pollForever(options: PollingOptions, handler: PollHandler): Promise<void> {
  const { concurrency, log, signal } = options;
  /** Each has its own signal, because listeners on a long-lived signal are slow to be collected. */
  const running = new Map<string, { stop: AbortController; ended: Promise<void> }>();
  /** While its task waits in a long queue, every poll of a key finds the same change. */
  const reported = new Set<string>();
  signal.addEventListener('abort', () => {
    for (const { stop } of running.values()) stop.abort();
  });

  async function look(key: string, note: string, own: AbortSignal): Promise<void> {
    let looked: PollResult = 'unknown';
    try {
      looked = await handler(key, JSON.parse(note), own);
    } catch (error) {
      if (own.aborted) return;
      log.warn({ key, reason: messageOf(error) }, 'a health poll failed; reconciling instead');
    }
    if (looked === 'unknown') await addTask(options, key);
    else if (looked !== 'same') {
      const { urgency, ...trigger } = looked;
      const finding = `${key} ${urgency} ${note}`;
      if (reported.has(finding)) return;
      await triggerKey(options, key, trigger, urgency);
      reported.add(finding);
      setTimeout(() => reported.delete(finding), dueAgainMs).unref();
    }
  }
  // The worker logs Redis outages. The next poll detects the same change.
  const putOff = (error: unknown) => log.debug({ reason: messageOf(error) }, 'a health poll was postponed');

  let batchSize = batchSizes.least;
  while (!signal.aborted) {
    let delayMs = askEveryMs;
    try {
      const [askedMs, room] = [performance.now(), pollsPerSlot * concurrency - running.size];
      // Also without room, because a worker that does not ask loses its polls.
      const [nextMs, taken] = await takePolls(options, Math.min(batchSize, room));
      delayMs = room > 0 ? nextMs : Math.max(nextMs, fullPauseMs);
      const mayGrow = nextMs === 0 && performance.now() - askedMs < batchSizes.slowMs;
      batchSize = mayGrow
        ? Math.min(batchSizes.most, 2 * batchSize)
        : Math.max(batchSizes.least, batchSize / 2);
      for (const [key, note] of taken) {
        if (signal.aborted || running.has(key)) continue;
        const stop = new AbortController();
        const ended = look(key, note, stop.signal).catch(putOff);
        running.set(key, { stop, ended: ended.finally(() => running.delete(key)) });
      }
    } catch (error) {
      putOff(error);
    }
    // Waking a millisecond early would cost another request.
    if (delayMs > 0) await wait(Math.min(delayMs + 2, nextTickMs(askEveryMs)), signal);
  }
  await Promise.all([...running.values()].map(({ ended }) => ended));
}
