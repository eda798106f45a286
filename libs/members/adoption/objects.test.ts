import assert from 'node:assert/strict';
import { test } from 'node:test';
import { resourceTypes } from '../../kube/object.ts';
import { followedSource } from '../spec/source.ts';
import { AdoptionScene, clusterType, oldSelector } from '../testing/adoption.ts';
import { foreignServiceOf } from './facts.ts';
import { servicePatch } from './services.ts';

const { service, statefulSet, endpointSlice, endpoints } = resourceTypes;
const names = ['old-0 192.0.2.1', 'old-1 192.0.2.1'];
const moved = { kubeDns: names, coreDns: names };
const unlabelled = { metadata: { labels: null } };

test("the database's port leads to the primary, and the pods' names resolve to its cluster IP", async () => {
  const scene = await new AdoptionScene().settle();
  assert.deepEqual(scene.get(service, 'old')?.['spec'], {
    selector: { 'quorate.io/cluster': 'example', 'quorate.io/engine': 'db', 'quorate.io/role': 'primary' },
    publishNotReadyAddresses: true,
    ports: [
      { name: 'db', port: 80, targetPort: 1234 },
      { name: 'metrics', port: 81, targetPort: 81 },
    ],
  });
  assert.deepEqual(scene.records('old-hl'), moved);
  assert.deepEqual([scene.replicas, await scene.degraded()], [0, '']);
});

test("a port of the source's companion leads to that of the members, and is put back as it was", async () => {
  const scene = new AdoptionScene();
  const ports = [
    { name: 'db', port: 1234, targetPort: 'db' },
    { name: 'other', port: 82, targetPort: 'other' },
  ];
  const containers = [
    { ports: [{ name: 'db', containerPort: 1234 }] },
    { ports: [{ name: 'other', containerPort: 82 }] },
  ];
  scene.edit(statefulSet, 'old', { spec: { template: { spec: { containers } } } });
  for (const name of ['old', 'old-hl']) scene.edit(service, name, { spec: { ports } });
  scene.edit(clusterType, 'example', { spec: { companion: 82 } });
  await scene.settle(() => scene.source.isFenced);
  const { volumes } = Object(scene.get(resourceTypes.pod, 'example-source')?.['spec']);
  assert.partialDeepStrictEqual(volumes, [{ secret: { secretName: 'of-companion' } }]);
  await scene.settle();
  const moved = foreignServiceOf(scene.get(service, 'old') ?? assert.fail());
  assert.deepEqual(
    moved.ports.map(({ targetPort }) => targetPort),
    [1234, 82],
  );
  assert.deepEqual(scene.get(endpointSlice, 'old-hl-quorate')?.['ports'], [
    { name: 'db', port: 1234 },
    { name: 'other', port: 82 },
  ]);
  assert.partialDeepStrictEqual(servicePatch(moved, moved.before ?? assert.fail(), null), {
    spec: { ports },
  });
});

test('a headless Service that 0.4.0 has moved gets Endpoints, and CoreDNS never loses its names', async () => {
  const scene = new AdoptionScene();
  await scene.settle(() => scene.leadsTo('old-hl') === 'cluster');
  // That release stopped here.
  scene.work();
  assert.deepEqual(scene.records('old-hl'), { kubeDns: [], coreDns: names });
  await scene.settle(() => assert.deepEqual(scene.records('old-hl').coreDns, names));
  assert.deepEqual(scene.records('old-hl'), moved);
});

test('a headless Service keeps its selector until Kubernetes has taken the source out of its slices', async () => {
  const scene = new AdoptionScene();
  await scene.settle(() => scene.leadsTo('old-hl') === 'cluster');
  assert.deepEqual(
    (await scene.plan()).steps.filter(({ subject }) => subject === 'old-hl'),
    [],
  );
});

test('the names of a headless Service return after Helm has restored its selector, or its Endpoints were deleted', async () => {
  const scene = await new AdoptionScene().settle();
  scene.edit(service, 'old-hl', { spec: { selector: oldSelector } });
  assert.deepEqual((await scene.settle()).records('old-hl'), moved);
  scene.kube.remove(endpoints, scene.get(endpoints, 'old-hl') ?? assert.fail());
  assert.deepEqual((await scene.settle()).records('old-hl'), moved);
});

