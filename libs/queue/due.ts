import type { Job } from 'bullmq';
import type { Redis } from 'ioredis';
import { messageOf } from '../errors/catalogue.ts';
import { nextTickMs } from '../service/backoff.ts';
import type { Log } from '../service/log.ts';
import { textOf } from './looks.ts';
import { dueAgainMs, keysOf, nowByRedis } from './redis.ts';
import type { Outcome } from './run.ts';
import { addTask, type TaskData, type TaskQueue } from './task.ts';

/**
 * When each key is due to run again, by the clock of Redis. It gets its task only then: BullMQ's delayed tasks cost more, and go by
 * the clocks of workers. A key stays due until a run of it has ended, so nothing is lost with a worker.
 */

/** How often to ask at least. So late a key may be, if the worker is gone that has noted it. */
const askEveryMs = 5000;
/** Delays end at multiples of this, so that those of many keys share a wake-up. */
const stepMs = 100;
/** How many keys are asked for at once. */
const pageSize = 1000;

/** Only for who still has the lock: a note that was held up on its way must not replace that of a later run. */
const note = `${nowByRedis}
if redis.call('GET', KEYS[4]) ~= ARGV[1] then return end
if not ARGV[3] then return redis.call('ZREM', KEYS[1], ARGV[2]) end
redis.call('ZADD', KEYS[1], nowMs + ARGV[3], ARGV[2])
if not ARGV[4] then return end
redis.call('HSET', KEYS[3], ARGV[2], ARGV[4])
redis.call('ZADD', KEYS[2], nowMs + string.match(ARGV[4], '^%d+'), ARGV[2])`;

/** Takes the keys that are due, and says how long it is until the next. */
const take = `${nowByRedis}
local keys = redis.call('ZRANGEBYSCORE', KEYS[1], '-inf', nowMs, 'LIMIT', 0, ${pageSize})
for _, key in ipairs(keys) do redis.call('ZADD', KEYS[1], nowMs + ${dueAgainMs}, key) end
local first = redis.call('ZRANGE', KEYS[1], 0, 0, 'WITHSCORES')
return { #first > 0 and first[2] - nowMs or ${askEveryMs}, keys }`;

const ensure = `${nowByRedis}
redis.call('ZADD', KEYS[1], 'NX', nowMs, ARGV[1])`;

/** A key that is not due at any time is so now. */
export async function ensureDue(redis: Redis, kube: string, key: string): Promise<void> {
  await redis.eval(ensure, 1, keysOf(kube).due, key);
}

export interface Clock {
  /** Notes when the key of a task runs again, and its looks until then; without a time, only an event will wake it. Rejects as Redis does. */
  noteDue(running: Job<TaskData>, outcome: Outcome): Promise<void>;
  ended: Promise<void>;
}

/** Gives a task to each key that is due, until the signal is aborted. Of all workers, the first to ask gets a key. */
export function startClock(options: {
  redis: Redis;
  queue: TaskQueue;
  kube: string;
  log: Log;
  signal: AbortSignal;
}): Clock {
  const { redis, queue, kube, log, signal } = options;
  const { due, looks, notes } = keysOf(kube);
  const alarm = createAlarm(signal);
  const ringAfter = (delayMs: number) =>
    alarm.set(delayMs <= 0 ? 0 : delayMs + nextTickMs(stepMs, performance.now() + delayMs));

  async function run(): Promise<void> {
    while (!signal.aborted) {
      const rung = alarm.wind();
      alarm.set(nextTickMs(askEveryMs));
      try {
        const [nextMs, keys] = (await redis.eval(take, 1, due)) as [number, string[]];
        await Promise.all(keys.map((key) => addTask(queue, key)));
        ringAfter(nextMs);
      } catch (error) {
        // Redis is away or refuses, which the worker says. What was due stays so.
        log.debug({ reason: messageOf(error) }, 'keys that are due got no tasks');
      }
      await rung;
    }
  }

  return {
    ended: run(),
    async noteDue({ id, token = '', data }, { againAfterMs, look }) {
      const when = againAfterMs === undefined ? [] : [againAfterMs, ...(look ? [textOf(look)] : [])];
      await redis.eval(note, 4, due, looks, notes, queue.toKey(`${id}:lock`), token, data.key, ...when);
      if (againAfterMs !== undefined) ringAfter(againAfterMs);
    },
  };
}

/** Rings at the earliest of the times that it was set to since it was wound, or when the signal is aborted. */
function createAlarm(signal: AbortSignal) {
  let atMs = Number.POSITIVE_INFINITY;
  let timer: NodeJS.Timeout | undefined;
  let ring = () => {};
  signal.addEventListener('abort', () => {
    clearTimeout(timer);
    ring();
  });
  return {
    wind(): Promise<void> {
      atMs = Number.POSITIVE_INFINITY;
      return new Promise((resolve) => {
        ring = resolve;
      });
    },
    set(delayMs: number): void {
      const wantedMs = performance.now() + delayMs;
      if (signal.aborted || wantedMs >= atMs) return;
      atMs = wantedMs;
      clearTimeout(timer);
      timer = setTimeout(ring, delayMs);
    },
  };
}
