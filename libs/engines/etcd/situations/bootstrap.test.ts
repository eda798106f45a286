import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Origin } from '../../../members/backup/origin.ts';
import type { ClaimFact, ResourceFact } from '../../../members/facts/facts.ts';
import type { KeepClaim } from '../../../members/steps/pvcs.ts';
import { origin } from '../../../members/testing/restored.ts';
import type { EtcdFacts } from '../facts.ts';
import type { Notes } from '../state.ts';
import {
  firstArgs,
  flagsOf,
  planFor,
  type Sketch,
  stepsOf,
  strayClaim,
  uid,
  type WorldSketch,
  well,
  worldOf,
} from '../testing/world.ts';

test('a new cluster is recorded first, then all its seeds start at once with the same list', () => {
  const plan = planFor({ size: 3, notes: null, services: 'none' });
  assert.equal(plan.reason, 'NotBootstrapped');
  assert.deepEqual(stepsOf(plan), [
    'recordNotes unformed 3',
    'applyService example',
    'applyService example-client',
    'createPod example-1',
    'createPod example-2',
    'createPod example-3',
  ]);
  const flags = flagsOf(plan, 'example-2');
  assert.equal(flags['initial-cluster-state'], 'new');
  assert.equal(flags['initial-cluster'], flagsOf(plan, 'example-3')['initial-cluster']);
  assert.equal(flags['initial-cluster']?.split(',').length, 3);
  assert.equal(flags['initial-cluster-token'], uid);
});

test('a cluster that another operator runs is not begun beside it', () => {
  const ran = (...value: string[]) => ({ facts: () => ({ formerPods: { ok: true as const, value } }) });
  const plan = planFor({ size: 3, notes: null, services: 'none', ...ran('example-x7k2p') });
  assert.deepEqual([plan.reason, plan.steps], ['RunByAnother', []]);
  assert.match(plan.blocked?.evidence ?? '', /example-x7k2p/);
  const free = planFor({ size: 3, notes: null, services: 'none', ...ran() });
  assert.equal(free.reason, 'NotBootstrapped');
});

test('with claims, each seed gets its claim before its pod', () => {
  const plan = planFor({ size: 1, claims: true, notes: null, services: 'none' });
  assert.deepEqual(stepsOf(plan).slice(-2), ['createClaim example-1', 'createPod example-1']);
});

test('a seed that was not made yet is made, because the cluster has not formed', () => {
  const members = [...well(1, 2).map((seed) => ({ ...seed, silent: true as const }))];
  const plan = planFor({
    size: 3,
    members,
    notes: { formed: false, seeds: 3, lastNumber: 3 },
    services: 'closed',
  });
  assert.equal(plan.reason, 'Seeding');
  assert.deepEqual(stepsOf(plan), ['createPod example-3']);
  assert.equal(flagsOf(plan, 'example-3')['initial-cluster-state'], 'new');
});

test('the number of seeds is the recorded one, even if the size was changed meanwhile', () => {
  const plan = planFor({
    size: 5,
    notes: { formed: false, seeds: 3, lastNumber: 3 },
    services: 'closed',
  });
  assert.deepEqual(stepsOf(plan), ['createPod example-1', 'createPod example-2', 'createPod example-3']);
});

test('when all seeds reach quorum, that is recorded before clients get their service', () => {
  const plan = planFor({ members: well(1, 2, 3), notes: { formed: false }, services: 'closed' });
  assert.deepEqual(stepsOf(plan), ['recordNotes formed 3', 'applyService example-client']);
});

test('one late seed is waited for at first, and after a while a quorum of seeds is enough', () => {
  const members = [...well(1, 2), { number: 3, unstarted: true as const }];
  const sketch = { members, notes: { formed: false }, services: 'closed' as const };
  const early = planFor({ ...sketch, ageSeconds: 5 });
  assert.deepEqual([early.reason, stepsOf(early)], ['Seeding', []]);
  assert.match(early.message, /2 of 3 seeds reach quorum; waiting for example-3/);
  assert.equal(stepsOf(planFor({ ...sketch, ageSeconds: 30 }))[0], 'recordNotes formed 3');
});

