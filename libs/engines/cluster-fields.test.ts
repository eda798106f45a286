import assert from 'node:assert/strict';
import { test } from 'node:test';
import { resourceTypeOf } from '../kube/definition.ts';
import { type KubeObject, resourceTypes } from '../kube/object.ts';
import { type SimulatedNode, simulatedNode } from '../members/simulator/node.ts';
import { scenarioWith } from '../members/testing/scenario.ts';
import type { Engine } from '../reconciler/contract.ts';
import type { Decision } from '../reconciler/decision.ts';
import { runReconcile } from '../reconciler/reconcile.ts';
import { replay } from '../reconciler/replay.ts';
import { everything } from '../reconciler/scope.ts';
import { engine as cassandra } from './cassandra/index.ts';
import { cassandraSimulator } from './cassandra/simulator/simulator.ts';
import { databases } from './index.ts';
import { engine as zookeeper } from './zookeeper/index.ts';
import { zookeeperSimulator } from './zookeeper/simulator/simulator.ts';

/** The fields that every kind of cluster has, through whole reconciles. Each of them must replay equal. */

function simulated(name: 'zookeeper' | 'cassandra') {
  const disks = () => node.disks();
  const [ofZookeeper, ofCassandra] = [zookeeperSimulator(disks), cassandraSimulator(disks)];
  const isZookeeper = name === 'zookeeper';
  const node: SimulatedNode = isZookeeper
    ? simulatedNode(name, ofZookeeper)
    : simulatedNode(name, ofCassandra);
  const engine = isZookeeper
    ? zookeeper.connectedTo(ofZookeeper.connect)
    : cassandra.connectedTo(ofCassandra.connect);
  return { node, engine: engine as Engine };
}

async function running(spec: object, name: 'zookeeper' | 'cassandra' = 'zookeeper') {
  const { node, engine } = simulated(name);
  const { edit, pods } = scenarioWith(engine, node, { members: 3, ...spec });
  const { kube } = node;
  const key = { engine: name, namespace: 'default', name: 'example' };
  const names = { id: 'id', traceId: 'trace', worker: 'test', wokenBy: [], digestKey: 'a key' };
  const { signal } = new AbortController();
  async function pass(): Promise<Decision> {
    node.tick();
    const decision = await runReconcile({
      engine,
      kube,
      key,
      scope: everything,
      now: node.nowMs,
      signal,
      ...names,
    });
    assert.equal(replay(engine, decision).outcome, 'equal');
    assert.doesNotMatch(JSON.stringify(decision), /planted/);
    return decision;
  }
  async function settle(change: object = {}): Promise<Decision> {
    edit(change);
    for (let count = 0; ; count++) {
      const decision = await pass();
      if (decision.plan?.reason === 'Healthy' && decision.steps.length === 0) return decision;
      assert.ok(
        count < 500,
        `${decision.plan?.reason}: ${decision.plan?.message} ${decision.error?.message}`,
      );
    }
  }
  const first = await settle();
  const uids = () => pods().map(({ metadata }) => metadata.uid);
  return { kube, engine, first, edit, pass, settle, pods, uids };
}

const conditionOf = ({ plan }: Decision, type: string) =>
  plan?.status?.conditions.find((each) => each.type === type);

test('every kind of cluster has them', () => {
  for (const { resource } of databases)
    for (const field of [
      'inheritedMetadata',
      'networkPolicy',
      'externalAccess',
      'deletionProtection',
      'monitoring',
    ])
      assert.ok(field in (resource.spec as unknown as { shape: object }).shape, `${resource.kind} ${field}`);
});

test('inheritedMetadata reaches all objects, changes without a restart, and leaves with the spec', async () => {
  const inheritedMetadata = { labels: { team: 'shop', tier: 'gold' }, annotations: { owner: 'a' } };
  const { kube, settle, uids, pods } = await running(
    {
      inheritedMetadata,
      networkPolicy: {},
      pod: { labels: { tier: 'own' } },
    },
    'cassandra',
  );
  const { pod, claim, service, budget, secret, networkPolicy } = resourceTypes;
  const kinds = [pod, claim, service, budget, secret, networkPolicy];
  const valuesOf = (read: (object: KubeObject) => unknown) =>
    kinds.map((type) => [...new Set(kube.kept(type).map(read))]);
  const all = (value: unknown) => kinds.map(() => [value]);
  assert.deepEqual(
    valuesOf(({ metadata }) => metadata.labels?.['team']),
    all('shop'),
  );
  assert.deepEqual(
    valuesOf(({ metadata }) => metadata.labels?.['app.kubernetes.io/name']),
    all('cassandra'),
  );
  const instanceOf = (type: typeof pod | typeof claim) =>
    kube.kept(type)[0]?.metadata.labels?.['app.kubernetes.io/instance'];
  assert.deepEqual([instanceOf(pod), instanceOf(claim)], ['example', undefined]);

  const before = uids();
  await settle({ inheritedMetadata: { annotations: { owner: 'b' } } });
  assert.deepEqual(
    valuesOf(({ metadata }) => metadata.labels?.['team']),
    all(undefined),
  );
  assert.deepEqual(
    valuesOf(({ metadata }) => metadata.annotations?.['owner']),
    all('b'),
  );
  assert.equal(pods()[0]?.metadata.labels?.['tier'], 'own');
  assert.deepEqual(uids(), before);
});

