import { randomUUID } from 'node:crypto';
import { Queue } from 'bullmq';
import type { Redis } from 'ioredis';
import { messageOf } from '../errors/catalogue.ts';
import type { Log } from '../service/log.ts';
import { dueAgainMs, keysOf, nowByRedis, queueName, queuePrefix } from './redis.ts';

/** What woke a task, for the record; the run reads the present and not this. */
export interface Wake {
  eventId: string;
  traceparent?: string;
}

/** What BullMQ stores of a task: its key, and what made it. */
export interface TaskData {
  key: string;
  wake?: Wake;
}

export type TaskQueue = Queue<TaskData>;

/** BullMQ's queue on a connection of ours, which stays ours to close. */
export function openQueue(redis: Redis, kube: string, log: Log): TaskQueue {
  const queue: TaskQueue = new Queue(queueName(kube), {
    connection: redis,
    prefix: queuePrefix,
    // So that adding fails, rather than waits, while Redis is not there.
    skipWaitingForReady: true,
    skipVersionCheck: true,
    // Nobody reads BullMQ's own log of what happened to tasks.
    streams: { events: { maxLen: 100 } },
  });
  // Errors of the connection are logged where it is opened; those of a request are its caller's.
  queue.on('error', (error) => log.debug({ reason: messageOf(error) }, 'queue error'));
  return queue;
}

/** How many of the last wakes a run is told about. */
const wakesKept = 20;

/** A script, since the library makes a function for each of BullMQ's scripts whenever a transaction begins. */
const noteWake = `${nowByRedis}
redis.call('ZADD', KEYS[2], nowMs + ${dueAgainMs}, ARGV[3])
redis.call('RPUSH', KEYS[1], ARGV[1])
return redis.call('LTRIM', KEYS[1], ARGV[2], -1)`;

/**
 * A task for an event, and the note of what woke it. The options are the semantics: of one key there is never more than one task
 * that waits; while it runs, one more is kept for afterwards.
 */
export async function wakeKey(
  { redis, queue, kube }: { redis: Redis; queue: TaskQueue; kube: string },
  key: string,
  wake: Wake,
): Promise<void> {
  // `reschedule`: a delayed task that an earlier build has left in Redis must not hold up an event.
  const deduplication = { id: key, keepLastIfActive: true, reschedule: true };
  const { wokenBy, due } = keysOf(kube);
  await Promise.all([
    redis.eval(noteWake, 2, wokenBy(key), due, JSON.stringify(wake), -wakesKept, key),
    queue.add('reconcile', { key, wake }, { ...taskOptions(), deduplication }),
  ]);
}

/** A task for a key that is due. One that waits or runs stays as it is. */
export async function addTask(queue: TaskQueue, key: string): Promise<void> {
  await queue.add('reconcile', { key }, { ...taskOptions(), deduplication: { id: key, reschedule: true } });
}

/**
 * No attempts and no backoff of BullMQ's: an event would have to wait for them. The id is not the key, because
 * a lock taken before Redis lost its data must never fit the same cluster's next task.
 */
function taskOptions() {
  return { jobId: randomUUID(), removeOnComplete: true, removeOnFail: true };
}
