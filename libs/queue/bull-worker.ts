import { type WorkerOptions as BullOptions, type Job, Worker } from 'bullmq';
import type { Redis } from 'ioredis';
import { wait } from '../service/backoff.ts';
import type { Outage } from '../service/outage.ts';
import { refusalOf } from './redis.ts';
import type { Outcome } from './run.ts';
import type { TaskData } from './task.ts';

/** What BullMQ's worker does not do by itself. */

/** How long to wait after an error of Redis before it is asked for the next task. */
export const retryDelayMs = 500;

/** BullMQ leaves its marker after every task that it hands out, and would ask twice more to learn that none waits. */
const unmark = `
if redis.call('EXISTS', KEYS[1]) == 1 then return 0 end
redis.call('DEL', KEYS[2])
return 1`;

export interface Surroundings {
  /** The outage of a Redis that answers, and refuses. */
  refused: Outage;
  stopping: AbortSignal;
  /** The connection that BullMQ was given. */
  redis: Redis;
}

/** Waits after every error of Redis, and says when one that has refused does so no more. */
export class PatientWorker extends Worker<TaskData, Outcome> {
  readonly #around: Surroundings;

  constructor(
    name: string,
    process: (job: Job<TaskData, Outcome>) => Promise<Outcome>,
    options: BullOptions,
    around: Surroundings,
  ) {
    super(name, process, options);
    this.#around = around;
  }

  /** After a refusal BullMQ would ask again at once. To it, a Redis that refuses is an empty queue. */
  protected override async moveToActive(token: string, name?: string): Promise<Job<TaskData, Outcome>> {
    const { refused } = this.#around;
    try {
      const [job, isDrained] = await Promise.all([super.moveToActive(token, name), this.#unmark()]);
      // To be handed no task tells BullMQ to wait for the next marker.
      if (isDrained) await this.nextJobFromJobData();
      // A task would prove nothing: a full Redis lets a script write that has first removed something.
      if (job === undefined) refused.end();
      return job;
    } catch (error) {
      if (!tellRefusal(refused, error)) throw error;
      await this.delay();
      return undefined as never;
    }
  }

  /** Whether no task waits. That only saves requests, so a failure counts as no. */
  async #unmark(): Promise<boolean> {
    // Behind BullMQ's request, and still in the same write.
    await new Promise((resolve) => process.nextTick(resolve));
    const { redis } = this.#around;
    return (await redis.eval(unmark, 2, this.toKey('wait'), this.toKey('marker')).catch(() => 0)) === 1;
  }

  /** Ends early at `close`. BullMQ asks for no certain delay where it waits for tasks and that fails. */
  override delay(delayMs = retryDelayMs): Promise<void> {
    return wait(delayMs, this.#around.stopping);
  }
}

/** Begins the outage, in the words of Redis, where it has refused something. Whether it has. */
export function tellRefusal(refused: Outage, error: unknown): boolean {
  const refusal = refusalOf(error);
  if (refusal !== undefined) refused.begin(refusal);
  return refusal !== undefined;
}
