import type { Redis } from 'ioredis';
import { messageOf } from '../errors/catalogue.ts';
import { backoffMs } from '../service/backoff.ts';
import type { Log } from '../service/log.ts';
import type { Lock } from './lock.ts';
import { orderFunctions, type Urgency } from './order.ts';
import { type Poll, pollFunctions } from './poll-schedule.ts';
import { dueAgainMs, keysOf, nowByRedis } from './redis.ts';
import type { TaskData, Trigger } from './task.ts';

export interface Task {
  key: string;
  /** The latest events since the last run started, oldest first. Empty for a requeue or retry. */
  wokenBy: Trigger[];
  /** Consecutive failures. */
  failures: number;
  /** What the last run has left, in any worker, and how long ago it ended. */
  memo?: { value: unknown; ageMs: number };
}

/** What a run leaves for the next one, also if it then fails. */
export interface Legacy {
  /** Without it, the next run is as urgent as this one was. */
  urgency?: Urgency | undefined;
  /** A small JSON value. It is lost with a dying worker, and with Redis' data. */
  memo?: unknown;
}

/** The requeue delay, and the health polls until then. */
export interface Ending {
  requeueAfterMs?: number;
  look?: Poll;
}

/**
 * One run of a key. It must stop soon after an abort, because another worker may then start. Its result is ignored
 * after that.
 */
export type TaskHandler = (
  task: Task,
  signal: AbortSignal,
  leave: (legacy: Legacy) => void,
) => Promise<Ending>;

/** When to run again, if at all. */
export interface Outcome extends Legacy {
  againAfterMs?: number;
  look?: Poll | undefined;
}

/**
 * controller-runtime uses 5 ms to 1000 s. A reconcile here queries every member, so the minimum is higher. Users wait
 * for it, so the cap is lower.
 */
const failureBackoff = { baseMs: 200, capMs: 30_000 };

/**
 * Takes the task's triggers and failure count. The key is made due again, in case the worker dies during the run. Polls
 * stop, because the run may change their baseline.
 */
const take = `${nowByRedis}${orderFunctions}${pollFunctions}
redis.call('ZADD', KEYS[3], nowMs + ${dueAgainMs}, ARGV[1])
endPolls(KEYS[4], ARGV[1])
redis.call('HDEL', KEYS[5], ARGV[1])
local failures = redis.call('HGET', KEYS[1], ARGV[1])
local woken = redis.call('LRANGE', KEYS[2], 0, -1)
redis.call('DEL', KEYS[2])
takeRank(KEYS[6], ARGV[1])
countStart(KEYS[7], KEYS[8])
local endedMs, memo = string.match(redis.call('HGET', KEYS[9], ARGV[1]) or '', '^(%d+) (.*)')
redis.call('HDEL', KEYS[9], ARGV[1])
return { failures, woken, memo and { memo, nowMs - endedMs } }`;

/** Runs the handler and counts failures. Rejects only on a lost lock or a Redis error. */
export async function runTask(
  context: { redis: Redis; kube: string; log: Log; random: () => number },
  data: TaskData,
  lock: Lock,
  handler: TaskHandler,
): Promise<Outcome> {
  const { redis, kube, log, random } = context;
  const { key } = data;
  const { failures: failuresKey } = keysOf(kube);
  const task = await takeTask(redis, kube, data);
  lock.check();
  const legacy: Legacy = {};
  try {
    const { requeueAfterMs, look } = await handler(task, lock.signal, (left) => Object.assign(legacy, left));
    lock.check();
    if (task.failures > 0) {
      await redis.hdel(failuresKey, key);
      log.info({ key, failures: task.failures }, 'runs succeed again');
    }
    return requeueAfterMs === undefined ? {} : { ...legacy, againAfterMs: requeueAfterMs, look };
  } catch (error) {
    lock.check();
    const failures = await redis.hincrby(failuresKey, key, 1);
    const againAfterMs = backoffMs(failures - 1, failureBackoff, random);
    const fields = { key, failures, againAfterMs, reason: messageOf(error) };
    if (failures === 1) log.warn(fields, 'a run failed; trying again until one succeeds');
    else log.debug(fields, 'a run failed again');
    return { ...legacy, againAfterMs };
  }
}

/** Triggers that arrive from now on belong to the next run. */
async function takeTask(redis: Redis, kube: string, { key, wake }: TaskData): Promise<Task> {
  const {
    failures: ofFailures,
    wokenBy: ofTriggers,
    due,
    looks,
    notes,
    ranks,
    waiting,
    rounds,
    memos,
  } = keysOf(kube);
  const keys = [ofFailures, ofTriggers(key), due, looks, notes, ranks, waiting, rounds, memos];
  const taken = await redis.eval(take, keys.length, ...keys, key);
  const [failures, triggered, left] = taken as [string | null, string[], [memo: string, ageMs: number]?];
  const wokenBy = triggered.map((text): Trigger => JSON.parse(text));
  // The list may have been lost with a killed run, or with Redis' data.
  if (wake !== undefined && !wokenBy.some(({ eventId }) => eventId === wake.eventId)) wokenBy.unshift(wake);
  const memo = left && { value: JSON.parse(left[0]), ageMs: left[1] };
  return { key, wokenBy, failures: Number(failures ?? 0), ...(memo && { memo }) };
}
