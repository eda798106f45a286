import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { until } from '../support/wait.ts';
import { startWriter } from '../support/writer.ts';
import { connectServer } from './lifecycles/postgres.ts';
import { addressesOf } from './lifecycles/running-cluster.ts';
import { conditionOf, openStage, statusOf } from './stage.ts';
import { isReady } from './watched.ts';

/** A PostgreSQL major upgrade and its rollback, while clients write. */

const { stage, watched } = await openStage();
const limitMs = 400_000;
const timeout = 900_000;
const [older, newer] = ['15.18', '17.12'];

const primaries = () =>
  watched.pods('shop').filter(({ metadata }) => metadata.labels?.['quorate.io/role'] === 'primary');

async function sql(text: string): Promise<string> {
  const [primary] = await stage.list('pod', 'quorate.io/cluster=shop,quorate.io/role=primary');
  if (!primary) throw new Error('shop has no primary');
  const command = ['psql', 'app', '--no-psqlrc', '-qtAc', text];
  return (await stage.kubectl('exec', primary.metadata.name, '-c', 'postgres', '--', ...command)).trim();
}

const ask = (version: string) =>
  stage.kubectl('patch', 'postgres', 'shop', '--type=merge', '-p', JSON.stringify({ spec: { version } }));

const setWindow = (maintenance: object | null) =>
  stage.kubectl('patch', 'postgres', 'shop', '--type=merge', '-p', JSON.stringify({ spec: { maintenance } }));

const runs = (version: string, members: number) =>
  until(
    `${members} members run ${version}`,
    () => {
      const pods = watched.pods('shop');
      const status = statusOf(watched.resource('shop'));
      return (
        pods.length === members &&
        pods.every((pod) => isReady(pod) && pod.metadata.annotations?.['quorate.io/version'] === version) &&
        status['currentVersion'] === version &&
        status.readyMembers === members
      );
    },
    limitMs,
  );

const isBlocked = (pattern: RegExp, name = 'shop') =>
  until(
    `it is blocked: ${pattern}`,
    () => pattern.test(conditionOf(watched.resource(name), 'Blocked')?.message ?? ''),
    limitMs,
  );

test('upgrades to another major version while clients write, and rolls back on request', {
  timeout,
}, async (t) => {
  await stage.apply({
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name: 'known-password' },
    stringData: { password: 'known to the test' },
  });
  await stage.apply({
    apiVersion: 'quorate.io/v1alpha1',
    kind: 'Postgres',
    metadata: { name: 'shop' },
    spec: { version: older, members: 1, storage: { size: '1Gi' }, password: { secret: 'known-password' } },
  });
  await runs(older, 1);
  await sql('CREATE TABLE orders (id serial PRIMARY KEY, text text)');
  await sql(`INSERT INTO orders (text) SELECT 'before' FROM generate_series(1, 1000)`);
  await sql('CREATE TABLE notes (text text PRIMARY KEY DEFERRABLE)');
  await sql(`INSERT INTO notes VALUES ('kept')`);
  // Users may change these settings. Quorate must still see whether a commit is waiting.
  for (const setting of ['synchronous_commit', 'track_activities'])
    await sql(`ALTER ROLE postgres IN DATABASE postgres SET ${setting} = off`);

  const writer = startWriter({
    // Like a client of the headless Service, it tries the next member when the primary is fenced.
    endpoints: () => addressesOf(watched.pods('shop'), 5432),
    connect: connectServer,
    prefix: 'w/',
    betweenWritesMs: 10,
  });
  after(() => writer.stop());
  await until('clients write', () => writer.acknowledged() > 10);

  await ask(newer);
  await isBlocked(/public\.notes has no replica identity/);
  const [create, fill] = [
    'CREATE TABLE prices (id int PRIMARY KEY, amount int)',
    'INSERT INTO prices SELECT generate_series(1, 1000), 1',
  ];
  await sql(create);
  await sql('ALTER TABLE notes REPLICA IDENTITY FULL');
  await until('there is a target', () => watched.pods('shop').length === 2, limitMs);
  await setWindow({ windows: [] });
  const copied = () =>
    stage
      .kubectl(
        'exec',
        'shop-2',
        '-c',
        'postgres',
        '--',
        'psql',
        'app',
        '-qtAc',
        'SELECT count(*) FROM orders',
      )
      .catch(() => '');
  await until('it has copied', async () => (await copied()).trim() === '1000', limitMs);
  assert.match(await sql('SHOW server_version'), /^15\./);
  const [target = ''] = addressesOf(
    watched.pods('shop').filter(({ metadata }) => metadata.name === 'shop-2'),
    5432,
  );
  const stray = connectServer(target, { timeoutMs: 30_000 });
  await assert.rejects(stray.put('stray', ''), /pg_hba.conf rejects/);
  stray.close();
  await sql(`DROP TABLE prices; ${create}; ${fill}`);
  await setWindow(null);
  await runs(newer, 1);
  const written = writer.acknowledged();
  await until('clients write to the new version', () => writer.acknowledged() > written + 10);
  t.diagnostic(`the longest pause was ${Math.round(writer.longestPauseMs())} ms`);
  await writer.stop();
  await writer.verify(addressesOf(primaries(), 5432));
  assert.match(await sql('SHOW server_version'), /^17\./);
  assert.equal(await sql('SELECT count(*) FROM orders'), '1000');
  assert.equal(await sql('TABLE notes'), 'kept');
  assert.equal(await sql('SELECT sum(amount) FROM prices'), '1000');
  // A promoted replica may skip some sequence values.
  assert.equal(await sql(`INSERT INTO orders (text) VALUES ('after') RETURNING id > 1000`), 't');

  await ask(older);
  await isBlocked(/lacks all later writes/);
  await stage.kubectl('annotate', 'postgres', 'shop', `quorate.io/back-to=${older}`);
  await runs(older, 1);
  // That takes one more restart.
  await until(
    'wal_level is as before',
    async () => (await sql('SHOW wal_level').catch(String)) === 'replica',
    limitMs,
  );
  assert.match(await sql('SHOW server_version'), /^15\./);
  assert.equal(await sql('SELECT count(*) FROM orders'), '1000');
  assert.equal(await sql(`INSERT INTO orders (text) VALUES ('back') RETURNING id > 1000`), 't');
});

test('the upgrade does not start if the volume lacks space for concurrent writes', { timeout }, async () => {
  const large = (version: string) => ({
    apiVersion: 'quorate.io/v1alpha1',
    kind: 'Postgres',
    metadata: { name: 'large' },
    // No disk has a quarter of that.
    spec: { version, members: 1, storage: { size: '900Ti' } },
  });
  await stage.apply(large(older));
  await until('it serves', () => statusOf(watched.resource('large')).readyMembers === 1, limitMs);
  await stage.apply(large(newer));
  await isBlocked(/no space for the 225 TB of WAL/, 'large');
});
