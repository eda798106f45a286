import { isDone, set, withheld } from '../../reconciler/testing/guards.ts';
import { plans, type Scene, scenesOf } from '../testing/scene.ts';
import { mysqlSteps } from './steps/index.ts';

const given = scenesOf('mysql');
const offline = { state: 'offline', isPrimary: false, group: [], has: 'a:1-5' };
const all = [1, 2, 3];

withheld(
  'bootstrapping the group again',
  given((it) => all.map((member) => it.says(member, offline))),
  plans('beginGroup', 1),
  {
    'a member is silent': (it) => it.silent(3),
    'a member is rejoining': (it) => it.says(3, { isBusy: true }),
    'a member has not left the old group': (it) => it.says(3, { state: 'online' }),
    'another member has more transactions': (it) => it.says(3, { has: 'a:1-6' }),
    'no member is known to be current': (it) =>
      it.gone(2).gone(3).pvc(1, { uid: 'other' }).pod(1, { role: 'replica' }),
  },
);

const isolated = (it: Scene, member: number): Scene =>
  it.says(member, {
    state: 'online',
    group: all.map((each) => ({ name: `example-${each}`, isHeard: each === member })),
  });

withheld(
  'dissolving the group',
  given((it) => isolated(isolated(it, 1), 2).says(3, offline)),
  plans('leaveGroup'),
  {
    'the partition may heal': (it) => isolated(it, 3),
  },
);

withheld(
  'fencing',
  given((it) => it.disk(3)),
  plans('fencePod'),
  {
    'the group needs the vote': (it) => it.silent(2),
  },
);

withheld(
  'a replacement',
  given((it) => it.replacing(3)),
  plans('keepClaim'),
  {
    'the member is the primary': (it) => it.replacing(1),
    'the others are no majority': (it) => it.silent(2).silent(3),
  },
);

const [a, b] = [
  { ip: 'a', id: '1' },
  { ip: 'b', id: '2' },
];
const stopped = () => ({ a: { look: { ...offline, id: '1' } }, b: { look: { ...offline, id: '2' } } });
const online = { state: 'online', isPrimary: true, group: [{ isHeard: true }] };
const running = () => ({ ...stopped(), a: { look: { ...online, id: '1' }, lacks: '' } });

withheld(
  'the step beginGroup',
  stopped,
  isDone(mysqlSteps, 'beginGroup', { ...a, has: offline.has, others: [b] }),
  {
    'another member has joined a group': (it) => set(it.b.look, online),
    'the GTID set has changed': (it) => set(it.a.look, { has: '' }),
    'another server has the address': (it) => set(it.a.look, { id: '3' }),
  },
);

const joins = isDone(mysqlSteps, 'joinGroup', { ...b, primary: a });

withheld('the step joinGroup', running, (it) => joins(it).catch(({ code }) => code !== 'MYSQL_DIVERGED'), {
  'the member has transactions that the group lacks': (it) => set(it.a, { lacks: 'b:1' }),
  'the primary has lost its majority': (it) => set(it.a.look, { group: [] }),
});

withheld(
  'the step leaveGroup',
  () => ({ a: { look: { ...online, id: '1', group: [] } } }),
  isDone(mysqlSteps, 'leaveGroup', { ...a, isLost: true }),
  {
    'the group has regained its majority': (it) => set(it.a.look, online),
  },
);

const handsOver = isDone(mysqlSteps, 'handOver', { ...a, heir: b });

withheld('a switchover', running, (it) => handsOver(it).catch(({ code }) => code !== 'MYSQL_APPLIER_STUCK'), {
  'the applier of the target is stuck': (it) => set(it.b, { isApplying: false }),
});

withheld(
  'the step endSessions',
  () => ({ a: { look: { ...online, group: [] } }, kube: { patch: { metadata: {} } } }),
  isDone(mysqlSteps, 'endSessions', { ip: 'a', departure: {} }),
  { 'the isolated primary takes writes again': (it) => set(it.a.look, online) },
);
