import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { resourceTypeOf } from '../kube/definition.ts';
import { controllerOf, type KubeObject, labels, resourceTypes } from '../kube/object.ts';
import type { Facts } from '../members/facts/facts.ts';
import type { VolumeReading } from '../members/facts/volume-use.ts';
import { volumesAnnotation } from '../members/facts/volumes.ts';
import { extraPvcNames, type Pod } from '../members/simulator/pod.ts';
import { withReadings } from '../members/simulator/volumes.ts';
import type { Plan } from '../reconciler/contract.ts';
import { appSpec } from './app/resource.ts';
import { type Simulated, simulated } from './testing/simulated.ts';

/** A member's extra volumes. */

const [gib, dayMs] = [2 ** 30, 86_400_000];
const log = { size: '4Gi' };

async function running(
  name: Simulated,
  first: object | undefined,
  more: object = {},
  keepAfterDelete?: string,
) {
  const specOf = (volume: object | undefined) => ({
    storage: {
      ...(name === 'app'
        ? { volumes: volume && [{ name: 'log', path: '/log', ...volume }] }
        : { log: volume }),
      ...(keepAfterDelete && { keepAfterDelete }),
    },
  });
  const cluster = simulated(name, { ...specOf(first), ...more });
  const { engine, node } = cluster;
  const state: { reading: VolumeReading } = {
    reading: { usedBytes: gib, extra: { log: { usedBytes: gib } } },
  };
  const observe = engine.observe.bind(engine);
  engine.observe = async (context) => withReadings((await observe(context)) as Facts, () => state.reading);
  await cluster.settle();
  const pvcs = () => node.kube.kept(resourceTypes.claim);
  const pvc = (wanted: string) => pvcs().find(({ metadata }) => metadata.name === wanted);
  return {
    ...cluster,
    state,
    pvcs,
    pvc,
    logs: () => pvcs().filter((each) => each.metadata.labels?.[labels.volume] && controllerOf(each)),
    mounted: () => (cluster.pods() as Pod[]).flatMap(extraPvcNames).sort(),
    change: (volume: object | undefined) => cluster.edit(specOf(volume)),
    keptUntil: (wanted: string) => pvc(wanted)?.metadata.labels?.[labels.keepUntil],
    /** Deletes this PVC and the pod example-1. */
    lose(lost: string) {
      for (const each of [pvc(lost), cluster.pods().find(({ metadata }) => metadata.name === 'example-1')])
        if (each) each.metadata.deletionTimestamp = new Date(0).toISOString();
    },
    async passes(count: number): Promise<Plan> {
      for (let index = 1; index < count; index++) await cluster.pass();
      return cluster.pass();
    },
  };
}

const namesOf = (objects: KubeObject[]) => objects.map(({ metadata }) => metadata.name).sort();
const uidsOf = (objects: KubeObject[]) => objects.map(({ metadata }) => metadata.uid).sort();
const sizesOf = (objects: KubeObject[]) => [
  ...new Set(objects.map(({ spec }) => Object(spec).resources.requests.storage)),
];
const messageOf = ({ status }: Plan, type: string) =>
  status?.conditions.find((each) => each.type === type)?.message ?? '';

for (const name of ['postgres', 'mysql', 'cassandra', 'zookeeper'] as const)
  describe(name, () => {
    for (const members of [1, 3])
      test(`${members} members get a log volume and give it up, on the same data PVCs`, async () => {
        const { change, settle, until, pvcs, pods, mounted } = await running(name, undefined, { members });
        const before = uidsOf(pvcs());
        change(log);
        await settle();
        assert.deepEqual(
          mounted(),
          namesOf(pods()).map((each) => `${each}-log`),
        );
        change(undefined);
        await until('it is gone', ({ reason }) => {
          assert.doesNotMatch(JSON.stringify(pods().map(({ status }) => status)), /CrashLoop/);
          return reason === 'Healthy' && pvcs().length === members;
        });
        assert.deepEqual([mounted(), uidsOf(pvcs())], [[], before]);
      });

    for (const [lost, left] of [
      ['example-1-log', 'example-1'],
      ['example-1', 'example-1-log'],
    ] as const)
      test(`the loss of PVC ${lost} replaces the member, and ${left} is retained for a day`, async () => {
        const { lose, settle, pods, keptUntil, skip, pvcs, passes } = await running(name, log);
        lose(lost);
        await settle();
        assert.ok(!namesOf(pods()).includes('example-1') && keptUntil(left));
        skip(dayMs);
        await passes(3);
        assert.equal(pvcs().length, 6);
      });

    test('a member whose log volume is emptied is replaced, and both PVCs are retained', async () => {
      const { node, pvc, until, settle, keptUntil } = await running(name, log);
      delete node.extraDiskOf(pvc('example-2-log') as KubeObject)['isPaired'];
      node.kill('example-2');
      await until('it is set aside', () => keptUntil('example-2') !== undefined);
      await settle();
      assert.equal(keptUntil('example-2-log'), keptUntil('example-2'));
    });

    test('another class for the log replaces the members', async () => {
      const { change, settle, logs, pods } = await running(name, { ...log, class: 'a' });
      change({ ...log, class: 'b' });
      await settle();
      assert.deepEqual(
        logs().map(({ spec }) => Object(spec).storageClassName),
        ['b', 'b', 'b'],
      );
      assert.ok(!namesOf(pods()).includes('example-1'));
    });
  });

