import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { PodFact } from '../../../members/facts/facts.ts';
import type { SetImage } from '../../../members/steps/actions/image.ts';
import type { Plan } from '../../../reconciler/contract.ts';
import type { State } from '../state.ts';
import {
  firstArgs,
  healthy,
  type MemberFixture,
  madeFor,
  planFor,
  stepsOf,
  type WorldFixture,
} from '../testing/world.ts';

const leader = (number: number, version?: string): MemberFixture => ({
  number,
  leads: true,
  ...(version && { version }),
});
const at = (version: string, ...numbers: number[]): MemberFixture[] =>
  numbers.map((number) => ({ number, version }));

/** The plan for an upgrade from 3.4.23 to 3.5.16. */
const upgradeOf = (members: MemberFixture[], fixture: WorldFixture = {}): Plan =>
  planFor({ members, spec: { version: '3.5.16' }, ...fixture });

const underWay: Partial<State> = { version: '3.5.16', upgradingFrom: '3.4.23' };
const recorded = (plan: Plan): State => firstArgs<{ notes: State }>(plan).notes;
const upgrading = (plan: Plan) => plan.status?.conditions.find(({ type }) => type === 'Upgrading');

test('a follower goes first, by its number, and all others must reach quorum before it restarts', () => {
  const plan = upgradeOf([leader(1), ...healthy(2, 3)]);
  assert.deepEqual([plan.reason, stepsOf(plan)], ['Upgrading', ['setImage example-2']]);
  const { image, version, gate } = firstArgs<SetImage & { gate?: object }>(plan);
  assert.deepEqual([image, version], ['quay.io/coreos/etcd:v3.5.16', '3.5.16']);
  assert.partialDeepStrictEqual(gate, { member: 'example-2', effect: 'stops' });
  assert.equal(plan.steps.at(-1)?.disruptive, true);
});

test('a member with a pending restart counts as down, so no other is stopped', () => {
  const members = [
    leader(1),
    { number: 2, version: '3.5.16', runs: '3.4.23', changing: true as const },
    ...healthy(3),
  ];
  const plan = upgradeOf(members);
  assert.deepEqual([plan.reason, plan.steps, plan.blocked], ['Upgrading', [], undefined]);
  assert.match(plan.message, /0 of 3 members run 3\.5\.16; example-2 is restarting/);
  const scaled = upgradeOf(members, { size: 1 });
  assert.deepEqual(stepsOf(scaled), ['removeMember example-2'], 'the member that is stopping anyway');
});

test('while a member restarts, the others wait and the cluster is not Recovering', () => {
  const plan = upgradeOf([leader(1), { number: 2, version: '3.5.16', silent: true }, ...healthy(3)]);
  assert.deepEqual([plan.reason, plan.steps], ['Upgrading', []]);
  const held = plan.status?.conditions.filter(({ status }) => status === 'True').map(({ type }) => type);
  assert.deepEqual(held, ['Available', 'Upgrading', 'SpecApplied', 'Open', 'VersionSupported']);
});

test('an upgraded member is not done until Kubernetes reports its new container', () => {
  const before = { changedFrom: 'container' };
  const reported = { changedFrom: 'container', containerId: 'the next container' };
  const planWith = (podFact: Partial<PodFact>) =>
    upgradeOf([leader(1), { number: 2, version: '3.5.16', podFact }, ...healthy(3)], { notes: underWay });
  const waits = planWith(before);
  assert.match(waits.message, /example-2 is restarting/);
  assert.ok(!stepsOf(waits).some((step) => step.startsWith('setImage')), stepsOf(waits).join());
  assert.deepEqual(stepsOf(planWith(reported)), ['setImage example-3']);
});

