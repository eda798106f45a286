import assert from 'node:assert/strict';
import { beforeEach, describe, test } from 'node:test';
import type { Ending } from '../../libs/queue/run.ts';
import { engine, reconcile, says, steady } from '../../libs/reconciler/testing/polled.ts';
import { createPolls } from './health-polls.ts';

const periodMs = 3_600_000;
const { signal } = new AbortController();
const state = { nowMs: 0, counted: [] as string[] };
const looks = createPolls({
  periodMs,
  count: (name, outcome) => state.counted.push(`${name} ${outcome}`),
  now: () => state.nowMs,
  random: () => 0,
});

/** The next poll, with the baseline as Redis stores it. */
const later = ({ look }: Ending, by = engine) => {
  state.nowMs += look?.everyMs ?? 0;
  return looks.look(by, JSON.parse(JSON.stringify(look?.note)), signal);
};

const timesOf = ({ requeueAfterMs, look }: Ending) => ({
  reconcile: requeueAfterMs,
  firstPoll: look?.firstAfterMs,
});

const resting = () => looks.after(engine, reconcile({ members: steady }));

beforeEach(() => {
  state.nowMs = 0;
  state.counted = [];
  for (const [name, report] of Object.entries(steady)) says.set(`at ${name}`, report);
});

describe('looks', () => {
  test('follow a reconcile in steady state, until the next reconcile begins', async () => {
    const ending = resting();
    assert.equal(ending.requeueAfterMs, 0.75 * periodMs);
    // That one may wait in a long queue.
    while (state.nowMs < periodMs) assert.equal(await later(ending), 'same');
    assert.deepEqual([...new Set(state.counted)], ['test same']);
  });

  test('yield to a reconcile within a minute if the cluster depends on unwatched objects', () => {
    const reading = {
      ...engine,
      look: { ...(engine.look as NonNullable<typeof engine.look>), isUnwatched: () => true },
    };
    assert.equal(looks.after(reading, reconcile({ members: steady })).requeueAfterMs, 45_000);
    const partly = { ...reading, look: { ...reading.look, isPartlyRead: () => true } };
    const { requeueAfterMs, look } = looks.after(partly, reconcile({ members: steady }));
    assert.deepEqual([requeueAfterMs, look !== undefined], [7500, true]);
  });

  test('go on while an edit is refused, which is judged again soon', () => {
    const approval = { state: 'held', reason: 'InvalidSpec' } as const;
    const { look, requeueAfterMs } = looks.after(engine, { ...reconcile({ members: steady }), approval });
    assert.deepEqual([look !== undefined, requeueAfterMs], [true, 7500]);
  });

  test('begin within two seconds of a change where a primary is watched', () => {
    const watching = { ...engine, look: { ...engine.look, critical: () => ['a'] } } as typeof engine;
    const triggered = { ...reconcile({ members: steady }), wokenBy: ['an event'] };
    assert.deepEqual(timesOf(looks.after(watching, triggered)), { reconcile: 2000, firstPoll: 3000 });
    assert.deepEqual(timesOf(looks.after(engine, triggered)), { reconcile: 10_000, firstPoll: 11_000 });
  });

  test('query an idle cluster even if its plan has no requeue', () => {
    const plan = { reason: 'Healthy' as const, message: '', steps: [], status: undefined };
    const patient = { ...engine, plan: () => plan };
    const decision = reconcile({ members: steady }, { plan });
    assert.equal(looks.after(patient, decision).look?.everyMs, 10_000);
    assert.equal(looks.after(patient, { ...decision, wokenBy: ['an event'] }).requeueAfterMs, 10_000);
  });

  test('name the changed members in the trigger', async () => {
    says.set('at b', 'leads');
    assert.deepEqual(await later(resting()), { eventId: 'look/b', urgency: 'change' });
    assert.deepEqual(state.counted, ['test changed']);
  });

  test('yield to a reconcile if the baseline is malformed or from another version', async () => {
    const ending = resting();
    const newer = { ...engine, version: engine.version + 1 };
    assert.equal(await later(ending, newer), 'unknown');
    for (const note of ['anything', null]) assert.equal(await looks.look(engine, note, signal), 'unknown');
  });

  test('yield to a reconcile if the next one is scheduled too late', async () => {
    const ending = resting();
    assert.equal(await later(ending), 'same');
    state.nowMs = -periodMs;
    assert.equal(await later(ending), 'unknown');
  });

  test('follow a reconcile that leaves work to do only if the next one is late', () => {
    const decision = reconcile({ members: steady, dueAtMs: 60_000 });
    assert.deepEqual(timesOf(looks.after(engine, decision)), { reconcile: 10_000, firstPoll: 11_000 });
  });

  test('look only for the silence of the primary while the other members are busy', async () => {
    const watched = () => ({ a: 'at a' });
    const watching = { ...engine, look: { ...engine.look, watched } } as typeof engine;
    const ending = looks.after(watching, reconcile({ members: steady, hidden: true }));
    says.set('at a', 'leads, and has lost a replica');
    assert.equal(await later(ending), 'same');
    says.set('at a', 'connect EHOSTUNREACH');
    assert.deepEqual(await later(ending), { eventId: 'look/a', urgency: 'failover' });
  });

  test('come between the reconciles of such a cluster, if they are more frequent', async () => {
    const watching = { ...engine, look: { ...engine.look, critical: () => ['a'] } } as typeof engine;
    const ending = looks.after(watching, reconcile({ members: steady, dueAtMs: 60_000 }));
    assert.deepEqual([ending.requeueAfterMs, ending.look?.everyMs], [10_000, 2000]);
    assert.equal(await later(ending), 'same');
    says.set('at a', 'gone');
    assert.deepEqual(await later(ending), { eventId: 'look/a', urgency: 'change' });
  });

  test('schedule a reconcile for the next due action', () => {
    const decision = reconcile({ members: steady, hidden: true });
    const after = (dueAtMs?: number) => {
      const { requeueAfterMs, ...plan } = { ...decision.plan, ...(dueAtMs !== undefined && { dueAtMs }) };
      return looks.after(engine, { ...decision, plan: plan as NonNullable<typeof decision.plan> });
    };
    assert.deepEqual([after(), after(60_000)], [{}, { requeueAfterMs: 60_000 }]);
  });

  test("use the plan's requeue interval if that is shorter", () => {
    const after = (everyMs: number) =>
      looks.after(engine, reconcile({ members: steady, everyMs })).look?.everyMs;
    assert.deepEqual([after(30_000), after(2000)], [10_000, 2000]);
  });
});

test('a cluster that has no members to poll rereads unwatched objects, until it is deleted', () => {
  const quiet = { ...engine, look: { answers: () => ({}), ask: async () => null, isUnwatched: () => true } };
  const [running, deleted] = [{ conditions: [] }, undefined].map((status) =>
    looks.after(
      quiet,
      reconcile({ members: steady }, { plan: { reason: 'Healthy', message: '', steps: [], status } }),
    ),
  );
  assert.deepEqual([running, deleted], [{ requeueAfterMs: 60_000 }, {}]);
});

test('the next record learns when a poll last found each member unchanged', async () => {
  const { look } = resting();
  const poll = () => {
    state.nowMs += 10_000;
    return looks.look(engine, JSON.parse(JSON.stringify(look?.note)), signal, 'test/default/a');
  };
  assert.equal(await poll(), 'same');
  says.clear();
  assert.notEqual(await poll(), 'same');
  const polledAtMs = Object.fromEntries(Object.keys(steady).map((name) => [name, 10_000]));
  assert.deepEqual(looks.takeTimes('test/default/a'), { polledAtMs });
  assert.deepEqual(looks.takeTimes('test/default/a'), {});
});