test('an EndpointSlice that admission refuses, as on OpenShift, fails the promotion before the pause', async () => {
  const scene = new AdoptionScene();
  const { apply } = scene.kube;
  scene.kube.apply = async (type, object) => (type === endpointSlice ? object : apply(type, object));
  await scene.settle(() => assert.equal(scene.source.isFenced, false));
  scene.nowMs += 30_000;
  await scene.settle(() => assert.equal(scene.source.isFenced, false));
  assert.match(await scene.degraded(), /failed before the pause.*trying an EndpointSlice.*quorate promote/);
  scene.kube.apply = apply;
  scene.promote('planned');
  await scene.settle(() => scene.source.isFenced);
  assert.deepEqual(scene.records('old-hl').coreDns, ['old-0 10.0.0.1', 'old-1 10.0.0.2']);
  assert.deepEqual((await scene.settle()).records('old-hl'), moved);
});

test('a pause that takes too long restores the Service exactly, and no other begins', async () => {
  const scene = new AdoptionScene({ maxPause: '1s' });
  const before = structuredClone(scene.get(service, 'old')?.['spec']);
  await scene.settle(() => scene.leadsTo('old') === 'nowhere');
  assert.equal(scene.leadsTo('old-hl'), 'source');
  scene.findings = { isDone: undefined, activity: 'waiting for zero lag' };
  await scene.settle();
  assert.deepEqual([scene.get(service, 'old')?.['spec'], scene.source.isFenced], [before, false]);
  assert.match(await scene.degraded(), /maxPause is 1s: waiting for zero lag: .*quorate promote example/);
  scene.findings = {};
  assert.equal((await scene.settle()).state?.phase, 'Following');
});

test('a forced promotion moves no client', async () => {
  const scene = await new AdoptionScene({ cutover: 'manual' }).settle();
  scene.promote('forced');
  await scene.settle();
  assert.deepEqual(
    [scene.state?.phase, scene.leadsTo('old'), scene.source.isFenced, scene.replicas],
    ['Promoted', 'source', false, 2],
  );
});

test('what Helm restores is taken back, also after spec.source is removed', async () => {
  const scene = await new AdoptionScene().settle();
  scene.edit(clusterType, 'example', { spec: { source: null } });
  scene.edit(service, 'old', {
    spec: { selector: oldSelector, ports: [{ name: 'db', port: 80, targetPort: 'db' }] },
  });
  scene.edit(statefulSet, 'old', { spec: { replicas: 1 } });
  const { steps } = await scene.plan();
  assert.match(steps.map(({ why }) => why).join(), /old: was changed.*scaled to zero again/);
  await scene.settle();
  assert.deepEqual([scene.leadsTo('old'), scene.replicas], ['cluster', 0]);
});

test('an object without its label is reported, and left alone', async () => {
  const scene = await new AdoptionScene().settle();
  scene.edit(service, 'old-hl', {
    ...unlabelled,
    spec: { selector: { ...oldSelector, 'quorate.io/cluster': null, 'quorate.io/adoption': null } },
  });
  scene.edit(statefulSet, 'old', { ...unlabelled, spec: { replicas: 1 } });
  await scene.settle();
  assert.deepEqual(
    [scene.leadsTo('old-hl'), scene.replicas, scene.get(endpointSlice, 'old-hl-quorate')],
    ['source', 1, undefined],
  );
  assert.match(await scene.degraded(), /^service\/old-hl: it has lost its label/);
});

test('the check names the command that gives consent, and writes nothing', async () => {
  const scene = new AdoptionScene({ services: ['old', 'missing'] });
  scene.edit(service, 'old', unlabelled);
  const { choice } = await (await scene.settle()).plan();
  assert.match(
    choice[1].blocked?.evidence ?? '',
    /kubectl label service\/old quorate.io\/adopt-into=db.example.*service\/missing does not exist/,
  );
  assert.deepEqual(scene.kube.writes, []);
});

test('the source is not reached through a Service that moves', () => {
  const adopt = { workloads: ['statefulset/old'], services: ['old'] };
  const accepted = ['old', 'old.shop.svc', 'old-0.old.shop.svc', 'stays.old.svc', 'stays'].filter(
    (host) => followedSource.safeParse({ host, adopt }).success,
  );
  assert.deepEqual(accepted, ['stays.old.svc', 'stays']);
});