test('a member that cannot start blocks the upgrade, with rollback advice', () => {
  const trouble = 'ImagePullBackOff: not found';
  const plan = upgradeOf([leader(1), { number: 2, version: '3.5.16', trouble }, ...healthy(3)]);
  assert.deepEqual([plan.reason, plan.steps], ['Upgrading', []]);
  assert.match(plan.blocked?.evidence ?? '', /example-2.*ImagePullBackOff/);
  assert.match(plan.blocked?.action ?? '', /3\.4\.23 rolls the member back/);
});

test('a version that cannot start is corrected where it was tried, also when no other member may restart', () => {
  const members = [leader(1), { number: 2, version: '3.5.99', trouble: 'ImagePullBackOff' }, ...healthy(3)];
  for (const version of ['3.4.23', '3.5.16']) {
    const plan = planFor({ members, spec: { version } });
    assert.deepEqual([plan.reason, stepsOf(plan)], ['VersionCorrected', ['setImage example-2']]);
    assert.equal(firstArgs<SetImage>(plan).version, version);
  }
});

test('a slow member is not restarted while another one restarts', () => {
  const members: MemberFixture[] = [
    ...[
      { ...leader(1), version: '3.5.16' },
      { number: 2, version: '3.5.17', silent: true as const },
    ],
    ...[{ number: 3, version: '3.4.23', silent: true as const, podFact: { ready: true } }, ...healthy(4, 5)],
  ];
  const more = { size: 5, spec: { version: '3.5.17' }, notes: underWay };
  assert.deepEqual(planFor({ members, ...more }).steps, []);
});

test('a version that cannot start is rolled back if the next one is refused', () => {
  const members = [leader(1), { number: 2, version: '3.5.99', trouble: 'ImagePullBackOff' }, ...healthy(3)];
  const plan = planFor({ members, spec: { version: '3.9.0' } });
  assert.deepEqual([stepsOf(plan), firstArgs<SetImage>(plan).version], [['setImage example-2'], '3.4.23']);
});

test('the new version is recorded for new pods as soon as one member runs it, and not before', () => {
  const plan = upgradeOf([leader(1), ...at('3.5.16', 2), ...healthy(3)]);
  assert.deepEqual([plan.reason, stepsOf(plan)], ['VersionProven', ['recordNotes formed 3']]);
  assert.deepEqual([recorded(plan).version, recorded(plan).upgradingFrom], ['3.5.16', '3.4.23']);
});

test('the last member transfers leadership to an upgraded one, and restarts as a follower', () => {
  const handover = upgradeOf([leader(1), ...at('3.5.16', 2, 3)], { notes: underWay });
  assert.deepEqual(stepsOf(handover), ['moveLeader example-2']);
  const last = upgradeOf([...healthy(1), leader(2, '3.5.16'), ...at('3.5.16', 3)], { notes: underWay });
  assert.deepEqual(stepsOf(last), ['setImage example-1']);
});

test('the upgrade completes when all members run the version, and the cluster is then healthy', () => {
  const members = at('3.5.16', 1, 2, 3);
  const plan = upgradeOf(members, { notes: underWay });
  assert.deepEqual([plan.reason, recorded(plan).upgradingFrom], ['UpgradeComplete', undefined]);
  assert.equal(upgrading(plan)?.status, 'True');
  const after = upgradeOf(members, { notes: { version: '3.5.16' } });
  assert.deepEqual([after.reason, upgrading(after)?.status], ['Healthy', 'False']);
  assert.equal(after.status?.['currentVersion'], '3.5.16');
});

test('the status shows the progress and both versions', () => {
  const { status } = upgradeOf([leader(1), ...at('3.5.16', 2), ...healthy(3)], { notes: underWay });
  const condition = status?.conditions.find(({ type }) => type === 'Upgrading');
  assert.deepEqual([condition?.status, condition?.message], ['True', '1 of 3 members run 3.5.16']);
  assert.deepEqual([status?.['currentVersion'], status?.['targetVersion']], ['3.4.23', '3.5.16']);
});

test('no member restarts while another does not respond', () => {
  const plan = upgradeOf([leader(1), ...healthy(2, 3, 4), { number: 5, silent: true }]);
  assert.deepEqual([plan.reason, plan.steps], ['MemberUnhealthy', []]);
});

