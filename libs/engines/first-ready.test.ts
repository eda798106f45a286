import assert from 'node:assert/strict';
import { test } from 'node:test';
import { formatOrigin } from '../members/backup/origin.ts';
import { origin } from '../members/testing/restored.ts';
import { mountingBackups } from './testing/mounting-backups.ts';
import { applied } from './testing/reconciled.ts';
import { allSimulated } from './testing/simulated.ts';

/** Deployments wait for Ready, and then start to write. So no restart and no setup of replication may come after it. */

async function assertDoneWhenReady(cluster: ReturnType<typeof applied>): Promise<void> {
  const state = () => [cluster.condition('Ready'), cluster.condition('Durable'), cluster.uids()];
  // MySQL's Ready is that of Oracle's API.
  await cluster.until(() => cluster.condition('Reconciling').startsWith('False'));
  const first = state();
  await cluster.rest();
  assert.deepEqual(state(), first);
}

for (const name of allSimulated)
  test(`${name}: a new cluster is done when it is first Ready`, () => assertDoneWhenReady(applied(name)));

test('postgres is Ready only when a failover to its first replica is possible', async () => {
  const cluster = applied('postgres', { members: 1 });
  await cluster.rest();
  await cluster.edit({ members: 2 });
  await assertDoneWhenReady(cluster);
});

for (const [name] of mountingBackups)
  test(`${name}: a restored cluster is done when it is first Ready`, async () => {
    const cluster = applied(name);
    await cluster.annotate('restored-from', formatOrigin({ ...origin, releasesClaim: true }));
    await assertDoneWhenReady(cluster);
  });
