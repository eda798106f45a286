import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import type { Decision } from './decision.ts';
import { baselineOf, changedSince } from './poll.ts';
import { calm, engine, reconcile, says } from './testing/polled.ts';

describe('the baseline for health polls', () => {
  test("in steady state: each member's address, and a digest of its status", () => {
    const sight = baselineOf(engine, reconcile({ members: calm }));
    assert.deepEqual(Object.keys(sight?.members ?? {}), ['a', 'b']);
    assert.equal(sight?.members['a']?.address, 'at a');
    assert.ok(!JSON.stringify(sight).includes('leads'));
  });

  const restless: Record<string, Decision> = {
    'an event woke the pass': reconcile({ members: calm }, { wokenBy: ['u/1/modified'] }),
    'something is planned': reconcile(
      { members: calm },
      { plan: { reason: 'R', message: 'm', steps: [{ step: 's', why: 'w', args: {} }] } },
    ),
    'the pass has failed': reconcile(
      { members: calm },
      { error: { code: 'PASS_FAILED', message: 'm', retryable: true } },
    ),
    'the plan will be another one later': reconcile({ members: calm, dueAtMs: 60_000 }),
    'the engine sees what no event and no member tells': reconcile({ members: calm, hidden: true }),
  };
  for (const [why, decision] of Object.entries(restless)) {
    test(`none if ${why}`, () => assert.equal(baselineOf(engine, decision), undefined));
  }

  test('none if the engine has no health poll', () => {
    const { look: _look, ...blind } = engine;
    assert.equal(baselineOf(blind, reconcile({ members: calm })), undefined);
  });
});

test('a poll names the members whose status changed, or that do not respond', async () => {
  const sight = baselineOf(engine, reconcile({ members: { ...calm, c: 'follows' } }));
  assert.ok(sight);
  const { signal } = new AbortController();
  for (const [name, said] of Object.entries({ ...calm, c: 'follows' })) says.set(`at ${name}`, said);
  assert.deepEqual(await changedSince(engine, sight, signal), []);
  says.set('at b', 'leads');
  says.delete('at c');
  assert.deepEqual(await changedSince(engine, sight, signal), ['b', 'c']);
});
