import assert from 'node:assert/strict';
import { test } from 'node:test';
import { withDefaults } from '../controllers/defaults/engine.ts';
import { securingEdit } from '../controllers/defaults/risks.ts';
import { QuorateError } from '../errors/catalogue.ts';
import { resourceTypeOf } from '../kube/definition.ts';
import { type KubeObject, resourceTypes } from '../kube/object.ts';
import { formatOrigin, originAnnotation } from '../members/backup/origin.ts';
import { pacer } from '../members/testing/pace.ts';
import type { Engine } from '../reconciler/contract.ts';
import type { Decision } from '../reconciler/decision.ts';
import { replay } from '../reconciler/replay.ts';
import { redisSpec } from './redis/resource.ts';
import { redisRules } from './redis/rules.ts';
import { allSimulated, reconcileOnce, type Simulated, simulated } from './testing/simulated.ts';

/** G21: an absent field keeps what the cluster has, and a new cluster gets the safe value. */

const anyone = { networkPolicy: { defaultClients: 'Anyone' } };
const ownNamespace = { networkPolicy: { defaultClients: 'Namespace' } };
const strict = { durability: 'strict' };
const login = { password: {}, tls: {}, ...anyone };

/** What Quorate adds to the shortest manifest, beside the version. */
const safe: Record<Simulated, object> = {
  etcd: {
    allowUnauthenticated: true,
    tls: { allowPlaintext: true },
    pod: { persistentVolumeClaimSpec: { resources: { requests: { storage: '10Gi' } } } },
    ...ownNamespace,
  },
  mysql: { tls: { allowPlaintext: true }, ...anyone },
  postgres: { tls: {}, ...strict, ...anyone },
  redis: { ...login, ...strict },
  'redis with one shard': { ...login, ...strict },
  zookeeper: login,
  kafka: { users: [], tls: {}, ...strict, ...anyone },
  mongodb: { tls: {}, ...anyone },
  cassandra: { tls: {}, ...strict, ...anyone },
  nats: { ...login, ...strict },
  app: ownNamespace,
};

/** A simulated cluster under the workers of this release. `asBefore` reconciles as 0.5.0 did, which completed no spec. */
function clusterOf(name: Simulated, more: object = {}) {
  const cluster = simulated(name, { ...(name === 'etcd' && { pod: undefined }), ...more });
  const { kube } = cluster.node;
  const type = resourceTypeOf(cluster.engine.resource);
  const resource = () => kube.kept(type)[0] ?? assert.fail('there is no resource');
  const manifest = JSON.parse(JSON.stringify(resource()['spec']));
  resource()['spec'] = structuredClone(manifest);
  const engine = withDefaults(cluster.engine);
  async function until(isSo: (decision: Decision) => unknown, by: Engine = engine): Promise<Decision> {
    const pace = pacer(cluster.node);
    for (let left = 1500; ; left--) {
      const decision = await reconcileOnce(by, cluster.node);
      if (isSo(decision)) return decision;
      assert.ok(left > 0, decision.error?.message ?? decision.plan?.message);
      if (decision.plan) pace(decision.plan);
    }
  }
  const isIdle = ({ plan, steps }: Decision) => plan?.reason === 'Healthy' && steps.length === 0;
  return {
    ...cluster,
    engine,
    kube,
    manifest,
    resource,
    until,
    spec: () => resource()['spec'] as Record<string, unknown>,
    reconcile: () => reconcileOnce(engine, cluster.node),
    settle: () => until(isIdle),
    asBefore: () => until(isIdle, cluster.engine),
    patch: (spec: object, annotations = {}) =>
      kube.patch(type, 'default', 'example', { spec, metadata: { annotations } }),
    podUids: () => cluster.pods().map(({ metadata }) => metadata.uid),
    policy: () => Object(kube.kept(resourceTypes.networkPolicy).find(isOwn)?.['spec']),
    /** `kubectl replace` drops all that the manifest lacks. */
    replace() {
      Object.assign(resource(), { spec: structuredClone(manifest) }).metadata.annotations = {};
    },
    async applyAgain() {
      const { metadata, ...rest } = await cluster.delete();
      const again = { namespace: 'default', name: 'example', uid: `${metadata.uid}-again`, annotations: {} };
      kube.put(type, { ...rest, metadata: again, spec: structuredClone(manifest) });
    },
  };
}

