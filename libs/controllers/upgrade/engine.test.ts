import assert from 'node:assert/strict';
import { test } from 'node:test';
import { z } from 'zod';
import { resourceTypeOf } from '../../kube/definition.ts';
import { createMemoryKube } from '../../kube/memory-kube.ts';
import type { KubeObject } from '../../kube/object.ts';
import { ownKind } from '../../members/spec/resource.ts';
import type { Condition, Engine, Reason } from '../../reconciler/contract.ts';
import { runReconcile } from '../../reconciler/reconcile.ts';
import { replay } from '../../reconciler/replay.ts';
import { everything } from '../../reconciler/scope.ts';
import { withPresets } from '../preset/engine.ts';
import { presetType } from '../preset/resource.ts';
import { editTo, versionOf } from './clusters.ts';
import { upgradeEngine } from './engine.ts';
import { upgradesByLabel, upgradeType, waveEnds } from './resource.ts';

const spec = z.object({
  version: z.string().optional(),
  image: z.string().optional(),
  preset: z.string().optional(),
});
const resource = ownKind({ kind: 'Toy', plural: 'toys', description: '', spec });
const type = resourceTypeOf(resource);
const apiVersion = 'quorate.io/v1alpha1';
const minuteMs = 60_000;
const holding = (type: string): Condition =>
  ({ type, status: 'True', reason: type, message: 'so it is' }) as Condition;

/** Ten clusters `c0` to `c9` on version 1, whose status the test writes. Every reconcile is also replayed. */
function upgradeOf(asked: object = {}) {
  const kube = createMemoryKube();
  /** The unavailable clusters, regardless of their status. */
  const down = new Set<string>();
  const database: Engine<z.infer<typeof spec>, { isDown: boolean; isHalfway?: true }> = {
    name: 'toy',
    version: 1,
    resource,
    owned: [],
    steps: {},
    observe: async ({ key }) => ({ isDown: down.has(key.name) }),
    plan: (given, { isDown, isHalfway }) => ({
      reason: 'Any' as Reason,
      message: '',
      steps: [],
      status: { currentVersion: given?.version, conditions: isDown ? [] : [holding('Available')] },
      ...(given?.version === '9' && { blocked: { rule: '', evidence: 'too far', action: '' } }),
      ...(given?.version === '8' &&
        isHalfway && { blocked: { rule: '', evidence: 'stuck halfway', action: '' } }),
    }),
    simulate({ facts }) {
      let passedMs = 0;
      return {
        facts: () => ({ ...facts, ...(passedMs > 0 && { isHalfway: true }) }),
        nowMs: () => Date.now() + passedMs,
        act: () => 'done',
        tick() {
          passedMs += minuteMs;
        },
      };
    },
  };
  const engine = upgradeEngine([withPresets(database as Engine)]) as Engine;
  // Long ago, so that whatever is due by this clock is due by that of the machine.
  let nowMs = Date.parse('2020-01-01T00:00:00Z');
  const named = (name: string) =>
    kube.kept(type).find(({ metadata }) => metadata.name === name) ?? assert.fail();
  /** Its status says that it runs what its spec asks for, and that these conditions hold from now on. */
  function says(name: string, ...types: string[]): void {
    const lastTransitionTime = new Date(nowMs).toISOString();
    const conditions = types.map((each) => ({ ...holding(each), lastTransitionTime }));
    named(name)['status'] = { observedGeneration: 1, currentVersion: versionOf(named(name)), conditions };
  }
  function add(name: string, metadata: object = {}, version = '1'): void {
    const own = { namespace: 'team', name, generation: 1, ...metadata };
    kube.put(type, { apiVersion, kind: 'Toy', metadata: own, spec: { version } });
    says(name, 'Available');
  }
  for (let number = 0; number < 10; number++) add(`c${number}`);
  const given = { kind: 'Toy', to: '2', allowMajor: true, waves: [1, '30%'], ...asked };
  const apply = () =>
    kube.put(upgradeType, {
      apiVersion,
      kind: 'Upgrade',
      metadata: { namespace: 'team', name: 'up' },
      spec: given,
    });
  apply();
  const pass = (through = kube) =>
    runReconcile({
      engine,
      kube: through,
      key: { engine: 'upgrade', namespace: 'team', name: 'up' },
      scope: everything,
      wokenBy: [],
      id: '',
      traceId: '',
      worker: '',
      digestKey: 'a key',
      now: () => nowMs,
      signal: new AbortController().signal,
    });
  const upgraded = () =>
    kube.kept(type).flatMap((cluster) => (versionOf(cluster) === '2' ? cluster.metadata.name : []));
  return {
    kube,
    down,
    named,
    says,
    add,
    apply,
    pass,
    upgraded,
    edit: (patch: object) => kube.patch(upgradeType, 'team', 'up', { spec: patch }),
    /** Advances time, and reconciles until idle. Returns the state and the number of clusters on version 2. */
    async after(minutes = 0): Promise<string> {
      nowMs += minutes * minuteMs;
      for (let turn = 0; turn < 10; turn++) {
        const decision = await pass();
        assert.equal(decision.error, undefined);
        assert.deepEqual(replay(engine, decision), { outcome: 'equal' });
        const { reason, message, steps = [] } = decision.plan ?? {};
        if (steps.length === 0) return `${upgraded().length} ${reason}: ${message}`;
      }
      return assert.fail('it does not come to rest');
    },
  };
}

