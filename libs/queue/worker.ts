import { randomUUID } from 'node:crypto';
import { type Job, WaitingError } from 'bullmq';
import type { Redis } from 'ioredis';
import { messageOf } from '../errors/catalogue.ts';
import type { ServerAccess } from '../service/access.ts';
import { wait } from '../service/backoff.ts';
import { type Log, logFirst } from '../service/log.ts';
import { createOutage, type Outage, shareOutage } from '../service/outage.ts';
import { RetryingWorker, reportRefusal, retryDelayMs } from './bull-worker.ts';
import { startClock } from './due.ts';
import { type PollHandler, pollForever } from './health-polls.ts';
import { holdLock, type Lock, type RenewResult } from './lock.ts';
import { isWaiting, placeTask } from './order.ts';
import { polledCount, sharePolls } from './poll-schedule.ts';
import { openRedis, queueName, queuePrefix, refusalOf } from './redis.ts';
import { runTask, type TaskHandler } from './run.ts';
import { manageSlots } from './slots.ts';
import { addTask, openQueue, type TaskData } from './task.ts';

export interface WorkerOptions extends ServerAccess {
  kube: string;
  /** The limit on concurrent runs, and separately on polls. Repairs and polls can exceed it, see slots.ts and health-polls.ts. */
  concurrency: number;
  /** Without it, every poll becomes a run. */
  look?: PollHandler;
  log: Log;
  /** Lets all workers of a process log a single Redis outage. */
  outage?: Outage;
  /** How long a key stays locked after its last renewal. */
  lockDurationMs?: number;
  /** How often to check for expired locks. */
  stalledIntervalMs?: number;
  /** How long `close` waits for running handlers before it aborts them. */
  closeTimeoutMs?: number;
  random?: () => number;
}

export interface QueueWorker {
  /** Runs that were aborted because their lock was lost or may have expired. */
  cutOffCount(): number;
  runningCount(): number;
  startedCount(): number;
  /** The keys that this worker polls. Rejects on Redis errors. */
  polledCount(): Promise<number>;
  close(): Promise<void>;
}

/** How long an aborted handler may take to return before `close` leaves it behind. */
const abortGraceMs = 5000;
/** How long `close` waits for Redis to acknowledge the last runs. */
const confirmTimeoutMs = 2000;

/**
 * Runs tasks with the semantics of client-go's work queue. Runs of a key never overlap, and a key triggered during its
 * run runs again. A failure is retried with backoff. An event skips the delay, but does not reset the failure count.
 * The worker waits out Redis outages.
 *
 * A requeue lost with a worker is recovered within about 10 s. One lost with Redis' data needs the resync. After such a
 * loss, two runs of a key may overlap for `lockDurationMs / 2`, so writes need preconditions.
 */
