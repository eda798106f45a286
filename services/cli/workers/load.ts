import type { Urgency } from '../../../libs/queue/order.ts';
import type { WorkerReport } from '../../../libs/queue/report.ts';

/** What `quorate workers --json` prints. */
export interface Workers {
  workers: WorkerLoad[];
  /** `null` if no worker could read it from Redis. */
  queue: {
    waiting: number;
    byUrgency: Record<Urgency, number>;
    oldestSeconds: number;
    /** How overdue the latest health poll is. */
    pollDelaySeconds: number;
  } | null;
}

export interface WorkerLoad {
  name: string;
  version: string;
  uptimeSeconds: number;
  running: number;
  concurrency: number;
  /** `null` while it cannot reach Redis. */
  polledClusters: number | null;
  /** These three are `null` if it has answered only one of the two requests. */
  busyPercent: number | null;
  millicores: number | null;
  reconcilesPerSecond: number | null;
}

/** From two rounds of reports. Pure. */
export function workersOf(first: WorkerReport[], second: WorkerReport[]): Workers {
  const latest = [...new Map([...first, ...second].map((report) => [report.id, report])).values()];
  const workers = latest.map((report) =>
    loadOf(
      report,
      first.find(({ id }) => id === report.id),
    ),
  );
  const { queue } = [...second, ...first].find((report) => report.queue) ?? {};
  return {
    workers: workers.sort((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true })),
    queue: queue
      ? {
          waiting: Object.values(queue.waiting).reduce((sum, count) => sum + count, 0),
          byUrgency: queue.waiting,
          oldestSeconds: queue.oldestMs / 1000,
          pollDelaySeconds: queue.latestPollMs / 1000,
        }
      : null,
  };
}

function loadOf(report: WorkerReport, before = report): WorkerLoad {
  const { name, version, running, concurrency, counters, queue } = report;
  const spanMs = counters.uptimeMs - before.counters.uptimeMs;
  const rate = (counter: keyof typeof counters, perMs: number): number | null =>
    spanMs > 0 ? Math.round((perMs * (counters[counter] - before.counters[counter])) / spanMs) : null;
  return {
    name,
    version,
    uptimeSeconds: Math.floor(counters.uptimeMs / 1000),
    running,
    concurrency,
    polledClusters: queue?.polled ?? null,
    busyPercent: rate('busyMs', 100),
    millicores: rate('cpuMs', 1000),
    reconcilesPerSecond: rate('reconciles', 1000),
  };
}
