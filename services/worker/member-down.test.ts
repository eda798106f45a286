import assert from 'node:assert/strict';
import { test } from 'node:test';
import { reconciled } from '../../libs/engines/testing/reconciled.ts';
import { allSimulated } from '../../libs/engines/testing/simulated.ts';
import { createPolls } from './health-polls.ts';

for (const name of allSimulated)
  test(`${name}: while a member is down, the others are still asked every 10 s`, async () => {
    // An App's members are asked only if it has a role.
    const { engine, node, pass } = await reconciled(name, name === 'app' ? { role: ['role'] } : {});
    const polls = createPolls({ periodMs: 3_600_000, count: () => undefined, now: node.nowMs });
    Object.assign(node.running().at(-1) ?? assert.fail(), { frozenTicks: 1000 });
    for (let count = 0; count < 30; count++) {
      const { requeueAfterMs, look } = polls.after(engine, await pass());
      const afterMs = look?.everyMs ?? requeueAfterMs;
      assert.ok(afterMs !== undefined && afterMs <= 10_000, `asked again after ${afterMs} ms`);
    }
  });
