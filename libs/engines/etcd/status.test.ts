import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Condition, Plan } from '../../reconciler/contract.ts';
import { etcdStatus } from './resource.ts';
import { healthy, type MemberFixture, planFor } from './testing/world.ts';

function condition({ status }: Plan, type: string): Pick<Condition, 'status' | 'reason'> | undefined {
  const found = status?.conditions.find((each) => each.type === type);
  return found && { status: found.status, reason: found.reason };
}

test('a healthy cluster is Running, Available, and not recovering, scaling or upgrading', () => {
  const plan = planFor({ members: healthy(1, 2, 3) });
  assert.equal(plan.status?.['phase'], 'Running');
  assert.deepEqual(plan.status?.['members'], { ready: ['example-1', 'example-2', 'example-3'], unready: [] });
  assert.equal(condition(plan, 'Available')?.status, 'True');
  for (const type of ['Recovering', 'Scaling', 'Upgrading'])
    assert.equal(condition(plan, type)?.status, 'False', type);
});

test('while its seeds come up it is Creating and not Available', () => {
  const plan = planFor({ size: 3, notes: null, services: 'none' });
  assert.equal(plan.status?.['phase'], 'Creating');
  assert.deepEqual(condition(plan, 'Available'), { status: 'False', reason: 'NotBootstrapped' });
});

test('with an unresponsive member it is Available and Recovering', () => {
  const plan = planFor({ members: [...healthy(1, 2), { number: 3, silent: true }] });
  assert.equal(condition(plan, 'Available')?.status, 'True');
  assert.deepEqual(condition(plan, 'Recovering'), { status: 'True', reason: 'MemberUnhealthy' });
  assert.deepEqual(plan.status?.['members'], { ready: ['example-1', 'example-2'], unready: ['example-3'] });
});

test('a terminating leader that no longer responds leaves it Available, while its followers can read', () => {
  const members: MemberFixture[] = [{ number: 1, pod: 'deleting', leads: true }, ...healthy(2, 3)];
  const plan = planFor({ members, claims: true });
  assert.equal(condition(plan, 'Available')?.status, 'True');
  assert.deepEqual(plan.status?.['members'], { ready: ['example-2', 'example-3'], unready: ['example-1'] });
  assert.equal(condition(planFor({ members, claims: true, quorum: false }), 'Available')?.status, 'False');
});

test('a member without a pod does not count as an upgrade', () => {
  const plan = planFor({ members: [...healthy(1, 2), { number: 3, pod: 'none' }], claims: true });
  assert.equal(plan.reason, 'MemberReturning');
  assert.equal(condition(plan, 'Upgrading')?.status, 'False');
});

test('without quorum it is Failed and says why', () => {
  const plan = planFor({ members: [...healthy(1), { number: 2, pod: 'none' }] });
  assert.equal(plan.status?.['phase'], 'Failed');
  assert.match(String(plan.status?.['reason']), /example-2 has no pod/);
  assert.deepEqual(condition(plan, 'Available'), { status: 'False', reason: 'QuorumLost' });
});

test('an election is transient and does not make it Failed', () => {
  const plan = planFor({ members: healthy(1, 2, 3), quorum: false });
  assert.equal(plan.status?.['phase'], 'Running');
  assert.equal(condition(plan, 'Available')?.status, 'False');
});

test('a learner is unready and the cluster scaling', () => {
  const plan = planFor({ size: 3, members: [...healthy(1, 2), { number: 3, learner: true }] });
  assert.deepEqual(plan.status?.['members'], { ready: ['example-1', 'example-2'], unready: ['example-3'] });
  assert.deepEqual(condition(plan, 'Scaling'), { status: 'True', reason: 'LearnerJoining' });
});

test('a removed annotation does not make a running cluster look like a new one', () => {
  const plan = planFor({ members: healthy(1, 2, 3), notes: null });
  assert.equal(plan.status?.['phase'], 'Running');
  assert.equal(condition(plan, 'Available')?.status, 'True');
});

test("every status matches the CRD's schema", () => {
  const sketches = [
    { size: 3, notes: null },
    { members: healthy(1, 2, 3) },
    { members: [...healthy(1), { number: 2, silent: true as const }] },
  ];
  for (const fixture of sketches) etcdStatus.parse(planFor(fixture).status);
});
