import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Problem } from '../../members/facts/facts.ts';
import type { Plan } from '../../reconciler/contract.ts';
import type { EtcdAlarm } from './client/messages.ts';
import { healthy, idOf, type MemberFixture, planFor, stepsOf, type WorldFixture } from './testing/world.ts';

/** The sketched worlds are 60 s old. */
const nowMs = 60_000;

const degraded = ({ status }: Plan) => {
  const found = status?.conditions.find(({ type }) => type === 'Degraded');
  assert.ok(found);
  return found;
};
const waitingContainer = (
  number: number,
  reason: Problem['reason'],
  words: string,
  more: Partial<Problem> = {},
): MemberFixture => ({
  number,
  silent: true,
  podFact: { nodeName: null, hindrance: { reason, words, sinceMs: 0, runsSinceMs: null, ...more } },
});
const withThird = (third: MemberFixture, more: WorldFixture = {}) =>
  planFor({ members: [...healthy(1, 2), third], ...more });

test('a cluster without problems is not Degraded', () => {
  const { status, reason } = degraded(planFor({ members: healthy(1, 2, 3) }));
  assert.deepEqual([status, reason], ['False', 'NoHindrance']);
});

test('a pod problem is reported with the Kubernetes message and a remedy', () => {
  const cases = [
    [
      'Unschedulable',
      '0/1 nodes are available: 1 Insufficient cpu.',
      /its pod cannot be scheduled.*Insufficient cpu\. What you can do: add node capacity/,
    ],
    [
      'ImagePull',
      'ImagePullBackOff: Back-off pulling image "x"',
      /cannot be pulled.*Back-off.*correct spec\.repository/,
    ],
    [
      'ContainerFailing',
      'CrashLoopBackOff (exit code 1: bad flag)',
      /has failed.*bad flag.*kubectl -n default logs/,
    ],
    [
      'PodFailed',
      'Evicted: The node was low on resource: memory',
      /has terminated: Evicted.*low on resource/,
    ],
  ] as const;
  for (const [reason, words, text] of cases) {
    const condition = degraded(withThird(waitingContainer(3, reason, words)));
    assert.deepEqual([condition.status, condition.reason], ['True', reason]);
    assert.match(condition.message, /^example-3: /);
    assert.match(condition.message, text);
  }
});

test('an OOM kill points to the memory limit', () => {
  const killed = waitingContainer(3, 'ContainerFailing', 'ended (exit code 137: OOMKilled)', {
    lacksMemory: true,
  });
  const { status, reason, message } = degraded(withThird(killed));
  assert.deepEqual([status, reason], ['True', 'ContainerFailing']);
  assert.match(message, /^example-3: .*OOMKilled.*can do: raise the memory limit/);
});

test('a member that exits on a full disk points to the PVC size field', () => {
  const full = waitingContainer(3, 'ContainerFailing', 'ended', { lacksRoom: true });
  const { reason, message } = degraded(withThird(full));
  assert.equal(reason, 'DiskFull');
  assert.match(message, /raise the size in spec\.pod\.persistentVolumeClaimSpec/);
});

test('problems are also reported during bootstrap, grouped by cause', () => {
  const members = [1, 2, 3].map((number) => waitingContainer(number, 'Unschedulable', 'no node matches'));
  const plan = planFor({ members, notes: { formed: false }, services: 'closed' });
  assert.equal(plan.reason, 'Seeding');
  assert.match(degraded(plan).message, /^example-1, example-2, example-3: its pod cannot be scheduled/);
});

test('a transient problem gets a grace period, and the plan requeues when it ends', () => {
  const young = waitingContainer(3, 'Unschedulable', 'waits for its claim', { sinceMs: nowMs - 4700 });
  const plan = withThird(young);
  assert.equal(degraded(plan).status, 'False');
  assert.equal(plan.requeueAfterMs, 300);
});

test('a container that has been running again for a while counts as recovered', () => {
  const words = 'ended (exit code 137: )';
  const again = (forMs: number) =>
    degraded(withThird(waitingContainer(3, 'ContainerFailing', words, { runsSinceMs: nowMs - forMs })))
      .status;
  assert.deepEqual([again(5_000), again(40_000)], ['True', 'False']);
});

test('a running member that stays unready is reported', () => {
  const unready = (forMs: number) => {
    const podFact = { ready: false, unreadySinceMs: nowMs - forMs };
    return degraded(withThird({ number: 3, silent: true, podFact }));
  };
  assert.equal(unready(60_000).status, 'False');
  const { reason, message } = unready(301_000 + 5000);
  assert.equal(reason, 'MemberNotReady');
  assert.match(message, /^example-3: it is running, but has been unready/);
});

