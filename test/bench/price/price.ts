import { mkdtemp, rm } from 'node:fs/promises';
import { loadavg, tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { ProgramPaths } from '../../../services/cli/toolchain/programs.ts';
import { type Stand, startStand } from '../../pipeline/stand.ts';
import { sumOf } from '../../support/metrics.ts';
import { clusterOf, createClusters } from '../load/clusters.ts';
import { cpuOf, partOf } from '../load/costs.ts';
import { measureDelays } from '../load/delay.ts';
import { measureReconciles, untilSteady } from '../load/passes.ts';
import { ownMiB, residentMiB } from '../memory.ts';

type Size = 'small' | 'replicated';
type Log = (line: string) => void;

/** What every Kubernetes has anyway, and the benchmark's own. */
const notOurs = ['sandbox', 'members', 'bench'];
const servers = ['nats-server', 'redis-server'];

/** The chart's probe periods. */
const probeMs = {
  small: { '/livez': 10_000, '/readyz': 10_000 },
  replicated: { '/livez': 10_000, '/readyz': 5000 },
} as const;

const workerCounts = { small: 1, replicated: 2 };

/** As in the chart. The stand does not sample usage by default. */
const settings = { ALL_ENGINES: 'yes', QUORATE_USAGE_MS: '900000' };

const events = { events: 2000, perSecond: 100 };
/** A few garbage collections decide the p99 of a single round. */
const rounds = 3;

/** A Quorate of its own for each size and number of clusters. */
interface Case {
  size: Size;
  count: number;
  stand: Stand;
  stop(): Promise<void>;
}

/**
 * Idle usage for each size and cluster count, and the cost of an event at the largest count. The idle measurements run
 * in parallel to save time; CPU-heavy ones run one at a time.
 */
export async function measureIdleUsage(options: {
  programs: ProgramPaths;
  sizes: readonly Size[];
  counts: readonly number[];
  idleMs: number;
  log: Log;
}): Promise<void> {
  const { programs, sizes, counts, idleMs, log } = options;
  await using started = new AsyncDisposableStack();
  const cases: Case[] = [];
  for (const size of sizes)
    for (const count of counts)
      cases.push(started.adopt(await startCase(programs, size, count), (each) => each.stop()));
  await Promise.all(cases.map(({ stand, count }) => untilSteady(stand, count)));
  for (const line of await measureRest(cases, idleMs)) log(line);

  const largest = cases.filter(({ count }) => count === Math.max(...counts));
  for (const each of cases) if (!largest.includes(each)) await each.stop();
  // Polling a thousand clusters takes a tenth of a core, so stop the cases that are not being measured.
  for (const { stand } of largest) await stand.startWorkers(0);
  for (const { size, count, stand, stop } of largest) {
    await stand.startWorkers(workerCounts[size]);
    // An operator is ready before its watches are established, and coalesces the changes until then.
    await untilSteady(stand, count);
    log(`\n${size}, ${count} clusters, ${events.perSecond} events a second`);
    await measureEvents(stand, count, log);
    await stop();
  }
}

async function startCase(programs: ProgramPaths, size: Size, count: number): Promise<Case> {
  await using opened = new AsyncDisposableStack();
  const dir = await mkdtemp(join(tmpdir(), 'quorate-price-'));
  opened.defer(() => rm(dir, { recursive: true, force: true }));
  const stand = await startStand({ dir, programs, size, settings });
  opened.defer(() => stand.stop());
  for (const each of probe(stand, size)) opened.adopt(each, clearInterval);
  await stand.startWorkers(workerCounts[size]);
  await createClusters(stand, { first: 0, end: count }, () => {});
  const kept = opened.move();
  return { size, count, stand, stop: () => kept.disposeAsync() };
}

function probe(stand: Stand, size: Size): NodeJS.Timeout[] {
  return (['/livez', '/readyz'] as const).map((path) =>
    setInterval(() => {
      for (const { name } of stand.processes()) void stand.statusAt(name, path);
    }, probeMs[size][path]),
  );
}

async function measureRest(cases: readonly Case[], overMs: number): Promise<string[]> {
  const requestCount = async (stand: Stand) => sumOf(await stand.apiMetrics(), 'apiserver_request_total');
  const measure = async ({ size, count, stand }: Case) => {
    const requestsBefore = await requestCount(stand);
    const spent = startCounting(stand);
    await sleep(overMs);
    const cpuMs = spent();
    const perHour = (((await requestCount(stand)) - requestsBefore) * 3_600_000) / overMs;
    return [
      `\n${size}, ${count} clusters, at rest for ${overMs / 1000} s`,
      line('processor, ms a second', divided(cpuMs, overMs / 1000)),
      line('own memory, MiB', memoryOf(stand, ownMiB)),
      line('resident memory, MiB', memoryOf(stand, residentMiB)),
      `  requests to the API: ${perHour.toFixed(0)} an hour; load of the machine: ${loadavg()[0]}`,
    ];
  };
  return (await Promise.all(cases.map(measure))).flat();
}

async function measureEvents(stand: Stand, count: number, log: Log): Promise<void> {
  const clusters = Array.from({ length: count }, (_, index) => clusterOf(index));
  // Warm-up: a process's first reconciles are slow.
  await measureDelays(stand, clusters, events);
  for (let round = 0; round < rounds; round++) {
    await untilSteady(stand, count);
    const { result, cpuMs, passes } = await costOf(stand, () => measureDelays(stand, clusters, events));
    const { p50, p99 } = result;
    log(line('processor, ms an event', divided(cpuMs, events.events)));
    log(
      `  event → reconcile: p50 ${p50} ms, p99 ${p99} ms; ${(passes / events.events).toFixed(2)} reconciles per event`,
    );
  }
  const { result, cpuMs, passes } = await costOf(stand, () =>
    measureReconciles(stand, clusters, { atLeastMs: 20_000 }),
  );
  log(`  a backlog: ${result.toFixed(0)} passes a second; load of the machine: ${loadavg()[0]}`);
  log(line('CPU, ms per reconcile', divided(cpuMs, passes), 2));
  const others = notOurs.reduce((sum, part) => sum + (cpuMs.get(part) ?? 0), 0) / passes;
  log(`  the API, the members and the benchmark take ${others.toFixed(2)} ms more`);
}

async function costOf<Result>(stand: Stand, work: () => Promise<Result>) {
  const reconcilesBefore = await stand.passCount();
  const spent = startCounting(stand);
  const result = await work();
  return { result, cpuMs: spent(), passes: (await stand.passCount()) - reconcilesBefore };
}

/** The returned function gives each component's CPU milliseconds since this call. */
function startCounting(stand: Stand): () => Map<string, number> {
  const before = cpuOf(stand);
  return () =>
    new Map([...cpuOf(stand)].map(([part, seconds]) => [part, (seconds - (before.get(part) ?? 0)) * 1000]));
}

const divided = (byPart: Map<string, number>, units: number) =>
  new Map([...byPart].map(([part, value]) => [part, value / units]));

function memoryOf(stand: Stand, mibOf: (pid: number | undefined) => number): Map<string, number> {
  const memory = new Map<string, number>();
  for (const { name, pid } of stand.processes())
    memory.set(partOf(name), (memory.get(partOf(name)) ?? 0) + mibOf(pid));
  return memory;
}

/** Quorate's total, the services' share, and each component. */
function line(title: string, byPart: Map<string, number>, digits = 1): string {
  const ours = [...byPart].filter(([part]) => !notOurs.includes(part));
  const sum = (parts: typeof ours) => parts.reduce((all, [, value]) => all + value, 0).toFixed(digits);
  const services = sum(ours.filter(([part]) => !servers.includes(part)));
  const parts = ours.map(([part, value]) => `${part} ${value.toFixed(digits)}`).join(', ');
  return `  ${title}: ${sum(ours)} in all, ${services} in services (${parts})`;
}