for (const name of ['postgres', 'app'] as const)
  describe(name, () => {
    for (const next of [undefined, log])
      for (const waits of [false, true])
        test(`a missing class is ${next ? 'corrected' : 'reverted'} ${waits ? 'after' : 'before'} the rollback`, async () => {
          const { change, node, until, settle, logs, mounted } = await running(name, undefined);
          node.disturbances.missingClasses = ['missing'];
          change({ ...log, class: 'missing' });
          await until('it is named', (plan) =>
            /"missing".*correct spec.storage.(log|volumes)/.test(messageOf(plan, 'Degraded')),
          );
          if (waits) {
            node.skip(6 * 60_000);
            await until('it is rolled back', ({ blocked }) => blocked !== undefined);
            assert.equal(node.running().length, 3);
          }
          change(next);
          await settle();
          assert.deepEqual([logs().length, mounted().length], next ? [3, 3] : [0, 0]);
        });

    test("somebody else's PVC of that name refuses the edit, and stops no member", async () => {
      const { change, node, until, pods, pvcs } = await running(name, undefined);
      for (const member of namesOf(pods()))
        node.kube.put(resourceTypes.claim, {
          apiVersion: 'v1',
          kind: 'PersistentVolumeClaim',
          metadata: { namespace: 'default', name: `${member}-log`, uid: member },
        });
      const before = structuredClone([uidsOf(pods()), pvcs()]);
      change(log);
      const { blocked } = await until('it is refused', (plan) => plan.blocked !== undefined);
      assert.match(blocked?.evidence ?? '', /-log exists and does not belong/);
      assert.deepEqual([uidsOf(pods()), pvcs()], before);
    });

    test('it grows by itself and by the spec, without a restart', async () => {
      const { change, settle, state, logs, pvcs, pods } = await running(name, log);
      const before = uidsOf(pods());
      state.reading.extra = { log: { usedBytes: 3.6 * gib } };
      assert.match(
        messageOf(await settle(), 'DiskSpaceLow'),
        /example-1-log uses 90 % of 4Gi: raise the size in spec.storage.\w+,/,
      );
      change({ ...log, max: '20Gi' });
      await settle();
      assert.deepEqual(sizesOf(pvcs()).sort(), ['10Gi', '6Gi']);
      change({ size: '8Gi' });
      await settle();
      assert.deepEqual([sizesOf(logs()), uidsOf(pods())], [['8Gi'], before]);
    });

    test('a recreated cluster adopts both PVCs, and a deleted one loses both when its retention ends', async () => {
      const { undo, settle, pvcs, pvc, node, engine, passes, keptUntil, skip } = await running(
        name,
        log,
        {},
        '1d',
      );
      const before = uidsOf(pvcs());
      Object(pvc('example-1-log')).metadata.labels = {};
      await undo();
      await settle();
      assert.deepEqual(uidsOf(pvcs()), before);
      assert.equal(new Set(pvcs().map((each) => controllerOf(each)?.uid)).size, 1);
      const type = resourceTypeOf(engine.resource);
      for (const resource of node.kube.kept(type)) node.kube.remove(type, resource);
      await passes(6);
      assert.ok(keptUntil('example-1') && keptUntil('example-1') === keptUntil('example-1-log'));
      skip(dayMs);
      await passes(3);
      assert.deepEqual(pvcs(), []);
    });
  });

