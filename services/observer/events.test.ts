import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Decision, StepRecord } from '../../libs/reconciler/decision.ts';
import type { WrittenCondition, WrittenStatus } from '../../libs/reconciler/next-status.ts';
import { eventsOf } from './events.ts';

const resource = {
  apiVersion: 'etcd.database.coreos.com/v1beta2',
  kind: 'EtcdCluster',
  metadata: { name: 'example', namespace: 'default', uid: 'u', resourceVersion: '9' },
};
const time = '2026-01-01T00:00:00Z';

function decided(steps: Partial<StepRecord>[] = [], more: Partial<Decision> = {}): Decision {
  return {
    format: 1,
    id: 'pass-1',
    kube: 'local',
    key: 'etcd/default/example',
    engine: { name: 'etcd', version: 1 },
    worker: 'worker-a',
    wokenBy: [],
    traceId: 't',
    time,
    spec: {},
    facts: {},
    nowMs: Date.parse(time) + 250,
    steps: steps.map((step) => ({
      step: 'createPod',
      why: 'pod a: made',
      outcome: 'done',
      durationMs: 1,
      ...step,
    })),
    durationMs: { observe: 0, plan: 0, act: 0 },
    ...more,
  };
}

const conditions = (...each: [string, WrittenCondition['status'], string?][]): WrittenStatus => ({
  conditions: each.map(([type, status, reason = 'R']) => ({
    type,
    status,
    reason,
    message: `${type} message`,
    lastTransitionTime: time,
    lastUpdateTime: time,
  })) as WrittenCondition[],
});

const describe = (decision: Decision, before: WrittenStatus = {}, after?: WrittenStatus) =>
  eventsOf(decision, resource, before, after).map(
    ({ type, reason, message }) => `${type} ${reason}: ${message}`,
  );

test('each step that acted gets an Event with its reason and outcome', () => {
  const steps = [{}, { step: 'addMember', why: 'example-4: 3 members, 5 wanted', detail: 'member id 7' }];
  assert.deepEqual(describe(decided(steps)), [
    'Normal CreatePod: pod a: made',
    'Normal AddMember: example-4: 3 members, 5 wanted (member id 7)',
  ]);
});

test('a failed step is a Warning, and no-op or skipped steps get no Event', () => {
  const steps = [
    { outcome: 'failed' as const, detail: 'no quota left' },
    { outcome: 'nothing' as const, detail: 'it exists already' },
    { outcome: 'moved' as const, detail: 'changed' },
    { outcome: 'skipped' as const },
  ];
  assert.deepEqual(describe(decided(steps)), ['Warning CreatePodFailed: pod a: made: no quota left']);
});

test('an idle reconcile gets no Event', () => {
  assert.deepEqual(describe(decided()), []);
});

test('a changed condition gets an Event, a Warning if it worsens', () => {
  const well = conditions(['Available', 'True'], ['Recovering', 'False']);
  const ill = conditions(['Available', 'False'], ['Recovering', 'True']);
  assert.deepEqual(describe(decided(), well, ill), [
    'Warning Unavailable: Available message',
    'Warning Recovering: Recovering message',
  ]);
  assert.deepEqual(describe(decided(), ill, well), [
    'Normal Available: Available message',
    'Normal Recovered: Recovering message',
  ]);
  assert.deepEqual(
    describe(decided(), ill, conditions(['Available', 'False'], ['Recovering', 'Unknown'])),
    [],
  );
});

test('a new healthy cluster gets an Event only for Available', () => {
  const first = conditions(['Available', 'False'], ['Recovering', 'False'], ['Blocked', 'False']);
  assert.deepEqual(describe(decided(), {}, first), []);
  assert.deepEqual(describe(decided(), {}, conditions(['Available', 'True'])), [
    'Normal Available: Available message',
  ]);
});

test('a cluster that is blocked from its first reconcile gets an Event', () => {
  assert.deepEqual(describe(decided(), {}, conditions(['Blocked', 'True'])), [
    'Warning Blocked: Blocked message',
  ]);
});