test('no member restarts until the previous pod is ready and so receives clients', () => {
  const back = { number: 2, version: '3.5.16', podFact: { ready: false } };
  const plan = upgradeOf([leader(1), back, ...healthy(3)], { notes: underWay });
  assert.deepEqual([plan.reason, plan.steps], ['MemberNotReady', []]);
  assert.match(plan.message, /example-2 is not ready yet/);
});

test('scaling precedes a simultaneous upgrade, and uses the running version', () => {
  const plan = upgradeOf(healthy(1, 2, 3), { size: 5 });
  assert.equal(plan.reason, 'ScaleOut');
  assert.match(JSON.stringify(plan.steps), /etcd:v3\.4\.23/);
});

test('one or two members are not restarted, because that breaks quorum, and the plan says what to do', () => {
  for (const members of [healthy(1), healthy(1, 2)]) {
    const plan = upgradeOf(members);
    assert.deepEqual([plan.reason, plan.steps], ['Upgrading', []]);
    assert.match(plan.blocked?.action ?? '', /spec\.size to 3/);
    assert.equal(upgrading(plan)?.status, 'False');
  }
});

test('after a scale-in during an upgrade, the advice names the pre-upgrade version', () => {
  const plan = upgradeOf(healthy(1), { notes: underWay });
  assert.match(plan.blocked?.action ?? '', /spec\.version back to 3\.4\.23/);
});

test('versions that etcd does not allow are refused with rule, evidence and what to do', () => {
  const refused = (members: MemberFixture[], version: string, action: RegExp, notes?: Partial<State>) => {
    const plan = planFor({ members, spec: { version }, ...(notes && { notes }) });
    assert.deepEqual([plan.reason, plan.steps], ['VersionRefused', []], version);
    assert.match(plan.blocked?.action ?? '', action);
    assert.equal(upgrading(plan)?.status, 'False');
  };
  refused(healthy(1, 2, 3), '3.6.1', /3\.5 first/);
  refused(at('3.5.25', 1, 2, 3), '3.6.1', /3\.5\.26 first/, { version: '3.5.25' });
  refused(at('3.6.10', 1, 2, 3), '3.7.1', /3\.6\.11 first/, { version: '3.6.10' });
  refused(healthy(1, 2, 3), '3.3.10', /snapshot/);
  refused(healthy(1, 2, 3), '4.0.0', /a 3\.x version/);
  refused(healthy(1, 2, 3), '3.5.2', /3\.5\.3 or later/);
  refused(at('3.5.16', 1, 2, 3), '3.4.23', /3\.5\.16/, { version: '3.5.16' });
  // During an upgrade, the cluster version is that of the oldest member.
  refused([...at('3.5.16', 1, 2), ...healthy(3)], '3.6.1', /3\.5 first/, underWay);
  // The last member's image has changed, so the cluster may become 3.5 at any moment.
  const reported = { number: 3, version: '3.5.16', runs: '3.4.23', changing: true as const };
  refused([...at('3.5.16', 1, 2), reported], '3.4.23', /3\.5\.16/, underWay);
});

test('the upgrade to 3.6 or 3.7 starts from the patch release that prepares for it', () => {
  for (const [from, version] of Object.entries({ '3.5.26': '3.6.1', '3.6.11': '3.7.1' })) {
    const plan = planFor({ members: at(from, 1, 2, 3), spec: { version }, notes: { version: from } });
    assert.deepEqual(stepsOf(plan), ['setImage example-2']);
  }
});

test('an upgrade can be rolled back while a member still runs the old version', () => {
  const members = [...at('3.5.16', 1), leader(2), ...healthy(3)];
  const first = planFor({ members, spec: { version: '3.4.23' }, notes: underWay });
  assert.deepEqual([first.reason, recorded(first).version], ['VersionProven', '3.4.23']);
  const notes = { version: '3.4.23', upgradingFrom: '3.5.16' };
  const then = planFor({ members, spec: { version: '3.4.23' }, notes });
  assert.deepEqual(stepsOf(then), ['setImage example-1']);
});

