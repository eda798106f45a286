import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ActContext } from '../../../sdk/plan.ts';
import type { RedisNode } from '../client/client.ts';
import { scenarioOf } from '../testing/scenario.ts';
import { redisSteps } from './index.ts';

/** A rolling update, with servers that have this fault while `faulty.is`. It counts each CLUSTER FAILOVER. */
async function rollingWith(fault: (node: RedisNode) => Partial<RedisNode>) {
  const faulty = { is: true, attempts: 0 };
  const scenario = await scenarioOf(
    { shards: 3, replicas: 1 },
    {
      speaking: (connect) => (ip, options) => {
        const own = connect(ip, options);
        const node = { ...own, ...(faulty.is && fault(own)) };
        return { ...node, takeOver: () => node.takeOver().finally(() => faulty.attempts++) };
      },
    },
  );
  await scenario.edit({ pod: { labels: { team: 'shop' } } });
  for (let count = 0; !/^switchover/.test((await scenario.live(2)).message); count++) assert.ok(count < 200);
  return { scenario, faulty };
}

test('no switchover starts while a primary takes the replica for a primary, and would deny its vote', async () => {
  const { scenario, faulty } = await rollingWith((node) => ({
    peers: async () => (await node.peers()).map((peer) => ({ ...peer, of: null })),
  }));
  await scenario.live(10);
  assert.equal(faulty.attempts, 0);
  faulty.is = false;
  await scenario.settle();
  assert.ok(faulty.attempts >= 3);
});

test('a switchover whose election fails is not repeated at once, since each attempt pauses writes', async () => {
  const { scenario, faulty } = await rollingWith(() => ({
    takeOver: async () => undefined,
    epochs: async () => ({ own: 1, current: 3 }),
  }));
  await scenario.live(10);
  assert.equal(faulty.attempts, 1);
  await scenario.live(15);
  assert.equal(faulty.attempts, 1);
  await scenario.live(20);
  assert.equal(faulty.attempts, 2);
  faulty.is = false;
  await scenario.settle();
});

test('a replica that has just won an election is not asked for another, which Redis would not hold', async () => {
  let [nowMs, attempts] = [0, 0];
  const replica = {
    look: async () => ({ id: 'a', of: 'b', isLinked: true }),
    peers: async () => [],
    epochs: async () => ({ own: attempts, current: attempts }),
    takeOver: async () => void attempts++,
    close: () => undefined,
  } as unknown as RedisNode;
  const { handOver } = redisSteps(
    () => replica,
    () => nowMs,
    () => undefined,
  );
  const seen = [];
  for (nowMs of [0, 12_000, 20_000, 22_000]) {
    await handOver({ ip: '127.0.0.1', id: 'a' }, {} as ActContext);
    seen.push(attempts);
  }
  assert.deepEqual(seen, [1, 1, 1, 2]);
});
