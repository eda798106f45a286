import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import type { Decision } from './decision.ts';
import { baselineOf, changedSince } from './poll.ts';
import { engine, reconcile, says, steady } from './testing/polled.ts';

describe('the baseline for health polls', () => {
  test("in steady state: each member's address, and a digest of its status", () => {
    const baseline = baselineOf(engine, reconcile({ members: steady }));
    assert.deepEqual(Object.keys(baseline?.members ?? {}), ['a', 'b']);
    assert.equal(baseline?.members['a']?.address, 'at a');
    assert.ok(!JSON.stringify(baseline).includes('leads'));
  });

  const restless: Record<string, Decision> = {
    'an event woke the pass': reconcile({ members: steady }, { wokenBy: ['u/1/modified'] }),
    'something is planned': reconcile(
      { members: steady },
      { plan: { reason: 'R', message: 'm', steps: [{ step: 's', why: 'w', args: {} }] } },
    ),
    'the pass has failed': reconcile(
      { members: steady },
      { error: { code: 'PASS_FAILED', message: 'm', retryable: true } },
    ),
    'the plan will be another one later': reconcile({ members: steady, dueAtMs: 60_000 }),
    'the engine sees what no event and no member tells': reconcile({ members: steady, hidden: true }),
  };
  for (const [why, decision] of Object.entries(restless)) {
    test(`none if ${why}`, () => assert.equal(baselineOf(engine, decision), undefined));
  }

  test('none if the engine has no health poll', () => {
    const { look: _look, ...blind } = engine;
    assert.equal(baselineOf(blind, reconcile({ members: steady })), undefined);
  });
});

test('a poll names the members whose status changed, or that do not respond', async () => {
  const baseline = baselineOf(engine, reconcile({ members: { ...steady, c: 'follows' } }));
  assert.ok(baseline);
  const { signal } = new AbortController();
  for (const [name, report] of Object.entries({ ...steady, c: 'follows' })) says.set(`at ${name}`, report);
  assert.deepEqual(await changedSince(engine, baseline, signal), []);
  says.set('at b', 'leads');
  says.delete('at c');
  assert.deepEqual(await changedSince(engine, baseline, signal), [
    { name: 'b', isSilent: false },
    { name: 'c', isSilent: false },
  ]);
});
