import type { ServerAccess } from '../service/access.ts';
import type { Log } from '../service/log.ts';
import { type Beginning, type Begun, beginAttempt, endAttempt } from './attempts.ts';
import { ensureDue } from './due.ts';
import { type Backlog, backlogOf, type Urgency } from './order.ts';
import { type JobRun, takeTurn } from './periodic-job.ts';
import { latestPollMs } from './poll-schedule.ts';
import { answered, keysOf, lateMs, openRedis } from './redis.ts';
import { openQueue, type Trigger, triggerKey } from './task.ts';

/**
 * The producer side of the queue. While Redis is down, every method throws QUEUE_UNREACHABLE, by default within 2 s.
 */
export interface Tasks {
  /** Guarantees a run that starts after this call. A running key runs once more, and a delayed one runs now. */
  wake(key: string, wake: Trigger, urgency?: Urgency): Promise<void>;
  /** An unscheduled key runs within 5 s. Others are unchanged. */
  ensure(key: string): Promise<void>;
  /** Runs a periodic job if it is due, see `takeTurn`. */
  takeTurn(name: string, periodMs: number, work: (turn: JobRun) => Promise<void>): Promise<void>;
  /** Notes that work begins which might end the process, unless it is held back. See attempts.ts. */
  beginAttempt(beginning: Beginning): Promise<Begun>;
  /** Notes that the process has survived that work. */
  endAttempt(id: string): Promise<void>;
  /** As last known. */
  connected(): boolean;
  counts(): Promise<{ waiting: number; running: number; delayed: number }>;
  backlog(): Promise<Backlog & { latestPollMs: number }>;
  /** How long the oldest task or poll has waited for a worker. 0 if none is waiting. */
  longestWaitMs(): Promise<number>;
  close(): Promise<void>;
}

/** Connects in the background. */
export function connectTasks(
  options: ServerAccess & {
    kube: string;
    log: Log;
    answerTimeoutMs?: number;
  },
): Tasks {
  const { kube, log, answerTimeoutMs = 2000 } = options;
  const { promise: tried, resolve: endFirstTry } = Promise.withResolvers<void>();
  const redis = openRedis(
    options,
    // Fail fast: the bus redelivers the event.
    { maxRetriesPerRequest: 1, enableOfflineQueue: false, commandTimeout: answerTimeoutMs },
    {
      up: endFirstTry,
      // Callers get the error, and the worker beside them logs the outage.
      down(reason) {
        endFirstTry();
        log.debug({ reason }, 'Redis is unreachable; cannot queue tasks');
      },
    },
  );
  const queue = openQueue(redis, kube, log);
  const keys = keysOf(kube);
  const backlog: Tasks['backlog'] = async () => {
    await tried;
    const [found, lateByMs] = await answered(
      Promise.all([backlogOf(redis, kube), latestPollMs(redis, kube)]),
    );
    return { ...found, latestPollMs: lateByMs };
  };
  return {
    async wake(key, wake, urgency) {
      await tried;
      await answered(triggerKey({ redis, queue, kube }, key, wake, urgency));
    },
    async ensure(key) {
      await tried;
      await answered(ensureDue(redis, kube, key));
    },
    async takeTurn(name, periodMs, work) {
      await tried;
      await takeTurn(redis, kube, { name, periodMs, log }, work);
    },
    async beginAttempt(beginning) {
      await tried;
      return answered(beginAttempt(redis, kube, beginning));
    },
    async endAttempt(id) {
      await tried;
      await answered(endAttempt(redis, kube, id));
    },
    connected: () => redis.status === 'ready',
    async counts() {
      await tried;
      const asked = Promise.all([queue.getJobCounts('wait', 'prioritized', 'active'), redis.zcard(keys.due)]);
      const [{ wait = 0, prioritized = 0, active: running = 0 }, due] = await answered(asked);
      const waiting = wait + prioritized;
      return { waiting, running, delayed: Math.max(0, due - waiting - running) };
    },
    backlog,
    async longestWaitMs() {
      await tried;
      const [found, overdueMs] = await Promise.all([backlog(), answered(lateMs(redis, keys.due))]);
      return Math.max(found.oldestMs, found.latestPollMs, overdueMs);
    },
    async close() {
      await queue.close();
      redis.disconnect();
    },
  };
}
