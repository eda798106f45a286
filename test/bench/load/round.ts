import { loadavg } from 'node:os';
import type { Stand } from '../../pipeline/stand.ts';
import { residentMiB } from '../memory.ts';
import { type Cluster, clusterOf } from './clusters.ts';
import { connectionsTo, cpuOf, partOf } from './costs.ts';
import { type Delays, measureDelays } from './delay.ts';
import { keepUp, measureReconciles, untilSteady } from './passes.ts';
import { measureIdleRequests } from './requests.ts';

/** The results for one cluster count and worker count. */
export interface Round {
  clusters: number;
  workers: number;
  passesPerSecond: number;
  /** With slow members and low worker concurrency; measured only for small cluster counts. */
  waitingPassesPerSecond: number | undefined;
  /** For each rate of events. */
  delays: Delays[];
  /** Total CPU time per event at the highest rate, by component. */
  cpuMs: Map<string, number>;
  idleRequests: number;
  /** In MiB, by process; for workers, the largest. */
  memory: Map<string, number>;
  connections: { redis: number; nats: number };
  load: number;
}

export interface RoundOptions {
  clusters: number;
  workers: number;
  /** The event rates, ascending, and the duration of each. */
  eventsPerSecond: readonly number[];
  eventsMs: number;
  passesMs: number;
  idleMs: number;
}

/** The response time of a slow member, and the worker concurrency in that measurement. */
export const waiting = { answerMs: 200, concurrency: 2 };
/** Enough to occupy all workers, and few enough that none reaches the steady state meanwhile. */
const slowClusters = 48;
/** With more, the other clusters' reconciles would take the few worker slots and wait too. */
const maxForWaiting = 100;

/**
 * Runs the measurements in turn, with new workers, so that they do not interfere. `undefined` if the workers cannot
 * keep up with polling.
 */
export async function measureRound(
  stand: Stand,
  options: RoundOptions,
  progress: (line: string) => void,
): Promise<Round | undefined> {
  const { clusters: count, workers, eventsPerSecond, eventsMs, passesMs, idleMs } = options;
  const clusters = Array.from({ length: count }, (_, index) => clusterOf(index));

  progress('passes that wait for a member');
  const isMeasured = count <= maxForWaiting;
  const waitingPassesPerSecond = isMeasured
    ? await measureWaiting(stand, clusters, workers, passesMs)
    : undefined;

  progress('passes');
  await stand.startWorkers(workers);
  if (!(await keepUp(stand, count))) return undefined;
  // Reconcile every cluster once, so that workers hold all their per-cluster memory.
  const passesPerSecond = await measureReconciles(stand, clusters, {
    atLeastMs: passesMs,
    atLeastPasses: count,
  });

  const delays: Delays[] = [];
  let cpuMs = new Map<string, number>();
  for (const perSecond of eventsPerSecond) {
    progress(`${perSecond} events a second`);
    await untilSteady(stand, count);
    const events = Math.round((perSecond * eventsMs) / 1000);
    const before = cpuOf(stand);
    delays.push(await measureDelays(stand, clusters, { events, perSecond }));
    const used = (name: string, seconds: number) => seconds - (before.get(name) ?? 0);
    cpuMs = new Map([...cpuOf(stand)].map(([name, all]) => [name, (used(name, all) * 1000) / events]));
  }

  progress('clusters at rest');
  const idleRequests = await measureIdleRequests(stand, { clusters: count, overMs: idleMs });
  const pids = stand.workers().map(({ pid }) => pid);
  return {
    clusters: count,
    workers,
    passesPerSecond,
    waitingPassesPerSecond,
    delays,
    cpuMs,
    idleRequests,
    memory: memoryOf(stand),
    connections: {
      redis: connectionsTo(stand.redisUrl, pids),
      nats: connectionsTo(stand.natsUrl, pids),
    },
    load: loadavg()[0] ?? Number.NaN,
  };
}

async function measureWaiting(
  stand: Stand,
  clusters: readonly Cluster[],
  workers: number,
  atLeastMs: number,
): Promise<number> {
  await stand.startWorkers(workers, () => ({ QUORATE_CONCURRENCY: String(waiting.concurrency) }));
  const slow = clusters.slice(0, slowClusters);
  const answerAfter = (afterMs: number) =>
    Promise.all(slow.map(({ name }) => stand.tellMember(name, { says: 'well', afterMs })));
  await answerAfter(waiting.answerMs);
  const perSecond = await measureReconciles(stand, slow, { atLeastMs });
  await answerAfter(0);
  return perSecond;
}

function memoryOf(stand: Stand): Map<string, number> {
  const memory = new Map<string, number>();
  for (const { name, pid } of stand.processes()) {
    memory.set(partOf(name), Math.max(memory.get(partOf(name)) ?? 0, residentMiB(pid)));
  }
  return memory;
}
