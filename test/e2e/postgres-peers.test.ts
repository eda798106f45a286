import assert from 'node:assert/strict';
import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { describe, test } from 'node:test';
import { servers as postgres } from '../../libs/engines/postgres/local-programs.ts';
import type { Servers } from '../../libs/reconciler/local-programs.ts';
import { password, type Side, secretOf, sideOf, sqlAt, writerTo, writesGoOn } from './postgres-source.ts';
import { conditionOf, openStage, statusOf } from './stage.ts';

/** Publishers, consumers and foreign servers of a cluster that is migrated, upgraded or failed over; and its collations. */

const withCron: Servers = {
  ...postgres,
  image: 'pg-cron',
  releases: { '15.18': 'bookworm', '17.12': 'trixie' },
  packagesOf: (version) => ['', '-cron'].map((part) => `postgresql-${version.split('.')[0]}${part}`),
  // The server of this machine may lack the extension.
  versionCommand: ['false'],
};

const seen = await openStage({ servers: [], more: [withCron] });
const { stage } = seen;
const skip = stage.bench.kubernetes !== 'sandbox' && 'only the sandbox has this image';
const usual = {
  image: 'registry.example/pg-cron',
  version: '17.12',
  members: 1,
  config: { wal_level: 'logical' },
};
const login = { user: 'postgres', password, database: 'app' };
await stage.apply(secretOf('known-password', { username: 'postgres', password }));

let connections = 0;
const canary = createServer((socket) => {
  connections++;
  socket.destroy();
}).unref();
await once(canary.listen(0, '127.0.0.1'), 'listening');

async function started(name: string, spec: object = {}): Promise<Side> {
  const side = sideOf(seen, name, 200_000);
  await side.apply({ ...usual, ...spec });
  await side.isHealthy();
  await side.sql(`ALTER ROLE postgres PASSWORD '${password}'`);
  return side;
}

const remove = (...sides: Side[]) =>
  stage.kubectl('delete', 'postgres', ...sides.map(({ name }) => name), '--wait=false');
const ask = (side: Side, text: string): Promise<string> =>
  sqlAt(side.addresses()[0] ?? assert.fail(), login, text);
const gives = (side: Side, text: string, expected: string) =>
  side.until(
    `${text} gives ${expected}`,
    async () => side.addresses().length > 0 && (await ask(side, text).catch(String)) === expected,
  );