const isOwn = ({ metadata }: KubeObject) => metadata.name === 'example.ingress';

const conditionOf = ({ plan }: Decision, type: string) =>
  plan?.status?.conditions.find((each) => each.type === type);

for (const name of allSimulated.filter((each) => each !== 'app'))
  test(`${name}: persistence: false gives up the PVCs and synced writes, and is named as a risk`, async () => {
    const cluster = clusterOf(name, { persistence: false });
    const decision = await cluster.settle();
    const { version: _version, ...spec } = cluster.spec();
    const { durability: _durability, pod: _pod, ...others } = Object(safe[name]);
    assert.deepEqual(spec, { ...cluster.manifest, ...others });
    assert.deepEqual(cluster.kube.kept(resourceTypes.claim), []);
    assert.match(conditionOf(decision, 'Protected')?.message ?? '', /spec.persistence: no volumes/);
    assert.ok(Object(decision.plan?.status).risks.includes('no volumes'));
    assert.deepEqual(replay(cluster.engine, decision), { outcome: 'equal' });
  });

for (const name of allSimulated) {
  test(`${name}: the shortest manifest is safe, and stays so when it is replaced`, async () => {
    const cluster = clusterOf(name);
    const decision = await cluster.settle();
    const { version: _version, ...spec } = cluster.spec();
    assert.deepEqual(spec, { ...cluster.manifest, ...safe[name] });
    assert.ok(cluster.kube.kept(resourceTypes.claim).length >= cluster.pods().length);
    assert.ok(name === 'app' || cluster.tls().every(Boolean));
    assert.notEqual(conditionOf(decision, 'Open')?.status, 'True');
    assert.notEqual(conditionOf(decision, 'Durable')?.reason, 'NotSynced');
    assert.deepEqual(replay(cluster.engine, decision), { outcome: 'equal' });

    const [before, uids] = [structuredClone(cluster.spec()), cluster.podUids()];
    cluster.replace();
    await cluster.settle();
    assert.deepEqual([cluster.spec(), cluster.podUids()], [before, uids]);
  });

  test(`${name}: a cluster of 0.5.0 keeps what it has through the upgrade, a replace and an undone deletion`, async () => {
    const cluster = clusterOf(name);
    await cluster.asBefore();
    const uids = cluster.podUids();
    const decision = await cluster.settle();
    const kept = structuredClone(cluster.spec());
    assert.equal(kept['allowOpenPorts'], true);
    assert.deepEqual(
      Object.keys(safe[name]).filter((field) => !field.startsWith('allow') && field in kept),
      [],
    );
    assert.match(
      conditionOf(decision, 'Protected')?.message ?? '',
      /allowOpenPorts: open ports.*quorate secure/,
    );
    cluster.replace();
    await cluster.settle();
    assert.deepEqual([cluster.spec(), cluster.podUids()], [kept, uids]);
    // Without volumes, nothing of it is left.
    if (name === 'etcd') return;
    await cluster.applyAgain();
    await cluster.settle();
    assert.deepEqual(cluster.spec(), kept);
  });

  test(`${name}: the edit of quorate secure leaves only the missing backup`, async () => {
    const cluster = clusterOf(name);
    await cluster.asBefore();
    await cluster.settle();
    await cluster.patch(securingEdit(cluster.engine, cluster.spec()));
    if (name === 'nats') {
      await cluster.until(({ plan }) => plan?.reason === 'TlsNeedsRestart');
      for (const { metadata } of cluster.pods())
        await cluster.kube.delete(resourceTypes.pod, 'default', metadata.name, { uid: metadata.uid ?? '' });
    }
    const decision = await cluster.until(
      (each) => each.plan?.reason === 'Healthy' && conditionOf(each, 'SpecApplied')?.status === 'True',
    );
    assert.deepEqual(decision.plan?.status?.['risks'], ['no backup']);
    assert.ok(name === 'app' || cluster.tls().every(Boolean));
  });
}

test('the data outlives the resource until a person deletes it', async () => {
  const cluster = clusterOf('etcd');
  await cluster.settle();
  await cluster.delete();
  cluster.skip(3650 * 86_400_000);
  await cluster.pass();
  assert.deepEqual(
    cluster.kube.kept(resourceTypes.claim).map(({ metadata }) => metadata.labels?.['quorate.io/keep-until']),
    ['forever', 'forever', 'forever'],
  );
});

