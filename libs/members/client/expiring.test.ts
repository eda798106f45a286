import assert from 'node:assert/strict';
import { test } from 'node:test';
import { RecentlyUsed } from './expiring.ts';

test('a day of new pod IPs leaves only the recent ones, and one that is still polled', (context) => {
  let nowMs = 0;
  context.mock.method(performance, 'now', () => nowMs);
  const known = new RecentlyUsed<number>().set('polled', 1);
  for (; nowMs < 86_400_000; nowMs += 60_000) {
    known.set(`pod-${nowMs}`, nowMs);
    assert.equal(known.get('polled'), 1);
  }
  assert.equal(known.size, 11);
});
