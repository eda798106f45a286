import assert from 'node:assert/strict';
import { describe } from 'node:test';
import { until } from '../../support/wait.ts';
import { sequentialPhases } from '../lifecycles/lifecycle.ts';
import { addressesOf } from '../lifecycles/running-cluster.ts';
import { password, secretOf, sideOf, sqlAt, writerTo, writesGoOn } from '../postgres-source.ts';
import { openStage } from '../stage.ts';
import { isReady } from '../watched.ts';

/** A plain StatefulSet is migrated under writers, by a user who is no superuser, as on a managed service. */

const seen = await openStage();
const { stage, watched } = seen;
const shop = sideOf(seen, 'shop');

/** `SOURCE_VERSION=15.18` migrates across major versions, if the nodes have that image. */
const [sourceVersion, version] = [process.env['SOURCE_VERSION'] ?? '17.12', '17.12'];
const moverPassword = String.raw`pl:ant\ed 'in the "source`;
const odd = `o'dd "$(name)\\ =x`;
const quotedOdd = `"${odd.replaceAll('"', '""')}"`;

const start = `export PGDATA=/tmp/data; echo admin >/tmp/password
initdb --pwfile=/tmp/password --auth=scram-sha-256 && echo 'host all all all scram-sha-256' >>$PGDATA/pg_hba.conf
exec postgres -c listen_addresses='*' -c wal_level=logical`;

const labels = { app: 'legacy' };
const container = {
  ...{ name: 'postgres', image: `docker.io/library/postgres:${sourceVersion}`, command: ['sh', '-c', start] },
  readinessProbe: { tcpSocket: { port: 5432 }, periodSeconds: 1 },
};
const exclude = { largeObjects: ['app'], rows: ['app.public.cache'] };
const legacy = [
  {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name: 'legacy' },
    spec: { selector: labels, ports: [{ port: 5432 }] },
  },
  {
    ...{ apiVersion: 'apps/v1', kind: 'StatefulSet', metadata: { name: 'legacy' } },
    spec: {
      ...{ serviceName: 'legacy', selector: { matchLabels: labels } },
      template: {
        metadata: { labels },
        spec: { securityContext: { runAsUser: 999 }, containers: [container] },
      },
    },
  },
];

const schema = `SET ROLE app;
  CREATE TABLE kept (key text PRIMARY KEY, value text);
  CREATE TABLE orders (id serial PRIMARY KEY, total float8, at timestamptz DEFAULT now(), filler text);
  INSERT INTO orders (total, filler) SELECT random(), repeat('x', 200) FROM generate_series(1, 50000);
  CREATE TABLE parts (id int PRIMARY KEY) PARTITION BY RANGE (id);
  CREATE TABLE parts_1 PARTITION OF parts FOR VALUES FROM (0) TO (10); INSERT INTO parts VALUES (1);
  CREATE TABLE notes (text text); INSERT INTO notes VALUES ('kept');
  CREATE UNLOGGED TABLE cache AS SELECT 1; SELECT lo_create(0);
  CREATE SEQUENCE restarted; ALTER SEQUENCE restarted RESTART 500;
  GRANT SELECT ON orders TO reports`;

const reader = { name: 'reader', secret: 'known-password', grants: [{ database: 'app', access: 'read' }] };

