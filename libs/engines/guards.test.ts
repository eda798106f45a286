import { isDone, set, withheld } from '../reconciler/testing/guards.ts';
import { plans, type Scene, scenesOf } from './testing/scene.ts';
import { zookeeperSteps } from './zookeeper/steps/index.ts';

/** The guards of libs/members, through whole plans, and those of the engines that may import only the SDK. */

const [postgres, mongodb] = [scenesOf('postgres', { members: 3 }), scenesOf('mongodb')];
const [zookeeper, nats] = [scenesOf('zookeeper'), scenesOf('nats')];
const hourMs = 3_600_000;

/** The member has been waiting for its disk for this long. */
function stalled(it: Scene, waitedMs: number, member = 1): Scene {
  const fault = { state: 'Stalled', sinceMs: it.nowMs - waitedMs, wasLeader: member === 1 };
  const faults = {
    [`example-${member}`]: { ...fault, volume: it.pvcOf(member).uid, pod: it.podOf(member).uid },
  };
  return it.disk(member, { state: 'Waiting', waitedMs }).set(it.resource, { disks: { faults } });
}

withheld(
  'fencing a primary',
  postgres((it) => stalled(it, 20_000)),
  plans('fencePod', 1),
  {
    'the stall is short': (it) => stalled(it, 5000),
    'the previous leader has stalled too': (it) =>
      it.set(it.resource.disks, { leaderStalls: [it.nowMs - 60_000] }),
    'shared storage is just returning': (it) => it.set(it.resource.disks, { recoveredAtMs: it.nowMs }),
    'it may only be busy': (it) => it.set(it.resource.disks?.faults['example-1'], { isInferred: true }),
    'its data would go with its pod': (it) => it.pvc(1, { deleting: true }),
    'its node is NotReady': (it) => it.nodeDown(1),
    'no replica could take over': (it) => it.silent(2),
    'another disk is in doubt': (it) => it.disk(2, { state: 'Unknown' }),
    'its writes make progress': (it) => it.disk(1, { state: 'Waiting', waitedMs: 20_000, position: '2' }),
    'the fault was of another volume': (it) =>
      it.set(it.resource.disks?.faults['example-1'], { volume: 'old' }),
    'the cluster is paused': (it) => it.set(it.spec, { paused: true }),
    'a synchronous standby does not stream': (it) => it.says(2, { isLinked: false }),
  },
);

withheld(
  'fencing a replica',
  postgres((it) => stalled(it, 20_000, 3).disk(3)),
  plans('fencePod', 3),
  {
    'another member is terminating': (it) => it.terminating(1),
    'failoverAfter is never': (it) => it.set(it.spec, { failoverAfter: 'never' }),
    'a new pod has not helped': (it) => it.pod(3, { uid: 'second' }),
  },
);

withheld(
  'a requested switchover',
  postgres((it) => it.set(it.resource, { commands: { switchoverTo: 'example-2' } })),
  (it) => it.plan().reason === 'SwitchoverRequested',
  {
    'the target is unready': (it) => it.pod(2, { ready: false }),
  },
);

withheld(
  'a requested replacement',
  postgres((it) => it.replacing(3)),
  plans('keepClaim'),
  {
    'the cluster is not at full strength': (it) => it.silent(2),
    'another member is losing its PVC': (it) => it.pvc(2, { deleting: true }),
    'reconciliation is paused': (it) => it.set(it.spec, { paused: true }),
    'the engine needs the member': (it) => it.replacing(1),
  },
);

withheld(
  'replacing a ready member that does not answer',
  postgres((it) => it.replacing(3).silent(3).pod(3, { ready: true })),
  plans('keepClaim'),
  {
    'a second member is about to stop': (it) => it.terminating(2),
  },
);

withheld(
  'replacing a member of a lost node',
  postgres((it) => it.silent(3).nodeDown(3).after(hourMs)),
  plans('keepClaim'),
  {
    'the node may only be rebooting': (it) => it.nodeDown(3).after(60_000),
    'replaceAfter is never': (it) => it.set(it.spec, { replaceAfter: 'never' }),
    'only its kubelet has failed': (it) =>
      it.set(it.facts.members, { 'example-3': it.facts.members['example-2'] }),
    'the disk of another member has failed': (it) => it.disk(1),
    'the primary is down': (it) => it.silent(1),
    'a switchover is in progress': (it) => it.set(it.notes.leader, { heir: 'example-2' }),
  },
);

withheld(
  'finishing an interrupted replacement',
  postgres((it) => it.pvc(3, { ownerUid: null, keepUntilMs: it.nowMs + hourMs })),
  plans('deletePod', 3),
  {
    'the member is needed again': (it) => it.silent(1),
  },
);

withheld(
  'replacing a voter',
  mongodb((it) => it.silent(3).nodeDown(3).after(hourMs)),
  plans('keepClaim'),
  {
    'the others are no majority': (it) => it.silent(2),
    'the majority rests on a terminating PVC': (it) => it.pvc(2, { deleting: true }),
    'the majority rests on a terminating pod': (it) => it.terminating(2),
  },
);

