import { setTimeout as sleep } from 'node:timers/promises';
import type { Stand } from '../../pipeline/stand.ts';
import { sumOf } from '../../support/metrics.ts';
import { untilResting } from './passes.ts';

const hourMs = 3_600_000;

/**
 * How many requests the Kubernetes API gets in an hour for each of so many clusters while nothing happens to them, as
 * the API itself counts them; from a shorter time, over which they are spread evenly.
 */
export async function measureIdleRequests(
  stand: Stand,
  { clusters, overMs }: { clusters: number; overMs: number },
): Promise<number> {
  const count = async () => sumOf(await stand.apiMetrics(), 'apiserver_request_total');
  await untilResting(stand, clusters);
  const before = await count();
  await sleep(overMs);
  const asked = (await count()) - before;
  return (asked * hourMs) / overMs / clusters;
}
