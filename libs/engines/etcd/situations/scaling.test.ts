import assert from 'node:assert/strict';
import { test } from 'node:test';
import { firstArgs, flagsOf, healthy, planFor, stepsOf, worldOf } from '../testing/world.ts';

test('a cluster of the right size and version whose members all respond is healthy', () => {
  const plan = planFor({ members: healthy(1, 2, 3) });
  assert.deepEqual([plan.reason, plan.steps, plan.blocked], ['Healthy', [], undefined]);
  assert.equal(plan.message, '3 of 3 voting members reach quorum');
});

test('members are added one at a time, as learners, with the full initial cluster', () => {
  const plan = planFor({ size: 5, members: healthy(1, 2, 3) });
  assert.equal(plan.reason, 'ScaleOut');
  assert.deepEqual(stepsOf(plan), ['addMember example-4', 'recordNotes formed 4', 'createPod example-4']);
  const { learner, members } = firstArgs<{ learner: boolean; members: string[] }>(plan);
  assert.deepEqual([learner, members], [true, ['a1', 'a2', 'a3']]);
  assert.equal(flagsOf(plan, 'example-4')['initial-cluster-state'], 'existing');
  assert.equal(flagsOf(plan, 'example-4')['initial-cluster']?.split(',').length, 4);
});

test('an ordinal is never reused, even if nothing of its member is left', () => {
  const plan = planFor({ size: 3, members: healthy(1, 2), notes: { lastNumber: 9 } });
  assert.equal(stepsOf(plan)[0], 'addMember example-10');
});

test('an ordinal is never reused, even after older stored state is restored', () => {
  const later = worldOf({ size: 3, members: healthy(1, 2), notes: { lastNumber: 9 } }).facts;
  const fixture = { size: 3, members: healthy(1, 2), facts: () => ({ services: later.services }) };
  const plan = planFor(fixture);
  assert.deepEqual([plan.reason, stepsOf(plan)], ['NotesOutdated', ['recordNotes formed 9']]);
});

test('before etcd 3.4 a member joins with a vote, because there are no learners', () => {
  const plan = planFor({ size: 3, members: healthy(1), version: '3.2.13' });
  assert.equal(firstArgs<{ learner: boolean }>(plan).learner, false);
});

test('without learners, no member is added while one is unresponsive, because the new one counts at once', () => {
  const plan = planFor({
    size: 5,
    members: [...healthy(1, 2), { number: 3, silent: true }],
    version: '3.2.13',
  });
  assert.deepEqual([plan.reason, plan.steps], ['MemberUnhealthy', []]);
});

test('the newest follower is removed first', () => {
  const members = [...healthy(1, 2), { number: 3, leads: true as const }];
  const plan = planFor({ size: 1, members });
  assert.deepEqual([plan.reason, stepsOf(plan)], ['ScaleIn', ['removeMember example-2']]);
});

test('an unresponsive member is removed before any healthy one', () => {
  const members = [{ number: 1, leads: true as const }, { number: 2, silent: true as const }, ...healthy(3)];
  assert.deepEqual(stepsOf(planFor({ size: 2, members })), ['removeMember example-2']);
});

test('no member is removed if that would break quorum', () => {
  const members = [...healthy(1, 2), { number: 3, silent: true as const }];
  const oneSilent = planFor({
    size: 1,
    members,
    // One more member fails its quorum read, although the leader succeeds.
    facts: (facts) => {
      const second = facts.members['example-2'];
      if (!second) throw new Error('the sketch has no second member');
      return {
        members: { ...facts.members, 'example-2': { ...second, quorum: { ok: false, error: 'timed out' } } },
      };
    },
  });
  assert.deepEqual([oneSilent.reason, oneSilent.steps], ['ScaleIn', []]);
  assert.match(oneSilent.blocked?.evidence ?? '', /1 of 3 voting members reach quorum/);
});

test('a temporarily unresponsive member is kept', () => {
  const plan = planFor({ members: [...healthy(1, 2), { number: 3, silent: true }] });
  assert.deepEqual([plan.reason, plan.steps, plan.blocked], ['MemberUnhealthy', [], undefined]);
  assert.match(plan.message, /not responding: example-3/);
});

test('a missing or modified Service is restored', () => {
  assert.deepEqual(stepsOf(planFor({ members: healthy(1), services: 'closed' })), [
    'applyService example-client',
  ]);
  const changed = planFor({
    members: healthy(1),
    facts: ({ services }) => ({
      services: services.ok
        ? {
            ok: true,
            value: services.value.map((service) => ({ ...service, shape: `${service.shape} other` })),
          }
        : services,
    }),
  });
  assert.deepEqual(stepsOf(changed), ['applyService example', 'applyService example-client']);
});
