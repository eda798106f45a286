import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { EtcdFacts } from '../facts.ts';
import { plan } from '../runbook.ts';
import { healthy, planFor, stepsOf, strayPvc, worldOf } from '../testing/world.ts';

const gone = (facts: EtcdFacts): EtcdFacts => ({ ...facts, resource: null });

test('pods are deleted first, so that no running etcd loses its disk', () => {
  const { facts } = worldOf({ members: healthy(1, 2), claims: true, keep: '0' });
  const planned = plan(undefined, gone(facts), 0);
  assert.deepEqual(
    [planned.reason, stepsOf(planned)],
    ['Deleted', ['deletePod example-1', 'deletePod example-2']],
  );
  assert.equal(planned.status, undefined);
});

test('PVCs are deleted next, and the Services wait for them', () => {
  const { facts } = worldOf({
    members: [
      { number: 1, pod: 'none' },
      { number: 2, pod: 'none', claim: 'deleting' },
    ],
    claims: true,
    keep: '0',
  });
  assert.deepEqual(stepsOf(plan(undefined, gone(facts), 0)), ['deleteClaim example-1']);
});

test('PVCs are retained as long as the spec said, and then all deleted at once', () => {
  const keptUntil = (keepUntilMs: number | null | undefined, nowMs: number) => {
    const claimFact = keepUntilMs === undefined ? {} : { keepUntilMs };
    const members = [1, 2].map((number) => ({ number, pod: 'none' as const, claimFact }));
    const { facts } = worldOf({ members, claims: true, keep: '2h', services: 'none' });
    const { requeueAfterMs, message, ...planned } = plan(undefined, gone(facts), nowMs);
    return [stepsOf({ ...planned, message }), requeueAfterMs, /until (.*)/.exec(message)?.[1]];
  };
  const hoursMs = 3_600_000;
  const until = '1970-01-01T02.00.00Z';
  const deleted = ['deleteClaim example-1', 'deleteClaim example-2'];
  assert.deepEqual(keptUntil(undefined, 0), [
    ['keepClaim example-1', 'keepClaim example-2'],
    2 * hoursMs,
    until,
  ]);
  assert.deepEqual(keptUntil(2 * hoursMs, hoursMs), [[], hoursMs, until]);
  assert.deepEqual(keptUntil(2 * hoursMs, 2 * hoursMs), [deleted, 1000, undefined]);
  assert.deepEqual(keptUntil(null, 1e12), [[], undefined, 'you delete them']);
});

test('an orphaned cluster keeps its PVCs, like its other objects', () => {
  const { facts } = worldOf({ members: healthy(1), claims: true });
  const pods = facts.pods.ok ? facts.pods.value.map((pod) => ({ ...pod, ownerUid: null })) : [];
  const planned = plan(undefined, { ...gone(facts), pods: { ok: true, value: pods } }, 0);
  assert.deepEqual(
    planned.steps.map(({ args }) => args),
    [{ name: 'example-1', uid: 'claim-1', until: null, isUnowned: true }],
  );
});

test('Services are deleted last', () => {
  const { facts } = worldOf({ size: 1 });
  assert.deepEqual(stepsOf(plan(undefined, gone(facts), 0)), [
    'deleteService example',
    'deleteService example-client',
  ]);
});

test('a resource that is being deleted is treated as deleted, whatever its spec says', () => {
  const { facts } = worldOf({ members: healthy(1) });
  const going = { ...facts, resource: facts.resource && { ...facts.resource, deleting: true } };
  assert.deepEqual(stepsOf(plan(undefined, going, 0)), ['deletePod example-1']);
});

test('objects that were orphaned on purpose stay', () => {
  const { facts } = worldOf({
    size: 1,
    services: 'none',
    facts: () => ({ claims: { ok: true, value: [strayPvc] } }),
  });
  assert.deepEqual(plan(undefined, gone(facts), 0).steps, []);
});

test('nothing is deleted while Kubernetes is still removing the owner references of orphans', () => {
  const { facts } = worldOf({ members: healthy(1, 2, 3), claims: true, keep: '0' });
  const going = (orphaning: boolean) =>
    plan(
      undefined,
      { ...facts, resource: facts.resource && { ...facts.resource, deleting: true, orphaning } },
      0,
    );
  assert.deepEqual([going(true).reason, going(true).steps], ['Deleted', []]);
  assert.equal(going(false).steps.length, 3);
});

test('an existing resource without a spec is never planned for, so that nothing is deleted', () => {
  const { facts } = worldOf({ members: healthy(1) });
  assert.throws(() => plan(undefined, facts, 0), /no spec/);
});

test('unreadable objects are waited for, because they may all exist', () => {
  const planned = planFor({ size: 3, facts: () => ({ pods: { ok: false, error: 'timed out' } }) });
  assert.deepEqual([planned.reason, planned.steps, planned.status], ['Unreadable', [], undefined]);
  assert.match(planned.message, /timed out/);
});

test('a missing RBAC read permission also stops all steps, and is reported on the resource', () => {
  const error =
    'the Kubernetes API refused a request: GET /apis/policy/v1/poddisruptionbudgets: poddisruptionbudgets.policy is forbidden: User "worker" cannot list resource "poddisruptionbudgets" (403)';
  const planned = (budgets: EtcdFacts['budgets']) =>
    planFor({ members: healthy(1), facts: () => ({ budgets }) });
  assert.match(
    planned({ ok: false, code: 'KUBE_FORBIDDEN', error }).blocked?.evidence ?? '',
    /cannot list resource/,
  );
  assert.equal(planned({ ok: false, code: 'KUBE_UNREACHABLE', error: 'timed out' }).blocked, undefined);
});
