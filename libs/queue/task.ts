import { randomUUID } from 'node:crypto';
import { Queue } from 'bullmq';
import type { Redis } from 'ioredis';
import { messageOf } from '../errors/catalogue.ts';
import type { Log } from '../service/log.ts';
import { orderFunctions, placeTask, rankOf, type Urgency } from './order.ts';
import { pollFunctions } from './poll-schedule.ts';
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

/** What adds tasks. */
export interface Producer {
  redis: Redis;
  queue: TaskQueue;
  kube: string;
}

/** How many triggers a run receives. */
const wakesKept = 20;

/** A script, because ioredis redefines all of BullMQ's scripts for every transaction. Before a failover, polls can tell nothing more. */
const noteWake = `${nowByRedis}${orderFunctions}${pollFunctions}
redis.call('ZADD', KEYS[2], nowMs + ${dueAgainMs}, ARGV[3])
urge(KEYS[3], ARGV[3], tonumber(ARGV[4]))
if ARGV[4] == '${rankOf('failover')}' then endPolls(KEYS[4], ARGV[3]) end
redis.call('RPUSH', KEYS[1], ARGV[1])
return redis.call('LTRIM', KEYS[1], ARGV[2], -1)`;

/**
 * Queues a task and records its trigger. At most one task per key waits, and it has the highest urgency of its triggers. While one
 * runs, one more is kept for afterwards.
 */
export async function triggerKey(
  producer: Producer,
  key: string,
  wake: Trigger,
  urgency: Urgency = 'change',
): Promise<void> {
  const { wokenBy, due, ranks, looks } = keysOf(producer.kube);
  const keys = [wokenBy(key), due, ranks, looks];
  await Promise.all([
    producer.redis.eval(
      noteWake,
      keys.length,
      ...keys,
      JSON.stringify(wake),
      -wakesKept,
      key,
      rankOf(urgency),
    ),
    add(producer, { key, wake }, { keepLastIfActive: true }),
  ]);
}

/** Does nothing if the key is already waiting or running. The task has the urgency that the last run has left. */
export const addTask = (producer: Producer, key: string): Promise<void> => add(producer, { key });

async function add(
  { redis, queue, kube }: Producer,
  data: TaskData,
  options: { keepLastIfActive?: true } = {},
): Promise<void> {
  const added = queue.add('reconcile', data, {
    // Not the key, so that a lock from before a Redis data loss never matches a new task.
    jobId: randomUUID(),
    // `reschedule`: a delayed task that an earlier build has left in Redis must not hold up an event.
    deduplication: { id: data.key, reschedule: true, ...options },
    // Any priority puts it into the sorted set.
    priority: 1,
    // BullMQ's own retries are off, because events would wait for them.
    removeOnComplete: true,
    removeOnFail: true,
  });
  const place = (): Promise<boolean> => placeTask(redis, kube, data.key);
  const [, isPlaced] = await Promise.all([added, afterBullMq().then(place)]);
  if (!isPlaced) await place();
}

/** A command that is sent after this follows BullMQ's last request in the same socket write. */
export const afterBullMq = (): Promise<void> =>
  new Promise((resolve) => queueMicrotask(() => process.nextTick(resolve)));
