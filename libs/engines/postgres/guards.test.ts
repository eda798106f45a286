import { isDone, set, withheld } from '../../reconciler/testing/guards.ts';
import { plans, type Scene, scenesOf } from '../testing/scene.ts';
import { fencingStandbys, noStandbys } from './facts.ts';
import { physicalCopy } from './source/pg-upgrade.ts';
import { postgresSteps } from './steps/index.ts';

const given = scenesOf('postgres', { members: 3 });
const detached = (bytes = '5', timeline = 1): object => ({
  follows: null,
  isLinked: false,
  position: { timeline, bytes },
});

withheld(
  'promoting a replica',
  given((it) => it.silent(1).says(2, detached()).says(3, detached())),
  plans('lead', 2),
  {
    'it lags behind another': (it) => it.says(3, detached('6')),
    'another has the failover slots': (it) => it.says(3, { slotSync: { synced: ['cdc'], stale: [] } }),
    'a synchronous standby is silent': (it) => it.silent(3),
    'it was no synchronous standby': (it) => delete it.notes.leader?.followers['example-2'],
    'it is terminating': (it) => it.terminating(2),
    'the primary has committed alone': (it) => delete it.notes.leader?.copies,
    'the primary only refuses the login': (it) => it.silent(1, 'POSTGRES_LOGIN_REFUSED'),
    'another is on a later timeline': (it) => it.says(3, detached('4', 2)),
    'another could still acknowledge writes': (it) => it.says(3, { follows: 'example-1', position: null }),
  },
);

const unlinked = (it: Scene): Scene => it.says(2, { isLinked: false }).says(3, { isLinked: false });

withheld(
  'failing over from a silent primary',
  given((it) => unlinked(it).silent(1)),
  plans('turnAway'),
  {
    'a replica still streams from it': (it) => it.says(3, { isLinked: true }),
  },
);

withheld(
  'failing over from a partitioned primary',
  given((it) => unlinked(it).set(it.notes.leader, { cutOffAtMs: it.nowMs - 6000 })),
  plans('turnAway'),
  {
    'the disk of a candidate is in doubt': (it) => it.disk(2, { state: 'Unknown' }),
    'the replicas may yet reconnect': (it) => it.after(-5000),
    'a replica has reconnected': (it) => it.says(2, { isLinked: true }),
  },
);

withheld(
  'letting the primary commit alone',
  given((it) => it.silent(2).silent(3).says(1, { isAwaited: true, copies: [] })),
  plans('confirm'),
  {
    'no commit is blocked yet': (it) => it.says(1, { isAwaited: false }),
    'a majority may run beyond a partition': (it) =>
      [2, 3].map((member) =>
        it.pod(member, { ready: true }).set(it.facts.members[`example-${member}`], { error: 'timed out' }),
      ),
  },
);

withheld(
  'promoting by label',
  given((it) =>
    it
      .gone(1)
      .set(it.notes.leader, { copies: undefined })
      .says(2, detached())
      .says(3, detached())
      .pod(2, { role: 'primary' }),
  ),
  plans('recordNotes'),
  {
    'two members have the label': (it) => it.pod(3, { role: 'primary' }),
  },
);

withheld(
  'rewinding a former primary',
  given((it) => it.says(3, { isPrimary: true })),
  plans('beginAnew'),
  {
    'the new one is terminating': (it) => it.terminating(1),
  },
);

withheld(
  'a replacement',
  given((it) => it.replacing(3)),
  plans('keepClaim'),
  {
    'the member is the primary': (it) => it.replacing(1),
  },
);

/** The reconcile of a major upgrade that plans this step. Member 2 is the target. */
const upgradeAt = (wanted: string) =>
  scenesOf('postgres', { members: 1, version: '15.18' }, async (cluster) => {
    await cluster.edit({ version: '17.12' });
    return cluster.until(({ steps }) => steps.some(({ step }) => step === wanted));
  })();
const reports = (it: Scene, fields: object): Scene => it.set(Object(it.facts.source).value.report, fields);

withheld('starting a cutover', upgradeAt('awaitPassedOn'), plans('awaitPassedOn'), {
  'the copy is not compared': (it) => reports(it, { comparedMs: undefined }),
  'the copy differs': (it) => reports(it, { problems: ['a row'] }),
  'some data cannot be replicated': (it) => it.says(1, { obstacles: ['large objects'] }),
  'the last attempt has just failed': (it) => it.set(it.notes.successor, { triedAtMs: it.nowMs }),
});