describe('a migration from a StatefulSet', { concurrency: 1 }, () => {
  const phase = sequentialPhases();
  let address = '';
  const written: string[] = [];
  const writer = writerTo(() => written, 'source/');
  const atSource = (text: string, database = 'app') =>
    sqlAt(address, { user: 'postgres', password: 'admin', database }, text);
  const asApp = (text: string) =>
    sqlAt(shop.addresses().join(), { user: 'app', password, database: 'app' }, text);

  phase('the check refuses a table without a key, and changes nothing', async () => {
    for (const manifest of legacy) await stage.apply(manifest);
    await stage.apply(secretOf('known-password', { password }));
    await stage.apply(secretOf('legacy-login', { username: 'mover', password: moverPassword }));
    await until(
      'the source runs',
      async () => {
        [address = ''] = addressesOf((await stage.list('pod', 'app=legacy')).filter(isReady), 5432);
        return address;
      },
      120_000,
    );
    for (const text of [
      `CREATE ROLE app LOGIN PASSWORD '${password}'; CREATE ROLE reports; CREATE ROLE ${quotedOdd} LOGIN IN ROLE reports`,
      `CREATE ROLE mover LOGIN REPLICATION PASSWORD '${moverPassword.replaceAll("'", "''")}' IN ROLE app`,
      `ALTER ROLE reports SET search_path = "$user", "a, b", public`,
      'CREATE DATABASE app OWNER app',
      `CREATE DATABASE ${quotedOdd} OWNER app`,
    ])
      await atSource(text, 'postgres');
    await atSource(schema);
    await atSource(
      `SET ROLE app; CREATE TABLE ${quotedOdd} (${quotedOdd} serial PRIMARY KEY); INSERT INTO ${quotedOdd} DEFAULT VALUES`,
      odd,
    );
    written.push(address);
    await shop.apply({
      version,
      members: 3,
      users: [reader],
      source: { host: 'legacy', secret: 'legacy-login' },
    });
    await shop.until('it is refused', () => /public\.notes has no replica identity/.test(shop.blocked()));
    assert.deepEqual(watched.pods('shop'), []);
    assert.equal(await atSource('SELECT count(*) FROM pg_publication'), '0');
    await atSource('ALTER TABLE notes REPLICA IDENTITY FULL');
  });

  phase('it follows, read-only, and says what is left out', async () => {
    await shop.follows();
    assert.match(
      shop.source()?.skipped?.join('\n') ?? '',
      /large objects[\s\S]*public\.cache[\s\S]*passwords of all roles/,
    );
    await assert.rejects(asApp(`INSERT INTO notes VALUES ('early')`), /read-only/);
    assert.match(await shop.quorate('status'), /Source legacy: Following, lag/);
  });

  phase('it survives the loss of its primary and of the source pod', async () => {
    await writesGoOn(writer, shop);
    const lost = shop.primary();
    await stage.kubectl('delete', 'pod', lost, 'shop-source', '--grace-period=1', '--wait=false');
    await shop.until('it has failed over', () => ![lost, ''].includes(shop.primary()));
    await atSource(`INSERT INTO orders (total) VALUES (-1)`);
    await shop.until(
      'it replicates',
      async () => (await asApp('SELECT count(*) FROM orders').catch(String)) === '50001',
    );
    await shop.follows();
  });

  phase('DDL on the source is noticed, and that database is copied again on request', async () => {
    await atSource(`CREATE INDEX late ON ${quotedOdd} (${quotedOdd} DESC)`, odd);
    await shop.until('it is blocked', () => /its schema has changed on the source/.test(shop.blocked()));
    await shop.sql(/BEGIN READ WRITE.*COMMIT/.exec(shop.blocked())?.[0] ?? '', 'postgres');
    await shop.follows();
  });

  phase('a promotion that would leave data behind is refused', async () => {
    await assert.rejects(shop.quorate('promote', '--yes'), ({ stdout }: { stdout: string }) =>
      /Promotion failed.*exclude\.largeObjects.*public\.cache/s.test(stdout),
    );
    await shop.patch({ source: { exclude } });
    await shop.follows();
  });

  phase('the promotion waits for the clients to stop, and loses nothing', async () => {
    const promoted = shop.quorate('promote', '--yes');
    promoted.catch(() => undefined);
    await shop.until('it waits', () => /stop its clients/.test(shop.source()?.message ?? ''));
    await writesGoOn(writer, shop);
    await writer.stop();
    const output = await promoted;
    console.log(`migration from ${sourceVersion}: ${/writes paused for .*/.exec(output)?.[0]}`);
    assert.match(output, /Promotion done: shop takes writes; writes paused for/);
    assert.equal(
      await asApp(`INSERT INTO orders (total) VALUES (1) RETURNING id, nextval('restarted')`),
      '50002|500',
    );
    await writer.verify(shop.addresses());
    assert.equal(await asApp('SELECT (TABLE notes), (TABLE parts)'), 'kept|1');
    const login = { user: reader.name, password, database: 'app' };
    assert.equal(await sqlAt(shop.addresses().join(), login, 'TABLE notes'), 'kept');
    const inOdd = `INSERT INTO ${quotedOdd} DEFAULT VALUES RETURNING *, to_regclass('late')`;
    assert.equal(
      await sqlAt(shop.addresses().join(), { user: 'app', password, database: odd }, inOdd),
      '2|late',
    );
    const ofRoles = `SELECT rolconfig::text, has_table_privilege('${odd.replaceAll("'", "''")}', 'orders', 'SELECT') FROM pg_roles WHERE rolname = 'reports'`;
    assert.equal(await asApp(ofRoles), await atSource(ofRoles));
  });

  phase('nothing is left on the source, and its password is nowhere', async () => {
    await shop.until('it is cleaned up', () => shop.source()?.phase === 'Promoted');
    assert.equal(shop.source()?.message, undefined);
    const left = 'SELECT (SELECT count(*) FROM pg_replication_slots), (SELECT count(*) FROM pg_publication)';
    assert.deepEqual([await atSource(left), await atSource(left, odd)], ['0|0', '0|0']);
    assert.equal(await shop.sql('SELECT count(*) FROM pg_subscription'), '0');
    const logs = await Promise.all(
      watched.pods('shop').map(({ metadata }) => stage.kubectl('logs', metadata.name)),
    );
    const everything = JSON.stringify([logs, watched.decisions('shop'), shop.resource(), watched.past('')]);
    assert.ok(!everything.includes('in the \\"source'), "the source's password has leaked");
  });

  const trial = sideOf(seen, 'trial');

  phase('a superuser brings the passwords along, and a difference fails the promotion', async () => {
    await stage.kubectl('delete', 'postgres', 'shop', '--wait=false');
    await stage.apply(secretOf('legacy-admin', { username: 'postgres', password: 'admin' }));
    await trial.apply({ version, members: 1, source: { host: 'legacy', secret: 'legacy-admin', exclude } });
    await trial.follows();
    const mover = { user: 'mover', password: moverPassword, database: 'app' };
    assert.equal(await sqlAt(trial.addresses().join(), mover, 'TABLE notes'), 'kept');
    await trial.sql(
      'BEGIN READ WRITE; DELETE FROM notes; UPDATE orders SET total = 0 WHERE id = 50000; COMMIT',
    );
    await assert.rejects(trial.quorate('promote', '--yes'), ({ stdout }: { stdout: string }) =>
      /Promotion failed.*public\.notes has at least 1 fewer.*public\.orders has other contents/.test(stdout),
    );
  });

  phase('it is abandoned by force, and writes that it lacks are reported', async () => {
    await trial.sql(`BEGIN READ WRITE; DO $$ BEGIN EXECUTE (SELECT format('ALTER SUBSCRIPTION %I DISABLE', subname)
      FROM pg_subscription JOIN pg_database ON pg_database.oid = subdbid WHERE datname = 'app'); END $$; COMMIT`);
    await trial.until('it says that replication has stopped', () =>
      /replication fails/.test(trial.source()?.message ?? ''),
    );
    await atSource('INSERT INTO orders (total) VALUES (2)');
    assert.match(await trial.quorate('promote', '--force', '--confirm', 'trial'), /Promotion done/);
    await trial.until('it is cleaned up', () => trial.source()?.phase === 'Promoted');
    assert.match(trial.source()?.message ?? '', /writes that this cluster lacks, in database app$/);
    assert.equal(await trial.sql('INSERT INTO orders (total) VALUES (3) RETURNING id'), '50003');
    assert.equal(await atSource('SELECT count(*) FROM pg_replication_slots'), '0');
  });
});