for (const value of ['forever', '2100-01-01T00.00.00Z'])
  test(`keep-until=${value} on one log PVC of a deleted cluster retains all its PVCs`, async () => {
    const { pvcs, pvc, node, engine, passes, keptUntil, skip } = await running('postgres', log, {}, '1d');
    const [before, type] = [uidsOf(pvcs()), resourceTypeOf(engine.resource)];
    for (const resource of node.kube.kept(type)) node.kube.remove(type, resource);
    await passes(6);
    Object(pvc('example-1-log')).metadata.labels[labels.keepUntil] = value;
    await passes(2);
    skip(400 * dayMs);
    await passes(3);
    assert.deepEqual([uidsOf(pvcs()), keptUntil('example-1-log')], [before, value]);
  });

test('a full log volume is named, and the data volume does not grow for it', async () => {
  const { state, pass, pvc, edit } = await running('postgres', log);
  edit({ storage: { max: '99Gi', log } });
  state.reading.extra = { log: { usedBytes: 4 * gib, isFull: true } };
  assert.match(messageOf(await pass(), 'Degraded'), /raise the size in spec.storage.log,/);
  assert.deepEqual(sizesOf([pvc('example-1') as KubeObject]), ['10Gi']);
});

test('the log would not fit a smaller volume', async () => {
  const { change, until } = await running('postgres', log);
  change({ size: '1Gi' });
  const { blocked } = await until('it is refused', ({ reason }) => reason === 'StorageRefused');
  assert.match(blocked?.action ?? '', /spec.storage.log/);
});

test('the only member has lost its log PVC', async () => {
  const { lose, passes, pvcs, pods, keptUntil } = await running('postgres', log, { members: 1 });
  lose('example-1-log');
  const plan = await passes(20);
  assert.deepEqual([namesOf(pvcs()), pods(), keptUntil('example-1')], [['example-1'], [], undefined]);
  assert.ok(plan.blocked);
  assert.match(messageOf(plan, 'Degraded'), /example-1-log is deleted/);
});

test('the log has moved, and that was never recorded', async () => {
  const { change, lose, pvc, settle, pvcs } = await running('postgres', log, { members: 1 });
  delete pvc('example-1')?.metadata.annotations?.[volumesAnnotation];
  lose('none');
  change(undefined);
  await settle();
  assert.deepEqual(namesOf(pvcs()), ['example-1']);
});

describe('an App', () => {
  for (const [lost, left] of [
    ['example-1-log', 'example-1'],
    ['example-1', 'example-1-log'],
  ] as const)
    test(`it does not start on ${left} alone`, async () => {
      const { lose, passes, node, settle, pvcs } = await running('app', log);
      lose(lost);
      const { blocked } = await passes(10);
      assert.match(blocked?.action ?? '', new RegExp(`delete pvc ${left}( |$)`));
      assert.equal(node.running().length, 2);
      lose(left);
      await settle();
      assert.equal(pvcs().length, 6);
    });

  test('a removed volume returns with its data', async () => {
    const { change, settle, logs, mounted, keptUntil } = await running('app', log);
    const before = uidsOf(logs());
    change(undefined);
    await settle();
    assert.deepEqual([mounted(), keptUntil('example-1-log')], [[], 'forever']);
    change(log);
    await settle();
    assert.deepEqual([uidsOf(logs()), mounted().length, keptUntil('example-1-log')], [before, 3, undefined]);
  });

  test('ambiguous names and paths are refused', () => {
    const first = { name: 'a', path: '/a', size: '1Gi' };
    const refused = (other: object) =>
      appSpec
        .safeParse({
          image: 'a:1',
          storage: { volumes: [first, { ...first, name: 'b', path: '/ab', ...other }] },
        })
        .error?.issues[0]?.path.at(-1);
    assert.equal(refused({}), undefined);
    for (const name of ['a', '1', 'b-1', 'B']) assert.equal(refused({ name }), 'name', name);
    for (const path of ['/a/', '/data/wal', '/', '//a', '/./a', '/b/../a', 'b'])
      assert.equal(refused({ path }), 'path', path);
    assert.equal(refused({ size: '500m' }), 'size');
  });
});
