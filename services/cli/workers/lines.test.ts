import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { WorkerReport } from '../../../libs/queue/report.ts';
import { workerLines } from './lines.ts';
import { workersOf } from './load.ts';

const waiting = { failover: 2, repair: 0, change: 5, routine: 700 };

const report = (name: string, seconds: number, busy: number): WorkerReport => ({
  id: name,
  name,
  version: '0.5.0',
  concurrency: 20,
  running: 7,
  counters: {
    uptimeMs: 1000 * seconds,
    cpuMs: 500 * seconds,
    busyMs: 1000 * busy * seconds,
    reconciles: 40 * seconds,
  },
  queue: { polled: 650, waiting, oldestMs: 12_340, latestPollMs: 2100 },
});

const linesOf = (busy: number, change: Partial<WorkerReport> = {}) => {
  const at = (name: string, seconds: number) => ({ ...report(name, seconds, busy), ...change });
  return workerLines(workersOf([at('worker-10', 598), at('worker-9', 3)], [at('worker-10', 600)]));
};

test('it shows the load between two reports, and also a worker that has answered only once', () => {
  assert.deepEqual(linesOf(0.95), [
    'NAME       VERSION  AGE  RUNNING  POLLED  RECONCILES/S  CPU   BUSY',
    'worker-9   0.5.0    3s   7/20     650     ?             ?     ?',
    'worker-10  0.5.0    10m  7/20     650     40            500m  95%',
    '',
    'Queue: 707 waiting (2 failover, 5 change, 700 routine), the oldest for 12.3 s',
    'Health polls: up to 2.1 s late',
    'Workers are short of CPU. If this lasts, add workers, or raise their CPU.',
  ]);
});

test('it does not blame the CPU of workers that wait', () => {
  const lines = workerLines(workersOf([report('a', 1, 0.2)], [report('a', 3, 0.2)]));
  assert.match(lines.at(-1) ?? '', /^The workers have CPU left/);
});

test('a queue that cannot be read is not called empty', () => {
  assert.match(linesOf(0, { queue: undefined }).at(-1) ?? '', /^Queue: unknown/);
});
