import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Engine, Plan, Step } from './contract.ts';
import { forecast } from './forecast.ts';

interface Facts {
  serving: number;
  at: number;
}

/** Facts that a step changes and time changes back, and what is planned for them. */
function engine(
  plan: (facts: Facts, nowMs: number) => Partial<Plan>,
): Pick<Engine<null, Facts>, 'plan' | 'margin' | 'simulate'> {
  return {
    plan: (_spec, facts, nowMs) => ({
      reason: 'Waiting',
      message: 'm',
      steps: [],
      status: undefined,
      ...plan(facts, nowMs),
    }),
    margin: ({ serving }) => ({ serving, of: 3, needed: 2, away: [] }),
    simulate({ facts, nowMs }) {
      const world = { ...facts, nowMs };
      return {
        facts: () => ({ serving: world.serving, at: world.at }),
        nowMs: () => world.nowMs,
        act({ step }) {
          if (step === 'refuse') return 'moved';
          if (step === 'wait') return 'nothing';
          Object.assign(world, { serving: world.serving - 1, at: world.at + 1 });
          return 'done';
        },
        tick() {
          Object.assign(world, { serving: 3, nowMs: world.nowMs + 500 });
        },
      };
    },
  };
}

const step = (name: string): Step => ({ step: name, why: name, subject: 'a-1', args: {} });

/** What is foreseen where three serve and nothing has happened yet. */
const editForecast = (plan: (facts: Facts, nowMs: number) => Partial<Plan>) =>
  forecast(engine(plan), {
    spec: null,
    resource: undefined,
    objects: [],
    nowMs: 7,
    facts: { serving: 3, at: 0 },
  });

test('each step has its subject and the lowest fault tolerance until the next', async () => {
  const found = await editForecast(({ at }) => ({ steps: at < 2 ? [step('restart')] : [] }));
  assert.deepEqual(
    found?.steps.map(({ step: name, subject, margin }) => [name, subject, margin?.serving]),
    [
      ['restart', 'a-1', 2],
      ['restart', 'a-1', 2],
    ],
  );
  assert.deepEqual([found?.end, found?.margin?.serving, found?.marginAtEnd?.serving], ['rests', 3, 3]);
});

test('a no-op step is omitted, and a failed precondition ends its reconcile', async () => {
  const steps = [step('wait'), step('refuse'), step('restart')];
  const found = await editForecast(() => ({ steps }));
  assert.deepEqual([found?.steps, found?.end], [[], 'rests']);
});

test('a healthy cluster is planned less often, but a step that it announces is not late', async () => {
  const dueMs = 7 + 33_000;
  let plans = 0;
  const found = await editForecast(({ at }, nowMs) => {
    plans += 1;
    if (at > 0) return { reason: 'Healthy' };
    return nowMs < dueMs
      ? { reason: 'Healthy', requeueAfterMs: dueMs - nowMs }
      : { steps: [step('restart')] };
  });
  assert.deepEqual([found?.steps.length, found?.simulatedMs], [1, 33_000]);
  assert.ok(plans < 40, `${plans} plans in 186 ticks`);
});

test('a forecast ends as blocked, or as unfinished if it never settles', async () => {
  const blocked = { rule: 'r', evidence: 'e', action: 'a' };
  const found = await editForecast(() => ({ blocked }));
  assert.deepEqual([found?.end, found?.blocked], ['blocked', blocked]);
  assert.equal((await editForecast(() => ({ steps: [step('restart')] })))?.end, 'unfinished');
});

test('an engine without a simulator has no forecast', async () => {
  const { plan } = engine(() => ({}));
  const observed = { spec: null, resource: undefined, objects: [], nowMs: 7, facts: { serving: 3, at: 0 } };
  assert.equal(await forecast({ plan }, observed), undefined);
});
