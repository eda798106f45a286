import assert from 'node:assert/strict';
import { describe } from 'node:test';
import { sequentialPhases } from './lifecycles/lifecycle.ts';
import { password, secretOf, sideOf, sqlAt } from './postgres-source.ts';
import { createSharedPvc } from './shared-pvc.ts';
import { conditionOf, openStage } from './stage.ts';

/** What a promotion must carry over, name or refuse. */

const seen = await openStage();
const { stage } = seen;
await stage.apply(secretOf('known-password', { password }));
const failsWith = (command: Promise<string>, ...patterns: RegExp[]) =>
  assert.rejects(command, ({ stdout, stderr }: Record<string, string>) =>
    patterns.every((each) => assert.match(`${stdout}${stderr}`, each) ?? true),
  );

describe('a migration', { concurrency: 1 }, () => {
  const phase = sequentialPhases();
  const [old, next] = [sideOf(seen, 'old'), sideOf(seen, 'next')];
  const isBlocked = (pattern: RegExp) =>
    next.until(`it is blocked: ${pattern}`, () => pattern.test(next.blocked()));
  const behindItsBack = (text: string) => next.sql(`BEGIN READ WRITE; ${text}; COMMIT`, 'shop');
  async function copyAgain(): Promise<void> {
    await next.sql('BEGIN READ WRITE; ALTER DATABASE shop RESET quorate.source; COMMIT');
    await next.follows();
  }

  phase(
    'reaches a source by a name that its certificate lacks, and leaves out what is excluded',
    async () => {
      const config = {
        wal_level: 'logical',
        timezone: 'Asia/Tokyo',
        default_text_search_config: 'pg_catalog.english',
      };
      await old.apply({ version: '17.12', members: 1, config, tls: {} });
      await old.isHealthy();
      await old.sql(`ALTER ROLE postgres PASSWORD '${password}'; CREATE ROLE gone SUPERUSER; CREATE ROLE staff;
      CREATE ROLE keeper LOGIN PASSWORD '${password}' IN ROLE staff; CREATE ROLE batch LOGIN`);
      for (const name of ['shop OWNER keeper', 'unwanted']) await old.sql(`CREATE DATABASE ${name}`);
      await old.sql('CREATE TABLE keyless ()', 'unwanted');
      await old.sql(
        `CREATE EXTENSION hstore; SET ROLE keeper; CREATE TABLE orders (id int PRIMARY KEY, amount int, filler text);
      INSERT INTO orders SELECT generate_series(1, 120000), 1, repeat('x', 150); CREATE INDEX by_amount ON orders (amount);
      CREATE TABLE notes (body json); ALTER TABLE notes REPLICA IDENTITY FULL; INSERT INTO notes VALUES ('1');
      CREATE TABLE prices (id int PRIMARY KEY, amount int); INSERT INTO prices VALUES (1, 1);
      CREATE FUNCTION bump() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN NEW.amount = NEW.amount + 1; RETURN NEW; END';
      CREATE TRIGGER bump BEFORE UPDATE ON prices FOR EACH ROW EXECUTE FUNCTION bump(); ALTER TABLE prices ENABLE ALWAYS TRIGGER bump;
      ${Array.from({ length: 30 }, (_, index) => `CREATE MATERIALIZED VIEW m${index} AS SELECT 1`).join('; ')}`,
        'shop',
      );
      const authority = await stage.kubectl('exec', old.primary(), '--', 'cat', '/etc/postgres-tls/ca.crt');
      await stage.apply(secretOf('login', { username: 'postgres', password, 'ca.crt': authority }));
      const exclude = { databases: ['unwanted'], extensions: ['hstore'] };
      await next.apply({
        ...{ version: '17.12', members: 1, databases: [{ name: 'shop' }] },
        users: [{ name: 'reader', secret: 'known-password', grants: [{ database: 'shop', access: 'read' }] }],
        source: {
          host: old.addresses()[0]?.split(':')[0],
          secret: 'login',
          tls: true,
          tlsMode: 'verify-ca',
          exclude,
        },
      });
      await next.follows();
      await stage.apply(secretOf('login', { username: 'postgres', password }));
      await next.patch({ source: { tlsMode: 'require' } });
    },
  );

  phase("an error that repeats is Blocked, with the server's words", async () => {
    await old.sql(`UPDATE notes SET body = '2'`, 'shop');
    await isBlocked(/could not identify an equality operator for type json/);
    await copyAgain();
  });

  phase('a table that loses its key can still be updated', async () => {
    await old.sql('ALTER TABLE notes REPLICA IDENTITY DEFAULT', 'shop');
    await isBlocked(/public\.notes is not replicated/);
    await old.sql(`UPDATE notes SET body = '3'; ALTER TABLE notes REPLICA IDENTITY FULL`, 'shop');
    await copyAgain();
  });

  phase('a database that refuses connections is not taken for absent', async () => {
    await old.sql('ALTER DATABASE shop ALLOW_CONNECTIONS false');
    await failsWith(next.quorate('promote', '--yes'), /shop: it can no longer be read/);
    await old.sql('ALTER DATABASE shop ALLOW_CONNECTIONS true');
    await next.follows();
  });

  phase(
    'a changed row, index and grant, and a trigger that ran twice, stop the promotion until they are mended',
    async () => {
      await behindItsBack(
        'UPDATE orders SET amount = 2 WHERE id = 60000; DROP INDEX by_amount; GRANT DELETE ON orders TO staff',
      );
      await old.sql('UPDATE prices SET amount = 5', 'shop');
      const named = [
        /table shop.public.orders has other/,
        /index shop.public.by_amount is missing/,
        /grant of shop.public.orders is diff/,
        /prices has other/,
      ];
      await failsWith(next.quorate('promote', '--yes'), ...named);
      await isBlocked(/by_amount/);
      await behindItsBack(
        'UPDATE orders SET amount = 1 WHERE id = 60000; CREATE INDEX by_amount ON orders (amount); REVOKE DELETE ON orders FROM staff; UPDATE prices SET amount = 5',
      );
      await next.follows();
    },
  );

  phase('roles, owners and settings are equal afterwards, and the rest is named', async () => {
    await old.sql(`DROP ROLE gone; REVOKE staff FROM keeper; GRANT staff TO batch WITH INHERIT FALSE; ALTER ROLE app BYPASSRLS;
      ALTER ROLE batch NOLOGIN; SELECT lo_create(0)`);
    await failsWith(next.quorate('promote', '--yes'), /large objects.*spec\.source\.exclude\.largeObjects/);
    await next.patch({ source: { exclude: { largeObjects: ['app'] } } });
    await next.follows();
    const output = await next.quorate('promote', '--yes');
    assert.match(
      output,
      /Promotion done[\s\S]*locked on the source.*batch[\s\S]*unwanted[\s\S]*large objects[\s\S]*materialized views/,
    );
    const state = `SELECT to_regrole('gone'), pg_has_role('keeper', 'staff', 'MEMBER'), pg_has_role('batch', 'staff', 'USAGE'), pg_has_role('batch', 'staff', 'SET'),
      rolbypassrls, datdba::regrole, to_tsvector('running'), to_timestamp(0) FROM pg_roles, pg_database WHERE rolname = 'app' AND datname = 'shop'`;
    assert.equal(await next.sql(state, 'shop'), await old.sql(state, 'shop'));
    for (const user of ['keeper', 'reader'])
      assert.equal(
        await sqlAt(next.addresses().join(), { user, password, database: 'shop' }, 'TABLE notes'),
        '3',
      );
    await failsWith(old.quorate('verify', 'next'), /database unwanted/);
    await stage.kubectl('delete', 'postgres', 'old', 'next', '--wait=false');
  });
});

