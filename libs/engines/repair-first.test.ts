import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { resourceTypes } from '../kube/object.ts';
import { flawedPods } from '../members/testing/flaws.ts';
import { planHash } from '../reconciler/approval.ts';
import { reconciled } from './testing/reconciled.ts';
import { allSimulated, simulated } from './testing/simulated.ts';

/** No edit, request, window, approval or missing Secret holds up a repair. For edits of the pods, see pod-trial.test.ts. */

const onRequest = { maintenance: { windows: [] } };
const oneShard = 'redis with one shard';

describe('approval', () => {
  test('a refused spec is never the accepted one, so lost pods return', async () => {
    const cluster = await reconciled(oneShard);
    await cluster.annotate('approval', 'required');
    await cluster.edit({ externalAccess: { type: 'NodePort' } });
    await cluster.annotate(
      'approved-plan',
      planHash(cluster.engine, cluster.resource(), (await cluster.pass()).facts),
    );
    await cluster.pass();
    assert.doesNotMatch(cluster.annotation('accepted-spec') ?? '', /externalAccess/);
    await cluster.lose();
    await cluster.pass();
    assert.match(cluster.condition('Available'), /^False/);
    await cluster.rest();
    assert.deepEqual([cluster.node.running().length, cluster.condition('Blocked')], [3, 'True InvalidSpec']);
  });

  test('Blocked has the command that approves the revert of a refused edit', async () => {
    const cluster = await reconciled('postgres');
    await cluster.annotate('approval', 'required');
    await cluster.edit({ pod: flawedPods.refused });
    await cluster.annotate('approved-plan', (await cluster.pass()).approval?.hash);
    assert.deepEqual(cluster.status['operations'], [
      { reason: 'ApprovalRequired', class: 'change', waitsFor: 'approval' },
    ]);
    await cluster.rest('PodSpecRefused');
    await cluster.edit({ pod: null });
    await cluster.pass();
    await cluster.annotate(
      'approved-plan',
      /approved-plan=(\w+)/.exec(cluster.status.blocked?.action ?? '')?.[1],
    );
    await cluster.rest();
    assert.equal(cluster.condition('Ready'), 'True Reconciled');
  });
});

describe('Secrets', () => {
  test('a password whose Secret does not exist yet holds up no failover, and applies later', async () => {
    const cluster = await reconciled(oneShard);
    await cluster.edit({ password: { secret: 'later' } });
    const before = cluster.primary();
    await cluster.lose(before);
    await cluster.rest('PasswordMissing');
    assert.notEqual(cluster.primary() ?? before, before);
    assert.deepEqual(
      [cluster.node.running().length, cluster.condition('SpecApplied')],
      [3, 'False PasswordMissing'],
    );
    const data = { password: btoa('given') };
    cluster.node.kube.put(resourceTypes.secret, {
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: { namespace: 'default', name: 'later' },
      data,
    });
    await cluster.rest();
    assert.deepEqual(cluster.secret('example-password')?.['data'], data);
  });

  test('members that have had a password never return without one', async () => {
    const cluster = await reconciled(oneShard, { password: {} });
    const { kube } = cluster.node;
    await cluster.edit({ password: { secret: 'later' } });
    for (const secret of kube.kept(resourceTypes.secret)) kube.remove(resourceTypes.secret, secret);
    await cluster.lose();
    for (let count = 0; count < 10; count++) await cluster.pass();
    assert.deepEqual(cluster.pods(), []);
  });

  // Kafka generates a new one.
  for (const name of allSimulated.filter((each) => each !== 'app' && each !== 'kafka'))
    test(`${name}: a deleted <name>-password is looked for, and restored without a restart`, async () => {
      const cluster = await reconciled(name, {
        password: {},
      });
      const [secret = assert.fail(), uids] = [cluster.secret('example-password'), cluster.uids()];
      assert.equal(cluster.engine.look?.isUnwatched?.((await cluster.pass()).facts), true);
      cluster.node.kube.remove(resourceTypes.secret, secret);
      const { plan, facts } = await cluster.pass();
      assert.equal(plan?.status?.conditions.find(({ type }) => type === 'Available')?.status, 'True');
      for (const value of Object.values<string>(Object(secret['data'])))
        assert.ok(!JSON.stringify(facts).includes(atob(value)), 'the record has no password');
      await cluster.rest();
      assert.deepEqual(
        [cluster.secret('example-password')?.['data'], cluster.uids()],
        [secret['data'], uids],
      );
    });

  test('a Secret of another owner is neither used nor changed as the copy', async () => {
    const cluster = await reconciled('postgres');
    const { kube } = cluster.node;
    const metadata = { namespace: 'default', name: 'example-password-copy' };
    const other = kube.put(resourceTypes.secret, {
      apiVersion: 'v1',
      kind: 'Secret',
      metadata,
      data: { password: btoa('theirs') },
    });
    await cluster.rest();
    kube.remove(resourceTypes.secret, cluster.secret('example-password') ?? assert.fail());
    await cluster.rest('PasswordMissing');
    assert.deepEqual([cluster.secret(metadata.name), cluster.secret('example-password')], [other, undefined]);
  });

  for (const name of allSimulated.filter((each) => each !== 'app'))
    test(`${name}: while tls.secret does not exist, lost pods return as they were`, async () => {
      const cluster = await reconciled(name, name === 'postgres' ? { members: 1 } : {});
      const { length } = cluster.pods();
      await cluster.edit({ tls: { secret: 'later' } });
      await cluster.until(() => cluster.condition('SpecApplied') === 'False CertificateMissing');
      await cluster.lose();
      await cluster.until(
        () => cluster.node.running().length === length && cluster.condition('Available').startsWith('True'),
      );
      assert.deepEqual(
        [cluster.having('example-tls'), cluster.condition('SpecApplied')],
        [[], 'False CertificateMissing'],
      );
    });
});

