import assert from 'node:assert/strict';
import { test } from 'node:test';
import { labels, resourceTypes } from '../../../../kube/object.ts';
import { scenarioOf } from '../../testing/scenario.ts';

test("fails over and reattaches the other replica while the lost primary's pod cannot be created", async () => {
  let isFull = false;
  const scenario = await scenarioOf(
    { shards: 1, replicas: 2 },
    { refuses: ({ step }) => (isFull && step === 'createPod' ? 'exceeded quota' : undefined) },
  );
  isFull = true;
  const primary = scenario.podNamed('example-1');
  assert.ok(primary);
  primary.metadata.deletionTimestamp = new Date(0).toISOString();
  await scenario.live(40);
  assert.equal(scenario.podNamed('example-1'), undefined);
  assert.ok(scenario.isWhole(1));
  isFull = false;
  await scenario.settle();
});

test("the user can choose a primary if the old primary's node never returns from a power failure", async () => {
  const scenario = await scenarioOf({ shards: 1, replicas: 2 });
  for (const process of scenario.node.running()) {
    if (process.name === 'example-1') process.frozenTicks = Number.POSITIVE_INFINITY;
    else scenario.node.kill(process.name);
  }
  const { blocked } = await scenario.live(20);
  assert.match(blocked?.action ?? '', /kubectl -n default label pod example-2 quorate.io\/role=primary/);
  const chosen = scenario.podNamed('example-2');
  assert.ok(chosen);
  chosen.metadata.labels = { ...chosen.metadata.labels, [labels.role]: 'primary' };
  await scenario.live(20);
  assert.ok(scenario.isWhole(1));
});

for (const replicas of [1, 2])
  test(`with ${replicas} replica(s): the primary accepts writes after its replicas restart, even while Quorate is down`, async () => {
    const scenario = await scenarioOf({ shards: 1, replicas });
    const others = scenario.node.running().filter(({ name }) => name !== 'example-1');
    for (const { name } of others) scenario.node.kill(name);
    for (let count = 0; count < 10; count++) scenario.node.tick();
    assert.ok(scenario.isWhole(0));
    await scenario.settle();
    assert.deepEqual(scenario.simulator.violations(), []);
  });

test('fails over while a change of spec.shards is rejected', async () => {
  const scenario = await scenarioOf({ shards: 1, replicas: 1 });
  await scenario.edit({ shards: 3, config: { 'min-replicas-to-write': 2 } });
  scenario.node.kill('example-1');
  const { blocked } = await scenario.live(40);
  assert.match(blocked?.action ?? '', /set spec.shards back to 1/);
  assert.ok(scenario.isWhole(1));
  assert.equal(scenario.pods().length, 2);
  assert.ok(!JSON.stringify(scenario.pods()).includes('min-replicas-to-write 2'));
  await scenario.edit({ shards: 1, config: {} });
  await scenario.settle();
  assert.deepEqual(scenario.simulator.violations(), []);
});

test("no split brain if the primary's pod is force-deleted and its process keeps running", async () => {
  let isFull = false;
  const scenario = await scenarioOf(
    { shards: 1, replicas: 1 },
    { refuses: ({ step }) => (isFull && step === 'createPod' ? 'exceeded quota' : undefined) },
  );
  isFull = true;
  const primary = scenario.podNamed('example-1');
  assert.ok(primary);
  scenario.node.kube.remove(resourceTypes.pod, primary);
  await scenario.live(20);
  assert.deepEqual(scenario.simulator.violations(), []);
  assert.equal(scenario.podNamed('example-2')?.metadata.labels?.[labels.role], 'primary');
});
