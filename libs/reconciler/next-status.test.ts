import assert from 'node:assert/strict';
import { test } from 'node:test';
import { failureOf } from '../kube/failure.ts';
import { describeFailure } from './act.ts';
import type { Condition, ConditionType, Plan, Reason } from './contract.ts';
import type { Decision } from './decision.ts';
import { nextStatus, shareOf, statusPatch, type WrittenStatus } from './next-status.ts';

const early = '2026-01-01T00:00:00Z';
const late = '2026-01-01T00:05:00Z';

const available = (status: Condition['status'], message = 'm'): Condition => ({
  type: 'Available',
  status,
  reason: 'Quorum',
  message,
});

function decided(plan: Partial<Plan> | undefined, more: Partial<Decision> = {}): Decision {
  return {
    format: 1,
    id: 'pass-1',
    kube: 'local',
    key: 'etcd/default/example',
    engine: { name: 'etcd', version: 1 },
    worker: 'w',
    wokenBy: [],
    traceId: 't',
    time: early,
    resource: { uid: 'u', generation: 2, resourceVersion: '9' },
    spec: {},
    facts: {},
    nowMs: 0,
    ...(plan && { plan: { reason: 'Healthy', message: '', steps: [], status: undefined, ...plan } }),
    steps: [],
    durationMs: { observe: 0, plan: 0, act: 0 },
    ...more,
  };
}

const written = (status: WrittenStatus | undefined): WrittenStatus => {
  assert.ok(status, 'nothing is written');
  return status;
};
const conditionOf = (status: WrittenStatus | undefined, type: string) =>
  written(status).conditions?.find((condition) => condition.type === type);

const statusAfter = (current: WrittenStatus, decision: Decision, nowIso: string) =>
  nextStatus(current, [decision], nowIso);

const running = decided({ status: { phase: 'Running', conditions: [available('True')] } });

test('a transient error is reported once it persists', () => {
  const error = { code: 'KAFKA_REFUSED', message: 'the vote was refused', retryable: true };
  const failed = { plan: running.plan, error } as Partial<Decision>;
  assert.equal(conditionOf(statusAfter({}, decided(undefined, failed), early), 'Blocked'), undefined);
  const lasting = statusAfter({}, decided(undefined, { ...failed, failures: 6 }), early);
  const { status, reason, message } = conditionOf(lasting, 'Blocked') ?? {};
  assert.deepEqual([status, reason], ['True', 'Failing']);
  assert.match(message ?? '', /the vote was refused/);
  const inOtherWords = { ...failed, failures: 7, error: { ...error, message: 'refused at 03:00:01' } };
  assert.equal(statusAfter(written(lasting), decided(undefined, inOtherWords), late), undefined);
  assert.equal(conditionOf(statusAfter(written(lasting), running, late), 'Blocked')?.status, 'False');
});

test('the first status has every field, each condition its times, and the generation it is about', () => {
  const status = written(statusAfter({}, running, early));
  const times = { lastTransitionTime: early, lastUpdateTime: early, observedGeneration: 2 };
  assert.deepEqual(status, {
    phase: 'Running',
    observedGeneration: 2,
    conditions: [
      { ...available('True'), ...times },
      {
        type: 'Blocked',
        status: 'False',
        reason: 'NotBlocked',
        message: 'not blocked',
        ...times,
      },
      { type: 'Ready', status: 'True', reason: 'Reconciled', message: 'the spec is in force', ...times },
      {
        type: 'Reconciling',
        status: 'False',
        reason: 'NotReconciling',
        message: 'nothing is in progress',
        ...times,
      },
      { type: 'Stalled', status: 'False', reason: 'NotStalled', message: 'not stalled', ...times },
    ],
  });
});

test('the same decision once more changes nothing, so nothing is written', () => {
  const status = written(statusAfter({}, running, early));
  assert.equal(statusAfter(structuredClone(status), running, late), undefined);
});

test('a new message is an update, but no transition', () => {
  const before = written(statusAfter({}, running, early));
  const next = statusAfter(before, decided({ status: { conditions: [available('True', 'other')] } }), late);
  const condition = conditionOf(next, 'Available');
  assert.deepEqual([condition?.lastTransitionTime, condition?.lastUpdateTime], [early, late]);
  assert.equal(conditionOf(next, 'Blocked')?.lastUpdateTime, early);
});

test('a changed status is a transition', () => {
  const before = written(statusAfter({}, running, early));
  const next = statusAfter(before, decided({ status: { conditions: [available('False')] } }), late);
  assert.equal(conditionOf(next, 'Available')?.lastTransitionTime, late);
});