withheld('ending a cutover', upgradeAt('bringRest'), plans('bringRest'), {
  'the copy is of another primary': (it) => it.set(it.notes.successor, { of: 'other' }),
  'the upgrade was reverted': (it) => it.set(it.spec, { version: '15.18' }),
  'the last comparison has not ended': (it) => reports(it, { isDone: undefined }),
  'the last comparison has found a difference': (it) => reports(it, { problems: ['a row'] }),
  'the primary has restarted since its fence': (it) => it.says(1, { id: 'next' }),
  'the primary is not fenced': (it) => it.set(it.notes.successor, { fenced: undefined }),
  'the target no longer is one': (it) => it.says(2, { uncopied: undefined }),
  'its time is up': (it) => it.after(120_000),
  'the report is of an earlier attempt': (it) => reports(it, { sinceMs: 1 }),
});

withheld('setting the old members aside', upgradeAt('keepClaim'), plans('keepClaim'), {
  'the new primary is down': (it) => it.silent(2),
});

type Side = { versions: string; recorded: string };

async function keepsIndex(sides: { source: Side; target: Side }): Promise<boolean> {
  const statements: string[] = [];
  const serverOf =
    ({ versions, recorded }: Side) =>
    () => ({
      ask: async () => [{ name: 'shop', replayed: null, error: null }],
      async run(text: string) {
        statements.push(text);
        return [{ name: 'by_title', versions, recorded, actual: versions }];
      },
    });
  const link = { settings: { limits: {}, maxDatabases: 0, upgrade: 'pg_upgrade' } };
  const connections = { source: serverOf(sides.source), primary: () => serverOf(sides.target) };
  await physicalCopy(link as never, connections as never).compare(true);
  return !statements.includes('REINDEX INDEX by_title');
}

const side = (): Side => ({ versions: '2.36', recorded: '2.36' });

withheld('keeping an index through pg_upgrade', () => ({ source: side(), target: side() }), keepsIndex, {
  'the new image has another collation version': (it) => set(it.target, { versions: '2.41' }),
  'the index was stale already': (it) => set(it.source, { recorded: '2.31' }),
});

const [a, b] = [
  { ip: 'a', id: '1' },
  { ip: 'b', id: '2' },
];
const servers = () => ({
  a: { look: { id: '1', isPrimary: true, confirming: fencingStandbys } },
  b: { look: { id: '2', isPrimary: false, standby: { timeline: 1 } } },
});

withheld('the step turnAway', servers, isDone(postgresSteps, 'turnAway', b), {
  'the server has restarted': (it) => set(it.b.look, { id: '3' }),
  'WAL replay has not finished': (it) => set(it.b, { turnAway: false }),
});

const replicas = () => ({
  a: { detachedAt: { timeline: 1, bytes: '5' } },
  b: { ...servers().b, detachedAt: { timeline: 1, bytes: '5' } },
});
const candidate = { ...b, rivals: [a], timeline: 2 };

withheld('the step detachCandidate', replicas, isDone(postgresSteps, 'detachCandidate', candidate), {
  'a rival has more WAL': (it) => set(it.a.detachedAt, { bytes: '6' }),
  'the candidate is still replaying': (it) => set(it.b, { detachedAt: null }),
  'the next timeline is in use': (it) => set(it.b.detachedAt, { timeline: 2 }),
});

withheld('the step lead', replicas, isDone(postgresSteps, 'lead', candidate), {
  'a rival has reattached': (it) => set(it.a, { detachedAt: null }),
});

withheld('the step beginAnew', servers, isDone(postgresSteps, 'beginAnew', { ...b, primary: a }), {
  'its source is no longer primary': (it) => set(it.a.look, { isPrimary: false }),
});

withheld('the step confirm', servers, isDone(postgresSteps, 'confirm', { ...a, seen: fencingStandbys }), {
  'a later plan has changed the standbys': (it) => set(it.a.look, { confirming: noStandbys }),
});

withheld(
  'the step bringRest',
  () => ({ ...servers(), b: { look: { id: '2', isPrimary: true } } }),
  isDone(postgresSteps, 'bringRest', { ...b, primary: a }),
  {
    'the fence is lifted': (it) => set(it.a.look, { confirming: noStandbys }),
  },
);

withheld('recording a fence', servers, isDone(postgresSteps, 'closeToClients', a), {
  'the primary may still acknowledge writes': (it) => set(it.a, { closeToClients: false }),
});

withheld('the step finishReplay', servers, isDone(postgresSteps, 'finishReplay', b), {
  'WAL of the source is missing': (it) => set(it.b, { finishReplay: false }),
});

withheld('the step promoteStandby', servers, isDone(postgresSteps, 'promoteStandby', { ...b, timeline: 2 }), {
  'the source has used that timeline': (it) => set(it.b.look.standby, { timeline: 2 }),
});
