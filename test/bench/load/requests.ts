import { setTimeout as sleep } from 'node:timers/promises';
import type { Stand } from '../../pipeline/stand.ts';
import { sumOf } from '../../support/metrics.ts';
import { untilSteady } from './passes.ts';

const hourMs = 3_600_000;

/**
 * API requests per idle cluster and hour, from the API's own counter. Extrapolated from a shorter period, over which
 * they are spread evenly.
 */
export async function measureIdleRequests(
  stand: Stand,
  { clusters, overMs }: { clusters: number; overMs: number },
): Promise<number> {
  const count = async () => sumOf(await stand.apiMetrics(), 'apiserver_request_total');
  await untilSteady(stand, clusters);
  const before = await count();
  await sleep(overMs);
  const asked = (await count()) - before;
  return (asked * hourMs) / overMs / clusters;
}
