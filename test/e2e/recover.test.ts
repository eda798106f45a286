import assert from 'node:assert/strict';
import { test } from 'node:test';
import { until } from '../support/wait.ts';
import { createCluster } from './cluster.ts';
import { quorate } from './command-line.ts';
import { redisLifecycle } from './lifecycles/redis.ts';
import { loseAtOnce } from './lose.ts';
import { createSharedPvc } from './shared-pvc.ts';
import { conditionOf, openStage } from './stage.ts';
import { isReady } from './watched.ts';

/** Manual recovery after a permanent loss. */

const seen = await openStage();
const { stage } = seen;

test('a majority is permanently lost: on request, the cluster recovers from the last member', async (t) => {
  const cluster = await createCluster(seen, t, 'lost', { size: 3, claims: true });
  const key = `etcd/${stage.namespace}/lost`;
  assert.match(await quorate(stage, 'recover', key), /is available: there is nothing to recover from/);
  await cluster.finish();
  const { leader, followers } = await cluster.roles();
  const [gone, left = ''] = followers;
  await loseAtOnce(stage, 'lost', 'pod,pvc', leader, gone);
  await cluster.says('Blocked', 'QuorumLost', RegExp(`${left} responds without quorum, at Raft index \\d+`));
  // The condition may predate the PVC deletion, so wait for a later reconcile.
  await cluster.says('Blocked', 'QuorumLost', RegExp(`${leader} has no pod and no PVC`));
  await createSharedPvc(stage, 'rescue');
  const shown = await quorate(stage, 'recover', key);
  assert.match(shown, RegExp(`is unavailable: .*${leader} has no pod and no PVC`));
  assert.match(shown, RegExp(`quorate recover ${key} --with ${left}`));
  const chosen = ['recover', key, '--with', left, '--claim', 'rescue', '--confirm'];
  await assert.rejects(quorate(stage, ...chosen, 'other'), { stdout: /Nothing was changed/ });
  assert.match(await quorate(stage, ...chosen, 'lost'), /lost was restored from the backup\n$/);
  // The old data is retained for a while, so the usual check for a settled cluster does not apply.
  const isWhole = () => cluster.pods().length === 3 && cluster.pods().every(isReady);
  await cluster.until('it has all its members again', isWhole);
  await cluster.verify();
});

test('part of the data is permanently lost: the user accepts the loss, and the cluster continues', {
  // Thousands of slots move to a new node.
  timeout: 10 * 60_000,
}, async () => {
  const metadata = { name: 'cache' };
  const spec = { ...redisLifecycle.spec, replicas: 0 };
  await stage.apply({ apiVersion: 'quorate.io/v1alpha1', kind: 'Redis', metadata, spec });
  const says = (type: string, status: string, message: RegExp) =>
    until(
      `${type} is ${status}: ${message}`,
      async () => {
        const condition = conditionOf(await stage.get('redis', 'cache'), type);
        return condition?.status === status && message.test(condition.message ?? '');
      },
      300_000,
    );
  await says('Available', 'True', /all slots are served/);
  // Delete the pod last, so that it is not recreated for its PVC.
  await stage.kubectl('delete', 'pvc', 'cache-1', '--wait=false');
  await stage.kubectl('delete', 'pod', 'cache-1', '--force', '--grace-period=0');
  await says('Blocked', 'True', /errors for all keys/);
  const key = `redis/${stage.namespace}/cache`;
  const shown = await quorate(stage, 'recover', key);
  assert.match(shown, /1 of 3 shards \(cache-1\) have no pod or PVC left/);
  const [, loss = ''] = RegExp(`quorate recover ${key} --with (\\S+)`).exec(shown) ?? [];
  const chosen = ['recover', key, '--with', loss, '--confirm'];
  await assert.rejects(quorate(stage, ...chosen, 'other'), { stdout: /Nothing was changed/ });
  await quorate(stage, ...chosen, 'cache');
  await says('Blocked', 'False', /./);
  await says('Available', 'True', /all slots are served/);
  await says('Scaling', 'False', /./);
});
