import assert from 'node:assert/strict';
import { test } from 'node:test';
import { scenarioOf } from '../testing/scenario.ts';

test('no slot is migrated while two primaries have the same config epoch', async () => {
  let isColliding = true;
  const scenario = await scenarioOf(
    { shards: 3, replicas: 0 },
    {
      speaking: (connect) => (ip, options) => ({
        ...connect(ip, options),
        epochs: async () => ({ own: isColliding ? 1 : Number(ip.split('.').at(-1)), current: 255 }),
      }),
    },
  );
  const owners = async () => (await scenario.facts()).filter(({ slots }) => slots.length > 0).length;
  await scenario.edit({ shards: 4 });
  for (let count = 0; (await scenario.live(2)).reason !== 'SlotsMoving'; count++) assert.ok(count < 100);
  await scenario.live(3);
  assert.equal(await owners(), 3);
  isColliding = false;
  await scenario.settle();
  assert.equal(await owners(), 4);
});
