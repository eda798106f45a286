import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Plan } from '../../../reconciler/contract.ts';
import type { DatabaseFile } from '../database.ts';
import { healthy, idOf, type MemberFixture, planFor, stepsOf, type WorldFixture } from '../testing/world.ts';

const quota = 2 ** 31;
const [large, small] = [quota, quota / 4];

/** Members with these file sizes. Defaults to three members, with the first as leader. */
function planWith(sizes: number[], { inUse = small, alarm = true, ...fixture }: Asked = {}): Plan {
  const members: MemberFixture[] = fixture.members ?? healthy(...sizes.map((_, index) => index + 1));
  const facts: WorldFixture['facts'] = ({ members: answers }) => ({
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
  return planFor({ ...fixture, members, facts });
}

type Asked = Omit<WorldFixture, 'facts'> & { inUse?: number | number[]; alarm?: boolean };

test('members defragment one at a time, the leader last and after a leader transfer', () => {
  for (const alarm of [true, false]) {
    const stepsFor = (...sizes: number[]) => stepsOf(planWith(sizes, { alarm, version: '3.4.38' }));
    assert.deepEqual(stepsFor(large, large, large), ['defragment example-2', 'recordNotes formed 3']);
    assert.deepEqual(stepsFor(large, small, large), ['defragment example-3', 'recordNotes formed 3']);
    assert.deepEqual(stepsFor(large, small, small), ['moveLeader example-2']);
  }
});

test('the alarm is disarmed when every database has space', () => {
  const plan = planWith([small, small, small]);
  assert.deepEqual([plan.reason, plan.steps[0]?.step], ['DatabaseFull', 'disarm']);
  assert.deepEqual(plan.steps[0]?.args, {
    members: [idOf({ number: 3 })],
    endpoints: ['10.0.0.1:2379', '10.0.0.2:2379', '10.0.0.3:2379'],
  });
  const raised = { inUse: large, spec: { config: { 'quota-backend-bytes': 2 * quota } } };
  assert.equal(planWith([large, large, large], raised).steps[0]?.step, 'disarm');
});

test('a member that reports less free space than another recounts before it defragments', () => {
  const plan = planWith([large, large, large], { inUse: [small, large, small] });
  assert.deepEqual([plan.reason, plan.about, stepsOf(plan)], ['RoomUncounted', ['example-2'], ['recount']]);
});

test('no defragmentation if it is useless, a member is down, or the version could lose data', () => {
  const nothing = (plan: Plan) => assert.deepEqual(stepsOf(plan), []);
  nothing(planWith([large, large, large], { inUse: large * 0.95 }));
  nothing(planWith([large, large], { members: [...healthy(1, 2), { number: 3, silent: true }] }));
  nothing(planWith([large, large, large], { version: '3.5.4' }));
  const hidden = { pod: { etcdEnv: [{ name: 'ETCD_QUOTA_BACKEND_BYTES', value: '9' }] } };
  nothing(planWith([large, large, large], { spec: hidden }));
});

test('with fewer than three members, defragmentation runs only while writes are blocked anyway', () => {
  assert.deepEqual(stepsOf(planWith([large], { alarm: false })), []);
  assert.deepEqual(stepsOf(planWith([large])), ['defragment example-1', 'recordNotes formed 1']);
});

test('a version with unsafe defragmentation defragments only when full and mostly free', () => {
  const isDone = (asked: Asked) => stepsOf(planWith([large, large, large], asked)).length > 0;
  for (const version of ['3.4.23', '3.5.16']) {
    assert.deepEqual([isDone({ version, alarm: false }), isDone({ version })], [false, true]);
    assert.equal(isDone({ version, inUse: large * 0.6 }), false);
  }
  assert.equal(isDone({ version: '3.5.23', inUse: large * 0.6 }), true);
});

test('a file that did not shrink is reported, and not retried for hours', () => {
  const hour = 3600;
  const planAfter = (hours: number, sizes: number[], alarm: boolean) =>
    planWith(sizes, {
      alarm,
      version: '3.4.38',
      ageSeconds: hours * hour,
      notes: { defragmented: { name: 'example-2', atMs: 0 } },
    });
  const reported = ({ status }: Plan) =>
    status?.conditions.find(({ type }) => type === 'Degraded')?.message ?? '';
  for (const alarm of [true, false]) {
    const early = planAfter(1, [large, large, large], alarm);
    assert.deepEqual(stepsOf(early), []);
    assert.match(
      reported(early),
      /example-2: defragmentation did not shrink.*retries after 1970-01-01T06:00/,
    );
    assert.equal(planAfter(7, [large, large, large], alarm).steps[0]?.subject, 'example-2');
    assert.equal(planAfter(1, [large, small, large], alarm).reason, 'DatabaseShrunk');
  }
});