describe('a major upgrade whose cutover waits for the window', () => {
  async function copied() {
    const cluster = await reconciled('postgres', { version: '17.5' });
    await cluster.edit({ version: '18.1' });
    await cluster.until(() => cluster.having('postgres:18.1').length > 0);
    await cluster.edit(onRequest);
    await cluster.rest('AwaitingMaintenanceWindow');
    return cluster;
  }

  test("keeps its copy if the target's pod is lost", async () => {
    const cluster = await copied();
    const claims = () => cluster.node.kube.kept(resourceTypes.claim).map(({ metadata }) => metadata.uid);
    const before = claims();
    await cluster.lose('example-4');
    await cluster.rest('AwaitingMaintenanceWindow');
    assert.deepEqual([claims(), cluster.having('postgres:18.1')], [before, ['example-4']]);
  });

  test('holds up neither the replacement of a member nor a drain', async () => {
    const cluster = await copied();
    const nodeOf = (name: string | undefined) =>
      Object(cluster.pods().find(({ metadata }) => metadata.name === name)?.['spec']).nodeName;
    const primary = cluster.primary();
    cluster.node.machines.delete(nodeOf(primary === 'example-2' ? 'example-1' : 'example-2'));
    await cluster.rest('AwaitingMaintenanceWindow');
    assert.ok(cluster.node.running().some(({ name }) => name === 'example-5'));
    cluster.node.machines.cordon(nodeOf(primary));
    await cluster.until(() => (cluster.primary() ?? primary) !== primary);
  });

  test('refuses a requested switchover at once, with the cause', async () => {
    const cluster = await copied();
    await cluster.annotate('switchover-to', cluster.primary() === 'example-2' ? 'example-1' : 'example-2');
    await cluster.pass();
    assert.equal(cluster.annotation('switchover-result'), 'refused: a major upgrade is in progress');
  });
});

test('requests to a paused cluster are refused at once, and do not strike at the unpause', async () => {
  const cluster = await reconciled('postgres');
  await cluster.edit({ paused: true, source: { host: 'other', standby: true } });
  for (const [request, value, result] of [
    ['switchover-to', 'example-2', 'switchover-result'],
    ['demote', 'planned', 'source-result'],
    ['promote', 'forced', 'source-result'],
  ] as const) {
    await cluster.annotate(request, value);
    await cluster.pass();
    assert.deepEqual(
      [cluster.annotation(request), cluster.annotation(result)],
      [undefined, 'refused: spec.paused is true'],
    );
  }
  await cluster.edit({ paused: false });
  await cluster.rest();
  assert.deepEqual([cluster.primary(), cluster.status['source']], ['example-1', undefined]);
});

