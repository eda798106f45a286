import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Plan } from '../../../reconciler/contract.ts';
import type { DatabaseFile } from '../database.ts';
import { idOf, planFor, type Sketch, stepsOf, type WorldSketch, well } from '../testing/world.ts';

const quota = 2 ** 31;
const [large, small] = [quota, quota / 4];

/** Three members, of which the first leads, or as they are given; with these files, in their order. */
function planWith(sizes: number[], { inUse = small, alarm = true, ...sketch }: Asked = {}): Plan {
  const members: Sketch[] = sketch.members ?? well(...sizes.map((_, index) => index + 1));
  const facts: WorldSketch['facts'] = ({ members: answers }) => ({
    members: Object.fromEntries(
      Object.entries(answers).map(([name, answer], index) => {
        if (!answer.status.ok) return [name, answer];
        const database: DatabaseFile = {
          sizeBytes: sizes[index] ?? 0,
          inUseBytes: [inUse].flat()[index] ?? Number(inUse),
        };
        const value = {
          ...answer.status.value,
          ...(alarm
            ? { alarms: [{ memberId: idOf({ number: 3 }), kind: 'NOSPACE' }], database }
            : sizes[index] === large && { isFragmented: true as const }),
        };
        return [name, { ...answer, status: { ok: true as const, value } }];
      }),
    ),
  });
  return planFor({ ...sketch, members, facts });
}

type Asked = Omit<WorldSketch, 'facts'> & { inUse?: number | number[]; alarm?: boolean };

test('members defragment one at a time, the leader last, after it has handed over', () => {
  for (const alarm of [true, false]) {
    const stepsFor = (...sizes: number[]) => stepsOf(planWith(sizes, { alarm, version: '3.4.38' }));
    assert.deepEqual(stepsFor(large, large, large), ['defragment example-2', 'recordNotes formed 3']);
    assert.deepEqual(stepsFor(large, small, large), ['defragment example-3', 'recordNotes formed 3']);
    assert.deepEqual(stepsFor(large, small, small), ['moveLeader example-2']);
  }
});

test('the alarm is taken back when every database has room', () => {
  const plan = planWith([small, small, small]);
  assert.deepEqual([plan.reason, plan.steps[0]?.step], ['DatabaseFull', 'disarm']);
  assert.deepEqual(plan.steps[0]?.args, {
    members: [idOf({ number: 3 })],
    endpoints: ['10.0.0.1:2379', '10.0.0.2:2379', '10.0.0.3:2379'],
  });
  const raised = { inUse: large, spec: { config: { 'quota-backend-bytes': 2 * quota } } };
  assert.equal(planWith([large, large, large], raised).steps[0]?.step, 'disarm');
});

test('a member that counts less as free than another is made to count again, and only then defragments', () => {
  const plan = planWith([large, large, large], { inUse: [small, large, small] });
  assert.deepEqual([plan.reason, plan.about, stepsOf(plan)], ['RoomUncounted', ['example-2'], ['recount']]);
});

test('nobody defragments in vain, or while a member is away, or with an etcd that could lose data by it', () => {
  const nothing = (plan: Plan) => assert.deepEqual(stepsOf(plan), []);
  nothing(planWith([large, large, large], { inUse: large * 0.95 }));
  nothing(planWith([large, large], { members: [...well(1, 2), { number: 3, silent: true }] }));
  nothing(planWith([large, large, large], { version: '3.5.4' }));
  const hidden = { pod: { etcdEnv: [{ name: 'ETCD_QUOTA_BACKEND_BYTES', value: '9' }] } };
  nothing(planWith([large, large, large], { spec: hidden }));
});

test('of fewer than three members one defragments only where nobody can write anyway', () => {
  assert.deepEqual(stepsOf(planWith([large], { alarm: false })), []);
  assert.deepEqual(stepsOf(planWith([large])), ['defragment example-1', 'recordNotes formed 1']);
});

test('an etcd that crashes without room for a copy, or that a snapshot could harm, does it only when it must and little is in use', () => {
  const isDone = (asked: Asked) => stepsOf(planWith([large, large, large], asked)).length > 0;
  for (const version of ['3.4.23', '3.5.16']) {
    assert.deepEqual([isDone({ version, alarm: false }), isDone({ version })], [false, true]);
    assert.equal(isDone({ version, inUse: large * 0.6 }), false);
  }
  assert.equal(isDone({ version: '3.5.23', inUse: large * 0.6 }), true);
});

test('where a file did not become smaller, that is told, and nobody tries again for hours', () => {
  const hour = 3600;
  const planAfter = (hours: number, sizes: number[], alarm: boolean) =>
    planWith(sizes, {
      alarm,
      version: '3.4.38',
      ageSeconds: hours * hour,
      notes: { defragmented: { name: 'example-2', atMs: 0 } },
    });
  const told = ({ status }: Plan) =>
    status?.conditions.find(({ type }) => type === 'Degraded')?.message ?? '';
  for (const alarm of [true, false]) {
    const early = planAfter(1, [large, large, large], alarm);
    assert.deepEqual(stepsOf(early), []);
    assert.match(told(early), /example-2: .* as large as before.*again after 1970-01-01T06:00/);
    assert.equal(planAfter(7, [large, large, large], alarm).steps[0]?.subject, 'example-2');
    assert.equal(planAfter(1, [large, small, large], alarm).reason, 'DatabaseShrunk');
  }
});