describe('two standbys', { concurrency: 1 }, () => {
  const [db, b, c] = [sideOf(seen, 'db'), sideOf(seen, 'b'), sideOf(seen, 'c')];
  sequentialPhases()('only one becomes writable', async () => {
    await db.apply({ version: '17.12', members: 1 });
    await db.isHealthy();
    await db.sql('CREATE TABLE orders AS SELECT generate_series(1, 10)');
    for (const side of [b, c]) {
      await stage.apply(secretOf(`${side.name}-password`, await db.passwords()));
      await side.apply({ version: '17.12', members: 1, source: { host: db.host, standby: true } });
    }
    await Promise.all([b.follows(), c.follows()]);
    assert.match(await db.quorate('verify', 'b'), /are equal/);
    assert.match(await b.quorate('promote', '--yes', '--demote', 'db'), /Promotion done/);
    for (const flags of [['--demote', 'db'], []]) {
      await c.follows();
      await failsWith(c.quorate('promote', '--yes', ...flags), /cannot prove|already handed over/);
    }
    assert.equal(await c.sql('SELECT pg_is_in_recovery()'), 't');
    await b.quorate('demote', '--yes');
    assert.match(await b.quorate('promote', '--yes'), /Promotion done/, 'it takes back its own demotion');
  });
});