test('a cluster whose PVCs have expired inherits nothing from them', async () => {
  const cluster = clusterOf('zookeeper', { storage: { keepAfterDelete: 0 } });
  await cluster.asBefore();
  const { metadata } = cluster.resource();
  Object.assign(metadata, { uid: 'another', annotations: {}, creationTimestamp: '2030-01-01T00:00:00Z' });
  await cluster.reconcile();
  assert.partialDeepStrictEqual(cluster.spec(), login);
});

test('the version stays when the manifest without one is replaced, or applied again', async () => {
  const cluster = clusterOf('postgres');
  await cluster.patch({ version: '15.4' });
  await cluster.settle();
  for (const lose of [cluster.replace, cluster.applyAgain, () => cluster.patch({ version: null })]) {
    await lose();
    await cluster.reconcile();
    assert.equal(cluster.spec()['version'], '15.4');
    await cluster.settle();
  }
});

test('removing a line turns nothing off, a waiver does, and removing the waiver takes that back', async () => {
  const cluster = clusterOf('zookeeper');
  await cluster.settle();
  const before = structuredClone(cluster.spec());
  await cluster.patch({ tls: null, password: null, networkPolicy: null });
  await cluster.reconcile();
  assert.deepEqual(cluster.spec(), before);
  await cluster.patch({ allowOpenPorts: true });
  assert.deepEqual((await cluster.settle()).plan?.status?.['risks'], ['open ports', 'no backup']);
  assert.deepEqual(cluster.kube.kept(resourceTypes.networkPolicy), []);
  await cluster.patch({ allowOpenPorts: null });
  await cluster.settle();
  assert.deepEqual(cluster.spec(), before);
});

test("a protection that the user adds replaces Quorate's waiver, and then stays without its line", async () => {
  const cluster = clusterOf('etcd');
  await cluster.settle();
  await cluster.patch({ password: {} });
  await cluster.settle();
  await cluster.patch({ password: null });
  await cluster.reconcile();
  assert.deepEqual([cluster.spec()['password'], cluster.spec()['allowUnauthenticated']], [{}, undefined]);
  // The clients that had no TLS still have none.
  cluster.manifest.password = {};
  cluster.replace();
  await cluster.reconcile();
  assert.deepEqual(cluster.spec()['tls'], { allowPlaintext: true });
});

test('a manifest that gains `tls: {}` ends the plaintext that the older kinds admit, for good', async () => {
  const cluster = clusterOf('mysql');
  await cluster.reconcile();
  const applying = (spec: object) => ({
    'kubectl.kubernetes.io/last-applied-configuration': JSON.stringify({ spec }),
  });
  await cluster.patch({ tls: {} }, applying({ tls: {} }));
  await cluster.reconcile();
  assert.deepEqual(cluster.spec()['tls'], {});
  await cluster.patch({ tls: null }, applying({}));
  await cluster.reconcile();
  assert.deepEqual(cluster.spec()['tls'], {});
});

test('a policy that names no clients does not open a new cluster without a login, nor close an old one', async () => {
  const [fresh, old] = [clusterOf('etcd', { networkPolicy: {} }), clusterOf('etcd', { networkPolicy: {} })];
  await old.asBefore();
  assert.equal(conditionOf(await fresh.settle(), 'Open')?.status, 'False');
  assert.equal(conditionOf(await old.settle(), 'Open')?.status, 'True');
  assert.equal(old.spec()['allowAnyClient'], true);
});

test('a Redis user with limited keys can plant a function in no new cluster, and keeps that right in an old one', async () => {
  const users = [
    { name: 'shop', access: 'readWrite', keys: ['cart:*'] },
    { name: 'admin', access: 'readWrite' },
  ];
  const spec = { password: {}, users };
  const [fresh, old] = [clusterOf('redis with one shard', spec), clusterOf('redis with one shard', spec)];
  await old.asBefore();
  async function denied(cluster: typeof old): Promise<string[]> {
    await cluster.settle();
    const all = redisRules.template(redisSpec.parse(cluster.spec())).users ?? [];
    return all.filter(({ rules }) => rules?.includes('-function|load')).map(({ name }) => name);
  }
  assert.deepEqual([await denied(fresh), await denied(old)], [['shop'], []]);
  assert.equal(old.spec()['allowSharedFunctions'], true);
});