for (const size of [1, 3])
  test(`an etcd of ${size} without PVCs stops once the advised field is added`, async () => {
    const cluster = await reconciled('etcd', { size, version: '3.5.16', pod: {}, ...onRequest });
    await cluster.edit({ stopped: true });
    await cluster.rest('StopRefused');
    assert.match(cluster.status.blocked?.action ?? '', /spec\.pod\.persistentVolumeClaimSpec/);
    await cluster.edit({ pod: { persistentVolumeClaimSpec: {} } });
    await cluster.until(() => cluster.condition('Stopped') === 'True Stopped');
    await cluster.edit({ stopped: false });
    await cluster.rest();
    assert.equal(cluster.node.kube.kept(resourceTypes.claim).length, size);
  });

for (const name of allSimulated) {
  test(`${name}: a scale-out that finds no room can be reverted`, async () => {
    const cluster = await reconciled(name);
    const uids = cluster.uids();
    const field = name === 'etcd' ? 'size' : name.startsWith('redis') ? 'replicas' : 'members';
    const before = Object(cluster.engine.resource.spec.parse(cluster.resource()['spec']))[field];
    cluster.node.disturbances.unschedulableTicks = Number.POSITIVE_INFINITY;
    await cluster.edit({ [field]: before + 1 });
    await cluster.until(() => cluster.pods().length > uids.length);
    await cluster.edit({ [field]: before });
    await cluster.rest();
    assert.deepEqual(cluster.uids(), uids);
  });

  if (name !== 'app')
    test(`${name}: a member that cannot pull a new version returns to the old one when another is lost`, async () => {
      const cluster = await reconciled(name);
      const { node } = cluster;
      const [{ image } = assert.fail()] = node.running();
      const from = String(cluster.status['currentVersion']);
      const version = from.replace(/\d+$/, '99');
      node.disturbances.missingImages.add(image.replace(from, version));
      const { length } = cluster.pods();
      await cluster.edit({ version });
      await cluster.until(() => node.running().length < length);
      Object.assign(node.running()[0] ?? {}, { frozenTicks: 10_000 });
      await cluster.until(() => node.running().length === length);
    });
}

test('the status says what is in progress, and what waits for what', async () => {
  const cluster = await reconciled('postgres', onRequest);
  assert.equal(cluster.status['operations'], undefined);
  await cluster.edit({ pod: { labels: { team: 'shop' } } });
  await cluster.pass();
  assert.deepEqual(cluster.status['operations'], [
    { reason: 'Rolling', class: 'planned', waitsFor: 'window' },
  ]);
  await cluster.lose(cluster.primary());
  await cluster.pass();
  assert.deepEqual(cluster.status['operations'], [
    { reason: 'PrimaryLost', class: 'repair' },
    { reason: 'Rolling', class: 'planned', waitsFor: 'repair' },
  ]);
});

test('a new cluster passes over the name of a retained PVC that has lost its labels', async () => {
  const earlier = await reconciled('nats');
  await earlier.annotate('replace', 'example-2');
  await earlier.rest();
  const retained =
    earlier.node.kube.kept(resourceTypes.claim).find(({ metadata }) => metadata.name === 'example-2') ??
    assert.fail();
  const { node, settle, pods } = simulated('nats');
  node.kube.put(resourceTypes.claim, { ...retained, metadata: { ...retained.metadata, labels: {} } });
  await settle();
  assert.deepEqual(
    pods().map(({ metadata }) => metadata.name),
    ['example-3', 'example-4', 'example-5'],
  );
});

for (const [name, edit, blocked] of [
  ['kafka', { controllers: {} }, 'GroupsChanged'],
  ['cassandra', { racks: ['a', 'b', 'c'].map((name) => ({ name })) }, 'GroupsChanged'],
  ['mysql', { config: { name: 'later' } }, 'SettingsMissing'],
] as const)
  test(`${name}: lost pods return while ${JSON.stringify(edit)} is refused`, async () => {
    const cluster = await reconciled(name);
    await cluster.edit(edit);
    await cluster.lose();
    await cluster.until(
      () => cluster.node.running().length === 3 && cluster.condition('Blocked') === `True ${blocked}`,
    );
    await cluster.until(() => cluster.condition('Available').startsWith('True'));
  });
