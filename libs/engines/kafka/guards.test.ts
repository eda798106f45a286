import { digest } from '../../reconciler/digest.ts';
import { isDone, set, withheld } from '../../reconciler/testing/guards.ts';
import { plans, type Scene, scenesOf } from '../testing/scene.ts';
import { kafkaSteps } from './steps/index.ts';

const given = scenesOf('kafka');
const partitions = (it: Scene, fields: object): Scene => it.says(1, fields, 'ofBrokers', 'partitions');

withheld(
  'fencing',
  given((it) => it.disk(3)),
  plans('fencePod'),
  {
    'the controllers need its vote': (it) => it.silent(2),
    'a partition needs the broker': (it) => partitions(it, { needed: { 3: 1 } }),
  },
);

withheld(
  'a replacement',
  given((it) => it.replacing(3).silent(3)),
  plans('keepClaim'),
  {
    'the other controllers have no quorum': (it) => it.silent(2),
    'a partition has no leader': (it) => partitions(it, { leaderless: 1 }),
    'it has the only in-sync replica': (it) => partitions(it, { sole: { 3: 1 } }),
    'a partition would fall below min.insync.replicas': (it) => partitions(it, { needed: { 3: 1 } }),
  },
);

const withOpenListener = scenesOf('kafka', {
  ...{ tls: {}, users: [], anonymous: {} },
  listeners: [
    { name: 'open', port: 9094, tls: false, authentication: 'none', type: 'NodePort', host: 'a.example' },
  ],
});
const settingsOf = (it: Scene): Record<string, string> => it.podOf(3).madeWith?.parts ?? {};

withheld(
  'an ACL for anonymous clients',
  withOpenListener((it) => it.set(it.spec, { anonymous: { reads: ['news'] } })),
  plans('changeRights'),
  {
    'the ports of a member admit clients without a certificate': (it) =>
      delete settingsOf(it)['spec.anonymous'],
  },
);

withheld(
  'the route to an external listener without a login',
  withOpenListener(),
  (it) => !it.plan().steps.some(({ subject }) => subject === 'example-open-bootstrap'),
  {
    'anonymous clients are superusers on a member': (it) =>
      it.set(settingsOf(it), { 'spec.users': digest('everybody') }),
  },
);

const servers = () => ({
  a: { look: { quorum: { voters: [] }, ofBrokers: { partitions: { needed: {} } } }, partitions: [] },
});
const spared = { ip: 'a', number: 3 };

withheld('the step deleteClaim', servers, isDone(kafkaSteps, 'deleteClaim', { type: 'claim', spared }), {
  'the member still votes': (it) => set(it.a.look.quorum, { voters: [{ number: 3 }] }),
  'the member still has replicas': (it) => set(it.a, { partitions: [{ copies: [3] }] }),
});