test('a spec that asks for a protection and waives it is refused, and the cluster keeps it', async () => {
  const cluster = clusterOf('postgres', { tls: {} });
  await cluster.settle();
  await cluster.patch({ allowUnencrypted: true });
  const { approval, spec } = await cluster.reconcile();
  assert.match(approval?.blocked?.evidence ?? '', /spec\.allowUnencrypted: contradicts spec\.tls/);
  assert.partialDeepStrictEqual(spec, { tls: {} });
});

test('the upgrade needs no approval, and leaves a held edit held', async () => {
  const cluster = clusterOf('postgres');
  await cluster.asBefore();
  await cluster.patch({ tls: {} }, { 'quorate.io/approval': 'required' });
  const held = await cluster.reconcile();
  assert.match(held.approval?.blocked?.evidence ?? '', /^spec\.allowUnencrypted, spec\.tls changed/);
  await cluster.patch({ tls: null });
  assert.equal((await cluster.reconcile()).approval, undefined);
  assert.equal(cluster.spec()['allowUnencrypted'], true);
});

test('a running cluster heals although its spec cannot be written, and a new one does not start', async () => {
  const [old, fresh] = [clusterOf('postgres'), clusterOf('postgres')];
  await old.asBefore();
  for (const { kube } of [old, fresh]) {
    const { patch } = kube;
    kube.patch = (type, namespace, name, change, signal) =>
      'spec' in Object(change) && type.kind === 'Postgres'
        ? Promise.reject(new QuorateError('KUBE_REFUSED', 'a webhook denies it'))
        : patch(type, namespace, name, change, signal);
  }
  const { metadata } = old.pods()[0] ?? assert.fail();
  await old.kube.delete(resourceTypes.pod, 'default', metadata.name, { uid: metadata.uid ?? '' });
  await old.until(({ plan }) => plan?.reason !== 'Healthy');
  await old.settle();
  assert.deepEqual(old.tls(), [undefined, undefined, undefined]);
  assert.match((await fresh.reconcile()).error?.message ?? '', /a webhook denies it/);
  assert.deepEqual(fresh.pods(), []);
});

test('PostgreSQL is strict from three members on, and takes writes while it grows from one', async () => {
  const cluster = clusterOf('postgres');
  await cluster.settle();
  await cluster.patch({ members: 1 });
  await cluster.until(
    (each) => each.plan?.reason === 'Healthy' && each.steps.length === 0 && cluster.pods().length === 1,
  );
  assert.equal(cluster.spec()['durability'], undefined);
  await cluster.patch({ members: 3 });
  await cluster.until((decision) => {
    assert.equal(conditionOf(decision, 'Available')?.status, 'True', decision.plan?.message);
    return decision.plan?.reason === 'Healthy' && cluster.pods().length === 3;
  });
  assert.equal(cluster.spec()['durability'], 'strict');
});

const bucket = { to: { s3: { bucket: 'backups' } } };

for (const [name, spec, choice, message] of [
  [
    'app',
    { storage: undefined },
    { persistence: false },
    /set spec\.storage, or .* spec\.persistence: false/,
  ],
  [
    'nats',
    { backup: { ...bucket, recover: false } },
    { allowUnencryptedBackups: true },
    /spec\.backup\.encryption/,
  ],
  ['postgres', { source: { host: 'db.example.com' } }, { source: { tls: true } }, /spec\.source\.tls/],
] as const)
  test(`${name}: a choice without a default must be made: ${Object.keys(choice)}`, async () => {
    const cluster = clusterOf(name, spec);
    const { plan } = await cluster.reconcile();
    assert.deepEqual([plan?.reason, plan?.steps], ['InvalidSpec', []]);
    assert.match(plan?.blocked?.action ?? '', message);
    await cluster.patch(choice);
    assert.notEqual((await cluster.reconcile()).plan?.reason, 'InvalidSpec');
  });