test('a blocked cluster gets another Event only if the reason changes', () => {
  const before = conditions(['Blocked', 'True', 'QuorumLost']);
  assert.deepEqual(describe(decided(), before, before), []);
  assert.equal(describe(decided(), before, conditions(['Blocked', 'True', 'InvalidSpec'])).length, 1);
});

test('an upgrade gets Normal Events at its start and end', () => {
  const running = conditions(['Upgrading', 'True', 'RollingUpgrade']);
  const rest = conditions(['Upgrading', 'False', 'NoUpgrade']);
  assert.deepEqual(
    [...describe(decided(), rest, running), ...describe(decided(), running, rest)].map(
      (text) => text.split(':')[0],
    ),
    ['Normal Upgrading', 'Normal UpgradeEnded'],
  );
  assert.deepEqual(describe(decided(), {}, rest), []);
});

test('events are about the resource, from the time and by the worker of the decision', () => {
  const [event] = eventsOf(decided([{}]), resource, {}, undefined);
  const { namespace, name, uid, resourceVersion } = resource.metadata;
  const { apiVersion, kind } = resource;
  assert.deepEqual(event?.['involvedObject'], { apiVersion, kind, name, namespace, uid, resourceVersion });
  assert.equal(event?.['firstTimestamp'], time);
  assert.equal(event?.['reportingInstance'], 'worker-a');
});

test('a redelivered record creates no duplicate Events', () => {
  const names = (decision: Decision) =>
    eventsOf(decision, resource, {}, undefined).map(({ metadata }) => metadata.name);
  const decision = decided([{}, {}, {}]);
  assert.deepEqual(names(decision), names(structuredClone(decision)));
  assert.equal(new Set([...names(decision), ...names({ ...decision, id: 'pass-2' })]).size, 6);
});

test('the names of events sort in the order of time, and of the steps within one decision', () => {
  const names = [
    ...eventsOf(decided(Array(20).fill({})), resource, {}, undefined),
    ...eventsOf(decided([{}], { id: 'a', nowMs: Date.parse(time) + 251 }), resource, {}, undefined),
  ].map(({ metadata }) => metadata.name);
  assert.deepEqual(names, names.toSorted());
  for (const name of names) assert.match(name, /^example\.[0-9a-f]+$/);
});

test('a message that is too long for the Kubernetes API is cut', () => {
  const [event] = eventsOf(decided([{ why: 'x'.repeat(3000) }]), resource, {}, undefined);
  const message = String(event?.['message']);
  assert.equal(message.length, 1024);
  assert.ok(message.endsWith('…'));
});

test('says once that writes may be lost: after a power loss, and after an asynchronous failover', () => {
  const last = { from: 'a', to: 'b', at: time, seconds: 1 };
  const status = (reason: string, count = 0): WrittenStatus => ({
    conditions:
      conditions(['Durable', 'False', reason]).conditions?.map((each) => ({ ...each, message: reason })) ??
      [],
    failovers: { count, last, totalSeconds: count, primaries: [], changedAt: time },
  });
  const reasons = (before: WrittenStatus, after: WrittenStatus) =>
    eventsOf(decided(), resource, before, after).map((event) => event['reason']);
  assert.deepEqual(reasons(status('NotSynced'), status('PowerLost')), ['WritesMayBeLost']);
  assert.deepEqual(reasons(status('PowerLost'), status('PowerLost')), []);
  assert.deepEqual(reasons(status('Asynchronous'), status('SingleCopy', 1)), ['WritesMayBeLost']);
  assert.deepEqual(reasons(status('SyncedOnPrimary'), status('SyncedOnPrimary', 1)), []);
});

test('each loss of all data gets one Warning', () => {
  const lost = (message: string): WrittenStatus => ({
    conditions: conditions(['DataLost', 'True']).conditions?.map((each) => ({ ...each, message })) ?? [],
  });
  assert.deepEqual(describe(decided(), {}, lost('at noon')), ['Warning DataLost: at noon']);
  assert.deepEqual(describe(decided(), lost('at noon'), lost('at noon')), []);
  assert.deepEqual(describe(decided(), lost('at noon'), lost('at night')), ['Warning DataLost: at night']);
});
