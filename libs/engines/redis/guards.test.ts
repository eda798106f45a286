import { isDone, set, withheld } from '../../reconciler/testing/guards.ts';
import { plans, type Scene, scenesOf } from '../testing/scene.ts';
import type { RedisNode } from './client/client.ts';
import { primarySteps } from './primary/steps/index.ts';

const [single, sharded] = [scenesOf('redis with one shard'), scenesOf('redis')];
const cache = scenesOf('redis with one shard', { persistence: false });

function detached(it: Scene): Scene {
  for (const member of [2, 3])
    it.says(member, { follows: '127.0.0.1', isLinked: false }).says(
      member,
      { offset: 5, isApart: true },
      'copy',
    );
  return it;
}

withheld(
  'promoting a replica',
  single((it) => detached(it).silent(1)),
  plans('lead', 2),
  {
    'the old primary may still accept writes': (it) => it.says(3, { isApart: false }, 'copy'),
    'another is still attached': (it) => it.says(3, { follows: it.podOf(1).ip }),
    'it lags behind another': (it) => it.says(3, { offset: 6 }, 'copy'),
    'it has another replication ID': (it) => it.says(2, { history: 'other' }, 'copy'),
    'another is silent': (it) => it.silent(3),
    'another has restarted': (it) => it.says(3, { id: 'next' }),
    'the primary is only busy': (it) => it.silent(1, 'REDIS_TOO_BUSY'),
    'the primary is in a short stall': (it) =>
      it.disk(1, { state: 'Waiting', waitedMs: 1000, isInferred: true }),
  },
);

withheld(
  'detaching the replicas',
  single((it) => it.silent(1).says(2, { isLinked: false }).says(3, { isLinked: false })),
  plans('turnAway'),
  {
    'one still replicates from the primary': (it) => it.says(3, { isLinked: true }),
    'the primary has taken writes alone': (it) => delete it.notes.leader?.history,
  },
);

withheld(
  'promoting a restarted primary',
  single((it) => it.silent(2).says(1, { of: '127.0.0.1', follows: '127.0.0.1' })),
  plans('lead', 1),
  {
    'the silent target of a switchover may have taken over': (it) =>
      it.set(it.notes.leader, { heir: 'example-2' }),
    'the target of a switchover has restarted too': (it) =>
      it.set(it.notes.leader, { heir: 'example-3' }).says(3, { follows: '127.0.0.1' }),
  },
);

withheld(
  'promoting a server of a cache',
  cache((it) =>
    detached(it)
      .withoutPod(1)
      .says(3, { id: 'next' })
      .set(it.notes, { cacheMembers: ['example-2', 'example-3'] }),
  ),
  plans('lead'),
  {
    'a silent one may have the keys': (it) => it.silent(3),
    'its old primary may outlive its pod': (it) => it.says(3, { isApart: false }, 'copy'),
  },
);

withheld(
  'fencing the only primary',
  single((it) => it.disk(1)),
  plans('fencePod'),
  {
    'a replica is missing': (it) => it.silent(3),
  },
);

withheld(
  'fencing the primary of a shard',
  sharded((it) => it.disk(1)),
  plans('fencePod'),
  {
    'its replica is disconnected': (it) => [4, 5, 6].map((member) => it.says(member, { isLinked: false })),
    'no majority of primaries could vote': (it) => it.disk(2, { state: 'Unknown' }),
  },
);

withheld(
  'a replacement',
  sharded((it) => it.replacing(6)),
  plans('keepClaim'),
  {
    'the member is a primary': (it) => it.replacing(1),
    'the nodes disagree on a slot': (it) => it.says(1, { slots: [[1, 5460]] }),
    'a slot is migrating': (it) => it.says(1, { moving: [{ slot: 1, to: 'id00000002' }] }),
  },
);

withheld(
  'replacing a silent replica',
  single((it) => it.replacing(3).silent(3)),
  plans('keepClaim'),
  {
    'the primary is terminating': (it) => it.terminating(1),
  },
);

function shardLost(it: Scene): void {
  const lost = [{ id: 'id00000001', name: 'example-1', of: null, slots: [[0, 5460]], isFailed: true }];
  it.withoutPod(1).pvc(1, { phase: 'Lost' }).gone(6).set(it.resource, { acceptedLoss: 'id00000001' });
  const left = [2, 3, 4, 5];
  for (const member of left) it.says(member, { lost, reaches: left.map((each) => `id0000000${each}`) });
}

withheld('giving away the slots of a lost shard', sharded(shardLost), plans('inherit'), {
  'another loss was accepted': (it) => it.set(it.resource, { acceptedLoss: 'other' }),
  'a terminating PVC still has its keys': (it) => it.pvc(1, { phase: 'Bound', deleting: true }),
});

const steps = (connect: (ip: string) => RedisNode) => primarySteps((ip, _context, run) => run(connect(ip)));
const [a, b] = [
  { ip: 'a', id: '1' },
  { ip: 'b', id: '2' },
];
const servers = () => ({
  a: { look: { id: '1', of: null }, position: { history: 'h', offset: 5 } },
  b: {
    look: { id: '2', of: 'a', follows: '127.0.0.1', copy: { offset: 5 } },
    position: { history: 'h', offset: 5 },
  },
});

withheld('the step lead', servers, isDone(steps, 'lead', { ...b, offset: 5 }), {
  'the server has restarted': (it) => set(it.b.look, { id: '3' }),
  'it replicates again': (it) => set(it.b.look, { follows: 'a' }),
  'its offset has changed': (it) => set(it.b.look.copy, { offset: 0 }),
});

withheld('the step turnAway', servers, isDone(steps, 'turnAway', b), {
  'the server has become primary': (it) => set(it.b.look, { of: null }),
});

withheld('the step copyPrimary', servers, isDone(steps, 'copyPrimary', { ...b, from: a }), {
  'its source is no longer primary': (it) => set(it.a.look, { of: 'b' }),
});

withheld('counting on a replica', servers, isDone(steps, 'needCopies', { ...a, copies: [b] }), {
  'it has not caught up': (it) => set(it.b.position, { offset: 4 }),
});