describe('a target takes nothing from the peers of its source', { concurrency: 1, skip }, () => {
  let peer: Side;
  const orders = 'CREATE TABLE orders (id serial PRIMARY KEY)';
  const foreignServer = (
    name: string,
    host: string,
    port: number,
  ): string => `CREATE SERVER ${name} FOREIGN DATA WRAPPER postgres_fdw OPTIONS (host '${host}', port '${port}', dbname '${name}');
    CREATE USER MAPPING FOR PUBLIC SERVER ${name} OPTIONS (user 'postgres', password '${password}')`;
  const assertUntouched = async (side: Side): Promise<void> => {
    assert.equal(connections, 0);
    await assert.rejects(side.sql('TABLE far'));
    assert.ok(connections > 0, 'it could have connected');
    connections = 0;
  };

  async function subscriber(name: string, spec: object = {}): Promise<Side> {
    const side = await started(name, spec);
    await ask(
      side,
      `${orders}; CREATE EXTENSION postgres_fdw; ${foreignServer('canary', '127.0.0.1', (canary.address() as AddressInfo).port)};
      CREATE TABLE parted (id serial) PARTITION BY RANGE (id); CREATE FOREIGN TABLE far PARTITION OF parted DEFAULT SERVER canary;
      CREATE TABLE near PARTITION OF parted (PRIMARY KEY (id)) FOR VALUES FROM (0) TO (99); INSERT INTO near VALUES (50)`,
    );
    await ask(
      side,
      `CREATE SUBSCRIPTION "it's $$ Own" CONNECTION 'host=${peer.host} password=''${password}'' dbname=app user=postgres'
      PUBLICATION orders WITH (slot_name = ${name})`,
    );
    await gives(side, 'SELECT srsubstate FROM pg_subscription_rel', 'r');
    await ask(
      side,
      `CREATE FUNCTION tell() RETURNS event_trigger LANGUAGE plpgsql AS 'BEGIN PERFORM FROM public.far; END';
      CREATE EVENT TRIGGER tell ON ddl_command_end WHEN TAG IN ('CREATE SUBSCRIPTION', 'DROP SUBSCRIPTION') EXECUTE FUNCTION tell()`,
    );
    return side;
  }

  /** The publisher writes all the while. A row that came twice would stop the subscription. */
  async function upgrade(side: Side, majorUpgrade: string): Promise<void> {
    await side.patch({ version: '17.12', majorUpgrade });
    await side.until('it is upgraded', async () => {
      await ask(peer, 'INSERT INTO orders SELECT FROM pg_sleep(0.1)');
      return statusOf(side.resource())['currentVersion'] === '17.12';
    });
    const count = 'SELECT count(*) FROM orders';
    await gives(side, count, await ask(peer, `INSERT INTO orders DEFAULT VALUES; ${count}`));
    await side.isHealthy();
  }

  test('the peer starts', async () => {
    peer = await started('peer');
    await ask(
      peer,
      `${orders}; CREATE PUBLICATION orders FOR TABLE orders; CREATE TABLE runs (major text, at timestamptz)`,
    );
  });

  test('in a migration, whose source must prove that it is current', async () => {
    const old = await subscriber('old', { config: { ...usual.config, wal_receiver_timeout: '20s' } });
    await ask(
      old,
      `CREATE TRIGGER audit BEFORE UPDATE ON near FOR EACH ROW EXECUTE FUNCTION suppress_redundant_updates_trigger();
      ALTER TABLE near ENABLE ALWAYS TRIGGER audit; ALTER SUBSCRIPTION "it's $$ Own" DISABLE`,
    );
    await ask(peer, 'INSERT INTO orders DEFAULT VALUES');
    const [next, forced] = [sideOf(seen, 'next'), sideOf(seen, 'forced')];
    const spec = { ...usual, source: { host: old.host, secret: 'known-password' } };
    await next.apply(spec);
    await next.until('it is refused', () => /trigger audit would fire/.test(next.blocked()));
    await ask(old, 'ALTER TABLE near ENABLE TRIGGER audit');
    await next.until('it tells', () => /cannot prove/.test(next.source()?.message ?? ''));
    await assert.rejects(next.quorate('promote', '--yes'), ({ stdout, stderr }: Record<string, string>) =>
      /cannot prove that it is current/.test(`${stdout}${stderr}`),
    );
    await ask(old, `ALTER SUBSCRIPTION "it's $$ Own" ENABLE`);
    await next.follows();
    await next.quorate('promote', '--yes');
    assert.equal(await next.sql('SELECT count(*) FROM orders'), '1');
    assert.match(String(next.source()?.skipped), /create_slot = false.*Own/);
    await forced.apply(spec);
    await forced.follows();
    await stage.kubectl('annotate', 'postgres', 'forced', 'quorate.io/promote=forced');
    await forced.until('it is promoted', () => forced.source()?.phase === 'Promoted');
    assert.equal(await forced.sql(`SELECT nextval('parted_id_seq')`), '51');
    await assertUntouched(forced);
    await remove(old, next, forced);
  });

  test('in a logical upgrade, after which the subscription carries on', async () => {
    const side = await subscriber('logical', { version: '15.18' });
    // The ANALYZE after the cutover samples foreign partitions.
    await ask(side, 'ALTER TABLE parted DETACH PARTITION far');
    await upgrade(side, 'logical');
    await assertUntouched(side);
    await remove(side);
  });

  test('with pg_upgrade, where pg_cron starts only after the cutover', async () => {
    const config = {
      shared_preload_libraries: 'pg_cron',
      'cron.database_name': 'app',
      'cron.use_background_workers': 'on',
    };
    const side = await subscriber('physical', { version: '15.18', config });
    await ask(
      side,
      `ALTER TABLE parted DETACH PARTITION far; ${foreignServer('app', peer.host, 5432)}; CREATE FOREIGN TABLE runs (major text, at timestamptz) SERVER app;
      CREATE EXTENSION pg_cron; SELECT cron.schedule('@reboot', $$INSERT INTO runs VALUES (left(current_setting('server_version'), 2), now())$$)`,
    );
    await upgrade(side, 'pg_upgrade');
    const { before } = JSON.parse(side.resource()?.metadata.annotations?.['quorate.io/notes'] ?? '');
    await gives(peer, `SELECT count(*) > 0 FROM runs WHERE major = '17'`, 'true');
    assert.equal(
      await ask(peer, `SELECT at > to_timestamp(${before.atMs / 1000}) FROM runs WHERE major = '17'`),
      'true',
    );
    await assertUntouched(side);
    assert.equal(side.holds('Degraded'), false);
    await remove(side, peer);
  });
});

