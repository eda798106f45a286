import { setTimeout as sleep } from 'node:timers/promises';
import { postgresLifecycle as postgres } from '../../e2e/lifecycles/postgres.ts';
import { install } from '../installation.ts';
import { cpuSeconds } from '../load/costs.ts';

/** A real login and real queries cost a worker more than the simulated ones do. The size of a fleet must follow from these. */

const clusterCount = 12;
/** Each cluster is reconciled once in this time. */
const idleMs = 60_000;

/** The millicores that one more idle PostgreSQL cluster of three members costs the operator. */
export async function measureRealCluster(): Promise<number> {
  await using opened = new AsyncDisposableStack();
  const { stack, create } = await install(opened, [postgres]);
  async function millicores(overMs: number): Promise<number> {
    // Until the clusters are only polled.
    await sleep(15_000);
    const { pid } = stack.process('operator');
    const before = cpuSeconds(pid);
    await sleep(overMs);
    return ((cpuSeconds(pid) - before) * 1e6) / overMs;
  }
  const withoutClusters = await millicores(10_000);
  await Promise.all(
    Array.from({ length: clusterCount }, (_, index) => create(`db${index}`, postgres, { members: 3 })),
  );
  return ((await millicores(idleMs)) - withoutClusters) / clusterCount;
}
