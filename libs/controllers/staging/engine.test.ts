import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { resourceTypeOf } from '../../kube/definition.ts';
import { createMemoryKube } from '../../kube/memory-kube.ts';
import { type KubeObject, labels, type ResourceType, resourceTypes } from '../../kube/object.ts';
import { backupType } from '../../members/backup/backup-resource.ts';
import { originAnnotation } from '../../members/backup/origin.ts';
import { restoreType } from '../../members/backup/restore-resource.ts';
import { stateAnnotation } from '../../members/state/stored.ts';
import { type Engine, labelsOf } from '../../reconciler/contract.ts';
import { decide } from '../../reconciler/decide.ts';
import { stagingEngine } from './engine.ts';
import { isFromRefresh } from './state.ts';

/** The real observe, plan and steps, against a model of Restores, Backups and the script that knows which data is masked. */

const postgres = {
  name: 'postgres',
  resource: { group: 'quorate.io', version: 'v1alpha1', kind: 'Postgres', plural: 'postgreses' },
  copying: { maskScript: 'true' },
} as Engine;
const engine = stagingEngine([postgres]);
const [stagingType, clusterType] = [resourceTypeOf(engine.resource), resourceTypeOf(postgres.resource)];
const namespace = 'default';
const place = { to: { claim: { name: 'backups' } }, folder: 'a', isEncrypted: false };
const complete = { sizeBytes: 1, version: '17.12', from: 'a', deleted: [] };
const ended = { ...place, attempt: 1, ended: { at: '2026-01-01T00:00:00Z', complete } };
const isTrue = (...types: string[]) => ({ conditions: types.map((type) => ({ type, status: 'True' })) });

function world(name = 'staging') {
  const kube = createMemoryKube();
  const key = { engine: engine.name, namespace, name };
  const put = (type: ResourceType, metadata: object, rest: object) =>
    kube.put(type, {
      apiVersion: 'v1',
      kind: type.kind,
      metadata: { namespace, name, ...metadata },
      ...rest,
    });
  const note = ({ metadata }: KubeObject, notes: object) =>
    Object.assign(metadata, { annotations: { [stateAnnotation]: JSON.stringify(notes) } });
  const of = { kind: 'Postgres', name: 'orders' };
  put(stagingType, { generation: 1 }, { spec: { of, mask: 'good', schedule: '0 3 * * *' } });
  const source = { backup: { to: place.to }, password: { secret: 'production' }, users: [] };
  put(clusterType, { name: 'orders' }, { spec: source });
  // It need not be beside the archive.
  put(backupType, { name: 'nightly' }, { spec: { cluster: of, to: { claim: { name: 'elsewhere' } } } });
  note(kube.kept(backupType)[0] as KubeObject, ended);
  /** By cluster, and by Backup. */
  const data = new Map([['nightly', 'unmasked']]);
  const published: string[] = [];
  let nowMs = Date.parse('2026-01-01T04:00:00Z');
  const members = () =>
    kube.kept(resourceTypes.pod).filter(({ metadata }) => metadata.labels?.[labels.member]);
  const open = (type: ResourceType) => kube.kept(type).filter(({ metadata }) => !metadata.annotations);

  function runRestores(): void {
    for (const restore of open(restoreType)) {
      const { backup, cluster } = Object(restore['spec']);
      const from = {
        to: { claim: { name: backup } },
        folder: `postgres/default/${backup.replace('-masked', '')}/a`,
      };
      const origin = {
        ...place,
        ...from,
        restore: 'a',
        restoreName: restore.metadata.name,
        askedAtMs: 0,
        image: 'a',
      };
      const annotations = { [originAnnotation]: JSON.stringify(origin) };
      put(
        clusterType,
        { name: cluster.name, annotations },
        { spec: cluster.spec, status: isTrue('Available', 'SpecApplied') },
      );
      data.set(cluster.name, data.get(backup) ?? 'missing');
      note(restore, { isDone: true });
      if (!cluster.temporary) published.push(data.get(backup) ?? 'missing');
      const own = {
        name: `${cluster.name}-1`,
        labels: { ...labelsOf({ ...key, engine: 'postgres', name: cluster.name }), [labels.member]: '1' },
      };
      put(resourceTypes.pod, own, {
        spec: { containers: [{ name: 'postgres', image: 'a' }] },
        status: isTrue('Ready'),
      });
      put(resourceTypes.claim, own, { spec: {} });
    }
  }
  const children = () =>
    [restoreType, backupType, resourceTypes.pod, resourceTypes.claim].flatMap((type) =>
      kube
        .kept(type)
        .filter(({ metadata }) => metadata.ownerReferences)
        .map((object) => ({ type, object })),
    );
  const resource = () => kube.kept(stagingType)[0] as KubeObject;

  /** The worker crashes after so many steps. */
  async function reconcile(steps = 100) {
    nowMs += 2000;
    const context = {
      key,
      kube,
      signal: new AbortController().signal,
      resource: structuredClone(resource()),
    };
    const facts = JSON.parse(JSON.stringify(await engine.observe(context)));
    const { plan } = decide(engine, { spec: resource()['spec'], deleting: false, facts, nowMs });
    if (plan.reason === 'Complete') assert.equal(plan.status?.['backup'], 'nightly');
    for (const { step, args } of plan.steps.slice(0, steps))
      await engine.steps[step]?.(JSON.parse(JSON.stringify(args)), context);
    return plan;
  }
  const events = {
    reconcile: (pick: number) => reconcile(pick % 4),
    restore: runRestores,
    mask() {
      for (const pod of kube.kept(resourceTypes.pod).filter((each) => !each['status'])) {
        const isGood = atob(Object(pod['spec']).containers[0].env[0].value) === 'good';
        data.set(pod.metadata.name.replace(/-mask$/, ''), isGood ? 'masked' : 'half masked');
        pod['status'] = {
          phase: 'Running',
          containerStatuses: [
            { name: 'a-mesh', state: { running: {} } },
            { name: 'mask', state: { terminated: { exitCode: isGood ? 0 : 1 } } },
          ],
        };
      }
    },
    backUp() {
      for (const backup of open(backupType)) {
        data.set(backup.metadata.name, data.get(Object(backup['spec']).cluster.name) ?? 'missing');
        note(backup, ended);
      }
    },
  };
  const edit = (mask: string) => {
    Object.assign(resource()['spec'] as object, { mask });
    resource().metadata.generation = (resource().metadata.generation ?? 0) + 1;
  };
  const faults = {
    /** As after the loss of its volume. */
    restartScratch(pick: number) {
      for (const member of members()) {
        data.set(member.metadata.name.replace(/-1$/, ''), 'unmasked');
        Object.assign(member['status'] as object, {
          containerStatuses: [{ containerID: `${nowMs} ${pick} ${kube.writes.length}` }],
        });
      }
    },
    deleteChild(pick: number) {
      const child = children()[pick % children().length];
      if (child) kube.remove(child.type, child.object);
    },
    loseState: () => Object.assign(resource().metadata, { annotations: {} }),
    edit: (pick: number) => edit(pick % 2 ? 'good' : 'bad'),
  };
  async function rest() {
    for (let count = 0; count < 50; count++) {
      const plan = await reconcile();
      if (plan.steps.length === 0 && plan.requeueAfterMs !== 2000) return plan;
      for (const progress of [events.restore, events.mask, events.backUp]) progress();
    }
    return assert.fail('it never rests');
  }
  const skip = (ms: number) => {
    nowMs += ms;
  };
  return { kube, put, events, faults, edit, rest, reconcile, published, children, skip };
}

