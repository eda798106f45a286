import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { availableParallelism } from 'node:os';
import { test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { engineOf } from '../../libs/engines/index.ts';
import { createRandom } from '../support/random.ts';
import { chosenLifecycles, inGate } from './lifecycles/all.ts';
import { phases } from './lifecycles/lifecycle.ts';
import { type RunningCluster, runningCluster } from './lifecycles/running-cluster.ts';
import { openStage } from './stage.ts';

/**
 * No false failover: for `MINUTES` every primary is frozen for 2 s now and then, while `BUSY` processes keep the cores busy.
 * These are the engines whose failover Quorate decides or configures.
 */

const { MINUTES = '30', BUSY = String(availableParallelism()), SEED = '1' } = process.env;
const stallMs = 2000;

const seen = await openStage();
const clusters = chosenLifecycles(['postgres', 'redis']).map(([name, lifecycle]) =>
  runningCluster(seen, name, inGate(lifecycle)),
);

/** All members that a reconcile has seen as a primary, from the decision record of this index on. */
function primariesOf({ name, lifecycle }: RunningCluster, from: number): string[] {
  const records = seen.watched.decisions(name).filter(({ facts }) => facts);
  const roles = records
    .slice(from)
    .flatMap(({ facts }) => Object.entries(engineOf(lifecycle.engine)?.roles?.(facts) ?? {}));
  return [...new Set(roles.filter(([, role]) => role === lifecycle.leader).map(([member]) => member))].sort();
}

async function stall(cluster: RunningCluster, untilMs: number): Promise<void> {
  const { name, pod } = cluster;
  const random = createRandom(Number(SEED), name);
  const from = seen.watched.decisions(name).filter(({ facts }) => facts).length - 1;
  const primaries = primariesOf(cluster, from);
  const rerun = `SEED=${SEED} MINUTES=${MINUTES} npm run e2e -- stalls`;
  let stalls = 0;
  for (; Date.now() < untilMs; stalls++) {
    const frozen = [pod(random.pick(primaries))];
    assert.ok((await seen.stage.node.signal(frozen, 'SIGSTOP')) > 0);
    await sleep(stallMs);
    await seen.stage.node.signal(frozen, 'SIGCONT');
    await sleep(5000 + random.below(20_000));
    assert.deepEqual(primariesOf(cluster, from), primaries, `${name} has failed over. Again with: ${rerun}`);
  }
  await cluster.finish();
  console.log(`passed ${name}: ${stalls} stalls and no failover; ${cluster.takePause()}`);
}

test('a primary that stalls for 2 s stays the primary', { timeout: (Number(MINUTES) + 10) * 60_000 }, async ({
  signal,
}) => {
  await Promise.all(clusters.map(phases['it is created']));
  for (let count = 0; count < Number(BUSY); count++)
    spawn(process.execPath, ['-e', 'for (;;);'], { signal }).on('error', () => undefined);
  const untilMs = Date.now() + Number(MINUTES) * 60_000;
  await Promise.all(clusters.map((cluster) => stall(cluster, untilMs)));
  await Promise.all(clusters.map(({ remove }) => remove()));
});