test('failover slots survive two failovers while their consumer pauses', { skip }, async () => {
  const side = await started('slots', { members: 3 });
  const writer = writerTo(side.addresses, 'w/');
  await ask(side, `SELECT pg_create_logical_replication_slot('cdc', 'test_decoding', failover => true)`);
  await side.until('it is synced', async () => {
    await ask(
      side,
      `SELECT pg_log_standby_snapshot(), pg_sleep(0.5); SELECT FROM pg_logical_slot_get_changes('cdc', NULL, NULL)`,
    );
    return side.holds('SlotsSurviveFailover');
  });
  await ask(side, `CREATE TABLE unread AS SELECT 'kept' AS word`);
  async function losePrimary(...flags: string[]): Promise<void> {
    const lost = side.primary();
    await stage.kubectl('delete', 'pod', lost, '--wait=false', ...flags);
    await side.until('another is primary', () => ![lost, ''].includes(side.primary()));
    await writesGoOn(writer, side);
  }
  await losePrimary();
  await side.isHealthy();
  const holder = side.primary() === 'slots-2' ? 'slots-3' : 'slots-2';
  assert.equal(
    await side.sql('SELECT count(*) FROM pg_replication_slots WHERE NOT temporary', 'app', 'slots-1'),
    '0',
  );
  // The only replica with the slot falls behind.
  await side.patch({ paused: true });
  await side.until('it is paused', () => seen.watched.decisions('slots').at(-1)?.plan?.reason === 'Paused');
  for (const text of [`ALTER SYSTEM SET primary_conninfo = ''`, 'SELECT pg_reload_conf()'])
    await side.sql(text, 'app', holder);
  await writesGoOn(writer, side);
  const failover = losePrimary('--grace-period=1');
  await side.until('it is gone', () => side.primary() === '');
  await side.patch({ paused: false });
  await failover;
  assert.equal(side.primary(), holder);
  assert.ok(
    seen.watched.decisions('slots').some(({ steps }) => steps.some(({ step }) => step === 'catchUp')),
  );
  await side.isHealthy();
  await writer.stop();
  await writer.verify(side.addresses());
  assert.match(
    await ask(side, `SELECT data FROM pg_logical_slot_get_changes('cdc', NULL, NULL) WHERE data ~ 'unread'`),
    /kept/,
  );
  await remove(side);
});

test('collations of another image are reported, and the statements in the status mend them', {
  skip,
}, async () => {
  const side = await started('sorted', { locale: { provider: 'icu', name: 'de-DE' } });
  // As an image with an older ICU would have left it, and one without versions.
  await ask(
    side,
    `CREATE TABLE names (name text COLLATE "sv-x-icu" PRIMARY KEY); UPDATE pg_collation SET collversion = '1' WHERE collprovider = 'i';
    UPDATE pg_database SET datcollversion = CASE datname WHEN 'template1' THEN '1' END WHERE datname IN ('app', 'template1')`,
  );
  await stage.kubectl('delete', 'pod', side.primary(), '--wait=false');
  const degraded = () => conditionOf(side.resource(), 'Degraded');
  await side.until(
    'it is reported',
    () => degraded()?.reason === 'CollationChanged' && degraded()?.message.includes('template1'),
  );
  assert.match(degraded()?.message ?? '', /ALTER COLLATION pg_catalog."sv-x-icu" REFRESH/);
  for (const [, database, statements = ''] of degraded()?.message.matchAll(
    /in database (\w+): (.*?)(?=; in database|\.$)/g,
  ) ?? [])
    for (const statement of statements.split('; ')) await side.sql(statement, database);
  await side.until('it is mended', () => !side.holds('Degraded'));
});