test('conditions of others stay where they are, in their order', () => {
  const theirs = {
    ...available('True'),
    type: 'Theirs' as ConditionType,
    lastTransitionTime: early,
    lastUpdateTime: early,
  };
  const next = written(statusAfter({ conditions: [theirs] }, running, late));
  assert.deepEqual(next.conditions?.[0], theirs);
  assert.deepEqual(
    next.conditions?.map(({ type }) => type),
    ['Theirs', 'Available', 'Blocked', 'Ready', 'Reconciling', 'Stalled'],
  );
});

test('a blocked plan says rule, evidence and what to do, and leaves the rest of the status alone', () => {
  const before = written(statusAfter({}, running, early));
  const blocked = { rule: 'r', evidence: 'e', action: 'a' };
  const next = statusAfter(before, decided({ reason: 'InvalidSpec', status: undefined, blocked }), late);
  const condition = conditionOf(next, 'Blocked');
  assert.deepEqual([condition?.status, condition?.reason], ['True', 'InvalidSpec']);
  assert.equal(condition?.message, `Rule: r. Evidence: e. Since: ${late}. What you can do: a.`);
  assert.deepEqual(written(next).blocked, { ...blocked, since: late });
  assert.equal(written(next)['phase'], 'Running');
});

test('blocked since: as long as it is for the same reason, whatever the evidence', () => {
  const blocked = (reason: Reason, evidence: string) =>
    decided({ reason, status: undefined, blocked: { rule: 'r', evidence, action: 'a' } });
  const later = '2026-01-01T00:09:00Z';
  const since = (status: WrittenStatus | undefined) => written(status).blocked?.since;
  const first = written(statusAfter({}, blocked('QuorumLost', 'e'), early));
  const second = written(statusAfter(first, blocked('QuorumLost', 'more'), late));
  assert.deepEqual([since(first), since(second)], [early, early]);
  const third = statusAfter(second, blocked('AllLost', 'e'), later);
  assert.equal(since(third), later);
  assert.equal(conditionOf(third, 'Blocked')?.lastTransitionTime, early);
  // An API server that does not know the field has dropped it.
  const { blocked: _, ...pruned } = first;
  assert.equal(since(statusAfter(pruned, blocked('QuorumLost', 'e'), late)), early);
});

test('a plan that is not blocked any more turns the condition back', () => {
  const blocked = { rule: 'r', evidence: 'e', action: 'a' };
  const before = written(statusAfter({}, decided({ status: undefined, blocked }), early));
  const after = statusAfter(before, running, late);
  const condition = conditionOf(after, 'Blocked');
  assert.deepEqual([condition?.status, condition?.lastTransitionTime], ['False', late]);
  assert.equal('blocked' in written(after), false);
});

test('a permanent error blocks, and a transient one does not', () => {
  const refused = { code: 'KUBE_REFUSED', message: 'no such field', retryable: false };
  const condition = conditionOf(
    statusAfter({}, decided({ status: { conditions: [] } }, { error: refused }), early),
    'Blocked',
  );
  assert.deepEqual([condition?.status, condition?.reason], ['True', 'Refused']);
  assert.match(
    condition?.message ?? '',
    /^Rule: .+\. Evidence: no such field\. Since: .+\. What you can do: .+\.$/,
  );
  const passing = { code: 'KUBE_UNREACHABLE', message: 'timed out', retryable: true };
  assert.equal(statusAfter({}, decided(undefined, { error: passing }), early), undefined);
  const during = statusAfter({}, decided({ status: { conditions: [] } }, { error: passing }), early);
  assert.equal(conditionOf(during, 'Blocked'), undefined);
});

test('a rejected write names the quota, policy or webhook, also an unreachable one', () => {
  const refusals = [
    ['KUBE_QUOTA_EXCEEDED', false, 'QuotaExceeded', /raise the named ResourceQuota/],
    ['KUBE_ADMISSION_REFUSED', false, 'AdmissionRefused', /named webhook, LimitRange or security policy/],
    ['KUBE_WEBHOOK_FAILED', true, 'WebhookFailed', /restore the named webhook/],
  ] as const;
  for (const [code, retryable, reason, action] of refusals) {
    const error = { code, message: 'the words of the API', retryable };
    const next = statusAfter({}, decided({ status: { conditions: [] } }, { error }), early);
    const condition = conditionOf(next, 'Blocked');
    assert.deepEqual([condition?.status, condition?.reason], ['True', reason]);
    assert.match(condition?.message ?? '', /Evidence: the words of the API\./);
    assert.match(condition?.message ?? '', action);
  }
});

