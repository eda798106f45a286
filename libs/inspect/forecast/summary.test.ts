import assert from 'node:assert/strict';
import { test } from 'node:test';
import { allSimulated, type Simulated, simulated } from '../../engines/testing/simulated.ts';
import { resourceTypeOf } from '../../kube/definition.ts';
import { createMemoryKube } from '../../kube/memory-kube.ts';
import { mergePatch } from '../../kube/merge-patch.ts';
import { resourceTypes } from '../../kube/object.ts';
import { forecastDeletion, forecastEdit } from './forecast.ts';
import { summaryOf } from './summary.ts';

/** The summary of an edit of a healthy simulated cluster, by label. */
async function summaryFor(name: Simulated, edit: object, spec: object = {}) {
  const scenario = simulated(name, spec);
  await scenario.settle();
  return summaryOfEdit(scenario, edit);
}

async function forecastOf({ engine, node, nowMs }: ReturnType<typeof simulated>, edit: object) {
  const type = resourceTypeOf(engine.resource);
  const present = node.kube.kept(type)[0] ?? assert.fail('no resource');
  const dryKube = createMemoryKube();
  dryKube.put(type, structuredClone(present));
  const object = { ...present, spec: mergePatch(present['spec'], edit) };
  const key = { engine: engine.name, namespace: 'default', name: present.metadata.name };
  const looking = {
    kube: node.kube,
    dryKube,
    now: nowMs,
    signal: new AbortController().signal,
    maxCpuSeconds: Infinity,
  };
  return forecastEdit(looking, { engine, key, object });
}

async function summaryOfEdit(...given: Parameters<typeof forecastOf>) {
  const summary = summaryOf(await forecastOf(...given));
  return Object.fromEntries(summary.map(({ label, text }) => [label, text]));
}

const podEdit = { pod: { tolerations: [{ key: 'example.com/database', operator: 'Exists' }] } };

test('a rolling update of PostgreSQL: three restarts, one switchover, a short pause', async () => {
  const { Restarts, ...rest } = await summaryFor('postgres', podEdit);
  assert.equal(Restarts, '3: example-1, example-2, example-3');
  assert.deepEqual(rest, {
    Switchovers: '1',
    Writes: 'pause briefly at each switchover',
    Data: 'nothing is moved or deleted',
  });
});

for (const name of allSimulated)
  test(`${name}: a rolling update takes every member in turn, and is no outage`, async () => {
    const summary = await summaryFor(name, podEdit);
    assert.match(summary['Restarts'] ?? '', /^[36]: /);
    assert.doesNotMatch(summary['Writes'] ?? '', /^stop/);
  });

test('the restart of an only member is an outage', async () => {
  assert.match((await summaryFor('postgres', podEdit, { members: 1 }))['Writes'] ?? '', /^stop while/);
});

test('a scale-in names the member that goes, and its data', async () => {
  const summary = await summaryFor('postgres', { members: 2 });
  assert.deepEqual(
    [summary['Restarts'], summary['Members'], summary['Data']],
    ['none', '1 removed (example-3)', 'the PVCs of example-3 are deleted'],
  );
});

test('a plan names the clients that a changed or removed listener cuts off', async () => {
  const plain = { name: 'plain', port: 9092, tls: false, authentication: 'none' };
  const scenario = simulated('kafka', { listeners: [plain] });
  await scenario.settle();
  const added = await summaryOfEdit(scenario, { listeners: [plain, { ...plain, name: 'more', port: 9100 }] });
  assert.deepEqual([added['Restarts']?.[0], added['Clients']], ['3', undefined]);
  for (const listeners of [[], [{ ...plain, port: 9100 }]]) {
    const { Clients = '' } = await summaryOfEdit(scenario, { listeners });
    assert.match(Clients, /^those of example-plain-bootstrap are cut off/);
  }
});

test('a new shard moves data', async () => {
  assert.equal((await summaryFor('redis', { shards: 4 }))['Data'], 'is moved between members');
});