test('nor does it restart members whose password version is the resourceVersion of its Secret', async () => {
  const { settle, uids } = await running({});
  const before = uids();
  await settle({ inheritedMetadata: { labels: { team: 'shop' } } });
  assert.deepEqual(uids(), before);
});

test('a value that the API server would refuse in a pod is refused in the spec, and no pod is deleted', async () => {
  const { edit, pass, uids } = await running({});
  const before = uids();
  const bad: [object, RegExp][] = [
    [{ inheritedMetadata: { labels: { 'quorate.io/cluster': 'x' } } }, /quorate.io\/cluster: is reserved/],
    [{ inheritedMetadata: { labels: { team: 'a b' } } }, /team: is not a valid label value/],
    [{ pod: { volumes: [{ name: 'data' }] } }, /volumes.0.name: data is reserved/],
    [{ pod: { volumeMounts: [{ name: 'ca', mountPath: '/ca' }] } }, /ca is not in spec.pod.volumes/],
    [{ pod: { sidecars: [{ name: 'zookeeper', image: 'x' }] } }, /container name zookeeper is reserved/],
    [{ externalAccess: { type: 'NodePort' } }, /any external client could read/],
  ];
  for (const [change, words] of bad) {
    edit({ inheritedMetadata: undefined, pod: undefined, ...change });
    assert.match((await pass()).approval?.blocked?.evidence ?? '', words);
  }
  assert.deepEqual(uids(), before);
});

test('the NetworkPolicy opens only the client port, is restored, and leaves with the spec', async () => {
  const { kube, settle, first } = await running({ networkPolicy: {} });
  const policies = () => kube.kept(resourceTypes.networkPolicy);
  const rules = () => ((policies()[0]?.['spec'] ?? {}) as { ingress: object[] }).ingress;
  const ports = [{ port: 2181, protocol: 'TCP' }];
  assert.deepEqual(rules().slice(1), [{ ports }]);
  assert.equal(conditionOf(first, 'Open')?.reason, 'NoPassword');

  const clients = [{ podSelector: { matchLabels: { app: 'shop' } } }];
  assert.equal(conditionOf(await settle({ networkPolicy: { clients } }), 'Open')?.status, 'False');
  rules().push({});
  await settle();
  assert.deepEqual(rules().slice(1), [{ ports, from: clients }]);
  await settle({ networkPolicy: { clients: [] } });
  assert.deepEqual(rules().slice(1), []);
  await settle({ networkPolicy: undefined });
  assert.deepEqual(policies(), []);
});

test('a cluster counts as protected, and is exposed, only once its members require the password', async () => {
  const { kube, edit, pass, settle } = await running({});
  const isExposed = () =>
    kube.kept(resourceTypes.service).some(({ metadata }) => metadata.name === 'example-external');
  edit({ password: { secret: 'absent' }, externalAccess: { type: 'NodePort' } });
  assert.match(
    conditionOf(await pass(), 'Open')?.message ?? '',
    /may not be in force: Secret absent has no password/,
  );
  assert.ok(!isExposed());
  assert.equal(conditionOf(await settle({ password: {} }), 'Open')?.reason, 'LoginRequired');
  assert.ok(isExposed());
});

const policyNamed = (name: string) => ({
  apiVersion: 'networking.k8s.io/v1',
  kind: 'NetworkPolicy',
  metadata: { namespace: 'default', name, uid: 'theirs' },
  spec: {},
});

test("the user's NetworkPolicy with the cluster's name stays, and the cluster gets its own beside it", async () => {
  const { kube, settle } = await running({});
  const policies = () => kube.kept(resourceTypes.networkPolicy);
  const theirs = structuredClone(kube.put(resourceTypes.networkPolicy, policyNamed('example')));
  await settle({ networkPolicy: {} });
  assert.deepEqual(
    policies().map(({ metadata }) => metadata.name),
    ['example', 'example.ingress'],
  );
  await settle({ networkPolicy: undefined });
  assert.deepEqual(policies(), [theirs]);
});

