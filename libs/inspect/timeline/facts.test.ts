import assert from 'node:assert/strict';
import { test } from 'node:test';
import { differences } from './differences.ts';
import { factsIn } from './facts.ts';

const factsOf = (reason: string, message: string) =>
  factsIn(
    {
      type: 'pass',
      time: '2026-01-01T00:00:00.000Z',
      decision: 'd1',
      worker: 'w1',
      engine: { name: 'mysql', version: 1 },
      wokenBy: [],
      saw: differences(
        { members: { 'shop-1': { ok: true, value: {} } } },
        { members: { 'shop-1': { ok: false, error: 'Access denied' } } },
      ),
      reason,
      message,
      still: false,
      same: false,
      steps: [],
      durationMs: 1,
    },
    (_style, text) => text,
  );

test('a member that refuses the login is news, unless its cluster is deleted', () => {
  assert.deepEqual(factsOf('MembersNotReady', 'waiting for shop-1'), [
    'shop-1 does not respond: Access denied',
    'MembersNotReady: waiting for shop-1',
  ]);
  assert.deepEqual(factsOf('Deleted', 'the resource is deleted'), ['Deleted: the resource is deleted']);
});