test('an upgrade says so if it cannot be taken back', async () => {
  const finalFor = async (name: Simulated, from: string, version: string) =>
    (await summaryFor(name, { version }, { version: from }))['Cannot be undone'];
  assert.match((await finalFor('mysql', '8.4.2', '8.4.3')) ?? '', /8\.4\.3/);
  assert.equal(await finalFor('etcd', '3.5.16', '3.5.17'), undefined);
});

test('a stop removes no member', async () => {
  assert.deepEqual(await summaryFor('postgres', { stopped: true }), {
    Members: '3 stop, and keep their PVCs',
    Writes: 'stop until the cluster is started again',
  });
});

for (const name of allSimulated)
  test(`${name}: a start adds no member`, async () => {
    const scenario = simulated(name, {});
    await scenario.settle();
    scenario.edit({ stopped: true });
    await scenario.until(
      'it is stopped',
      ({ status }) => status?.['phase'] === 'Stopped' && scenario.pods().length === 0,
    );
    assert.deepEqual(await summaryOfEdit(scenario, { stopped: false }), {
      Members: 'all start with their data',
    });
  });

for (const name of ['postgres', 'mongodb', 'redis with one shard', 'kafka'] as const)
  for (const [before, tls] of [
    [{}, {}],
    [{ tls: {} }, null],
  ] as const)
    test(`${name}: the plan for ${tls ? 'enabling' : 'disabling'} TLS goes on after the clients' grace period`, async () => {
      const scenario = simulated(name, before);
      await scenario.settle();
      const { end, status } = (await forecastOf(scenario, { tls })).forecast;
      const applied = status?.conditions.find(({ type }) => type === 'SpecApplied');
      assert.ok(
        end === 'blocked' || (end === 'rests' && applied?.reason !== 'TlsTurning'),
        `${end}: ${applied?.message}`,
      );
    });

async function summaryOfDeletion({ engine, node, nowMs }: ReturnType<typeof simulated>) {
  const { signal } = new AbortController();
  const looking = {
    kube: node.kube,
    dryKube: createMemoryKube(),
    now: nowMs,
    signal,
    maxCpuSeconds: Infinity,
  };
  const key = { engine: engine.name, namespace: 'default', name: 'example' };
  const summary = summaryOf(await forecastDeletion(looking, engine, key));
  return Object.fromEntries(summary.map(({ label, text }) => [label, text]));
}

for (const name of allSimulated)
  test(`the plan of a deletion of ${name} names the PVCs that the deletion then leaves`, async () => {
    const scenario = simulated(name);
    await scenario.settle();
    const summary = await summaryOfDeletion(scenario);
    await scenario.delete();
    await scenario.until('the deletion has ended', ({ steps }) => steps.length === 0);
    const left = scenario.node.kube.kept(resourceTypes.claim).map(({ metadata }) => metadata.name);
    assert.deepEqual(summary, {
      Members: 'all are deleted',
      Writes: 'stop',
      Data: `stays on the retained PVCs ${left.sort().join(', ')}; apply the cluster again to get it back`,
    });
  });

for (const [name, spec, data] of [
  ['postgres', { storage: { keepAfterDelete: '0' } }, /^is deleted with the PVCs example-1, /],
  ['etcd', { pod: {} }, /^is lost, because the members have no PVCs$/],
] as const)
  test(`the deletion of ${name} with ${JSON.stringify(spec)} cannot be undone`, async () => {
    const scenario = simulated(name, spec);
    await scenario.settle();
    const summary = await summaryOfDeletion(scenario);
    assert.match(summary['Data'] ?? '', data);
    assert.equal(summary['Cannot be undone'], 'only a backup can bring the data back');
  });

test('the plan of a deletion does not promise the data back if only some members have a PVC', async () => {
  const scenario = simulated('etcd', { pod: {} });
  await scenario.settle();
  scenario.edit({ size: 4, pod: { persistentVolumeClaimSpec: {} } });
  await scenario.settle();
  const { Data } = await summaryOfDeletion(scenario);
  assert.equal(
    Data,
    'stays on the retained PVCs example-4; that of example-1, example-2, example-3 is lost, because it is on no PVC',
  );
});
