import { align } from '../../../libs/inspect/text/table.ts';
import type { WorkerLoad, Workers } from './load.ts';

/** A task or a poll that has waited this long delays a failover noticeably, or shows that the workers cannot keep up. */
const lateSeconds = 5;
const busyPercent = 80;

const columns = ['NAME', 'VERSION', 'AGE', 'RUNNING', 'POLLED', 'RECONCILES/S', 'CPU', 'BUSY'];

function ageOf(seconds: number): string {
  const [unit, size] = Object.entries({ d: 86_400, h: 3600, m: 60 }).find(
    ([, each]) => seconds >= 2 * each,
  ) ?? ['s', 1];
  return `${Math.floor(seconds / size)}${unit}`;
}

const cellOf = (value: number | null, unit = ''): string => (value === null ? '?' : `${value}${unit}`);

const rowOf = (worker: WorkerLoad): string[] => [
  worker.name,
  worker.version,
  ageOf(worker.uptimeSeconds),
  `${worker.running}/${worker.concurrency}`,
  cellOf(worker.polledClusters),
  cellOf(worker.reconcilesPerSecond),
  cellOf(worker.millicores, 'm'),
  cellOf(worker.busyPercent, '%'),
];

/** Pure. */
export function workerLines({ workers, queue }: Workers): string[] {
  const table = align([columns, ...workers.map(rowOf)]).map((cells) => cells.join('  ').trimEnd());
  if (!queue)
    return [...table, '', 'Queue: unknown, because no worker reaches Redis. Nothing is reconciled.'];
  const { waiting, byUrgency, oldestSeconds, pollDelaySeconds } = queue;
  const parts = Object.entries(byUrgency).flatMap(([urgency, count]) =>
    count > 0 ? `${count} ${urgency}` : [],
  );
  const isLate = Math.max(oldestSeconds, pollDelaySeconds) >= lateSeconds;
  return [
    ...table,
    '',
    waiting === 0
      ? 'Queue: empty'
      : `Queue: ${waiting} waiting (${parts.join(', ')}), the oldest for ${oldestSeconds.toFixed(1)} s`,
    ...(pollDelaySeconds >= 1 ? [`Health polls: up to ${pollDelaySeconds.toFixed(1)} s late`] : []),
    ...(isLate ? [adviceFor(workers)] : []),
  ];
}

const adviceFor = (workers: WorkerLoad[]): string =>
  workers.some((worker) => (worker.busyPercent ?? 100) >= busyPercent)
    ? 'Workers are short of CPU. If this lasts, add workers, or raise their CPU.'
    : 'The workers have CPU left, and wait for members, the API server or their rate limit. If this lasts, add workers.';
