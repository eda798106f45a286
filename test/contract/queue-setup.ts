import { randomInt } from 'node:crypto';
import type { Task, TaskHandler } from '../../libs/queue/run.ts';
import { connectTasks, type Tasks } from '../../libs/queue/tasks.ts';
import { type QueueWorker, startWorker, type WorkerOptions } from '../../libs/queue/worker.ts';
import type { ServerAccess } from '../../libs/service/access.ts';
import { createTestLog } from '../support/log.ts';
import { until } from '../support/wait.ts';

export interface Run extends Task {
  beganMs: number;
}

export interface TestQueue {
  kube: string;
  tasks: Tasks;
  /** Every run that began, in order. */
  runs: Run[];
  worker: QueueWorker;
  log: ReturnType<typeof createTestLog>;
}

/** A long timeout, so that a machine stall causes no retry. */
export const timeout = { answerTimeoutMs: 60_000 };

/** A separate queue without jitter, and one worker that records each run before calling the handler. */
export async function withQueue(
  server: ServerAccess,
  body: (queue: TestQueue) => Promise<void>,
  handler: TaskHandler = async () => ({}),
  options: Partial<WorkerOptions> = {},
): Promise<void> {
  const { kube = `test-${randomInt(1e12)}` } = options;
  const log = createTestLog();
  const runs: Run[] = [];
  const tasks = connectTasks({ ...server, ...timeout, kube, log });
  const worker = startWorker(
    { ...server, kube, concurrency: 10, log, random: () => 0, closeTimeoutMs: 100, ...options },
    (task, ...rest) => {
      runs.push({ ...task, beganMs: performance.now() });
      return handler(task, ...rest);
    },
  );
  try {
    await body({ kube, tasks, runs, worker, log });
  } finally {
    await worker.close();
    await tasks.close();
  }
}

/** Waits until nothing waits, runs or is delayed. */
export async function idle(tasks: Tasks): Promise<void> {
  await until('the queue is idle', async () => {
    const { waiting, running, delayed } = await tasks.counts();
    return waiting + running + delayed === 0;
  });
}
