import assert from 'node:assert/strict';
import { test } from 'node:test';
import { QuorateError } from '../errors/catalogue.ts';
import { resourceTypes } from '../kube/object.ts';
import { formatOrigin } from '../members/backup/origin.ts';
import { origin } from '../members/testing/restored.ts';
import { applied, reconciled } from './testing/reconciled.ts';
import { allSimulated, type Simulated } from './testing/simulated.ts';

const all = 'server,sidecars,expiry,egress';
const pod = {
  sidecars: [{ name: 'shipper', image: 'canary:1' }],
  initContainers: [{ name: 'native', image: 'canary:2', restartPolicy: 'Always' }],
};

const configs: Partial<Record<Simulated, object>> = {
  nats: { leafnodes: { port: 7422, Remotes: [{ url: 'nats://canary:7422' }] } },
  kafka: { 'metric.reporters': 'canary.Reporter' },
  mongodb: { setParameter: { mongotHost: 'canary:27027' } },
  cassandra: { audit_logging_options: { enabled: true, archive_command: 'canary %path' } },
};

type Cluster = ReturnType<typeof applied>;
const policies = ({ node }: Cluster) => node.kube.kept(resourceTypes.networkPolicy);
const message = ({ status }: Cluster) =>
  status.conditions?.find(({ type }) => type === 'Inert')?.message ?? '';
const canaries = (each: object) => JSON.stringify(each).match(/canary/g)?.length ?? 0;

for (const name of allSimulated)
  test(`${name}: no pod of an inert copy has a sidecar, a remote or egress, until it is turned on`, async () => {
    const cluster = applied(name, configs[name] ? { config: configs[name] } : {});
    await cluster.edit({ pod });
    await cluster.annotate('inert', all);
    await cluster.until(({ plan, steps }) => {
      assert.equal(canaries(cluster.pods()), 0);
      if (cluster.pods().length > 0) assert.equal(policies(cluster).length, 1);
      return plan?.reason === 'Healthy' && steps.length === 0;
    });
    assert.deepEqual(['Inert', 'SpecApplied'].map(cluster.condition), ['True Inert', 'True AsAsked']);
    assert.match(
      message(cluster),
      /the sidecar shipper.* annotate --overwrite \w+ example quorate.io\/inert=none$/,
    );
    assert.equal(cluster.having('"INERT"').length > 0, ['postgres', 'mysql'].includes(name));

    await cluster.annotate('inert', 'none');
    await cluster.rest();
    for (const each of cluster.pods()) assert.equal(canaries(each), configs[name] ? 3 : 2);
    assert.deepEqual([policies(cluster), cluster.having('"INERT"'), message(cluster)], [[], [], '']);
  });

test('a lost or mistyped annotation changes nothing, whether the copy is off or on', async () => {
  const cluster = applied('postgres', { members: 1 });
  for (const value of ['server', 'none']) {
    await cluster.annotate('inert', value);
    await cluster.rest();
    const uids = cluster.uids();
    for (const wrong of [undefined, 'nome']) {
      await cluster.annotate('inert', wrong);
      await cluster.rest();
      assert.deepEqual(cluster.uids(), uids);
      assert.equal(/must be "none"/.test(message(cluster)), wrong !== undefined);
    }
  }
});

test('a running cluster is not called inert before its members have restarted', async () => {
  const cluster = await reconciled('postgres', { members: 1, maintenance: { windows: [] } });
  await cluster.annotate('inert', 'server');
  await cluster.pass();
  assert.equal(cluster.condition('Inert'), 'False PodsOlder');
});

test('no member starts while the NetworkPolicy is refused', async (t) => {
  const cluster = applied('postgres');
  const { apply } = cluster.node.kube;
  const refusing = t.mock.method(cluster.node.kube, 'apply', (...args: Parameters<typeof apply>) =>
    args[0].kind === 'NetworkPolicy'
      ? Promise.reject(new QuorateError('KUBE_FORBIDDEN', 'no'))
      : apply(...args),
  );
  await cluster.annotate('inert', all);
  await cluster.until(({ steps }) => steps.some(({ step }) => step === 'createPod'));
  assert.deepEqual(cluster.pods(), []);
  refusing.mock.restore();
  await cluster.rest();
});

test('both NetworkPolicies are also owned by each pod, so that they outlive a deleted cluster', async () => {
  const cluster = applied('postgres', { networkPolicy: {} });
  await cluster.annotate('inert', all);
  const owners = () =>
    policies(cluster).map(({ metadata }) =>
      metadata.ownerReferences
        ?.slice(1)
        .map(({ uid }) => uid)
        .sort(),
    );
  const assertPodsOwn = () => assert.deepEqual(owners(), Array(2).fill(cluster.uids().sort()));
  await cluster.rest();
  assertPodsOwn();

  await cluster.edit({ pod: { nodeSelector: { disk: 'fast' } } });
  const before = owners();
  await cluster.rest();
  assert.notDeepEqual(owners(), before);
  assertPodsOwn();

  // A new cluster of the same name takes over what the garbage collector has left.
  for (const { metadata } of policies(cluster)) metadata.ownerReferences?.shift();
  await cluster.rest();
  assertPodsOwn();
});

test("the source's shared volumes are read-only", async () => {
  const volumes = [
    { name: 'exports', persistentVolumeClaim: { claimName: 'exports' } },
    { name: 'scratch', emptyDir: {} },
  ];
  const volumeMounts = volumes.map(({ name }) => ({ name, mountPath: `/${name}` }));
  const cluster = applied('app', { pod: { volumes, volumeMounts } });
  await cluster.annotate('inert', all);
  await cluster.until(() => cluster.pods().length > 0);
  assert.deepEqual(Object(cluster.pods()[0]?.['spec']).containers[0].volumeMounts.slice(-2), [
    { ...volumeMounts[0], readOnly: true },
    volumeMounts[1],
  ]);
});

test('a member has egress only for its download from an object store', async () => {
  const cluster = applied('postgres', { members: 1 });
  await cluster.annotate('inert', all);
  await cluster.annotate('restored-from', formatOrigin({ ...origin, to: { s3: { bucket: 'backups' } } }));
  const label = () => cluster.pods()[0]?.metadata.labels?.['quorate.io/downloading'];
  await cluster.until(label);
  assert.deepEqual(
    Object(cluster.pods()[0]?.['spec']).initContainers.map(({ name }: { name: string }) => name),
    ['fetch', 'quorate-isolate', 'restore', 'settle'],
  );
  await cluster.rest();
  assert.equal(label(), undefined);
});

test("a restore in place of another cluster's backup makes it inert, and its own backup does not", async () => {
  for (const inert of ['server,sidecars', undefined]) {
    const cluster = await reconciled('postgres', { members: 1, pod });
    await cluster.annotate('replace-with', formatOrigin({ ...origin, inert }));
    await cluster.until(() => cluster.having('"fetch"').length > 0);
    assert.deepEqual([cluster.having('"INERT"').length, cluster.having('canary').length], [inert ? 1 : 0, 1]);
  }
});