for (const [about, protections, expected] of [
  ['0.5.0', undefined, { allowUnencrypted: true, allowWriteLoss: true, allowUnencryptedBackups: true }],
  [
    'this release',
    { tls: true, durability: false, backupEncryption: false },
    { tls: {}, allowWriteLoss: true },
  ],
] as const)
  test(`a cluster that recovers from a backup of ${about} gets that cluster's version and protections`, async () => {
    const cluster = clusterOf('postgres', { backup: bucket });
    assert.equal((await cluster.reconcile()).plan?.reason, 'FindingInitialData');
    const found = {
      folder: 'postgres/default/example/old/1',
      needs: { version: '15.4', had: { protections }, volumes: {} },
    };
    const terminated = { exitCode: 0, message: JSON.stringify(found), finishedAt: '2027-01-01T00:00:00Z' };
    const finder = cluster.pods()[0] ?? assert.fail();
    finder['status'] = { phase: 'Succeeded', containerStatuses: [{ name: 'backup', state: { terminated } }] };
    await cluster.until(({ plan }) => plan?.reason === 'NotBegun');
    assert.partialDeepStrictEqual(cluster.spec(), { version: '15.4', ...expected });
    assert.equal('tls' in cluster.spec(), 'tls' in expected);
  });

test("a restore in place from an old backup takes none of the cluster's protections", async () => {
  const cluster = clusterOf('postgres');
  await cluster.settle();
  const before = structuredClone(cluster.spec());
  const origin = {
    ...bucket,
    folder: 'old',
    isEncrypted: false,
    restore: 'r',
    askedAtMs: 1,
    image: 'quorate',
  };
  await cluster.patch({}, { [originAnnotation]: formatOrigin({ ...origin, cluster: { version: '15.4' } }) });
  await cluster.reconcile();
  assert.deepEqual(cluster.spec(), before);
});

test("the default policy admits only the installation's scrapers to the metrics", async (t) => {
  const cluster = clusterOf('etcd', { monitoring: {} });
  const admitted = () =>
    cluster.policy().ingress.filter(({ ports }: { ports?: { port: number }[] }) => ports?.[0]?.port === 2381);
  await cluster.settle();
  assert.deepEqual(admitted(), []);
  const from = [{ namespaceSelector: { matchLabels: { team: 'monitoring' } } }];
  t.after(() => delete process.env['QUORATE_SCRAPERS']);
  process.env['QUORATE_SCRAPERS'] = JSON.stringify(from);
  await cluster.settle();
  assert.partialDeepStrictEqual(admitted(), [{ from }]);
});

test("a policy of the user's opens the metrics of no new cluster, and closes those of no old one", async () => {
  const spec = { monitoring: {}, networkPolicy: { clients: [{ podSelector: {} }] } };
  const [fresh, old] = [clusterOf('postgres', spec), clusterOf('postgres', spec)];
  const openRules = ({ policy }: typeof old) =>
    policy().ingress.filter(({ from }: { from?: object }) => !from);
  await old.asBefore();
  for (const cluster of [fresh, old]) await cluster.settle();
  assert.deepEqual(openRules(fresh), []);
  assert.deepEqual(openRules(old), [{ ports: [{ port: 9187, protocol: 'TCP' }] }]);
  await old.patch(securingEdit(old.engine, old.spec()));
  await old.settle();
  assert.deepEqual(openRules(old), []);
});

test("the default policy admits the sidecars' ports, and leaves the clients to the namespace's own policies", async () => {
  const sidecars = [{ name: 'proxy', image: 'proxy:1', ports: [{ containerPort: 8404 }] }];
  const cluster = clusterOf('postgres', { pod: { sidecars } });
  const open = () =>
    cluster
      .policy()
      .ingress.flatMap(({ from, ports }: { from?: object; ports: { port: number }[] }) =>
        from ? [] : ports.map(({ port }) => port),
      );
  const restrict = (podSelector: object, policyTypes: string[]) =>
    cluster.kube.put(resourceTypes.networkPolicy, {
      apiVersion: 'networking.k8s.io/v1',
      kind: 'NetworkPolicy',
      metadata: { namespace: 'default', name: 'of-the-team' },
      spec: { podSelector, policyTypes },
    });
  await cluster.settle();
  for (const [podSelector, policyTypes, ports] of [
    [{ matchLabels: { app: 'web' } }, ['Ingress'], [5432, 8404]],
    [{}, ['Egress'], [5432, 8404]],
    [{}, ['Ingress'], []],
    [{ matchLabels: { 'quorate.io/cluster': 'example', 'quorate.io/role': 'primary' } }, ['Ingress'], []],
  ] as const) {
    restrict(podSelector, [...policyTypes]);
    await cluster.settle();
    assert.deepEqual(open(), ports);
  }
});