test('in a namespace that is being deleted, nobody is told to change a policy', () => {
  const message =
    'pods "db-0" is forbidden: unable to create new content in namespace shop because it is being terminated';
  const refusal = failureOf({ status: 403, request: 'POST /pods', body: { kind: 'Status', message } });
  const error = describeFailure(refusal, new AbortController().signal);
  const next = statusAfter({}, decided({ status: { conditions: [] } }, { error }), early);
  const condition = conditionOf(next, 'Blocked');
  assert.equal(condition?.reason, 'AdmissionRefused');
  assert.match(
    condition?.message ?? '',
    /Evidence: the namespace is being deleted: .* can do: restore a backup/,
  );
});

test('a decision about no resource, or one that could not read the world, writes nothing', () => {
  const { resource: _, ...about } = running;
  assert.equal(statusAfter({}, about, early), undefined);
  assert.equal(statusAfter({}, decided({ reason: 'Unreadable', status: undefined }), early), undefined);
});

test('a new generation is written even if nothing else changed', () => {
  const before = written(statusAfter({}, running, early));
  const next = statusAfter(
    before,
    { ...running, resource: { uid: 'u', generation: 3, resourceVersion: '10' } },
    late,
  );
  assert.equal(written(next)['observedGeneration'], 3);
  assert.equal(conditionOf(next, 'Available')?.lastUpdateTime, early);
});

test('a field that the next status leaves out is removed, and no other is touched', () => {
  const before = written(statusAfter({}, running, early));
  const next = written(statusAfter({ ...before, reason: 'quorum was lost' }, running, late));
  const patch = statusPatch({ ...before, reason: 'quorum was lost' }, next);
  assert.equal(patch['reason'], null);
  assert.deepEqual({ ...patch, reason: undefined }, { ...next, reason: undefined });
});

const refused = decided(undefined, { error: { code: 'KUBE_REFUSED', message: 'no', retryable: false } });
const passing = { code: 'KUBE_UNREACHABLE', message: 'timed out', retryable: true };
const interrupted = decided(
  { status: { phase: 'Growing', conditions: [available('False')] } },
  { error: passing },
);
const lost = decided(
  { status: { conditions: [] } },
  { error: { code: 'TASK_LOST', message: '', retryable: true } },
);

test('a decision determines all, part or none of the status', () => {
  assert.equal(shareOf(running), 'everything');
  assert.equal(shareOf(refused), 'a part');
  assert.equal(shareOf(interrupted), 'a part');
  const { resource: _, ...about } = running;
  for (const silent of [lost, about, decided(undefined, { error: passing })]) {
    assert.equal(shareOf(silent), 'nothing');
  }
});

test('combining decisions gives the same status as writing each in order', () => {
  const kinds = [running, refused, interrupted, lost];
  const start = written(statusAfter({}, decided({ status: { phase: 'New', conditions: [] } }), early));
  for (const one of kinds) {
    for (const two of kinds) {
      for (const three of kinds) {
        const at = (generation: number, decision: Decision) => ({
          ...decision,
          resource: { uid: 'u', generation, resourceVersion: '9' },
        });
        const decisions = [at(3, one), at(4, two), at(5, three)];
        const atOnce = nextStatus(start, decisions, early) ?? start;
        const oneByOne = decisions.reduce(
          (status, each) => statusAfter(status, each, early) ?? status,
          start,
        );
        assert.deepEqual(atOnce, oneByOne);
      }
    }
  }
});

test('the conditions of optional fields leave with them, and any other stays', () => {
  const both = (['Stopped', 'BackedUp'] as const).map((type) => ({ ...available('True'), type }));
  const before = written(nextStatus({}, [decided({ status: { conditions: both } })], early));
  const after = nextStatus(before, [decided({ status: { conditions: [available('True')] } })], late);
  assert.deepEqual(
    [conditionOf(after, 'Stopped'), conditionOf(after, 'BackedUp')?.status],
    [undefined, 'True'],
  );
});

test('the patch also removes nested fields', () => {
  const patch = statusPatch(
    { source: { phase: 'Following', lag: '0 bytes' } },
    { source: { phase: 'Promoted' } },
  );
  assert.deepEqual(patch, { source: { phase: 'Promoted', lag: null } });
});
