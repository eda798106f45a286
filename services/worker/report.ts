import { randomUUID } from 'node:crypto';
import { performance } from 'node:perf_hooks';
import type { WorkerReport } from '../../libs/queue/report.ts';
import type { Tasks } from '../../libs/queue/tasks.ts';
import type { QueueWorker } from '../../libs/queue/worker.ts';
import { unlessLate } from '../../libs/reconciler/deadline.ts';
import { version } from '../../libs/service/version.ts';

/** A worker answers also while Redis is down. */
const redisMs = 700;

/** Returns the function that answers `quorate workers`. */
export function reporter(
  { name, concurrency }: Pick<WorkerReport, 'name' | 'concurrency'>,
  worker: QueueWorker,
  tasks: Tasks,
): () => Promise<WorkerReport> {
  const id = randomUUID();
  return async () => {
    const { user, system } = process.cpuUsage();
    const counters = {
      uptimeMs: performance.now(),
      cpuMs: (user + system) / 1000,
      busyMs: performance.eventLoopUtilization().active,
      reconciles: worker.startedCount(),
    };
    const running = worker.runningCount();
    const asked = Promise.all([tasks.backlog(), worker.polledCount()]).catch(() => undefined);
    const found = await unlessLate(redisMs, asked);
    return {
      id,
      name,
      version,
      concurrency,
      running,
      counters,
      ...(found && { queue: { ...found[0], polled: found[1] } }),
    };
  };
}
