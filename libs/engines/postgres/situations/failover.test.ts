import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type KubeObject, labels } from '../../../kube/object.ts';
import { dataOf } from '../simulator/server.ts';
import { noSlotSync } from '../slots.ts';
import { scenarioOf } from '../testing/scenario.ts';

const isPrimary = ({ metadata }: KubeObject) => metadata.labels?.[labels.role] === 'primary';

test('failover does not wait for a terminating primary to finish its shutdown', async () => {
  const scenario = await scenarioOf({ members: 3 });
  const pod = scenario.pods().find(isPrimary);
  const process = scenario.node.running().find(({ name }) => name === pod?.metadata.name);
  assert.ok(pod && process);
  // The primary rejects connections, but its replicas still stream.
  process.hiddenTicks = Number.POSITIVE_INFINITY;
  assert.match((await scenario.pass()).message, /is unreachable, but .* still streams from it/);
  pod.metadata.deletionTimestamp = new Date(0).toISOString();
  for (let count = 0; count < 10; count++) await scenario.pass();
  const [candidate, ...others] = scenario.pods().filter(isPrimary);
  assert.deepEqual(others, []);
  assert.notEqual(candidate?.metadata.name, pod.metadata.name);
  assert.deepEqual(scenario.simulator.violations(), []);
  assert.ok(scenario.node.running().includes(process), 'the old primary is still running');
});

for (const [title, behind, isCutOff, expected] of [
  ['is promoted among equals', 0, false, 'example-3'],
  ['first fetches the writes that it lacks', 3, false, 'example-3'],
  ['is passed over if it cannot fetch them', 3, true, 'example-2'],
] as const)
  test(`the replica with the failover slots ${title}`, async () => {
    const { node, pods, pass, simulator } = await scenarioOf({ members: 3 });
    const [primary, other, holder] = node.running().toSorted((a, b) => a.name.localeCompare(b.name));
    assert.ok(primary && other && holder);
    primary.frozenTicks = Number.POSITIVE_INFINITY;
    node.tick();
    const { writes } = dataOf(primary.disk) ?? assert.fail();
    Object.assign(dataOf(other.disk) ?? {}, { writes: [...writes] });
    Object.assign(dataOf(holder.disk) ?? {}, {
      writes: writes.slice(0, writes.length - behind),
      slotSync: { ...noSlotSync, synced: ['cdc'] },
    });
    holder.isCutOff = isCutOff;
    for (let count = 0; count < 3; count++) await pass();
    assert.equal(pods().find(isPrimary)?.metadata.name, expected);
    assert.ok(simulator.isPromoted(expected));
    assert.deepEqual(dataOf((isCutOff ? other : holder).disk)?.writes, writes);
  });

test('a scale-in keeps the replica with the failover slots', async () => {
  const { node, pass, edit } = await scenarioOf({ members: 3 });
  const holder = node.running().find(({ name }) => name === 'example-3') ?? assert.fail();
  Object.assign(dataOf(holder.disk) ?? {}, { slotSync: { ...noSlotSync, synced: ['cdc'] } });
  edit({ members: 2 });
  assert.match((await pass()).message, /^example-2: removing it/);
});

test('a requested switchover is refused until its target has synced the failover slots', async () => {
  const { node, pass, edit, pods, untilHealthy } = await scenarioOf({ members: 3 });
  const have = (name: string, slots: object) => {
    const data = dataOf(node.running().find((each) => each.name === name)?.disk ?? {}) ?? assert.fail();
    data.slotSync = { ...noSlotSync, ...data.slotSync, ...slots };
  };
  const request = () => edit({ members: 3 }, { 'quorate.io/switchover-to': 'example-3' });
  have('example-1', { own: ['cdc'] });
  have('example-2', { synced: ['cdc'] });
  await pass();
  request();
  assert.match((await pass()).message, /refused: example-3 has not synced the logical replication slots cdc/);
  have('example-3', { synced: ['cdc'] });
  request();
  assert.equal((await pass()).reason, 'SwitchoverRequested');
  await untilHealthy();
  assert.equal(pods().find(isPrimary)?.metadata.name, 'example-3');
});

test('a switchover that is cut short after any step ends with the requested primary, and loses no write', async () => {
  for (let count = 1, length = 1; count <= length; count++) {
    const { edit, pass, pods, simulator, untilHealthy } = await scenarioOf({ members: 3 });
    edit({ members: 3 }, { 'quorate.io/switchover-to': 'example-3' });
    for (const reason of ['SwitchoverRequested', 'Switchover']) assert.equal((await pass()).reason, reason);
    const { steps } = await pass(count);
    assert.ok(steps.some(({ step }) => step === 'lead'));
    length = steps.length;
    await untilHealthy();
    assert.deepEqual(
      pods()
        .filter(isPrimary)
        .map(({ metadata }) => metadata.name),
      ['example-3'],
    );
    assert.deepEqual(simulator.violations(), []);
  }
});