test('patch releases go both ways', () => {
  for (const version of ['3.4.22', '3.4.30'])
    assert.deepEqual(stepsOf(planFor({ members: healthy(1, 2, 3), spec: { version } })), [
      'setImage example-2',
    ]);
});

test('another build of the same version applies to new pods and causes no restart', () => {
  const plan = planFor({ members: healthy(1, 2, 3), spec: { version: '3.4.23-arm64' } });
  assert.deepEqual([plan.reason, recorded(plan).upgradingFrom], ['VersionProven', undefined]);
  const notes = { version: '3.4.23-arm64' };
  assert.equal(planFor({ members: healthy(1, 2, 3), spec: notes, notes }).reason, 'Healthy');
});

test('an image that holds another version than its tag says stops the upgrade', () => {
  const podFact = { changedFrom: 'the container before' };
  const member = { number: 2, version: '3.5.16', runs: '3.4.23', podFact };
  const plan = upgradeOf([leader(1), member, ...healthy(3)]);
  assert.deepEqual([plan.reason, plan.steps], ['ImageHoldsOtherVersion', []]);
  assert.match(plan.blocked?.evidence ?? '', /v3\.5\.16 of example-2 runs etcd 3\.4\.23/);
});

test('where every tag holds the same etcd, the version that is recorded is not refused', () => {
  const as = (version: string, ...numbers: number[]): MemberFixture[] =>
    numbers.map((number) => ({ number, version, runs: '3.4.23' }));
  const [notes, spec] = [{ version: '3.2.13' }, { version: '3.2.13' }];
  assert.equal(planFor({ members: as('3.2.13', 1, 2, 3), notes, spec }).reason, 'Healthy');
  const tried = [...as('3.2.13', 1), ...as('3.5.16', 2), ...as('3.2.13', 3)];
  assert.deepEqual(stepsOf(planFor({ members: tried, notes, spec })), ['setImage example-2']);
});

test('without quorum, a member that fails on its new version is reverted to the recorded one', () => {
  const members = [
    ...healthy(1),
    { number: 2, version: '3.5.99', trouble: 'ImagePullBackOff' },
    { number: 3, silent: true as const },
  ];
  const plan = planFor({ members, spec: { version: '3.5.99' } });
  assert.deepEqual([plan.reason, stepsOf(plan)], ['QuorumLost', ['setImage example-2']]);
  assert.equal(firstArgs<SetImage>(plan).version, '3.4.23');
});

test('no learners are added during an upgrade to 3.4, because the old members do not support them', () => {
  const members = [
    ...at('3.4.23', 1, 2),
    { number: 3, pod: 'deleting' as const, version: '3.3.10' },
    ...at('3.4.23', 4),
  ];
  const notes = { version: '3.4.23', upgradingFrom: '3.3.10' };
  const plan = planFor({ members, size: 5, notes, spec: { version: '3.4.23' } });
  const added = plan.steps.find(({ step }) => step === 'addMember')?.args;
  assert.equal((added as { learner: boolean } | undefined)?.learner, false);
});

test('a member without a PVC is replaced only once the pod of the one before has ended', () => {
  const pod = { labels: { team: 'shop' } };
  const members = [madeFor(1, {}), madeFor(2, {}), madeFor(4, pod)];
  const removed = madeFor(3, {}, { unlisted: true, pod: 'deleting', podFact: { endsByMs: 90_000 } });
  const waiting = planFor({ size: 3, spec: { pod }, members: [...members, removed] });
  assert.deepEqual(stepsOf(waiting), []);
  assert.match(waiting.message, /example-3 is still terminating/);
  assert.equal(stepsOf(planFor({ size: 3, spec: { pod }, members }))[0], 'addMember example-5');
});
