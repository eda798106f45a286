import { type WorkerOptions as BullOptions, type Job, Worker } from 'bullmq';
import type { Redis } from 'ioredis';
import { wait } from '../service/backoff.ts';
import type { Outage } from '../service/outage.ts';
import { refusalOf } from './redis.ts';
import type { Outcome } from './run.ts';
import type { TaskData } from './task.ts';

/** Additions to BullMQ's worker. */

/** The delay after a Redis error. */
export const retryDelayMs = 500;

/** BullMQ leaves its marker after each task, and would need two more requests to learn that the queue is empty. */
const unmark = `
if redis.call('EXISTS', KEYS[1]) == 1 then return 0 end
redis.call('DEL', KEYS[2])
return 1`;

export interface WorkerContext {
  /** For a Redis that responds, but rejects writes. */
  refused: Outage;
  stopping: AbortSignal;
  /** The connection that BullMQ was given. */
  redis: Redis;
}

/** Backs off after Redis errors, and reports when Redis accepts writes again. */
export class RetryingWorker extends Worker<TaskData, Outcome> {
  readonly #around: WorkerContext;

  constructor(
    name: string,
    process: (job: Job<TaskData, Outcome>) => Promise<Outcome>,
    options: BullOptions,
    around: WorkerContext,
  ) {
    super(name, process, options);
    this.#around = around;
  }

  /** BullMQ would retry a rejection immediately, so it is reported as an empty queue. */
  protected override async moveToActive(token: string, name?: string): Promise<Job<TaskData, Outcome>> {
    const { refused } = this.#around;
    try {
      const [job, isDrained] = await Promise.all([super.moveToActive(token, name), this.#unmark()]);
      // Without a task, BullMQ waits for the next marker.
      if (isDrained) await this.nextJobFromJobData();
      // A task proves nothing: a full Redis allows writes in a script that has first deleted something.
      if (job === undefined) refused.end();
      return job;
    } catch (error) {
      if (!reportRefusal(refused, error)) throw error;
      await this.delay();
      return undefined as never;
    }
  }

  /** Whether the queue is empty. This only saves requests, so a failure returns false. */
  async #unmark(): Promise<boolean> {
    // Queued after BullMQ's request, in the same socket write.
    await new Promise((resolve) => process.nextTick(resolve));
    const { redis } = this.#around;
    return (await redis.eval(unmark, 2, this.toKey('wait'), this.toKey('marker')).catch(() => 0)) === 1;
  }

  /** Ends early on `close`. BullMQ passes no delay after a failed blocking wait. */
  override delay(delayMs = retryDelayMs): Promise<void> {
    return wait(delayMs, this.#around.stopping);
  }
}

/** Starts the outage if Redis rejected a command, and returns whether it did. */
export function reportRefusal(refused: Outage, error: unknown): boolean {
  const refusal = refusalOf(error);
  if (refusal !== undefined) refused.begin(refusal);
  return refusal !== undefined;
}
