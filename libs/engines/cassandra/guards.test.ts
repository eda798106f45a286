import { isDone, set, withheld } from '../../reconciler/testing/guards.ts';
import { plans, scenesOf } from '../testing/scene.ts';
import { cassandraSteps } from './steps/index.ts';

const given = scenesOf('cassandra');

withheld(
  'fencing',
  given((it) => it.disk(3)),
  plans('fencePod'),
  {
    'QUORUM needs every replica': (it) => it.says(1, { fewestCopies: 2 }),
    'the ring has a dead node': (it) => it.says(1, { dead: '10.0.0.99' }, 'peers'),
  },
);

withheld(
  'giving up a member',
  given((it) => it.replacing(3).silent(3)),
  plans('keepClaim'),
  {
    'another member is down': (it) => it.silent(2),
    'a dead node is not replaced yet': (it) => it.says(1, { dead: '10.0.0.99' }, 'peers'),
    'another member is still streaming': (it) =>
      it.set(it.notes.places?.['example-2'], { replaces: '10.0.0.99' }),
    'another member is not repaired': (it) => it.set(it.notes.places?.['example-2'], { unrepaired: true }),
    'a member is being decommissioned': (it) => it.set(it.notes, { leaving: 'example-2' }),
    'a keyspace has one replica': (it) => it.says(1, { fewestCopies: 1 }),
  },
);

withheld(
  'replacing a dead node',
  given((it) => it.gone(3)),
  plans('createPod', 4),
  {
    'a member that it would stream from is down': (it) => it.silent(2),
    'the members run different versions': (it) => it.pod(2, { version: '4.1.9' }),
  },
);

const servers = () => ({ a: { look: { peers: {} }, readFromPeer: undefined } });

withheld(
  'the step deleteClaim',
  servers,
  isDone(cassandraSteps, 'deleteClaim', { type: 'claim', left: { id: 'b', others: ['a'] } }),
  {
    'the member is still in the ring': (it) => set(it.a.look.peers, { b: '10.0.0.2' }),
    'the member is only changing its address': (it) => set(it.a.look, { tokenless: ['b'] }),
  },
);
