import assert from 'node:assert/strict';
import { GCProfiler } from 'node:v8';
import type { Operation } from './dimension.ts';
import { dimensions } from './dimensions.ts';

/** The process that measures one dimension at one size. It sends the costs to its parent. */

export interface Cost {
  ms: number;
  /** Of this process, which is where polls and reconciles run. */
  cpuMs: number;
  /** The peak above the heap before. It includes garbage that has left the young generation. */
  heapMib: number;
  bytes: number | undefined;
}

async function costOf(operation: Operation): Promise<Cost> {
  gc?.();
  const profiler = new GCProfiler();
  const [before, startMs] = [process.memoryUsage().heapUsed, performance.now()];
  const used = process.cpuUsage();
  profiler.start();
  const bytes = await operation();
  const ms = performance.now() - startMs;
  const { user, system } = process.cpuUsage(used);
  const peak = profiler
    .stop()
    .statistics.reduce(
      (most, { beforeGC }) => Math.max(most, beforeGC.heapStatistics.usedHeapSize),
      process.memoryUsage().heapUsed,
    );
  return { ms, cpuMs: (user + system) / 1000, heapMib: (peak - before) / 2 ** 20, bytes };
}

const [name, count] = process.argv.slice(2);
const costs: Record<string, Cost> = {};
{
  await using opened = new AsyncDisposableStack();
  const dimension = dimensions.find((each) => each.name === name) ?? assert.fail(name);
  for (const [title, operation] of Object.entries(await dimension.prepare(Number(count), opened)))
    costs[title] = await costOf(operation);
}
process.send?.(costs, () => process.exit());
