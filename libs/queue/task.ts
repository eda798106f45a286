import { randomUUID } from 'node:crypto';
import { Queue } from 'bullmq';
import type { Redis } from 'ioredis';
import { messageOf } from '../errors/catalogue.ts';
import type { Log } from '../service/log.ts';
import { dueAgainMs, keysOf, nowByRedis, queueName, queuePrefix } from './redis.ts';

/** What triggered a task. It is only recorded: a run reads the current state. */
export interface Trigger {
  eventId: string;
  traceparent?: string;
}

export interface TaskData {
  key: string;
  wake?: Trigger;
}

export type TaskQueue = Queue<TaskData>;

/** The caller closes the connection. */
export function openQueue(redis: Redis, kube: string, log: Log): TaskQueue {
  const queue: TaskQueue = new Queue(queueName(kube), {
    connection: redis,
    prefix: queuePrefix,
    // So that adding fails, rather than waits, while Redis is not there.
    skipWaitingForReady: true,
    skipVersionCheck: true,
    // BullMQ's event stream is unused.
    streams: { events: { maxLen: 100 } },
  });
  // Connection errors are logged elsewhere, and request errors go to the caller.
  queue.on('error', (error) => log.debug({ reason: messageOf(error) }, 'queue error'));
  return queue;
}

/** How many triggers a run receives. */
const wakesKept = 20;

/** A script, because ioredis redefines all of BullMQ's scripts for every transaction. */
const noteWake = `${nowByRedis}
redis.call('ZADD', KEYS[2], nowMs + ${dueAgainMs}, ARGV[3])
redis.call('RPUSH', KEYS[1], ARGV[1])
return redis.call('LTRIM', KEYS[1], ARGV[2], -1)`;

/**
 * Queues a task and records its trigger. At most one task per key waits. While one runs, one more is kept for
 * afterwards.
 */
export async function triggerKey(
  { redis, queue, kube }: { redis: Redis; queue: TaskQueue; kube: string },
  key: string,
  wake: Trigger,
): Promise<void> {
  // `reschedule`: a delayed task that an earlier build has left in Redis must not hold up an event.
  const deduplication = { id: key, keepLastIfActive: true, reschedule: true };
  const { wokenBy, due } = keysOf(kube);
  await Promise.all([
    redis.eval(noteWake, 2, wokenBy(key), due, JSON.stringify(wake), -wakesKept, key),
    queue.add('reconcile', { key, wake }, { ...taskOptions(), deduplication }),
  ]);
}

/** Does nothing if the key is already waiting or running. */
export async function addTask(queue: TaskQueue, key: string): Promise<void> {
  await queue.add('reconcile', { key }, { ...taskOptions(), deduplication: { id: key, reschedule: true } });
}

/**
 * BullMQ's own retries are off, because events would wait for them. The ID is not the key, so that a lock from before a
 * Redis data loss never matches a new task.
 */
function taskOptions() {
  return { jobId: randomUUID(), removeOnComplete: true, removeOnFail: true };
}