test('a seed that took part and lost its data does not begin again, because the others still know it', () => {
  const members = [...well(1, 2), { number: 3, pod: 'none' as const }];
  const plan = planFor({ members, notes: { formed: false }, services: 'closed', ageSeconds: 5 });
  assert.deepEqual(stepsOf(plan), ['recordNotes formed 3', 'applyService example-client']);
});

test('too many seeds that come back empty block the birth, because none of them may begin again', () => {
  const trouble = 'CrashLoopBackOff (exit code 1: member 1 has already been bootstrapped)';
  const members = [{ number: 1, trouble }, { number: 2, trouble }, { number: 3 }];
  const plan = planFor({ members, notes: { formed: false }, services: 'closed' });
  assert.deepEqual(stepsOf(plan), []);
  assert.match(plan.blocked?.evidence ?? '', /example-1: .*already been bootstrapped/);
});

test('a claim deleted before its seed was scheduled is made again, because the pod waits for it', () => {
  const members = [{ number: 1, claim: 'none' as const, trouble: 'Unschedulable' }];
  const plan = planFor({ members, claims: true, notes: { formed: false }, services: 'closed' });
  assert.deepEqual(stepsOf(plan), ['createClaim example-1']);
});

test('nothing is touched while the cluster is paused, even if members are missing', () => {
  const plan = planFor({ size: 3, members: well(1), spec: { paused: true }, services: 'none' });
  assert.deepEqual([plan.reason, plan.steps], ['Paused', []]);
  assert.equal(plan.status?.['controlPaused'], true);
});

test('a name that can be no service is refused with the field named, before anything is made', () => {
  const plan = planFor({ size: 3, notes: null, services: 'none', facts: () => ({ name: 'my.etcd' }) });
  assert.deepEqual([plan.reason, plan.steps], ['InvalidName', []]);
  assert.match(plan.blocked?.evidence ?? '', /metadata\.name/);
});

test('a removed annotation is written again and nothing bootstrapped, because members exist', () => {
  const plan = planFor({ members: well(2, 3, 4), notes: null });
  assert.deepEqual([plan.reason, stepsOf(plan)], ['NotesLost', ['recordNotes formed 4']]);
});

test('the version is put back as the oldest of the members, since a newer one may not run at all', () => {
  const tried: Sketch = { number: 1, version: '3.5.99', trouble: 'ImagePullBackOff' };
  const plan = planFor({ members: [tried, ...well(2, 3)], version: '3.4.23', notes: null });
  assert.equal(firstArgs<{ notes: Notes }>(plan).notes.version, '3.4.23');
});

test('with annotation and members removed by hand, the services still tell that the cluster has lived', () => {
  const plan = planFor({ size: 3, notes: null });
  assert.deepEqual([plan.reason, stepsOf(plan)], ['NotesLost', ['recordNotes formed 0']]);
});

test('a damaged annotation with nothing else left blocks, because the cluster may have lived', () => {
  const plan = planFor({ size: 3, notes: '{"seeds":', services: 'none' });
  assert.deepEqual([plan.reason, plan.steps], ['NotesDamaged', []]);
  assert.match(plan.blocked?.rule ?? '', /never bootstrapped twice/);
});

test('what a deleted resource of the same name left goes first, and then its data is found', () => {
  const older = worldOf({ members: well(1, 2), claims: true, notes: { lastNumber: 5 } });
  const left = <Fact extends { ownerUid: string | null }>(fact: Fact): Fact => ({
    ...fact,
    ownerUid: 'older',
  });
  const pods = older.facts.pods.ok ? older.facts.pods.value.map(left) : [];
  const claims = older.facts.claims.ok ? older.facts.claims.value.map(left) : [];
  const both = { pods: { ok: true as const, value: pods }, claims: { ok: true as const, value: claims } };
  const first = planFor({ size: 1, notes: null, services: 'none', facts: () => both });
  assert.deepEqual(
    [first.reason, stepsOf(first)],
    ['PredecessorLeft', ['deletePod example-1', 'deletePod example-2']],
  );
  // Applied after a minute, and first looked at after an hour.
  const planned = (changed: Partial<ClaimFact>, more: Partial<ResourceFact> = {}) => {
    const value = claims.map((claim) => ({ ...claim, ...changed }));
    const facts = ({ resource }: EtcdFacts) => ({
      claims: { ok: true as const, value },
      resource: resource && { ...resource, createdAtMs: 60_000, ...more },
    });
    return planFor({ size: 1, notes: null, services: 'none', ageSeconds: 3600, facts });
  };
  const deleted = ['deleteClaim example-1', 'deleteClaim example-2'];
  const taken = ['recordNotes formed 5', 'takeClaim example-1', 'takeClaim example-2'];
  for (const changed of [{}, { keepUntilMs: 61_000 }, { keepUntilMs: null }])
    assert.deepEqual([planned(changed).reason, stepsOf(planned(changed))], ['DataFound', taken]);
  const notKept = { keep: '0', notes: { state: 'absent' as const } };
  for (const changed of [{ keepUntilMs: 59_000 }, { afterDelete: notKept }])
    assert.deepEqual([planned(changed).reason, stepsOf(planned(changed))], ['DataFound', deleted]);
  // One that begins with a backup leaves it to the person who has said so.
  assert.equal(firstArgs<KeepClaim>(planned({ keepUntilMs: null }, { origin })).until, 'forever');
});

