import type { ServerAccess } from '../service/access.ts';
import type { Log } from '../service/log.ts';
import { ensureDue } from './due.ts';
import { answered, keysOf, lateMs, openRedis } from './redis.ts';
import { openQueue, type Wake, wakeKey } from './task.ts';
import { type Turn, takeTurn } from './turn.ts';

/**
 * The side of the queue that asks for runs. Every method throws QUEUE_UNREACHABLE when Redis is down, within 2 s unless
 * `connectTasks` was told otherwise.
 */
export interface Tasks {
  /**
   * Sees to it that a run of the key starts after this call: a waiting key stays as it is, a running one runs
   * once more when it ends, one that waits for a delay (a requeue or a backoff) runs now.
   */
  wake(key: string, wake: Wake): Promise<void>;
  /** Sees to it that the key is due at some time: one that is not runs within 5 s, and any other as it would have. */
  ensure(key: string): Promise<void>;
  /** Runs the work if the turn of that name is due and nobody else has it, see `takeTurn`; throws what the work throws. */
  takeTurn(name: string, periodMs: number, work: (turn: Turn) => Promise<void>): Promise<void>;
  /** Whether Redis answers, as far as is known right now. */
  connected(): boolean;
  /** How many keys wait, run, and wait for a delay. */
  counts(): Promise<{ waiting: number; running: number; delayed: number }>;
  /** For how long the key that is next in turn has waited for a worker, to run or to be looked at, in milliseconds; 0 where none waits. */
  longestWaitMs(): Promise<number>;
  close(): Promise<void>;
}

/** Connects in the background; a Redis that is not there shows as QUEUE_UNREACHABLE in each call. */
export function connectTasks(
  options: ServerAccess & {
    kube: string;
    log: Log;
    /** How long Redis may take over one answer. */
    answerTimeoutMs?: number;
  },
): Tasks {
  const { kube, log, answerTimeoutMs = 2000 } = options;
  const { promise: tried, resolve: endFirstTry } = Promise.withResolvers<void>();
  const redis = openRedis(
    options,
    // Callers have their own way to wait and try again: the bus keeps the event for them.
    { maxRetriesPerRequest: 1, enableOfflineQueue: false, commandTimeout: answerTimeoutMs },
    {
      up: endFirstTry,
      // Callers get the error, and the worker beside them logs the outage.
      down(reason) {
        endFirstTry();
        log.debug({ reason }, 'Redis is not reachable for waking');
      },
    },
  );
  const queue = openQueue(redis, kube, log);
  const keys = keysOf(kube);
  return {
    async wake(key, wake) {
      await tried;
      await answered(wakeKey({ redis, queue, kube }, key, wake));
    },
    async ensure(key) {
      await tried;
      await answered(ensureDue(redis, kube, key));
    },
    async takeTurn(name, periodMs, work) {
      await tried;
      await takeTurn(redis, kube, { name, periodMs, log }, work);
    },
    connected: () => redis.status === 'ready',
    async counts() {
      await tried;
      const asked = Promise.all([queue.getJobCounts('wait', 'active'), redis.zcard(keys.due)]);
      const [{ wait: waiting = 0, active: running = 0 }, due] = await answered(asked);
      return { waiting, running, delayed: Math.max(0, due - waiting - running) };
    },
    async longestWaitMs() {
      await tried;
      const late = [keys.due, keys.looks].map((set) => lateMs(redis, set));
      const [[next], ...lates] = await answered(Promise.all([queue.getJobs(['wait'], 0, 0, true), ...late]));
      return Math.max(next ? Date.now() - next.timestamp : 0, ...lates);
    },
    async close() {
      await queue.close();
      redis.disconnect();
    },
  };
}
