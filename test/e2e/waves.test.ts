import assert from 'node:assert/strict';
import { test } from 'node:test';
import { createCluster } from './cluster.ts';
import { quorate } from './command-line.ts';
import { openStage, statusOf } from './stage.ts';

/**
 * The waves of docs/operations/fleet-upgrades.md, with a real database. test/integration/teams covers waves of many
 * clusters.
 */

const seen = await openStage();
const { stage } = seen;

test('two clusters are upgraded one after the other, and lose no write', { timeout: 600_000 }, async (t) => {
  const clusters = await Promise.all([
    createCluster(seen, t, 'first', { size: 3, claims: true }),
    createCluster(seen, t, 'second', { size: 3, claims: true }),
  ]);
  const upgrade = ['upgrade', 'etcd', '--namespace', stage.namespace, '--yes'];
  await assert.rejects(quorate(stage, ...upgrade, '--to', '3.7.0'), {
    code: 1,
    stdout: /Blocked[\s\S]*No upgrade was started/,
  });

  const options = ['--to', '3.5', '--wave', '1,10%,50%', '--well-for', '2s', '--name', 'spring'];
  assert.match(await quorate(stage, ...upgrade, ...options), /^Wave 2 .*second +3\.4\.23 → 3\.5\.16/m);
  const says = async () => statusOf(await stage.get('upgrade', 'spring'));
  await stage
    .kubectl('wait', 'upgrade/spring', '--for=condition=Complete', '--timeout=140s')
    .catch(async () => {
      assert.fail(JSON.stringify(await says()));
    });
  assert.equal((await says())['upgraded'], '2 of 2');
  for (const cluster of clusters) {
    assert.equal(statusOf(await stage.get('etcd', cluster.name))['currentVersion'], '3.5.16');
    await cluster.finish();
  }
});
