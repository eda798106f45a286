import type { Redis } from 'ioredis';
import { messageOf } from '../errors/catalogue.ts';
import { nextTickMs, wait } from '../service/backoff.ts';
import type { Log } from '../service/log.ts';
import { keysOf, nowByRedis } from './redis.ts';
import { addTask, type TaskQueue, type Wake, wakeKey } from './task.ts';

/**
 * Looks at keys between their runs. A look changes nothing, so it needs neither a task nor a lock, which would cost more than it
 * does. It stays noted until the next run begins: what one misses because its worker dies, the next one finds.
 */

/** How often to look, in milliseconds, and what to tell each look: plain JSON, and little of it. */
export interface Look {
  everyMs: number;
  note: unknown;
}

/** What a look has found: nothing; what wakes the key; or that it cannot tell, so that the key runs as if its delay were over. */
export type Looked = 'same' | Wake | 'unknown';

export type LookHandler = (key: string, note: unknown, signal: AbortSignal) => Promise<Looked>;

/** How often to ask at least whether there are new looks. So a first one may be this late, if it is due sooner. */
const askEveryMs = 2000;
/** No more begin together: events that come meanwhile wait for them at each of their steps. */
const mostAtOnce = 10;
/** No looks are closer together, whatever a run has asked for. */
const shortestMs = 100;

/** A look as Redis keeps it. The period comes first, so that a script need not read the note. */
export const textOf = ({ everyMs, note }: Look): string =>
  `${Math.max(shortestMs, Math.round(everyMs))} ${JSON.stringify(note ?? null)}`;

/**
 * Takes up to so many looks, notes when each is due again, and says how long it is until the next. Where one is due, others come
 * along that have half of their wait behind them: one wake-up for many is much cheaper, and from then on they are due together.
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

/** Makes the looks that are due, so many at once, until the signal is aborted. Of all workers, the first to ask gets one. */
export async function lookForEver(
  options: {
    redis: Redis;
    queue: TaskQueue;
    kube: string;
    concurrency: number;
    log: Log;
    signal: AbortSignal;
  },
  handler: LookHandler,
): Promise<void> {
  const { redis, queue, kube, concurrency, log, signal } = options;
  const { looks, notes } = keysOf(kube);
  /** Each has a signal of its own: what is hung on one that lasts as long as the process is slow to be collected. */
  const running = new Map<string, { stop: AbortController; ended: Promise<void> }>();
  const ends = () => [...running.values()].map(({ ended }) => ended);
  signal.addEventListener('abort', () => {
    for (const { stop } of running.values()) stop.abort();
  });

  async function look(key: string, note: string, own: AbortSignal): Promise<void> {
    let looked: Looked = 'unknown';
    try {
      looked = await handler(key, JSON.parse(note), own);
    } catch (error) {
      if (own.aborted) return;
      log.warn({ key, reason: messageOf(error) }, 'a look failed; the key runs instead');
    }
    if (looked === 'unknown') await addTask(queue, key);
    else if (looked !== 'same') await wakeKey({ redis, queue, kube }, key, looked);
  }
  // Redis is away or refuses, which the worker says. The next look finds the same.
  const putOff = (error: unknown) => log.debug({ reason: messageOf(error) }, 'a look was put off');

  while (!signal.aborted) {
    let delayMs = askEveryMs;
    try {
      const answer = await redis.eval(
        take,
        2,
        looks,
        notes,
        Math.min(mostAtOnce, concurrency - running.size),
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
    // Not too early by a millisecond, which would take one more request.
    if (delayMs > 0) await wait(Math.min(delayMs + 2, nextTickMs(askEveryMs)), signal);
    if (running.size >= concurrency) await Promise.race(ends());
  }
  await Promise.all(ends());
}
