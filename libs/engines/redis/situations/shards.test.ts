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
        async moveKeys(slot, to, count) {
          const refusal = 'MIGRATE: ERR Target instance replied with error: OOM command not allowed';
          if ((await node.countKeys(slot)) > 0 && !roomy.has(to)) throw redisError('REDIS_REFUSED', refusal);
          return node.moveKeys(slot, to, count);
        },
      };
    };
  const story = await scenarioOf({ shards: 4, replicas: 0, config: { maxmemory: '1gb' } }, { speaking });
  await story.edit({ shards: 3 });
  await story.live(10);
  assert.match((await story.pass()).errors.join(), /OOM command not allowed/);
  await story.edit({ config: { maxmemory: '8gb' } });
  await story.settle();
  assert.deepEqual(story.simulator.violations(), []);
});

for (const shards of [1, 3])
  test(`${shards} shard(s): scale-in removes the unreachable replica first`, async () => {
    const story = await scenarioOf({ shards, replicas: 2 });
    const said = await Promise.all(
      story.node.running().map(async (process) => ({
        process,
        fact: await story.simulator
          .connect(process.ip, { timeoutMs: 0, signal: new AbortController().signal })
          .look(),
      })),
    );
    const silent = said.find(({ fact }) => fact.of !== null)?.process;
    assert.ok(silent);
    silent.frozenTicks = Number.POSITIVE_INFINITY;
    await story.live(10);
    await story.edit({ replicas: 1 });
    await story.settle();
    assert.equal(story.podNamed(silent.name), undefined);
  });

test('a lost node is replaced while a change to one shard is rejected', async () => {
  const story = await scenarioOf({ shards: 3, replicas: 1 });
  await story.edit({ shards: 1 });
  const lost = story.pods().at(-1)?.metadata.name ?? '';
  for (const object of [...story.pods(), ...story.node.kube.kept(resourceTypes.claim)])
    if (object.metadata.name === lost) object.metadata.deletionTimestamp = new Date(0).toISOString();
  const { blocked } = await story.live(60);
  assert.match(blocked?.action ?? '', /set spec.shards back to its previous value/);
  assert.equal(story.podNamed(lost), undefined);
  assert.equal(story.pods().length, 6);
  await story.edit({ shards: 3 });
  await story.settle();
  assert.deepEqual(story.simulator.violations(), []);
});

test('keys never migrate to an older version: all nodes are updated first', async () => {
  const story = await scenarioOf({ shards: 4, replicas: 1 });
  const isUpdated = ({ of, version }: NodeFact) => of === null && version === '8.0.2';
  await story.edit({ version: '8.0.2' });
  // The updated primary then has the highest number, so its shard is the one removed.
  for (let count = 0; count < 200 && !(await story.facts()).some(isUpdated); count++) await story.live(2);
  await story.edit({ shards: 3 });
  await story.settle();
  assert.equal(story.pods().length, 6);
  assert.deepEqual(story.simulator.violations(), []);
});

test('a new shard has its replica before it gets slots', async () => {
  const story = await scenarioOf({ shards: 3, replicas: 1 });
  await story.edit({ shards: 4 });
  for (let count = 0; count < 200; count++) {
    story.node.tick();
    const { plan } = await story.pass();
    const facts = await story.facts();
    const bare = facts.filter(
      ({ id, of, slots }) => of === null && slots.length > 0 && !facts.some((each) => each.of === id),
    );
    assert.deepEqual(bare, []);
    if (plan.reason === 'Healthy') break;
  }
  await story.settle();
});
