import assert from 'node:assert/strict';
import { test } from 'node:test';
import { resourceTypes } from '../../../kube/object.ts';
import { adaptPod } from '../../../members/provision/admission.ts';
import { reconciled } from '../../testing/reconciled.ts';
import { redisSpec } from '../resource.ts';

type Cluster = Awaited<ReturnType<typeof reconciled>>;

const withSentinel = ({ having }: Cluster): number => having('QUORATE_COMPANION').length;

const listening = ({ node }: Cluster): string[] =>
  [...node.kube.kept(resourceTypes.service), ...node.kube.kept(resourceTypes.networkPolicy)]
    .filter(({ spec }) => JSON.stringify(spec).includes('"port":26379'))
    .map(({ kind, metadata }) => `${kind} ${metadata.name}`)
    .sort();

test('spec.sentinel opens its port inside Kubernetes only, and can be taken back', async () => {
  const cluster = await reconciled('redis with one shard', {
    password: {},
    tls: {},
    networkPolicy: {},
    externalAccess: { type: 'NodePort', host: 'db.test' },
  });
  const shape = () => [
    cluster.pods().map(({ spec }) => spec),
    cluster.node.kube
      .kept(resourceTypes.service)
      .map(({ metadata, spec }) => [metadata.name, Object(spec).ports])
      .sort(),
  ];
  const before = shape();
  await cluster.edit({ sentinel: {} });
  await cluster.until(() => withSentinel(cluster) === cluster.pods().length);
  await cluster.rest();
  assert.match(cluster.condition('SpecApplied'), /^True/);
  assert.deepEqual(listening(cluster), [
    'NetworkPolicy example.ingress',
    ...['', '-client', '-primary', '-replica'].map((end) => `Service example${end}`),
  ]);
  assert.equal(cluster.having('mymaster').length, cluster.pods().length);
  await cluster.edit({ sentinel: null });
  await cluster.until(() => withSentinel(cluster) === 0);
  await cluster.rest();
  assert.deepEqual(listening(cluster), []);
  assert.deepEqual(new Set(shape()[0]), new Set(before[0]));
  assert.deepEqual(shape()[1], before[1]);
});

test('another image of Quorate restarts no member, and a new pod gets it', async (t) => {
  const cluster = await reconciled('redis with one shard', { sentinel: {} });
  const { observe } = cluster.engine;
  t.mock.method(cluster.engine, 'observe', async (context: Parameters<typeof observe>[0]) => {
    const facts = Object(await observe(context));
    return { ...facts, installation: { ...facts.installation, image: 'quorate:next' } };
  });
  const before = cluster.uids();
  await cluster.rest();
  assert.deepEqual(cluster.uids(), before);
  const lost = cluster.primary();
  await cluster.lose(lost);
  await cluster.rest();
  assert.deepEqual(cluster.having('quorate:next'), [lost]);
});

test('a member that is lost while the edit waits for its window returns without it', async () => {
  const cluster = await reconciled('redis with one shard', { sentinel: {}, maintenance: { windows: [] } });
  for (const sentinel of [{ masterName: 'other' }, null]) {
    await cluster.edit({ sentinel });
    await cluster.lose(cluster.primary());
    await cluster.rest('AwaitingMaintenanceWindow');
    assert.equal(cluster.having('mymaster').length, cluster.pods().length);
  }
});

test('its container is adapted to a namespace like the rest of the pod', async () => {
  const [pod = assert.fail()] = (await reconciled('redis with one shard', { sentinel: {} })).pods();
  const adapted = (refusal: string) => Object(adaptPod(pod, refusal)?.pod['spec']).containers[1];
  assert.equal(
    adapted('unable to validate against any security context constraint').securityContext.runAsUser,
    undefined,
  );
  assert.equal(adapted('must specify limits.cpu').resources.limits.cpu, '1');
});

test('a spec that cannot work is refused', () => {
  const cases: [object, RegExp][] = [
    [{ shards: 3, sentinel: {} }, /needs shards: 1/],
    [{ sentinel: { masterName: 'my master' } }, /may contain only/],
    [{ sentinel: { password: {} } }, /needs a secret, or spec\.password/],
    [{ sentinel: { password: { secretKey: 'key' } }, password: {} }, /needs a secret/],
    [{ sentinel: {}, pod: { sidecars: [{ name: 'sentinel', image: 'own' }] } }, /reserved/],
  ];
  for (const [spec, message] of cases)
    assert.match(redisSpec.safeParse({ shards: 1, ...spec }).error?.message ?? '', message);
});