test('a pod that is unschedulable because of its PVC reports the PVC and its storage class', () => {
  const words = '0/1 nodes are available: 1 pod has unbound immediate PersistentVolumeClaims.';
  const claimFact = { phase: 'Pending', storageClass: 'nonesuch' };
  const condition = degraded(
    withThird(
      { ...waitingContainer(3, 'Unschedulable', words, { lacksVolume: true }), claimFact },
      { claims: true },
    ),
  );
  assert.equal(condition.reason, 'ClaimPending');
  assert.match(condition.message, /PVC is Pending \(StorageClass: "nonesuch"\).*unbound immediate/);
});

test('a PVC that waits for its pod to be scheduled is not the cause', () => {
  const words = "0/1 nodes are available: 1 node(s) didn't match node selector.";
  const third = { ...waitingContainer(3, 'Unschedulable', words), claimFact: { phase: 'Pending' } };
  assert.equal(degraded(withThird(third, { claims: true })).reason, 'Unschedulable');
});

/** All members report these alarms. */
const alarmed =
  (...alarms: EtcdAlarm[]): NonNullable<WorldFixture['facts']> =>
  ({ members }) => ({
    members: Object.fromEntries(
      Object.entries(members).map(([name, fact]) => {
        const status = fact.status.ok
          ? { ok: true as const, value: { ...fact.status.value, alarms } }
          : fact.status;
        return [name, { ...fact, status }];
      }),
    ),
  });

const alarmOf = (number: number, kind: string) => ({ memberId: idOf({ number }), kind });

test('a full database is reported immediately, with the affected members and the remedy', () => {
  const facts = alarmed(alarmOf(1, 'NOSPACE'), alarmOf(3, 'NOSPACE'));
  const { reason, message } = degraded(planFor({ members: healthy(1, 2, 3), facts }));
  assert.equal(reason, 'DatabaseFull');
  assert.match(message, /^example-1, example-3: its database has reached its quota \(alarm NOSPACE\)/);
  for (const advice of [
    'kubectl exec -n default example-1 -- etcdctl compact',
    'quota-backend-bytes in spec.config.',
  ])
    assert.ok(message.includes(advice), message);
});

test('a larger quota is rolled out although an old etcd is unready while full', () => {
  const members = healthy(1, 2, 3).map((member) => ({ ...member, podFact: { ready: false } }));
  const fixture = { members, claims: true as const, version: '3.4.10', spec: { version: '3.4.38' } };
  const planWith = (kind: string) => planFor({ ...fixture, facts: alarmed(alarmOf(1, kind)) });
  assert.equal(planWith('CORRUPT').reason, 'MemberNotReady');
  assert.equal(planWith('NOSPACE').reason, 'Upgrading');
});

test('the client Service includes old members that are unready from NOSPACE, but not from CORRUPT', () => {
  const planWith = (kind: string, ...ready: boolean[]) => {
    const members = healthy(1, 2, 3).map((member, index) => ({
      ...member,
      podFact: { ready: ready[index] ?? false },
    }));
    return stepsOf(planFor({ members, version: '3.4.10', facts: alarmed(alarmOf(1, kind)) }));
  };
  assert.deepEqual(planWith('NOSPACE'), ['applyService example-client']);
  assert.deepEqual(planWith('NOSPACE', true), []);
  assert.deepEqual(planWith('CORRUPT'), []);
});

test('a corrupt member is reported with its pod and PVC, ahead of a full database', () => {
  const facts = alarmed(alarmOf(1, 'NOSPACE'), alarmOf(2, 'CORRUPT'));
  const { reason, message } = degraded(planFor({ members: healthy(1, 2, 3), claims: true, facts }));
  assert.equal(reason, 'DataCorrupt');
  assert.match(message, /^example-2: .*kubectl delete -n default --wait=false pvc\/example-2 pod\/example-2/);
});

test('if etcd cannot identify the corrupt member, no deletion is advised', () => {
  const facts = alarmed({ memberId: '0', kind: 'CORRUPT' });
  const { reason, message } = degraded(planFor({ members: healthy(1, 2, 3), claims: true, facts }));
  assert.equal(reason, 'DataCorrupt');
  assert.match(message, /^a member: .*hashkv --cluster/);
  assert.doesNotMatch(message, /delete/);
});

