import assert from 'node:assert/strict';
import { test } from 'node:test';
import { redisError } from '../errors.ts';
import { scenarioOf } from '../testing/scenario.ts';

test('a new shard gets no slot while it lacks a Search index or a function', async () => {
  let [isIndexed, isFull] = [true, true];
  const scenario = await scenarioOf(
    { shards: 3, replicas: 0 },
    {
      speaking: (connect) => (ip, options) => ({
        ...connect(ip, options),
        async look() {
          const fact = await connect(ip, options).look();
          return isIndexed && fact.slots.length > 0 ? { ...fact, indexes: ['products'] } : fact;
        },
        loadLibrary: (code) =>
          isFull
            ? Promise.reject(redisError('REDIS_REFUSED', `FUNCTION LOAD on ${ip}: OOM`))
            : connect(ip, options).loadLibrary(code),
      }),
    },
  );
  const owners = async (): Promise<number> =>
    (await scenario.facts()).filter(({ slots }) => slots.length > 0).length;
  await scenario.edit({ shards: 4 });
  assert.match((await scenario.live(30)).blocked?.evidence ?? '', /lacks the Search indexes products/);
  isIndexed = false;
  assert.match(String((await scenario.pass()).errors), /OOM/);
  assert.equal(await owners(), 3);
  isFull = false;
  await scenario.settle();
  assert.deepEqual([await owners(), scenario.simulator.violations()], [4, []]);
});