withheld(
  'recreating a pod',
  zookeeper((it) => it.withoutPod(3)),
  plans('createPod'),
  {
    'the pods cannot be read': (it) => it.set(it.facts, { pods: { ok: false, error: 'timeout' } }),
  },
);

const holding = (it: Scene, usedBytes: number): Scene[] =>
  [1, 2, 3].map((member) => it.set(it.facts.members[`example-${member}`], { volume: { usedBytes } }));

withheld(
  'moving to smaller volumes',
  postgres((it) => holding(it.set(it.spec, { storage: { size: '1Gi' } }), 1000)),
  plans('recordNotes'),
  {
    'the data does not fit': (it) => holding(it, 2 ** 31),
    'the use of a volume is unknown': (it) => it.set(it.facts.members['example-2'], { volume: undefined }),
  },
);

const isAvailable = (it: Scene): unknown =>
  it.plan().status?.conditions.some(({ type, status }) => type === 'Available' && status === 'True');

withheld('the condition Available', mongodb(), isAvailable, {
  'a one-time copy is not compared yet': (it) => it.set(it.notes, { copyCheck: 'due' }),
});

withheld(
  'deleting a PVC that was set aside',
  postgres((it) => it.withoutPod(3).pvc(3, { ownerUid: null, keepUntilMs: 1 })),
  plans('deleteClaim', 3),
  {
    'its retention has not expired': (it) => it.pvc(3, { keepUntilMs: it.nowMs + 1 }),
    'it is retained forever': (it) => it.pvc(3, { keepUntilMs: null }),
    'a cluster owns it again': (it) => it.pvc(3, { ownerUid: it.resource.uid }),
    'it is a restored copy': (it) => it.pvc(3, { isRestored: true }),
    'the cluster has not formed again': (it) => it.set(it.notes, { formed: false }),
    'a restore is replacing the data': (it) => it.set(it.resource, { replacement: 'damaged' }),
  },
);

const retainedFor = (it: Scene, keep: string): Scene => it.set(it.pvcOf(1).afterDelete, { keep });
const deleted = postgres((it) =>
  retainedFor(it, '0').gone(2).gone(3).withoutPod(1).set(it.resource, { deleting: true }),
);

withheld('deleting the PVCs of a deleted cluster', deleted, plans('deleteClaim'), {
  'keepAfterDelete has not passed': (it) => retainedFor(it, '1d'),
  'the retention is unreadable': (it) => retainedFor(it, 'soon'),
  'one is marked forever': (it) => it.pvc(1, { keepUntilMs: null }),
  'a restore of the namespace has brought them': (it) => it.pvc(1, { isRestored: true }),
  'the deletion orphans them': (it) => it.set(it.resource, { orphaning: true }),
  'they belong to another resource': (it) => it.pvc(1, { ownerUid: 'other' }),
});

withheld(
  'revoking a user that nothing lists',
  postgres((it) => it.says(1, { users: { shop_app: '1' } }, 'access')),
  plans('changeAccess'),
  {
    'the Users cannot be listed': (it) => it.set(it.facts, { tenants: { ok: false, error: 'timeout' } }),
  },
);

const streams = (it: Scene, without: object): Scene =>
  it.set(it.facts, { streams: { ok: true, value: { count: 2, held: 2, without } } });

withheld(
  'replacing a NATS server',
  nats((it) => streams(it.replacing(3), {})),
  plans('keepClaim'),
  {
    'it has the only replica of a stream': (it) => streams(it, { 'example-3': 1 }),
    'a replica is on a server that is not current': (it) => streams(it, { 'example-4': 2 }),
    'the streams cannot be listed': (it) => it.set(it.facts, { streams: { ok: false, error: 'timeout' } }),
    'the meta group would have no majority': (it) => it.silent(2).silent(3),
  },
);

withheld(
  'replacing a ZooKeeper server',
  zookeeper((it) => it.replacing(3).silent(3)),
  plans('keepClaim'),
  {
    'the ensemble would have no majority': (it) => it.silent(2),
  },
);

withheld(
  'fencing a ZooKeeper server',
  zookeeper((it) => it.disk(3)),
  plans('fencePod'),
  {
    'the ensemble needs its vote': (it) => it.silent(2),
  },
);

withheld(
  'deleting the PVC of a ZooKeeper server',
  () => ({ a: { look: { voters: [] } } }),
  isDone(zookeeperSteps, 'deleteClaim', { type: 'claim', voteless: { name: 'b', ips: ['a'] } }),
  {
    'it has become a voter': (it) => set(it.a.look, { voters: ['b'] }),
    'no server confirms the voters': (it) => set(it.a, { look: new Error('down') }),
  },
);

const leaves = (it: Scene, exitCode: number): Scene =>
  it.set(it.facts.members, { 'example-2': { leave: { ok: true, value: { exitCode, words: '' } } } });

withheld(
  'stopping a member of an App',
  scenesOf('app')((it) => leaves(it, 0).set(it.spec, { members: 2, leave: ['leave'] })),
  plans('deletePod'),
  {
    'spec.leave refuses': (it) => leaves(it, 1),
  },
);
