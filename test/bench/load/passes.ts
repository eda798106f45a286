import { setTimeout as sleep } from 'node:timers/promises';
import type { Stand } from '../../pipeline/stand.ts';
import { until } from '../../support/wait.ts';
import type { Cluster } from './clusters.ts';

const drainLimitMs = 600_000;
const keepUpLimitMs = 120_000;

/** With very many clusters, this many are reconciling at any time. */
const fewOf = (clusters: number): number => Math.floor(clusters / 200);

/** Whether the queue is nearly empty. Pauses briefly before returning false. */
async function isQuiet({ tasks }: Stand, clusters: number): Promise<boolean> {
  const { waiting, running } = await tasks.counts();
  const isSo = waiting + running <= fewOf(clusters);
  if (!isSo) await sleep(100);
  return isSo;
}

/** Whether the workers can poll all clusters. If not, the backlog keeps growing. */
export async function keepUp(stand: Stand, clusters: number): Promise<boolean> {
  for (const endMs = performance.now() + keepUpLimitMs; performance.now() < endMs; await sleep(100))
    if ((await isQuiet(stand, clusters)) && (await stand.tasks.longestWaitMs()) < 1000) return true;
  return false;
}

/** Waits until the queue has drained. */
export async function untilQuiet(stand: Stand, clusters: number): Promise<void> {
  await until('hardly a cluster waits for a pass', () => isQuiet(stand, clusters), drainLimitMs);
}

/**
 * Waits for the steady state. A triggered reconcile is followed by a confirming one 10 s later. After that, clusters
 * get health polls and only occasional reconciles.
 */
export async function untilSteady(stand: Stand, clusters: number): Promise<void> {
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
 * Reconciles per second of all workers with a saturated queue, over a minimum time and count. The clusters have
 * converged, so reconciles read and plan but do not write.
 */
export async function measureReconciles(
  stand: Stand,
  clusters: readonly Cluster[],
  { atLeastMs, atLeastPasses = 0 }: { atLeastMs: number; atLeastPasses?: number },
): Promise<number> {
  const stop = new AbortController();
  const feeding = keepWaiting(stand, clusters, stop.signal);
  // Warm-up: a process's first reconciles are slow.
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

/** The maximum queue length, and the trigger batch size. */
const enoughWaiting = 400;
const batch = 200;

async function keepWaiting(stand: Stand, clusters: readonly Cluster[], signal: AbortSignal): Promise<void> {
  const enough = Math.min(enoughWaiting, clusters.length / 2);
  for (let next = 0; !signal.aborted;) {
    const { waiting } = await stand.tasks.counts();
    if (waiting >= enough) await sleep(10);
    else {
      const triggered = Array.from({ length: Math.min(batch, clusters.length) }, (_, index) => {
        const { key } = clusters[(next + index) % clusters.length] as Cluster;
        return stand.tasks.wake(key, { eventId: 'resync/bench' });
      });
      next += triggered.length;
      // Some triggers may time out in Redis on an overloaded machine; the others suffice.
      await Promise.allSettled(triggered);
    }
  }
}
