import { setTimeout as sleep } from 'node:timers/promises';
import { clusterType } from './fleet/copy.ts';
import type { Servers } from './fleet/servers.ts';
import { type Costs, costsOf, type Setting } from './setting.ts';

/** Reconciles of healthy clusters, while the queue is never empty. Each is triggered by an event, and so is recorded. */

/** The fleet grows with the workers. Otherwise the health polls would take most of one worker's CPU, and little of eight workers'. */
const clustersPerWorker = 50;
/** Until V8 has compiled the code of a reconcile in each new worker. */
const warmUpMs = (workers: number): number => 10_000 + 4000 * workers;

/** Each reconcile makes the benchmark annotate its cluster, which triggers the next. */
async function whileBusy<Result>({ fleet }: Setting, work: () => Promise<Result>): Promise<Result> {
  const annotate = ({ place }: Servers): unknown =>
    fleet.store.update(clusterType, place.namespace, place.name, ({ metadata, ...resource }) => ({
      ...resource,
      metadata: {
        ...metadata,
        annotations: { ...metadata.annotations, 'bench.quorate.io/tick': `${Date.now()}` },
      },
    }));
  fleet.onQuery(annotate);
  fleet.clusters.forEach(annotate);
  try {
    return await work();
  } finally {
    fleet.onQuery(() => undefined);
  }
}

async function measureThroughput(setting: Setting, workers: number, millicores?: number): Promise<Costs> {
  await setting.scaleWorkers(workers);
  await setting.untilSettled();
  return whileBusy(setting, async () => {
    await sleep(warmUpMs(workers));
    setting.limitWorkers(millicores);
    // Until the reconciles that began without the limit have ended.
    await sleep(3000);
    return costsOf(setting.stand, () => sleep(15_000));
  });
}

/** `workerCounts` ascend. `unlimited` is one worker without a CPU limit. */
export async function measureThroughputs(
  setting: Setting,
  workerCounts: readonly number[],
  millicores: number,
): Promise<{ throughputs: Costs[]; unlimited: Costs }> {
  await setting.growTo(clustersPerWorker);
  const unlimited = await measureThroughput(setting, 1);
  const throughputs: Costs[] = [];
  for (const count of workerCounts) {
    setting.limitWorkers();
    await setting.growTo(clustersPerWorker * count);
    throughputs.push(await measureThroughput(setting, count, millicores));
  }
  return { throughputs, unlimited };
}
