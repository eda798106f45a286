import type { Job } from 'bullmq';
import type { Redis } from 'ioredis';
import { messageOf } from '../errors/catalogue.ts';
import { nextTickMs } from '../service/backoff.ts';
import type { Log } from '../service/log.ts';
import { orderFunctions, rankOf } from './order.ts';
import { pollFunctions, textOf } from './poll-schedule.ts';
import { dueAgainMs, keysOf, nowByRedis } from './redis.ts';
import type { Outcome } from './run.ts';
import { addTask, type Producer, type TaskData } from './task.ts';

/**
 * Requeue times, by Redis' clock. A key gets its task only when it is due, because BullMQ's delayed tasks cost more and
 * use the workers' clocks. A key stays due until its run has finished, so a dying worker loses nothing.
 */

/** The longest polling interval. A key is this late at most if the worker that scheduled it has died. */
const askEveryMs = 5000;
/** Delays end at multiples of this, so that those of many keys share a wake-up. */
const stepMs = 100;
const pageSize = 1000;

/**
 * Requires the lock, so that a delayed write cannot overwrite that of a later run. Returns whether a trigger has arrived during the
 * run.
 */
const note = `${nowByRedis}${orderFunctions}${pollFunctions}
local due, looks, notes, ranks, memos, triggers, lock = unpack(KEYS)
local token, key, worker, againAfterMs, rank, memo, poll, firstPollMs = unpack(ARGV)
if redis.call('GET', lock) ~= token then return 0 end
if rank ~= '' then redis.call('HDEL', ranks, ofRun(key)) end
if againAfterMs then
  redis.call('ZADD', due, nowMs + againAfterMs, key)
  if rank ~= '' then urge(ranks, key, tonumber(rank)) end
  if memo ~= '' then redis.call('HSET', memos, key, nowMs .. ' ' .. memo) end
else
  redis.call('ZREM', due, key)
end
if poll then
  redis.call('HSET', notes, key, poll)
  schedulePoll(looks, key, worker, nowMs + firstPollMs)
end
return redis.call('EXISTS', triggers)`;

/** Takes the due keys, and returns the time until the next. */
const take = `${nowByRedis}
local keys = redis.call('ZRANGEBYSCORE', KEYS[1], '-inf', nowMs, 'LIMIT', 0, ${pageSize})
for _, key in ipairs(keys) do redis.call('ZADD', KEYS[1], nowMs + ${dueAgainMs}, key) end
local first = redis.call('ZRANGE', KEYS[1], 0, 0, 'WITHSCORES')
return { #first > 0 and first[2] - nowMs or ${askEveryMs}, keys }`;

const ensure = `${nowByRedis}
redis.call('ZADD', KEYS[1], 'NX', nowMs, ARGV[1])`;

/** Makes an unscheduled key due now. */
export async function ensureDue(redis: Redis, kube: string, key: string): Promise<void> {
  await redis.eval(ensure, 1, keysOf(kube).due, key);
}

export interface Clock {
  /**
   * Schedules the key's next run and its health polls. Without a time, only an event triggers it. Resolves to
   * whether one has done so already. Rejects on Redis errors.
   */
  noteDue(running: Job<TaskData>, outcome: Outcome): Promise<boolean>;
  ended: Promise<void>;
}

/** Queues a task for each due key until the signal is aborted. Workers compete for the keys. */
export function startClock(options: Producer & { worker: string; log: Log; signal: AbortSignal }): Clock {
  const { redis, kube, worker, log, signal } = options;
  const { due, looks, notes, ranks, memos, wokenBy, task } = keysOf(kube);
  const alarm = createAlarm(signal);
  const ringAfter = (delayMs: number) =>
    alarm.set(delayMs <= 0 ? 0 : delayMs + nextTickMs(stepMs, performance.now() + delayMs));

  async function run(): Promise<void> {
    while (!signal.aborted) {
      const rung = alarm.wind();
      alarm.set(nextTickMs(askEveryMs));
      try {
        const [nextMs, keys] = (await redis.eval(take, 1, due)) as [number, string[]];
        await Promise.all(keys.map((key) => addTask(options, key)));
        ringAfter(nextMs);
      } catch (error) {
        // The worker logs Redis outages. The keys stay due.
        log.debug({ reason: messageOf(error) }, 'due keys were not queued');
      }
      await rung;
    }
  }

  return {
    ended: run(),
    async noteDue({ id, token = '', data: { key } }, { againAfterMs, urgency, memo, look }) {
      const keys = [due, looks, notes, ranks, memos, wokenBy(key), task(`${id}:lock`)];
      const polls = look ? [textOf(look), Math.round(look.firstAfterMs ?? look.everyMs)] : [];
      const next =
        againAfterMs === undefined
          ? []
          : [againAfterMs, urgency ? rankOf(urgency) : '', JSON.stringify(memo) ?? '', ...polls];
      const isTriggered = await redis.eval(note, keys.length, ...keys, token, key, worker, ...next);
      if (againAfterMs !== undefined) ringAfter(againAfterMs);
      return isTriggered === 1;
    },
  };
}

/** Fires at the earliest time set since the last reset, or on abort. */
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
