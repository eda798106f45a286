import assert from 'node:assert/strict';
import { test } from 'node:test';
import { cluster, rules } from '../testing/rules.ts';
import type { World } from '../world.ts';
import { replacing } from './restore-in-place.ts';

test('if only the archiver pod is left, the message says how to force its deletion', () => {
  const pod = { name: 'orders-log', uid: 'p', ownerUid: cluster.uid, deleting: true };
  const world = {
    rules,
    cluster,
    template: rules.template({ version: '1', pod: {} }),
    notes: null,
    services: [],
    resource: { replacement: { folder: 'in/it' } },
    pods: [],
    claims: [],
    budgets: [],
    facts: { log: { ok: true, value: { pod } } },
  } as unknown as World;
  assert.match(replacing.decide(world)?.message ?? '', /kubectl -n default delete pod orders-log --force/);
});
