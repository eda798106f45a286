import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { Redis } from 'ioredis';
import { openQueue } from '../../../libs/queue/task.ts';
import { wait } from '../../../libs/service/backoff.ts';
import { createLog } from '../../../libs/service/log.ts';
import { patiently } from '../installation.ts';
import { crowdedNode, loneNode, versions } from './fleet/fleet.ts';
import { type Costs, costsOf, keyOf, type Setting } from './setting.ts';

/** The time from the loss of a node until each of its clusters commits writes again, behind its primary's Service. */

export const giveUpMs = 90_000;

/** In ascending order. Infinite for a cluster that has not failed over within `giveUpMs`. */
async function loseNode({ fleet }: Setting, node: string): Promise<number[]> {
  const startedMs = performance.now();
  const left = new Set(fleet.loseNode(node));
  const pausesMs: number[] = [];
  const done = new AbortController();
  const check: Parameters<typeof fleet.onChange>[0] = (servers) => {
    if (!left.has(servers) || !servers.isWritable()) return;
    left.delete(servers);
    pausesMs.push(performance.now() - startedMs);
    if (left.size === 0) done.abort();
  };
  fleet.onChange(check);
  await wait(giveUpMs, done.signal);
  assert.deepEqual(
    fleet.clusters.flatMap(({ simulator }) => simulator.violations()),
    [],
  );
  return [...pausesMs, ...Array.from(left, () => Number.POSITIVE_INFINITY)];
}

/** No reconcile may run meanwhile, because its steps would change what has just been reset. */
async function recover({ fleet, stand, limitWorkers }: Setting): Promise<void> {
  limitWorkers();
  const redis = new Redis(stand.redisUrl);
  const queue = openQueue(redis, stand.kube.id, createLog('bench'));
  await queue.pause();
  await patiently('no reconcile runs', async () => (await stand.tasks.counts()).running === 0);
  fleet.reset();
  await queue.resume();
  await queue.close();
  redis.disconnect();
}

/** One primary, in a fleet at rest. */
export async function loseLonePrimary(setting: Setting, millicores: number): Promise<number> {
  setting.limitWorkers(millicores);
  // At any phase of the health poll.
  await sleep(Math.random() * 2000);
  const [pauseMs = Number.NaN] = await loseNode(setting, loneNode);
  await recover(setting);
  await setting.untilSettled();
  return pauseMs;
}

export interface NodeLoss {
  pausesMs: number[];
  costs: Costs;
}

/** A tenth of all primaries, 3 s after a wave of upgrades and a resync of all clusters have begun. */
export async function loseCrowdedNode(setting: Setting, millicores: number | undefined): Promise<NodeLoss> {
  const { fleet, stand } = setting;
  setting.limitWorkers(millicores);
  // One in twenty, in all namespaces and on all nodes.
  const wave = fleet.clusters.filter((_, index) => index % 20 === Math.floor(index / 20 + 1) % 20);
  for (const servers of wave) fleet.edit(servers, { version: versions.after });
  await Promise.all(
    fleet.clusters.map((each) => stand.tasks.wake(keyOf(each), { eventId: 'resync/bench' }, 'routine')),
  );
  await sleep(3000);
  let pausesMs: number[] = [];
  const costs = await costsOf(stand, async () => {
    pausesMs = await loseNode(setting, crowdedNode);
  });
  await recover(setting);
  return { pausesMs, costs };
}
