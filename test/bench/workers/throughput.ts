import { setTimeout as sleep } from 'node:timers/promises';
import { clusterType } from './fleet/copy.ts';
import type { Servers } from './fleet/servers.ts';
import { type Costs, costsOf, type Setting } from './setting.ts';

/** Reconciles of healthy clusters, while the queue is never empty. Each is triggered by an event, and so is recorded. */

/** Few enough that all of them wait in the queue, and none is polled. */
export const busyClusters = 400;

/** Each reconcile makes the benchmark annotate its cluster, which triggers the next. */
export async function whileBusy<Result>({ fleet }: Setting, work: () => Promise<Result>): Promise<Result> {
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

export async function measureThroughput(setting: Setting): Promise<Costs> {
  // Until the reconciles that began under other conditions have ended.
  await sleep(3000);
  return costsOf(setting.stand, () => sleep(15_000));
}