test('what a restore has put aside goes when its time is over, but never before the cluster has formed', () => {
  const aside = { ...strayClaim, keepUntilMs: 1000 };
  const stepsWith = (formed: boolean, replacement?: Origin) => {
    const facts = ({ resource }: EtcdFacts) => ({
      claims: { ok: true as const, value: [aside] },
      resource: resource && { ...resource, ...(replacement && { replacement }) },
    });
    const services = formed ? {} : { services: 'closed' as const };
    return stepsOf(planFor({ members: well(2), notes: { formed, seeds: 1 }, ...services, facts }));
  };
  assert.deepEqual(stepsWith(true), ['deleteClaim example-1']);
  assert.ok(!stepsWith(false).includes('deleteClaim example-1'));
  assert.ok(!stepsWith(true, origin).includes('deleteClaim example-1'));
});

test('clients are shut out before a cluster begins anew, also where nothing of it was left', () => {
  const facts = ({ resource }: EtcdFacts) => ({
    budgets: { ok: true as const, value: [] },
    resource: resource && { ...resource, replacement: origin },
  });
  const plan = planFor({ size: 1, facts });
  assert.deepEqual(
    [plan.reason, stepsOf(plan)],
    ['Replacing', ['applyService example-client', 'recordNotes unformed 0']],
  );
});

test('an object that carries the labels but has no owner blocks, because it is neither used nor deleted', () => {
  const facts = () => ({ claims: { ok: true as const, value: [strayClaim] } });
  const plan = planFor({ size: 1, notes: null, services: 'none', facts });
  assert.deepEqual([plan.reason, plan.steps], ['PredecessorLeft', []]);
  assert.match(plan.blocked?.evidence ?? '', /claim example-1/);
});

test('notes of before the cluster has formed are corrected, and no second cluster is seeded beside it', () => {
  const unformed = { formed: false, seeds: 5, lastNumber: 1 };
  const members = well(1, 2, 3);
  const evidences: [evidence: RegExp, sketch: WorldSketch][] = [
    [/service example-client leads to its members/, { members }],
    [
      /service example-client leads to its members/,
      { members: members.map((each) => ({ ...each, silent: true as const })) },
    ],
    [/budget example exists/, { members, facts: () => ({ services: { ok: true, value: [] } }) }],
    [
      /not the 5 that it was seeded with/,
      { members, facts: () => ({ services: { ok: true, value: [] }, budgets: { ok: true, value: [] } }) },
    ],
  ];
  for (const [evidence, sketch] of evidences) {
    const plan = planFor({ ...sketch, notes: unformed });
    assert.equal(plan.reason, 'NotesOutdated');
    assert.match(plan.message, evidence);
    assert.deepEqual(
      plan.steps.map(({ step, args }) => [step, (args as { notes: object }).notes]),
      [['recordNotes', { ...unformed, version: '3.4.23', lastNumber: 3, formed: true }]],
    );
  }
});

test('notes with numbers that no cluster reaches are damaged', () => {
  for (const wrong of [
    { seeds: 100 },
    { lastNumber: Number.MAX_SAFE_INTEGER },
    { lastNumber: 999_999_999 },
  ]) {
    const plan = planFor({ members: well(1, 2, 3), notes: wrong });
    assert.equal(plan.reason, 'NotesLost', JSON.stringify(wrong));
  }
});
