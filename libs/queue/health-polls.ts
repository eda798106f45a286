import type { Redis } from 'ioredis';
import { messageOf } from '../errors/catalogue.ts';
import { nextTickMs, wait } from '../service/backoff.ts';
import type { Log } from '../service/log.ts';
import { keysOf, nowByRedis } from './redis.ts';
import { addTask, type TaskQueue, type Trigger, triggerKey } from './task.ts';

/**
 * Health polls between runs. A poll changes nothing, so it needs no task or lock, which would cost more than the poll.
 * It stays scheduled until the next run starts, so it survives a dying worker.
 */

/** The interval, and a small JSON value that each poll receives. */
export interface Poll {
  everyMs: number;
  note: unknown;
}

/** No change, a trigger, or `unknown`, which runs the key as if it were due. */
export type PollResult = 'same' | Trigger | 'unknown';

export type PollHandler = (key: string, note: unknown, signal: AbortSignal) => Promise<PollResult>;

/** The longest interval between checks for new polls. A first poll may be this late. */
const askEveryMs = 2000;
/** Larger batches would delay event handling. */
const maxAtOnce = 10;
/** The minimum polling interval. */
const shortestMs = 100;

/** The interval comes first, so that scripts need not parse the rest. */
export const textOf = ({ everyMs, note }: Poll): string =>
  `${Math.max(shortestMs, Math.round(everyMs))} ${JSON.stringify(note ?? null)}`;

/**
 * Takes a batch of polls, reschedules them, and returns the time until the next. Polls that are halfway due join the
 * batch, so that they share wake-ups from then on.
 */
const take = `${nowByRedis}
local first = redis.call('ZRANGE', KEYS[1], 0, ARGV[1] - 1, 'WITHSCORES')
local taken = {}
if #first > 0 and tonumber(first[2]) <= nowMs then
  for at = 1, #first, 2 do
    local key = first[at]
    local everyMs, note = string.match(redis.call('HGET', KEYS[2], key) or '', '^(%d+) (.*)')
    if not everyMs then everyMs, note = ARGV[2], 'null' end
    if first[at + 1] - everyMs / 2 <= nowMs then
      redis.call('ZADD', KEYS[1], nowMs + everyMs, key)
      table.insert(taken, { key, note })
    end
  end
  first = redis.call('ZRANGE', KEYS[1], 0, 0, 'WITHSCORES')
end
return { #first > 0 and first[2] - nowMs or tonumber(ARGV[2]), taken }`;

/** Runs due polls until the signal is aborted. Workers compete for them. */
export async function pollForever(
  options: {
    redis: Redis;
    queue: TaskQueue;
    kube: string;
    concurrency: number;
    log: Log;
    signal: AbortSignal;
  },
  handler: PollHandler,
): Promise<void> {
  const { redis, queue, kube, concurrency, log, signal } = options;
  const { looks, notes } = keysOf(kube);
  /** Each has its own signal, because listeners on a long-lived signal are slow to be collected. */
  const running = new Map<string, { stop: AbortController; ended: Promise<void> }>();
  const ends = () => [...running.values()].map(({ ended }) => ended);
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
    if (looked === 'unknown') await addTask(queue, key);
    else if (looked !== 'same') await triggerKey({ redis, queue, kube }, key, looked);
  }
  // The worker logs Redis outages. The next poll detects the same change.
  const putOff = (error: unknown) => log.debug({ reason: messageOf(error) }, 'a health poll was postponed');

  while (!signal.aborted) {
    let delayMs = askEveryMs;
    try {
      const answer = await redis.eval(
        take,
        2,
        looks,
        notes,
        Math.min(maxAtOnce, concurrency - running.size),
        askEveryMs,
      );
      const [nextMs, taken] = answer as [number, [key: string, note: string][]];
      delayMs = nextMs;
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
    if (running.size >= concurrency) await Promise.race(ends());
  }
  await Promise.all(ends());
}