export function startWorker(options: WorkerOptions, handler: TaskHandler): QueueWorker {
  const { url, kube, concurrency, log, random = Math.random, look = async () => 'unknown' } = options;
  const { lockDurationMs = 10_000, stalledIntervalMs = 3000, closeTimeoutMs = 20_000 } = options;
  const { outage = createOutage(log, 'Redis', url) } = options;
  const ownOutage = shareOutage(outage);
  const [lost, refused] = [ownOutage(), ownOutage()];
  const redis = openRedis(
    options,
    { maxRetriesPerRequest: null },
    { down: lost.begin, up: lost.end, readOnly: refused.begin },
  );
  // BullMQ waits for tasks on a copy of the connection. It cannot close one that never came up, so we do.
  const copies: Redis[] = [];
  const duplicate = redis.duplicate.bind(redis);
  redis.duplicate = (override) => {
    const copy = duplicate(override);
    copies.push(copy);
    return copy;
  };
  const queue = openQueue(redis, kube, log);
  const own = { redis, queue, kube, worker: randomUUID(), silenceMs: lockDurationMs / 2 };
  /** The locks of the running tasks. */
  const locks = new Set<Lock>();
  /** The end of the last run of each key in this process. */
  const runs = new Map<string, Promise<void>>();
  const runsEnded = () => Promise.all(runs.values());
  const requests = new Set<Promise<unknown>>();
  /** By task: whether its key was triggered during its run. */
  const triggered = new WeakMap<object, Promise<boolean>>();
  let cutOff = 0;
  let started = 0;
  const stop = new AbortController();

  /** A Redis data loss or an API outage fails all current runs at once. */
  const sparing = logFirst(log);
  /** Errors caused by a rejecting Redis are logged once, as its outage. */
  const warn = (error: unknown, key: string, message: string) => {
    reportRefusal(refused, error);
    sparing[refused.active ? 'debug' : 'warn']({ key, reason: messageOf(error) }, message);
  };

  const clock = startClock({ ...own, log, signal: stop.signal });
  /** Tracks a requeue, so that `close` waits for it. */
  const request = (key: string, asked: Promise<unknown>) => {
    const answered: Promise<unknown> = asked
      .catch((error) => warn(error, key, 'a requeue was lost, and is recovered within 10 s'))
      .finally(() => requests.delete(answered));
    requests.add(answered);
  };

  async function renew({ id = '', token = '' }: Job<TaskData>): Promise<RenewResult> {
    try {
      const lost = await worker.extendJobLocks([id], [token], lockDurationMs);
      return lost.length === 0 ? 'renewed' : 'lost';
    } catch (error) {
      tellError(error as Error);
      return 'unknown';
    }
  }

  function tellError(error: Error): void {
    reportRefusal(refused, error);
    // The copy of the connection may still fail when the first is back: that belongs to the same outage.
    const ofConnection = outage.active || 'syscall' in error || error.message === 'Connection is closed.';
    sparing[ofConnection ? 'debug' : 'warn']({ reason: messageOf(error) }, 'queue error');
  }

  const process = async (job: Job<TaskData>): Promise<void> => {
    const { key } = job.data;
    const lock = holdLock(lockDurationMs, takenAtMs(job), () => renew(job));
    locks.add(lock);
    started++;
    slots.onRunStarted();
    // After Redis lost its locks, a key may be handed out while it still runs here.
    const before = runs.get(key);
    const { promise: ended, resolve: end } = Promise.withResolvers<void>();
    runs.set(key, ended);
    try {
      await before;
      const outcome = await runTask({ redis, kube, log: sparing, random }, job.data, lock, (...given) => {
        // Taking a task is a write, so Redis accepts writes again.
        refused.end();
        return handler(...given);
      });
      // Not awaited, so that it shares a socket write with the task's completion.
      const noted = clock.noteDue(job, outcome);
      triggered.set(
        job,
        noted.catch(() => false),
      );
      request(key, noted);
    } catch (error) {
      warn(error, key, 'a run was aborted; the key runs again');
      // A full Redis would let BullMQ remove this task, but not store the next. So the task stays until its lock
      // expires.
      if (refusalOf(error) !== undefined) throw new WaitingError();
      cutOff++;
      throw error;
    } finally {
      end();
      lock.stop();
      locks.delete(lock);
      slots.onRunEnded();
      if (runs.get(key) === ended) runs.delete(key);
    }
  };

  const worker = new RetryingWorker(
    queueName(kube),
    process,
    {
      connection: redis,
      prefix: queuePrefix,
      autorun: false,
      concurrency,
      lockDuration: lockDurationMs,
      // BullMQ's timer for that would wake an idle process, too. Each run renews its own lock.
      skipLockRenewal: true,
      stalledInterval: stalledIntervalMs,
      // Never drop a task because its workers keep dying.
      maxStalledCount: Number.MAX_SAFE_INTEGER,
      runRetryDelay: retryDelayMs,
      // In seconds. Bounds a blocking wait on a dead connection. An idle Redis with `hz 1` adds up to a second.
      drainDelay: 9.5,
    },
    { refused, stopping: stop.signal, redis },
  );

  const slots = manageSlots({
    worker,
    runCount: () => locks.size,
    isWaiting: (urgency) => isWaiting(redis, kube, urgency),
    onError: tellError,
    signal: stop.signal,
  });

  // BullMQ has only now added the task of a trigger that arrived during the run.
  worker.on('completed', (job) => {
    const { key } = job.data;
    const placing = triggered.get(job)?.then((isSo) => isSo && placeTask(redis, kube, key));
    if (placing !== undefined) request(key, placing);
  });
  worker.on('failed', (job) => {
    if (job !== undefined) request(job.data.key, addTask(own, job.data.key));
  });
  worker.on('error', tellError);
  worker.run().catch((error) => log.error({ reason: messageOf(error) }, 'the queue worker ended'));
  const looking = pollForever({ ...own, concurrency, log: sparing, signal: stop.signal }, look);

  return {
    cutOffCount: () => cutOff,
    runningCount: () => locks.size,
    startedCount: () => started,
    polledCount: () => polledCount(own),
    async close() {
      stop.abort();
      // If this fails, the others take the polls once this worker has been silent.
      const handOverPolls = () => sharePolls(own).catch(tellError);
      const handedOver = looking.then(handOverPolls);
      // Takes no more tasks from here on. The last runs leave polls too.
      const closed = worker
        .closeAfter(slots.ended())
        .then(() => Promise.all(requests))
        .then(handOverPolls);
      if (!(await endsWithin(runsEnded(), closeTimeoutMs))) {
        for (const lock of locks) lock.abort('the worker is closing');
        await endsWithin(runsEnded(), abortGraceMs);
      }
      // After the timeout, the locks expire and another worker takes the tasks.
      await endsWithin(Promise.all([closed, clock.ended, handedOver]), confirmTimeoutMs);
      for (const connection of [redis, ...copies]) connection.disconnect();
    },
  };
}

/** When the lock was requested, by `performance.now()`. */
function takenAtMs(job: Job<TaskData>): number {
  return performance.now() - Math.max(0, Date.now() - (job.processedOn ?? Date.now()));
}

async function endsWithin(work: Promise<unknown>, limitMs: number): Promise<boolean> {
  const timeout = new AbortController();
  const outcomes = [work.then(() => true), wait(limitMs, timeout.signal).then(() => false)];
  try {
    return await Promise.race(outcomes);
  } finally {
    timeout.abort();
  }
}
