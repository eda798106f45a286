import assert from 'node:assert/strict';
import { test } from 'node:test';
import { flagsOf, healthy, planFor, stepsOf } from '../testing/world.ts';

test('a responding majority without quorum is an election, which is waited for', () => {
  const plan = planFor({ members: healthy(1, 2, 3), quorum: false });
  assert.deepEqual([plan.reason, plan.steps, plan.blocked], ['Electing', [], undefined]);
});

test('quorum loss is reported with evidence and a recovery option, and nothing is deleted', () => {
  const members = [{ number: 1 }, { number: 2, pod: 'none' as const }, { number: 3, pod: 'none' as const }];
  const plan = planFor({ members });
  assert.deepEqual([plan.reason, plan.steps], ['QuorumLost', []]);
  assert.match(plan.blocked?.rule ?? '', /2 of 3 must respond/);
  assert.equal(
    plan.blocked?.evidence,
    'example-1 responds without quorum; example-2 has no pod and no PVC; example-3 has no pod and no PVC',
  );
  assert.match(plan.blocked?.action ?? '', /quorate recover etcd\/default\/example$/);
  assert.equal(plan.status?.['phase'], 'Failed');
});

test('members with PVCs are restarted, which is always safe', () => {
  const members = [{ number: 1 }, { number: 2, pod: 'none' as const }, { number: 3, pod: 'none' as const }];
  const plan = planFor({ members, claims: true });
  assert.deepEqual(stepsOf(plan), ['createPod example-2', 'createPod example-3']);
  assert.equal(flagsOf(plan, 'example-2')['initial-cluster'], '');
});

test('a cluster is not blocked while enough members are starting on their data', () => {
  const started = (secondsAgo: number, more = {}) => {
    const podFact = { createdAtMs: 0, ...more };
    return planFor({
      members: [1, 2, 3].map((number) => ({ number, silent: true as const, podFact })),
      claims: true,
      ageSeconds: secondsAgo,
    });
  };
  assert.deepEqual(
    [started(5).message, started(5).blocked],
    ['no quorum yet: waiting for example-1, example-2, example-3 to start', undefined],
  );
  assert.match(started(61).blocked?.action ?? '', /quorate recover/);
  const hindrance = { reason: 'ContainerFailing', words: '', sinceMs: 0, runsSinceMs: null };
  assert.match(started(5, { hindrance }).blocked?.action ?? '', /quorate recover/);
});

test('a cluster is not blocked while its pods terminate in time, unless they had been unready for long', () => {
  const blockedWith = (podFact: object) => {
    const members = [1, 2, 3].map((number) => ({
      number,
      silent: true as const,
      podFact: { deleting: true, ...podFact },
    }));
    return planFor({ members, claims: true, ageSeconds: 600 }).blocked !== undefined;
  };
  assert.deepEqual(
    [{ endsByMs: 605_000 }, { endsByMs: 595_000 }, { endsByMs: 605_000, unreadySinceMs: 300_000 }].map(
      blockedWith,
    ),
    [false, true, true],
  );
});

test('terminated pods are deleted only if a PVC has their data', () => {
  const members = [1, 2, 3].map((number) => ({ number, pod: 'ended' as const }));
  assert.deepEqual(stepsOf(planFor({ members, claims: true })), [
    'deletePod example-1',
    'deletePod example-2',
    'deletePod example-3',
  ]);
  assert.deepEqual(planFor({ members }).steps, []);
});

test('a sole member that reruns its restore after a node reboot is recreated without it', () => {
  const hindrance = { reason: 'ContainerFailing' as const, words: '', sinceMs: 0, runsSinceMs: null };
  const podFact = { hindrance, restores: true as const };
  const members = [{ number: 1, trouble: 'CrashLoopBackOff', podFact }];
  assert.deepEqual(stepsOf(planFor({ members, claims: true })), ['deletePod example-1']);
  assert.deepEqual(planFor({ members }).steps, []);
});

test('when every pod and PVC is gone, the cluster is lost and not bootstrapped again', () => {
  const members = [1, 2, 3].map((number) => ({ number, pod: 'none' as const }));
  const plan = planFor({ members });
  assert.deepEqual([plan.reason, plan.steps], ['QuorumLost', []]);
  assert.equal(plan.blocked?.evidence, 'all member pods and PVCs are gone');
});

test('without learner support, the second voter is started, because the first has every committed entry', () => {
  const members = [{ number: 1 }, { number: 2, pod: 'none' as const, unstarted: true as const }];
  const plan = planFor({ members, version: '3.2.13' });
  assert.deepEqual(stepsOf(plan), ['createPod example-2']);
  assert.equal(flagsOf(plan, 'example-2')['initial-cluster']?.split(',').length, 2);
});

test('the second voter also joins on an existing PVC, because it has no data yet', () => {
  const members = [{ number: 1 }, { number: 2, pod: 'none' as const, unstarted: true as const }];
  const plan = planFor({ members, version: '3.2.13', claims: true });
  assert.deepEqual(stepsOf(plan), ['createPod example-2']);
  assert.equal(flagsOf(plan, 'example-2')['initial-cluster']?.split(',').length, 2);
});

test('two unstarted voters of three are not started empty, because only a majority knows what was committed', () => {
  const gone = { pod: 'none' as const, unstarted: true as const };
  const plan = planFor({ members: [{ number: 1 }, { number: 2, ...gone }, { number: 3, ...gone }] });
  assert.deepEqual(plan.steps, []);
});

test('members that each reach a quorum of their own are left alone, because two clusters have one name', () => {
  const plan = planFor({
    members: healthy(1, 2, 3),
    facts: ({ members }) => {
      const first = members['example-1'];
      if (!first?.members.ok) throw new Error('the sketch has no first member');
      const alone = { ok: true as const, value: first.members.value.slice(0, 1) };
      return { members: { ...members, 'example-1': { ...first, members: alone } } };
    },
  });
  assert.deepEqual([plan.reason, plan.steps], ['MembersDisagree', []]);
});

test('Services are restored even without quorum', () => {
  const plan = planFor({ members: healthy(1, 2, 3), quorum: false, services: 'closed' });
  assert.deepEqual(stepsOf(plan), ['applyService example-client']);
});