test('only masked data reaches the copy, wherever a refresh is interrupted', async () => {
  const { events, faults } = world();
  const names = (some: object) => fc.constantFrom(...Object.keys(some));
  const event = fc.oneof(
    { arbitrary: fc.constant('reconcile'), weight: 10 },
    { arbitrary: names(events), weight: 10 },
    { arbitrary: names(faults), weight: 2 },
  );
  await fc.assert(
    fc.property(fc.array(fc.tuple(event, fc.nat(99)), { minLength: 20, maxLength: 80 }), async (history) => {
      const it = world();
      const actions: Record<string, (pick: number) => unknown> = { ...it.events, ...it.faults };
      for (const [name, pick] of history) await actions[name]?.(pick);
      it.edit('good');
      assert.equal((await it.rest()).reason, 'Complete');
      assert.deepEqual([...new Set(it.published)], ['masked']);
      assert.deepEqual(it.children(), []);
    }),
    { numRuns: 200, seed: Number(process.env['SEED'] ?? 1) },
  );
});

test('a failed script leaves the copy, and the schedule refreshes it', async () => {
  const { rest, edit, published, skip, children } = world();
  assert.equal((await rest()).dueAtMs, Date.parse('2026-01-02T03:00:00Z'));
  skip(86_400_000);
  await rest();
  edit('bad');
  const { reason, status } = await rest();
  assert.deepEqual(
    [reason, status?.['backup'], published, children()],
    ['MaskFailed', 'nightly', ['masked', 'masked'], []],
  );
});

test("the scratch cluster admits no client, and has neither production's archive nor its passwords", async () => {
  const { kube, reconcile } = world();
  await reconcile();
  await reconcile();
  const spec = { backup: null, password: null, users: null, members: 1, networkPolicy: { clients: [] } };
  assert.deepEqual(Object(kube.kept(restoreType)[0]?.['spec']).cluster.spec, spec);
});

test('a cluster that no refresh has restored is never overwritten', async () => {
  const other = world();
  other.put(clusterType, {}, { spec: {} });
  for (const { rest, published } of [other, world('orders')])
    assert.deepEqual([(await rest()).reason, published], ['ClusterExists', []]);
});

test("a Restore that only has the name of a refresh's does not give its cluster away", () => {
  const origin = { ...place, restore: 'a', restoreName: 'orders-261224-masked', askedAtMs: 0, image: 'a' };
  assert.equal(isFromRefresh(origin, 'orders'), false);
});
