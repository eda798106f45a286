import { mkdtemp, rm } from 'node:fs/promises';
import { loadavg, tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { ProgramPaths } from '../../../services/cli/toolchain/programs.ts';
import { sumOf } from '../../metrics.ts';
import { type Stand, startStand } from '../../pipeline/stand.ts';
import { clusterOf, createClusters } from '../load/clusters.ts';
import { cpuOf, partOf } from '../load/costs.ts';
import { measureDelays } from '../load/delay.ts';
import { measurePasses, untilResting } from '../load/passes.ts';
import { ownMiB, residentMiB } from '../memory.ts';

type Size = 'small' | 'replicated';
type Log = (line: string) => void;

/** What every Kubernetes has anyway, and the benchmark's own. */
const notOurs = ['sandbox', 'members', 'bench'];
const servers = ['nats-server', 'redis-server'];

/** How often the chart has the kubelet ask each service, in milliseconds. */
const probeMs = {
  small: { '/livez': 10_000, '/readyz': 10_000 },
  replicated: { '/livez': 10_000, '/readyz': 5000 },
} as const;

const events = { events: 2000, perSecond: 100 };

/** What Quorate costs at rest, with each of these growing numbers of clusters, and with the last one what an event costs. */
export async function measurePrice(options: {
  programs: ProgramPaths;
  sizes: readonly Size[];
  counts: readonly number[];
  idleMs: number;
  log: Log;
}): Promise<void> {
  const { programs, sizes, counts, idleMs, log } = options;
  for (const size of sizes) {
    const dir = await mkdtemp(join(tmpdir(), 'quorate-price-'));
    const stand = await startStand({ dir, programs, size, settings: { ALL_ENGINES: 'yes' } });
    const probes = probe(stand, size);
    try {
      await stand.startWorkers(size === 'small' ? 1 : 2);
      let first = 0;
      for (const end of counts) {
        await createClusters(stand, { first, end }, () => {});
        first = end;
        await untilResting(stand, end);
        log(`\n${size}, ${end} clusters, at rest for ${idleMs / 1000} s`);
        await measureRest(stand, idleMs, log);
      }
      log(`\n${size}, ${first} clusters, ${events.perSecond} events a second`);
      await measureEvents(stand, first, log);
    } finally {
      for (const each of probes) clearInterval(each);
      await stand.stop();
      await rm(dir, { recursive: true, force: true });
    }
  }
}

function probe(stand: Stand, size: Size): NodeJS.Timeout[] {
  return (['/livez', '/readyz'] as const).map((path) =>
    setInterval(() => {
      for (const { name } of stand.processes()) void stand.statusAt(name, path);
    }, probeMs[size][path]),
  );
}

async function measureRest(stand: Stand, overMs: number, log: Log): Promise<void> {
  const requestCount = async () => sumOf(await stand.apiMetrics(), 'apiserver_request_total');
  const requestsBefore = await requestCount();
  const cpuMs = await cpuMsOver(stand, overMs / 1000, () => sleep(overMs));
  log(line('processor, ms a second', cpuMs));
  log(line('own memory, MiB', memoryOf(stand, ownMiB)));
  log(line('resident memory, MiB', memoryOf(stand, residentMiB)));
  const perHour = (((await requestCount()) - requestsBefore) * 3_600_000) / overMs;
  log(`  requests to the API: ${perHour.toFixed(0)} an hour; load of the machine: ${loadavg()[0]}`);
}

async function measureEvents(stand: Stand, count: number, log: Log): Promise<void> {
  const clusters = Array.from({ length: count }, (_, index) => clusterOf(index));
  // The first passes of a process are slow.
  await measureDelays(stand, clusters, events);
  await untilResting(stand, count);
  const passesBefore = await stand.passCount();
  let delays = '';
  const cpuMs = await cpuMsOver(stand, events.events, async () => {
    const { p50, p99 } = await measureDelays(stand, clusters, events);
    delays = `p50 ${p50} ms, p99 ${p99} ms`;
  });
  const passes = ((await stand.passCount()) - passesBefore) / events.events;
  log(line('processor, ms an event', cpuMs));
  log(`  event → pass start: ${delays}; ${passes.toFixed(2)} passes an event`);
  const perSecond = await measurePasses(stand, clusters, { atLeastMs: 8000 });
  log(`  a backlog: ${perSecond.toFixed(0)} passes a second; load of the machine: ${loadavg()[0]}`);
}

/** The processor time of each part while the work is done, in milliseconds for each of so many units. */
async function cpuMsOver(
  stand: Stand,
  units: number,
  work: () => Promise<unknown>,
): Promise<Map<string, number>> {
  const before = cpuOf(stand);
  await work();
  return new Map(
    [...cpuOf(stand)].map(([part, seconds]) => [part, ((seconds - (before.get(part) ?? 0)) * 1000) / units]),
  );
}

function memoryOf(stand: Stand, mibOf: (pid: number | undefined) => number): Map<string, number> {
  const memory = new Map<string, number>();
  for (const { name, pid } of stand.processes())
    memory.set(partOf(name), (memory.get(partOf(name)) ?? 0) + mibOf(pid));
  return memory;
}

/** All that is Quorate's, what of it the services take, and each part. */
function line(title: string, byPart: Map<string, number>): string {
  const ours = [...byPart].filter(([part]) => !notOurs.includes(part));
  const sum = (parts: typeof ours) => parts.reduce((all, [, value]) => all + value, 0).toFixed(1);
  const services = sum(ours.filter(([part]) => !servers.includes(part)));
  const parts = ours.map(([part, value]) => `${part} ${value.toFixed(1)}`).join(', ');
  return `  ${title}: ${sum(ours)} in all, ${services} in services (${parts})`;
}