/** The same, after the first cluster has become healthy. */
async function afterFirst() {
  const upgrade = upgradeOf();
  assert.match(await upgrade.after(), /^1 Waiting: waiting for team\/c0: it runs 1/);
  upgrade.says('c0', 'Available');
  assert.match(await upgrade.after(), /^1 Watching/);
  return upgrade;
}

test('waves grow, none is empty, and the last takes the rest', () => {
  assert.deepEqual(waveEnds([1, '10%', '50%'], 30), [1, 3, 15, 30]);
  assert.deepEqual(waveEnds([1, '10%', '50%'], 2), [1, 2]);
  assert.deepEqual(waveEnds([5, 2, 99], 7), [5, 7]);
  assert.deepEqual(waveEnds([1], 0), []);
});

test('of an image, only the tag is the version', () => {
  for (const image of ['host:5000/web', 'host:5000/web:1']) {
    const cluster: KubeObject = { apiVersion, kind: 'App', metadata: { name: 'a' }, spec: { image } };
    assert.deepEqual(editTo(cluster, '2'), { image: 'host:5000/web:2' });
  }
});

test('a wave starts once the earlier ones have been healthy for long enough, unless paused', async () => {
  const { after, says, edit, upgraded } = await afterFirst();
  assert.match(await after(9), /^1 Watching/);
  await edit({ paused: true });
  assert.match(await after(2), /^1 Paused/);
  await edit({ paused: false });
  for (const count of [3, 10]) {
    assert.match(await after(10), RegExp(`^${count} Waiting`));
    assert.match(await after(60), RegExp(`^${count} Waiting`));
    for (const name of upgraded()) says(name, 'Available');
    assert.match(await after(), RegExp(`^${count} Watching`));
  }
  assert.match(await after(10), /^10 Complete/);
});

type Upgrade = ReturnType<typeof upgradeOf>;

const failures: [what: string, happens: (upgrade: Upgrade) => unknown, told: RegExp][] = [
  ['ceases to serve', ({ says }) => says('c0'), /it is unavailable/],
  ['loses a member', ({ says }) => says('c0', 'Available', 'Recovering'), /Recovering/],
  ['is back before anybody has looked', ({ says }) => says('c0', 'Available'), /was briefly unhealthy/],
  [
    'is set back',
    ({ named }) => Object.assign(named('c0'), { spec: { version: '1' } }),
    /version was changed to 1/,
  ],
  ['is deleted', ({ kube, named }) => kube.remove(type, named('c0')), /it was deleted/],
];
for (const [what, happens, reported] of failures) {
  test(`it stops permanently when the first cluster ${what}`, async () => {
    const upgrade = await afterFirst();
    await upgrade.after(1);
    happens(upgrade);
    assert.match(await upgrade.after(), reported);
    upgrade.add('c0', {}, '2');
    assert.match(await upgrade.after(60), /^1 Stopped/);
  });
}

test('a cluster that is degraded for a minute stops it, and blocks other Upgrades', async () => {
  const { after, says, apply } = upgradeOf();
  await after();
  says('c0', 'Upgrading', 'Degraded');
  assert.match(await after(0.5), /^1 Waiting/);
  assert.match(await after(0.5), /^1 Stopped: team\/c0: Degraded/);
  apply();
  assert.match(await after(60), /^1 Waiting: waiting for team\/c0/);
});

test('a stale status starts no wave', async () => {
  const { after, down } = await afterFirst();
  down.add('c0');
  assert.match(await after(60), /^1 Watching/);
  down.clear();
  assert.match(await after(10), /^3 Waiting/);
});

test('an unhealthy cluster is waited for, and one on a newer version is not downgraded', async () => {
  const { after, says, named } = await afterFirst();
  says('c1', 'Available', 'Recovering');
  assert.match(await after(10), /^2 Waiting: waiting for team\/c1: Recovering/);
  named('c1')['spec'] = { version: '3' };
  assert.match(await after(), /^2 Stopped: team\/c1: its version was changed to 3/);
});

