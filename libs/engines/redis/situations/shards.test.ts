import assert from 'node:assert/strict';
import { test } from 'node:test';
import { resourceTypes } from '../../../kube/object.ts';
import type { Connect } from '../client/client.ts';
import { redisError } from '../errors.ts';
import type { NodeFact } from '../facts.ts';
import { scenarioOf } from '../testing/scenario.ts';

test('an OOM error on a migration target is reported, and a higher memory setting still reaches it', async () => {
  const roomy = new Set<string>();
  const speaking =
    (connect: Connect): Connect =>
    (ip, options) => {
      const node = connect(ip, options);
      return {
        ...node,
        async configure(settings) {
          await node.configure(settings);
          if (settings.get('maxmemory') === '8gb') roomy.add(ip);
        },
        async moveKeys(slot, to, count, receiver) {
          const refusal = 'MIGRATE: ERR Target instance replied with error: OOM command not allowed';
          if ((await node.countKeys(slot)) > 0 && !roomy.has(to)) throw redisError('REDIS_REFUSED', refusal);
          return node.moveKeys(slot, to, count, receiver);
        },
      };
    };
  const scenario = await scenarioOf({ shards: 4, replicas: 0, config: { maxmemory: '1gb' } }, { speaking });
  await scenario.edit({ shards: 3 });
  await scenario.live(10);
  assert.match((await scenario.pass()).errors.join(), /OOM command not allowed/);
  await scenario.edit({ config: { maxmemory: '8gb' } });
  await scenario.settle();
  assert.deepEqual(scenario.simulator.violations(), []);
});

for (const shards of [1, 3])
  test(`${shards} shard(s): scale-in removes the unreachable replica first`, async () => {
    const scenario = await scenarioOf({ shards, replicas: 2 });
    const report = await Promise.all(
      scenario.node.running().map(async (process) => ({
        process,
        fact: await scenario.simulator
          .connect(process.ip, { timeoutMs: 0, signal: new AbortController().signal })
          .look(),
      })),
    );
    const silent = report.find(({ fact }) => fact.of !== null)?.process;
    assert.ok(silent);
    silent.frozenTicks = Number.POSITIVE_INFINITY;
    await scenario.live(10);
    await scenario.edit({ replicas: 1 });
    await scenario.settle();
    assert.equal(scenario.podNamed(silent.name), undefined);
  });

test('a lost node is replaced while a change to one shard is rejected', async () => {
  const scenario = await scenarioOf({ shards: 3, replicas: 1 });
  await scenario.edit({ shards: 1 });
  const lost = scenario.pods().at(-1)?.metadata.name ?? '';
  for (const object of [...scenario.pods(), ...scenario.node.kube.kept(resourceTypes.claim)])
    if (object.metadata.name === lost) object.metadata.deletionTimestamp = new Date(0).toISOString();
  const { blocked } = await scenario.live(60);
  assert.match(blocked?.action ?? '', /set spec.shards back to its previous value/);
  assert.equal(scenario.podNamed(lost), undefined);
  assert.equal(scenario.pods().length, 6);
  await scenario.edit({ shards: 3 });
  await scenario.settle();
  assert.deepEqual(scenario.simulator.violations(), []);
});

test('keys never migrate to an older version: all nodes are updated first', async () => {
  const scenario = await scenarioOf({ shards: 4, replicas: 1 });
  const isUpdated = ({ of, version }: NodeFact) => of === null && version === '8.0.2';
  await scenario.edit({ version: '8.0.2' });
  // The updated primary then has the highest number, so its shard is the one removed.
  for (let count = 0; count < 200 && !(await scenario.facts()).some(isUpdated); count++)
    await scenario.live(2);
  await scenario.edit({ shards: 3 });
  await scenario.settle();
  assert.equal(scenario.pods().length, 6);
  assert.deepEqual(scenario.simulator.violations(), []);
});

test('a new shard has its replica before it gets slots', async () => {
  const scenario = await scenarioOf({ shards: 3, replicas: 1 });
  await scenario.edit({ shards: 4 });
  for (let count = 0; count < 200; count++) {
    scenario.node.tick();
    const { plan } = await scenario.pass();
    const facts = await scenario.facts();
    const bare = facts.filter(
      ({ id, of, slots }) => of === null && slots.length > 0 && !facts.some((each) => each.of === id),
    );
    assert.deepEqual(bare, []);
    if (plan.reason === 'Healthy') break;
  }
  await scenario.settle();
});

test('no slots migrate to a shard whose replicas are all down', async () => {
  const scenario = await scenarioOf({ shards: 4, replicas: 1 });
  const facts = await scenario.facts();
  const replicas = scenario.node.running().filter((_, index) => facts[index]?.of !== null);
  for (const process of replicas) process.frozenTicks = Number.POSITIVE_INFINITY;
  await scenario.edit({ shards: 3 });
  for (let count = 0; count < 10; count++) {
    const { steps } = await scenario.live(2);
    assert.ok(!steps.some(({ step }) => step === 'moveSlots'));
  }
  for (const process of replicas) process.frozenTicks = 0;
  await scenario.settle();
  assert.equal(scenario.pods().length, 6);
});

test('a new shard gets its slots although its replica has a stale address of the primary', async () => {
  let misled: string | undefined;
  let isCorrected = false;
  const speaking =
    (connect: Connect): Connect =>
    (ip, options) => {
      const node = connect(ip, options);
      return {
        ...node,
        async replicate(id) {
          await node.replicate(id);
          if (ip === misled) isCorrected = true;
          if (old && !old.includes(ip)) misled ??= ip;
        },
        async look() {
          const fact = await node.look();
          return ip === misled && !isCorrected ? { ...fact, isLinked: false, follows: '192.0.2.1' } : fact;
        },
      };
    };
  let old: string[] | undefined;
  const scenario = await scenarioOf({ shards: 3, replicas: 1 }, { speaking });
  old = scenario.node.running().map(({ ip }) => ip);
  await scenario.edit({ shards: 4 });
  await scenario.settle();
  assert.ok(isCorrected);
  assert.equal((await scenario.facts()).filter(({ slots }) => slots.length > 0).length, 4);
});
