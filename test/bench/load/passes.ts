import { setTimeout as sleep } from 'node:timers/promises';
import type { Stand } from '../../pipeline/stand.ts';
import { until } from '../../support/wait.ts';
import type { Cluster } from './clusters.ts';

const drainLimitMs = 600_000;
const keepUpLimitMs = 120_000;

/** Of very many clusters, so many have their pass all the time. */
const fewOf = (clusters: number): number => Math.floor(clusters / 200);

/** Whether hardly a cluster waits for a worker; where not, that is said a moment later. */
async function isQuiet({ tasks }: Stand, clusters: number): Promise<boolean> {
  const { waiting, running } = await tasks.counts();
  const isSo = waiting + running <= fewOf(clusters);
  if (!isSo) await sleep(100);
  return isSo;
}

/** Whether the workers have the time to look at all clusters: where not, they wait ever longer for that. */
export async function keepUp(stand: Stand, clusters: number): Promise<boolean> {
  for (const endMs = performance.now() + keepUpLimitMs; performance.now() < endMs; await sleep(100))
    if ((await isQuiet(stand, clusters)) && (await stand.tasks.longestWaitMs()) < 1000) return true;
  return false;
}

/** Waits until the clusters have had the passes that they waited for. */
export async function untilQuiet(stand: Stand, clusters: number): Promise<void> {
  await until('hardly a cluster waits for a pass', () => isQuiet(stand, clusters), drainLimitMs);
}

/**
 * Waits until the clusters rest. A pass that an event woke is followed by one by the clock, 10 s later, which confirms what
 * it saw; from then on clusters are looked at, and now and then one has a pass.
 */
export async function untilResting(stand: Stand, clusters: number): Promise<void> {
  const overMs = 12_000;
  const isResting = async () => {
    const before = await stand.passCount();
    await sleep(overMs);
    return (await stand.passCount()) - before <= fewOf(clusters);
  };
  await untilQuiet(stand, clusters);
  await until('hardly a cluster has a pass', isResting, drainLimitMs);
}

/**
 * Passes per second of all workers while more clusters wait than they can take, one cluster after the other; for at
 * least so long and so many passes. A pass finds its cluster as wanted, so it reads and decides, and writes nothing.
 */
export async function measurePasses(
  stand: Stand,
  clusters: readonly Cluster[],
  { atLeastMs, atLeastPasses = 0 }: { atLeastMs: number; atLeastPasses?: number },
): Promise<number> {
  const stop = new AbortController();
  const feeding = keepWaiting(stand, clusters, stop.signal);
  // The first passes of a process are slow.
  await sleep(2000);
  const before = await stand.passCount();
  const startedMs = performance.now();
  const result = await until(
    'the passes are run',
    async () => {
      await sleep(250);
      const passes = (await stand.passCount()) - before;
      const tookMs = performance.now() - startedMs;
      return tookMs >= atLeastMs && passes >= atLeastPasses && (passes * 1000) / tookMs;
    },
    drainLimitMs,
  );
  stop.abort();
  await feeding;
  await untilQuiet(stand, clusters.length);
  return result;
}

/** The most that wait at once, and how many are woken together. */
const enoughWaiting = 400;
const batch = 200;

async function keepWaiting(stand: Stand, clusters: readonly Cluster[], signal: AbortSignal): Promise<void> {
  const enough = Math.min(enoughWaiting, clusters.length / 2);
  for (let next = 0; !signal.aborted; ) {
    const { waiting } = await stand.tasks.counts();
    if (waiting >= enough) await sleep(10);
    else {
      const woken = Array.from({ length: Math.min(batch, clusters.length) }, (_, index) => {
        const { key } = clusters[(next + index) % clusters.length] as Cluster;
        return stand.tasks.wake(key, { eventId: 'resync/bench' });
      });
      next += woken.length;
      // Where a full machine keeps Redis from answering in time, some are not woken: others are.
      await Promise.allSettled(woken);
    }
  }
}
