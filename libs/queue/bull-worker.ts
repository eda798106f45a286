import { type WorkerOptions as BullOptions, type Job, Worker } from 'bullmq';
import type { Redis } from 'ioredis';
import { wait } from '../service/backoff.ts';
import type { Outage } from '../service/outage.ts';
import { refusalOf } from './redis.ts';
import { afterBullMq, type TaskData } from './task.ts';

/** Additions to BullMQ's worker. */

/** The delay after a Redis error. */
export const retryDelayMs = 500;

/** BullMQ leaves its marker after each task, and would need two more requests to learn that the queue is empty. */
const unmark = `
if redis.call('EXISTS', KEYS[1], KEYS[2]) > 0 then return 0 end
redis.call('DEL', KEYS[3])
return 1`;

export interface WorkerContext {
  /** For a Redis that responds, but rejects writes. */
  refused: Outage;
  stopping: AbortSignal;
  /** The connection that BullMQ was given. */
  redis: Redis;
}

/** Backs off after Redis errors, and reports when Redis accepts writes again. */
export class RetryingWorker extends Worker<TaskData, void> {
  readonly #around: WorkerContext;

  constructor(
    name: string,
    process: (job: Job<TaskData, void>) => Promise<void>,
    options: BullOptions,
    around: WorkerContext,
  ) {
    super(name, process, options);
    this.#around = around;
  }

  /** BullMQ would retry a rejection immediately, so it is reported as an empty queue. */
  protected override async moveToActive(token: string, name?: string): Promise<Job<TaskData, void>> {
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
    await afterBullMq();
    const { redis } = this.#around;
    const keys = ['wait', 'prioritized', 'marker'].map((name) => this.toKey(name));
    return (await redis.eval(unmark, keys.length, ...keys).catch(() => 0)) === 1;
  }

  /** `close` knows only the runs of BullMQ's own slots, and a task cannot be completed after it. */
  async closeAfter(otherRuns: Promise<unknown>): Promise<void> {
    await this.pause(true);
    await otherRuns;
    await this.close();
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