test('enabled authentication is reported as such, not as quorum loss', () => {
  const refused = { ok: false, code: 'ETCD_ASKS_FOR_USER', error: 'user name is empty' } as const;
  // Newer versions also refuse the member list.
  for (const more of [{}, { members: refused }]) {
    const facts: WorldFixture['facts'] = ({ members }) => ({
      members: Object.fromEntries(
        Object.entries(members).map(([name, report]) => [name, { ...report, asksForUser: true, ...more }]),
      ),
    });
    const plan = planFor({ members: healthy(1, 2, 3), facts });
    assert.equal(degraded(plan).reason, 'AuthenticationOn');
    assert.deepEqual([plan.steps, plan.blocked], [[], undefined]);
    const available = plan.status?.conditions.find(({ type }) => type === 'Available');
    assert.equal(available?.status, 'True');
  }
});

test('without a member list, the status does not claim that all members respond', () => {
  const refused = { ok: false, code: 'ETCD_ASKS_FOR_USER', error: 'user name is empty' } as const;
  const facts: WorldFixture['facts'] = ({ members }) => ({
    members: Object.fromEntries(
      Object.entries(members).map(([name, report]) => [
        name,
        report.status.ok ? { ...report, asksForUser: true, members: refused } : report,
      ]),
    ),
  });
  const { status } = planFor({ members: [...healthy(1, 2), { number: 3, silent: true }], facts });
  assert.deepEqual(status?.['members'], { ready: ['example-1', 'example-2'], unready: ['example-3'] });
  const reported = status?.conditions.filter(({ type }) => type === 'Recovering' || type === 'Scaling');
  for (const { status: holds, message } of reported ?? [])
    assert.deepEqual([holds, message], ['Unknown', 'unknown: etcd authentication is on']);
  assert.equal(reported?.length, 2);
});

const lostNode: WorldFixture['facts'] = () => ({
  nodes: { node: { ok: true, value: { ready: false, words: 'NodeStatusUnknown: no reports', sinceMs: 0 } } },
});

test('a NotReady node is reported while its members still respond', () => {
  const plan = planFor({ members: healthy(1, 2, 3), facts: lostNode });
  const { reason, message } = degraded(plan);
  assert.equal(reason, 'NodeNotReady');
  assert.match(
    message,
    /^example-1, example-2, example-3: its node node is not ready \(NodeStatusUnknown: no reports\)/,
  );
  assert.match(message, /kubectl delete node node\.$/);
  assert.equal(plan.status?.conditions.find(({ type }) => type === 'Available')?.status, 'True');
});

test('a pod on a deleted node is reported as needing no action', () => {
  const facts: WorldFixture['facts'] = () => ({ nodes: { node: { ok: true, value: null } } });
  const { reason, message } = degraded(planFor({ members: healthy(1, 2, 3), facts }));
  assert.equal(reason, 'NodeNotReady');
  assert.match(message, /its node node no longer exists\. What you can do: nothing/);
});

test('an unreadable node is not a cause, and neither fails the reconcile nor hides another cause', () => {
  const facts: WorldFixture['facts'] = () => ({ nodes: { node: { ok: false, error: 'forbidden' } } });
  assert.equal(degraded(planFor({ members: healthy(1, 2, 3), facts })).status, 'False');
});

test('a pod stuck terminating on a lost node is reported after the node, with recovery options', () => {
  const third: MemberFixture = { number: 3, pod: 'deleting', podFact: { endsByMs: 30_000 } };
  const { reason, message } = degraded(withThird(third, { facts: lostNode }));
  assert.equal(reason, 'NodeNotReady');
  assert.match(
    message,
    /example-3: it should have terminated by .* has not confirmed that.*kubectl delete node node; or.*--force/,
  );
});

test('a terminating pod within its grace period is not a cause', () => {
  const third: MemberFixture = { number: 3, pod: 'deleting', podFact: { endsByMs: nowMs + 20_000 } };
  assert.equal(degraded(withThird(third)).status, 'False');
});

test('all causes are reported, and the most significant one sets the reason', () => {
  const members = [
    ...healthy(1, 2),
    waitingContainer(3, 'ImagePull', 'no such image'),
    waitingContainer(4, 'Unschedulable', 'no room'),
  ];
  const { reason, message } = degraded(planFor({ members }));
  assert.equal(reason, 'Unschedulable');
  assert.match(message, /example-4: .*no room.*example-3: .*no such image/);
});
