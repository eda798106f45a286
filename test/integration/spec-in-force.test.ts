import assert from 'node:assert/strict';
import { test } from 'node:test';
import { reconciled } from '../../libs/engines/testing/reconciled.ts';
import { allSimulated, simulated } from '../../libs/engines/testing/simulated.ts';
import { resourceTypes } from '../../libs/kube/object.ts';
import { dataOf, passwordLineIn } from '../../libs/members/auth/password.ts';
import type { Facts } from '../../libs/members/facts/facts.ts';
import { entriesOf } from '../../libs/members/objects/secret.ts';

/** In simulated clusters, SpecApplied and Open say what clients meet, and advice works. */

const oneShard = 'redis with one shard';

test('it changes nothing whether the spec names the class that the PVCs have', async () => {
  for (const [before, after] of [
    [{}, 'local'],
    [{ class: 'local' }, null],
  ] as const) {
    const cluster = await reconciled('postgres', { storage: { size: '1Gi', ...before } });
    const uids = cluster.uids();
    for (const { spec } of cluster.node.kube.kept(resourceTypes.claim))
      Object.assign(Object(spec), { storageClassName: 'local' });
    await cluster.edit({ storage: { class: after } });
    await cluster.rest();
    assert.deepEqual([cluster.condition('Ready'), cluster.uids()], ['True Reconciled', uids]);
  }
});

for (const name of ['redis', oneShard, 'etcd', 'zookeeper', 'nats'] as const)
  test(`${name}: the status says whether a removed password is still required`, async () => {
    const cluster = await reconciled(name, { password: {} });
    await cluster.edit({ password: null, allowUnauthenticated: true });
    await cluster.rest();
    assert.deepEqual(
      ['Open', 'SpecApplied'].map(cluster.condition),
      name.startsWith('redis')
        ? ['False LoginRequired', 'False PasswordKept']
        : ['True NoPassword', 'True AsAsked'],
    );
  });

for (const [name, config] of [
  ['redis', { 'io-threads': 2 }],
  [oneShard, { 'io-threads': 2 }],
  ['postgres', { max_connections: 120 }],
  ['mysql', { name: 'settings' }],
  ['mongodb', { operationProfiling: { slowOpThresholdMs: 300 } }],
  ['cassandra', { concurrent_reads: 12 }],
  ['kafka', { 'num.partitions': 2 }],
  ['etcd', { 'snapshot-count': 5000 }],
  ['zookeeper', { maxSessionTimeout: 44000 }],
  ['nats', { max_payload: 2097152 }],
] as const)
  test(`${name}: a new password does not wait with a restart for the window`, async () => {
    const login = name === 'mysql' ? {} : { password: {}, ...(name === 'kafka' && { tls: {}, users: [] }) };
    const cluster = await reconciled(name, { ...login, maintenance: { windows: [] } });
    const [{ kube }, uids] = [cluster.node, cluster.uids()];
    const named = (kind: string, as: string) => ({
      apiVersion: 'v1',
      kind,
      metadata: { namespace: 'default', name: as },
    });
    kube.put(resourceTypes.secret, { ...named('Secret', 'own'), data: dataOf({ password: 'the-new-one' }) });
    kube.put(resourceTypes.configMap, {
      ...named('ConfigMap', 'settings'),
      data: { 'my.cnf': '[mysqld]\nskip-name-resolve\nperformance_schema=OFF\n' },
    });
    await cluster.edit({ config, ...(name === 'postgres' && { pod: { priorityClassName: 'high' } }) });
    await cluster.until(() => cluster.condition('MaintenancePending').startsWith('True'));
    await cluster.edit(
      name === 'mysql' ? { rootPasswordSecret: { name: 'own' } } : { password: { secret: 'own' } },
    );
    await cluster.until(({ facts, steps }) => {
      const { pods, password } = facts as Facts;
      assert.ok(pods.ok && password?.ok && password.value);
      const { version, other } = password.value;
      const isTaken = pods.value.every((pod) => passwordLineIn(pod.config)?.endsWith(version) !== false);
      const { password: published } = entriesOf(cluster.secret('example-app'));
      return published === 'the-new-one' && other === null && isTaken && steps.length === 0;
    });
    // These two read their password only at the start.
    if (name !== 'zookeeper' && name !== 'nats') assert.deepEqual(cluster.uids(), uids);
  });

for (const name of allSimulated.filter((each) => !['app', 'etcd', 'nats'].includes(each)))
  test(`${name}: spec.tls is not applied while clients get time to switch`, async () => {
    const cluster = await reconciled(name);
    const isApplied = () => cluster.condition('SpecApplied').startsWith('True');
    await cluster.edit({ tls: { clientGracePeriod: '1h' } });
    await cluster.until(({ plan, steps }) => {
      assert.ok(!isApplied(), plan?.message);
      return /^(Healthy|TlsTurning)$/.test(plan?.reason ?? '') && steps.length === 0;
    });
    assert.equal(cluster.condition('Reconciling'), 'True TlsTurning');
    cluster.node.skip(2 * 3_600_000);
    await cluster.until(isApplied);
  });

test('an idle cluster rereads its binding Secret', async () => {
  for (const name of ['app', oneShard, 'kafka', 'mysql'] as const) {
    const { engine, pass } = await reconciled(name);
    assert.equal(engine.look?.isUnwatched?.((await pass()).facts), true, name);
  }
});

for (const name of ['nats', 'kafka'] as const)
  test(`${name}: the advice for a lost majority leads to a new cluster`, async () => {
    const cluster = simulated(name);
    const { kube, kill } = cluster.node;
    await cluster.settle();
    for (const type of [resourceTypes.claim, resourceTypes.pod])
      for (const object of kube.kept(type).slice(1)) {
        kill(object.metadata.name);
        kube.remove(type, object);
      }
    const { blocked } = await cluster.until('it is blocked', ({ reason }) => reason === 'MajorityLost');
    const [, selector = ''] =
      /delete pvc --selector (\S+),/.exec(blocked?.action ?? '') ?? assert.fail(blocked?.action);
    await cluster.undo();
    const labels = Object.fromEntries(selector.split(',').map((each) => each.split('=')));
    const { items } = await kube.list(resourceTypes.claim, { namespace: 'default', labels });
    assert.equal(items.length, 1);
    for (const claim of items) kube.remove(resourceTypes.claim, claim);
    await cluster.settle();
  });

test('the cluster is not Ready between the approval of an edit and its rollout', async () => {
  const cluster = await reconciled('app');
  await cluster.annotate('approval', 'required');
  await cluster.edit({ pod: { priorityClassName: 'high' } });
  await cluster.annotate('approved-plan', (await cluster.pass()).approval?.hash);
  await cluster.until(() => cluster.condition('Ready').startsWith('True'));
  assert.equal(cluster.having('"high"').length, 3);
});

test('a changed password Secret is not in force while the cluster is paused', async () => {
  const cluster = await reconciled('nats', { password: {} });
  const metadata = { namespace: 'default', name: 'mine', uid: 'mine' };
  const data = dataOf({ password: 'another' });
  cluster.node.kube.put(resourceTypes.secret, { apiVersion: 'v1', kind: 'Secret', metadata, data });
  await cluster.edit({ paused: true, password: { secret: 'mine' } });
  await cluster.rest('Paused');
  assert.equal(cluster.condition('SpecApplied'), 'False PasswordChanging');
  await cluster.edit({ paused: false });
  await cluster.rest();
  assert.equal(cluster.condition('SpecApplied'), 'True AsAsked');
});