test('an Upgrade that would be blocked does not start, and a started one cannot be retargeted', async () => {
  const refused = upgradeOf({ to: '9' });
  assert.match(await refused.after(), /^0 Foreseen: team\/c0: too far; .* and 7 more/);
  assert.deepEqual(refused.kube.writes, []);
  assert.match(await upgradeOf({ kind: 'Other' }).after(), /^0 KindUnknown/);
  const { after, edit } = await afterFirst();
  await edit({ waves: [10] });
  assert.match(await after(60), /^1 SpecChanged/);
});

test('an Upgrade that would be blocked halfway does not start', async () => {
  const { after, kube } = upgradeOf({ to: '8' });
  assert.match(await after(), /^0 Foreseen: team\/c0: stuck halfway/);
  assert.deepEqual(kube.writes, []);
});

test('it covers selected, outdated clusters, and in other namespaces only those that opt in', async () => {
  const labels = { tier: 'test' };
  const { after, add, upgraded } = upgradeOf({ selector: labels, waves: [] });
  add('own', { labels });
  add('ahead', { labels }, '3');
  add('foreign', { labels, namespace: 'other' });
  add('consenting', { labels: { ...labels, [upgradesByLabel]: 'team' }, namespace: 'other' });
  await after();
  assert.deepEqual(upgraded().sort(), ['consenting', 'own']);
});

test('a reconcile planned before a pause sets no version after it', async () => {
  const { kube, pass, edit, upgraded } = upgradeOf();
  await pass();
  const list: typeof kube.list = async (...asked) => {
    await edit({ paused: true });
    return kube.list(...asked);
  };
  const { steps } = await pass({ ...kube, list });
  assert.deepEqual([steps.map(({ outcome }) => outcome), upgraded()], [['moved'], []]);
});

test('only the tags of one image are set, and a digest is left alone', async () => {
  const labels = { tier: 'test' };
  const { after, add, named } = upgradeOf({ selector: labels, waves: [] });
  const images = { web: 'web:1', pinned: 'web:1@sha256:ab', mail: 'mail:1' };
  for (const [name, image] of Object.entries(images)) {
    add(name, { labels });
    Object.assign(named(name), { spec: { image } });
    Object.assign(named(name)['status'] as object, { currentVersion: image });
  }
  assert.match(await after(), /^0 Overreaching: .* 2 images, e.g. mail and web/);
  add('mail');
  await after();
  assert.deepEqual(
    [named('web')['spec'], named('pinned')['spec']],
    [{ image: 'web:2' }, { image: images.pinned }],
  );
});

test('a build suffix is kept, and does not make a cluster outdated', async () => {
  const labels = { tier: 'test' };
  const { after, add, named, says } = upgradeOf({
    to: '2.1',
    allowMajor: false,
    selector: labels,
    waves: [],
  });
  const versions = { old: '2.0-alpine', there: '2.1-alpine', early: '2.1-rc1' };
  for (const [name, version] of Object.entries(versions)) add(name, { labels }, version);
  await after();
  const names = Object.keys(versions);
  assert.deepEqual(
    names.map((name) => versionOf(named(name))),
    ['2.1-alpine', '2.1-alpine', '2.1'],
  );
  for (const name of names) says(name, 'Available');
  await after();
  assert.match(await after(10), /Complete: all 2 /);
});

test('another major version must be asked for', async () => {
  const { after, edit } = upgradeOf({ allowMajor: false });
  assert.match(await after(), /^0 Overreaching: team\/c0 would go from 1 to 2/);
  await edit({ allowMajor: true });
  assert.match(await after(), /^1 Waiting/);
});

test('a cluster that is deleted before its wave is skipped', async () => {
  const { after, kube, named, says, upgraded } = await afterFirst();
  for (const name of ['c1', 'c9']) kube.remove(type, named(name));
  for (const count of [2, 8]) {
    assert.match(await after(10), RegExp(`^${count} Waiting`));
    for (const name of upgraded()) says(name, 'Available');
    await after();
  }
  assert.match(await after(10), /^8 Complete/);
});

test("a drill's cluster is not upgraded", async () => {
  const { after, add, upgraded } = upgradeOf({ waves: [] });
  add('drill', { ownerReferences: [{ apiVersion, kind: 'Restore', name: 'drill', uid: 'a' }] });
  await after();
  assert.deepEqual([upgraded().length, upgraded().includes('drill')], [10, false]);
});

test('the upgrade rules also apply to a cluster whose preset is not applied yet', async () => {
  const labels = { tier: 'test' };
  const { after, add, kube, named } = upgradeOf({ to: '9', selector: labels });
  const metadata = { namespace: 'team', name: 'small' };
  kube.put(presetType, { apiVersion, kind: 'Preset', metadata, spec: { kind: 'Toy' } });
  add('shop', { labels });
  named('shop')['spec'] = { version: '1', preset: 'small' };
  assert.match(await after(), /^0 Foreseen: team\/shop: too far/);
});