test("a NetworkPolicy that an earlier release named after the cluster stays the cluster's only one", async () => {
  const { kube, settle } = await running({ networkPolicy: {} });
  const policies = () => kube.kept(resourceTypes.networkPolicy);
  const own = policies()[0] ?? assert.fail();
  kube.remove(resourceTypes.networkPolicy, own);
  kube.put(resourceTypes.networkPolicy, { ...own, metadata: { ...own.metadata, name: 'example' } });
  await settle({ networkPolicy: { clients: [] } });
  assert.deepEqual(
    policies().map(({ metadata, spec }) => [metadata.name, Object(spec).ingress.length]),
    [['example', 1]],
  );
  await settle({ networkPolicy: undefined });
  assert.deepEqual(policies(), []);
});

test("another's NetworkPolicy with the name of Quorate's is neither overwritten nor deleted, and the status says so", async () => {
  const { kube, edit, pass, settle } = await running({});
  kube.put(resourceTypes.networkPolicy, policyNamed('example.ingress'));
  edit({ networkPolicy: { clients: [] } });
  const decision = await pass();
  assert.equal(decision.error?.code, 'NAME_TAKEN');
  assert.equal(conditionOf(decision, 'Open')?.status, 'True');
  assert.match(conditionOf(decision, 'Open')?.message ?? '', /example\.ingress does not belong/);
  await settle({ networkPolicy: undefined });
  assert.deepEqual(kube.kept(resourceTypes.networkPolicy)[0]?.['spec'], {});
});

test("a change of a sidecar's secret variable is rolled out, and appears in no record", async () => {
  const podWith = (value: string) => ({
    sidecars: [{ name: 'agent', image: 'agent', env: [{ name: 'TOKEN', value }] }],
  });
  const { settle, pods } = await running({ pod: podWith('planted-1') });
  await settle({ pod: podWith('planted-2') });
  assert.deepEqual(
    pods().map((pod) => /planted-\d/.exec(JSON.stringify(pod['spec']))?.[0]),
    Array(3).fill('planted-2'),
  );
});

test('a new memory limit recreates the pods, and a new CPU request does not', async () => {
  const podWith = (memory: string, cpu: string) => ({ resources: { limits: { memory }, requests: { cpu } } });
  const { settle, uids } = await running({ pod: podWith('1Gi', '1') });
  const before = uids();
  await settle({ pod: podWith('1024Mi', '2') });
  assert.deepEqual(uids(), before);
  await settle({ pod: podWith('2Gi', '2') });
  assert.deepEqual(
    uids().filter((uid) => before.includes(uid)),
    [],
  );
});

test('external access has a Service for each member, restarts none, and leaves with the spec', async () => {
  const { kube, settle, uids } = await running({}, 'cassandra');
  const external = () =>
    kube
      .kept(resourceTypes.service)
      .filter(({ spec }) => (spec as { type?: string }).type === 'LoadBalancer')
      .map(
        ({ metadata }) =>
          `${metadata.name} ${metadata.annotations?.['external-dns.alpha.kubernetes.io/hostname']}`,
      )
      .sort();
  const before = uids();
  await settle({ externalAccess: { type: 'LoadBalancer', host: 'db.example.com' } });
  assert.deepEqual(external(), [
    'example-external db.example.com',
    ...[1, 2, 3].map((number) => `example-external-${number} example-${number}.db.example.com`),
  ]);
  await settle({ externalAccess: undefined });
  assert.deepEqual([external(), uids()], [[], before]);
});

test('a cluster of an earlier release is not restarted, and its next pod chowns the volume', async () => {
  const { kube, engine, settle, pods, uids } = await running({});
  const chowning = () => pods().filter((pod) => JSON.stringify(pod['spec']).includes('"CHOWN"')).length;
  assert.equal(chowning(), 0);
  for (const type of [resourceTypeOf(engine.resource), resourceTypes.claim])
    for (const { metadata } of kube.kept(type)) delete metadata.annotations?.['quorate.io/non-root'];
  const before = uids();
  await settle();
  assert.deepEqual(uids(), before);
  await settle({ pod: { labels: { any: 'change' } } });
  assert.equal(chowning(), 3);
  await settle({ pod: { securityContext: { runAsNonRoot: true } } });
  assert.equal(chowning(), 0);
});

test('the PVCs of a protected cluster are retained for ten years, should it be deleted anyway', async () => {
  const { kube, first } = await running({ deletionProtection: true });
  const retention = kube
    .kept(resourceTypes.claim)
    .map(({ metadata }) => metadata.annotations?.['quorate.io/keep-after-delete']);
  assert.deepEqual(retention, Array(3).fill('3650d'));
  assert.equal(first.plan?.status?.['selector'], 'quorate.io/engine=zookeeper,quorate.io/cluster=example');
});