describe('a major upgrade', { concurrency: 1 }, () => {
  const [phase, shop] = [sequentialPhases(), sideOf(seen, 'shop', 300_000)];

  phase(
    'is Blocked by a changed row, index and grant, and by a rewritten column, while the old version serves',
    async () => {
      await shop.apply({ version: '15.18', members: 1, tls: {} });
      await shop.isHealthy();
      await shop.sql(`SET ROLE app; CREATE TABLE orders (id int PRIMARY KEY, amount int); CREATE INDEX by_amount ON orders (amount);
      CREATE TABLE prices (LIKE orders INCLUDING ALL); INSERT INTO orders SELECT generate_series(1, 1000), 1; INSERT INTO prices TABLE orders;
      ALTER TABLE orders ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY`);
      const target = await shop.holdUpgrade({ version: '17.12' });
      await shop.sql(
        'DELETE FROM orders WHERE id = 500; DROP INDEX by_amount; GRANT SELECT ON orders TO PUBLIC',
        'app',
        target,
      );
      await shop.sql('ALTER TABLE prices ALTER amount TYPE int USING amount * 100');
      await shop.patch({ maintenance: null });
      const named = [
        /by_amount is missing/,
        /grant of app.public.orders/,
        /orders has at least 1 fewer/,
        /prices has other/,
      ];
      await shop.until('it is blocked', () => named.every((each) => each.test(shop.blocked())));
      assert.ok(shop.holds('Available'));
      await shop.sql('ALTER DATABASE app RESET quorate.source', 'postgres', target);
      await shop.until('it is upgraded', () => shop.primary() === target);
      assert.equal(
        await shop.sql('SELECT sum(amount), (SELECT count(*) FROM orders) FROM prices'),
        '100000|1000',
      );
    },
  );

  phase('a damaged page of a replica is named, and the backup is of another member', async () => {
    await createSharedPvc(stage, 'backups', '4Gi');
    await shop.patch({ members: 2 });
    await shop.until('it has a replica', () =>
      seen.watched.pods('shop').some(({ metadata }) => metadata.labels?.['quorate.io/role'] === 'replica'),
    );
    await shop.isHealthy();
    const file = `/data/db/${await shop.sql(`SELECT pg_relation_filepath('prices')`)}`;
    await stage.kubectl(
      'exec',
      'shop-3',
      '--',
      'dd',
      'if=/dev/zero',
      `of=${file}`,
      'bs=100',
      'seek=70',
      'count=1',
      'conv=notrunc',
    );
    await shop.quorate('backup', '--claim', 'backups');
    await shop.until('it is named', () =>
      /shop-3.*damaged data/.test(conditionOf(shop.resource(), 'Degraded')?.message ?? ''),
    );
    await failsWith(shop.quorate('verify'), /prices cannot be read in the copy/);
  });
});
