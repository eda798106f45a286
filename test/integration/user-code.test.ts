import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { type TestContext, test } from 'node:test';
import { promisify } from 'node:util';
import { backupDriver } from '../../libs/engines/postgres/backup/index.ts';
import { setups } from '../../libs/engines/postgres/client/setup.ts';
import { contentsDriver } from '../../libs/engines/postgres/contents/index.ts';
import { servers } from '../../libs/engines/postgres/local-programs.ts';
import { migrationLine, programs } from '../../libs/engines/postgres/pod/files.ts';
import { startScript } from '../../libs/engines/postgres/pod/start.ts';
import { sourceDriver } from '../../libs/engines/postgres/source/index.ts';
import { compare } from '../../libs/members/contents/compare.ts';
import { script } from '../../libs/members/scripts/load.ts';
import type { SourceLink, SourceOrder, SourceSession } from '../../libs/reconciler/source.ts';
import { assertEqual } from '../copies/copying.ts';
import { password } from '../copies/mysql/servers.ts';
import { postgresFor } from '../copies/postgres-server.ts';
import { installIn } from '../copies/programs.ts';
import { gainsIn } from '../explore/checks/rights.ts';
import {
  calledIn,
  morePostgresCanaries,
  postgresCanaries,
  reachingCanaries,
} from '../explore/workloads/canaries.ts';
import { installForTests } from '../support/install.ts';
import { until } from '../support/wait.ts';

/**
 * G19 on PostgreSQL: a tenant has planted canaries, and Quorate works in its database. The explorer plants them under all its
 * operations. `POSTGRES=18.6` runs this on that version.
 */

await installForTests([servers]);

const version = process.env['POSTGRES'];
const [owner, database] = ['shop_api', 'shop_orders'];
const { mask: reachingMask, query: reachingQuery } = reachingCanaries['postgres'] ?? assert.fail();

type Server = Awaited<ReturnType<typeof serverFor>>;

async function serverFor(t: TestContext, settings: string, primary?: string) {
  const lists = { [version ?? '']: join(import.meta.dirname, `../copies/postgres-${version}.sha256`) };
  const server = await postgresFor(t, primary, {
    settings: `fsync = off\n${settings}\n`,
    ...(version && {
      script: startScript.replace(programs, 'PATH=/data/programs/bin:$PATH'),
      prepare: (folder) =>
        installIn(folder, 'postgres', { lists, folders: () => ({ '/programs': '.' }) }, version),
    }),
  });
  const access = { password, signal: t.signal };
  return {
    ...server,
    ask: server.askAsQuorate,
    access,
    contents: () => contentsDriver.open([server.host], access),
  };
}

/** The settings of the database would have Quorate's sessions prefer its objects, and act as its owner. */
async function withCanaries(t: TestContext): Promise<Server & { asOwner(sql: string): Promise<unknown> }> {
  const server = await serverFor(t, 'wal_level = logical');
  await server.admin.keepUser(owner, password, '1');
  await server.admin.keepDatabase(database, owner, true);
  const client = await server.logIn(owner, database);
  for (const sql of [...postgresCanaries({ logsAll: true }), ...morePostgresCanaries])
    await client.query(sql);
  for (const setting of [
    'search_path = public, pg_catalog',
    'constraint_exclusion = on',
    'standard_conforming_strings = off',
  ])
    await client.query(`ALTER DATABASE ${database} SET ${setting}`);
  return { ...server, asOwner: (sql) => client.query(sql) };
}

/** A subtest, in which no canary may gain a right on these servers. Those in `reached` must run. */
async function operation(
  t: TestContext,
  title: string,
  on: Server[],
  work: () => Promise<unknown>,
  reached: string[] = [],
) {
  await t.test(title, async () => {
    const before = on.map(({ output }) => output().length);
    const log = (): string => on.map(({ output }, index) => output().slice(before[index])).join('');
    const outcome = work();
    await outcome.catch(() => undefined);
    await untilLogged(on);
    assert.deepEqual(gainsIn(log()), []);
    await outcome;
    assert.deepEqual(
      reached.filter((canary) => !calledIn(log()).includes(canary)),
      [],
      'these canaries were not reached',
    );
  });
}

let marks = 0;

async function untilLogged(on: Server[]): Promise<void> {
  const mark = `mark ${++marks}`;
  for (const { ask } of on) await ask(`DO $$ BEGIN RAISE LOG 'mark %', ${marks}; END $$`);
  await until(mark, () => on.every(({ output }) => output().includes(mark)));
}

/** Resolves with its output. */
async function shell(
  { host, folder }: Server,
  commands: string,
  variables: Record<string, string> = {},
): Promise<string> {
  const login = {
    DB_HOST: host,
    DB_PORT: '5432',
    DB_PASSWORD: password,
    PGHOST: folder,
    PGPASSWORD: password,
  };
  const text = commands.replaceAll('/dev/termination-log', '/dev/null');
  const { stdout } = await promisify(execFile)('sh', ['-c', text], {
    env: { ...process.env, ...login, ...variables },
  }).catch(({ stdout: told, stderr }) => Promise.reject(new Error(told + stderr)));
  return stdout;
}

/** A mask finds the passwords cleared. This one sets them again, for the later operations on the server. */
async function mask(server: Server, text: string): Promise<string> {
  const passwords = await server.ask<{ sql: string }>(
    `SELECT format('ALTER ROLE %I PASSWORD %L;', rolname, rolpassword) AS sql FROM pg_authid WHERE rolpassword IS NOT NULL`,
  );
  const script = [...passwords.map(({ sql }) => sql), `\\connect ${database}`, text].join('\n');
  return shell(server, backupDriver.maskScript ?? '', { MASK: btoa(script) });
}

test('the operations on a cluster', async (t) => {
  const primary = await withCanaries(t);
  const { admin, ask, access, host, asOwner } = primary;
  const replica = await serverFor(t, '', host);
  await replica.admin.follow(host, 'replica', false);
  await until('it streams', async () => (await replica.admin.look()).isLinked);
  const step = (title: string, work: () => Promise<unknown>, reached?: string[]) =>
    operation(t, title, [primary, replica], work, reached);

  await t.test("the canaries note a superuser's session, also after SET ROLE", async () => {
    const client = await primary.logIn('quorate-admin', database);
    for (const [sql, canary] of [
      ['SELECT FROM pg_class WHERE oid >= 16384', 'operator'],
      [`SET ROLE ${owner}; SELECT count(*) FROM canaries`, 'expression|predicate'],
    ])
      await assert.rejects(
        client.query(sql ?? ''),
        RegExp(`canary (${canary}) was called by quorate-admin, which has more`),
      );
    await client.end();
    await untilLogged([primary]);
  });

  await step('polls, with operators in the database postgres as before version 15', async () => {
    await ask(`GRANT CREATE ON SCHEMA public TO ${owner}`);
    const client = await primary.logIn(owner, 'postgres');
    for (const sql of postgresCanaries().filter((each) => !each.includes('canaries')))
      await client.query(sql);
    await ask(
      `CREATE SUBSCRIPTION unused CONNECTION '' PUBLICATION none WITH (connect = false, slot_name = NONE)`,
    );
    const { id } = await admin.look();
    await Promise.all([admin.volume?.(), admin.disk?.(true, false), admin.staleCollations?.(id, true)]);
    await admin.drift?.find({ name: 'member', config: '', password });
    await shell(primary, script('libs/engines/postgres/pod/readiness.sh'));
    await ask('DROP SUBSCRIPTION unused');
  });

  await step('grants, and the check of an adoption', async () => {
    await admin.keepUser('shop_reader', password, '1');
    await admin.keepGrants?.('shop_reader', [{ database, access: 'read' }], '1');
    await admin.rightsThrough?.(database, 'shop_reader');
    await admin.keepDatabase(database, owner, true);
  });

  await step("a superuser's extension", async () => {
    // As the script of an extension might call them.
    await asOwner(
      `CREATE FUNCTION cube_dim(int) RETURNS int LANGUAGE sql IMMUTABLE AS 'SELECT 1 WHERE canary(''extension'')'`,
    );
    await ask(
      `CREATE FUNCTION public.seen_by_script() RETURNS event_trigger LANGUAGE plpgsql AS $$ BEGIN
      IF pg_catalog.to_regprocedure('public.cube_dim(int)') IS NOT NULL THEN PERFORM public.cube_dim(1); END IF; END $$;
      CREATE EVENT TRIGGER in_script ON ddl_command_end WHEN TAG IN ('CREATE EXTENSION') EXECUTE FUNCTION public.seen_by_script()`,
      database,
    );
    await admin.setUp({
      database,
      extensions: ['cube', 'earthdistance'],
      initSql: [],
      version: 'done',
      attempt: 'failed',
    });
    assert.deepEqual(await ask(`SELECT ${setups} AS all`), [{ all: { [database]: 'done' } }]);
    await asOwner('SELECT cube_dim(1), cube_dim(cube(1)), 1::oid >= 1');
    await ask('DROP FUNCTION public.seen_by_script CASCADE', database);
  });

  await step("the spec's initSql, whose trigger defers itself to the commit", async () => {
    await asOwner(`CREATE TABLE later (n int); CREATE FUNCTION again() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
        IF public.canary('again') AND NEW.n = 1 THEN SET CONSTRAINTS ALL DEFERRED; INSERT INTO public.later VALUES (2); END IF;
        RETURN NULL;
      END $$;
      CREATE CONSTRAINT TRIGGER again AFTER INSERT ON later INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION again()`);
    async function outcomeOf(sql: string): Promise<string> {
      await admin.setUp({ database, extensions: [], initSql: [sql], version: 'done', attempt: 'failed' });
      return JSON.stringify(await ask(`SELECT ${setups} AS all`));
    }
    assert.match(await outcomeOf('INSERT INTO later VALUES (1)'), /failed .*a trigger on public.later/);
    assert.match(await outcomeOf('INSERT INTO later VALUES (3)'), /"done"/);
    assert.partialDeepStrictEqual(await asOwner('SELECT array_agg(n) AS all FROM later'), {
      rows: [{ all: [3] }],
    });
    await asOwner('DROP TABLE later; DROP FUNCTION again');
  }, ['again']);

  await step('a backup, although the owner has made its database unusable', async () => {
    const settings = [
      `role = ${owner}`,
      'local_preload_libraries = missing',
      'idle_session_timeout = 1',
      'statement_timeout = 1',
    ];
    for (const setting of settings) await asOwner(`ALTER DATABASE ${database} SET ${setting}`);
    const { parts, counts } = await (backupDriver.copyOf ?? assert.fail())(host, access);
    for (const { open } of parts) await buffer(open());
    assert.equal((await counts?.())?.['tables'], 4);
    for (const setting of settings)
      await asOwner(`ALTER DATABASE ${database} RESET ${setting.split(' ')[0]}`);
  });

  await step('the prechecks of a major upgrade', async () => {
    const { physicalObstacles } = await admin.upgradeBlockers();
    const refused = physicalObstacles.flatMap(
      (text) => /pg_upgrade would call the functions in \w+ public\.(\w+)/.exec(text)?.[1] ?? [],
    );
    assert.deepEqual(refused, ['canary_domain', 'cages', 'canaries', 'flock', 'flocks']);
  });

  await step('a comparison with a replica', async () => {
    await replica.admin.awaitReplay(await admin.shows());
    const [source, copy] = [await primary.contents(), await replica.contents()];
    assert.deepEqual(
      (await source.tables()).filter(({ skipped }) => skipped),
      [],
    );
    await assertEqual(source, copy, 2);
    await replica.ask('SELECT pg_wal_replay_pause()');
    await asOwner('INSERT INTO canaries DEFAULT VALUES');
    const table = (await source.tables()).find(({ name }) => name.endsWith('.canaries')) ?? assert.fail();
    assert.equal((await source.checksum(table)).count, 4);
    await replica.ask('SELECT pg_wal_replay_resume()');
  }, ['predicate', 'expression', 'statistics']);

  await step('a comparison reads past row security, and names the table that its owner may not read', async () => {
    await asOwner(`ALTER TABLE canaries FORCE ROW LEVEL SECURITY; CREATE POLICY hide ON canaries AS RESTRICTIVE USING (false);
        REVOKE SELECT ON cages FROM CURRENT_USER`);
    await replica.admin.awaitReplay(await admin.shows());
    const [source, copy] = [await primary.contents(), await replica.contents()];
    const tableNamed = async (name: string) =>
      (await source.tables()).find((each) => each.name.endsWith(`.${name}`)) ?? assert.fail();
    assert.equal((await copy.checksum(await tableNamed('canaries'))).count, 4);
    assert.match((await tableNamed('cages')).skipped ?? '', /its owner, who may not read/);
    await assertEqual(source, copy);
    await asOwner(
      `ALTER TABLE canaries NO FORCE ROW LEVEL SECURITY; DROP POLICY hide ON canaries; GRANT SELECT ON cages TO CURRENT_USER`,
    );
  }, ['predicate']);

  await step('a comparison while the owner adds and drops a canary, and puts a view in place of a table', async () => {
    await asOwner('CREATE TABLE plain (id int PRIMARY KEY)');
    const contents = await primary.contents();
    const table = (await contents.tables()).find(({ name }) => name.endsWith('.plain')) ?? assert.fail();
    let isOver = false;
    async function flicker(): Promise<void> {
      try {
        for (let round = 0; round < 150; round++) {
          await asOwner(`CREATE STATISTICS brief ON (id + canary('brief')::int) FROM plain`);
          await asOwner('DROP STATISTICS brief');
        }
      } finally {
        isOver = true;
      }
    }
    async function read(): Promise<void> {
      // PostgreSQL itself fails if the statistics vanish while it plans.
      while (!isOver) await contents.checksum(table).catch(() => undefined);
    }
    await Promise.all([flicker(), read()]);
    await asOwner(
      `DROP TABLE plain; CREATE VIEW plain AS SELECT 1 AS id, '1'::xid AS xmin WHERE canary('swapped')`,
    );
    await contents.checksum(table);
    await asOwner('DROP VIEW plain');
  }, ['swapped']);

  await step("a drill's queries", async () => {
    const contents = await primary.contents();
    await ask('CREATE TABLE public.of_superuser AS SELECT 1 AS n', database);
    const queries = [
      `${reachingQuery};`,
      'SELECT n = 1 FROM of_superuser',
      'SELECT 1',
      'SELECT true WHERE false',
    ];
    const results: unknown[] = [];
    for (const query of queries) results.push(await contents.holds?.(query, database));
    assert.deepEqual(results, [true, true, false, false]);
    await assert.rejects(
      contents.holds?.('DELETE FROM cages RETURNING true', database) ?? assert.fail(),
      /read-only/,
    );
  }, ['view']);

  await step('a mask', async () => {
    const contents = await primary.contents();
    await asOwner(
      `CREATE MATERIALIZED VIEW words AS SELECT * FROM ts_stat('SELECT ''a''::tsvector'); CREATE UNIQUE INDEX ON words (word)`,
    );
    const before = await contents.inventory();
    await mask(
      primary,
      `${reachingMask} UPDATE cages SET sizes = '{2}'; REFRESH MATERIALIZED VIEW CONCURRENTLY words;
        ALTER ROLE shop_reader PASSWORD NULL; SET ROLE ${owner}; CREATE TEMP TABLE own ();`,
    );
    assert.deepEqual(await contents.inventory(), before);
    assert.partialDeepStrictEqual(await asOwner('SELECT sizes::text FROM cages'), {
      rows: [{ sizes: '{2}' }],
    });
  }, ['trigger', 'deferred', 'default', 'check', 'view', 'domain', 'expression']);

  await step('a mask whose trigger tries to leave its rights', async () => {
    const asSuperuser = `query_to_xml(''SELECT FROM pg_authid'', true, true, '''')`;
    await asOwner(`CREATE TABLE escapes AS SELECT 1 AS n; CREATE FUNCTION escape() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NEW; END';
      CREATE TRIGGER escape BEFORE UPDATE ON escapes FOR EACH ROW EXECUTE FUNCTION escape()`);
    for (const [statement, refusal] of [
      ['ALTER FUNCTION canary SECURITY INVOKER', /a function of shop_api runs ALTER FUNCTION/],
      [
        `EXECUTE $q$DECLARE held CURSOR WITH HOLD FOR SELECT ${asSuperuser}$q$`,
        /permission denied for function query_to_xml/,
      ],
      ['RESET SESSION AUTHORIZATION', /cannot set parameter/],
    ] as const) {
      await asOwner(
        `CREATE OR REPLACE FUNCTION escape() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN ${statement}; RETURN NEW; END'`,
      );
      await assert.rejects(mask(primary, 'UPDATE escapes SET n = 2'), refusal);
      // A failed mask leaves its scratch cluster guarded.
      await mask(primary, '');
    }
    await asOwner(
      `ALTER TABLE escapes ADD CONSTRAINT reads_files CHECK (n = 1 OR pg_read_file('PG_VERSION') > '') NOT VALID`,
    );
    await assert.rejects(
      mask(primary, 'UPDATE escapes SET n = 2'),
      /constraint reads_files .* calls pg_read_file/,
    );
  });
});

function linkBetween(
  source: Server,
  target: Server,
  order: Partial<SourceOrder>,
  more: Partial<SourceLink>,
): SourceLink {
  return {
    server: { host: source.host, port: 5432, username: 'quorate-admin', password, tls: undefined },
    isStandby: false,
    id: '0123abcd',
    version: version ?? '15.0',
    roomBytes: undefined,
    settings: { limits: {}, maxDatabases: 5 },
    order: () => ({ primary: target.host, members: [target.host], ...order }),
    access: () => target.access,
    progress() {},
    signal: target.access.signal,
    ...more,
  };
}

const caughtUp = (session: SourceSession) =>
  until(
    'it has caught up',
    async () => {
      const following = await session.follow();
      assert.equal(following.problem, undefined);
      return following.isCaughtUp && following;
    },
    120_000,
  );

async function assertSameAtRest(session: SourceSession, signal: AbortSignal): Promise<void> {
  assert.deepEqual(await session.compare(true), []);
  const ended = new AbortController();
  const pair = (await session.contents?.(true, AbortSignal.any([signal, ended.signal]))) ?? assert.fail();
  const { differences } = await compare({
    ...pair,
    compared: new Map(),
    isAtRest: true,
    pace: async () => {},
  });
  ended.abort();
  assert.deepEqual(differences, []);
}

/** Whatever made the copy safe is gone from it. */
async function assertDetached(session: SourceSession, target: Server): Promise<void> {
  await target.admin.configure('', undefined);
  await session.detach();
  const left = await target.ask(
    `SELECT rolname FROM pg_roles WHERE rolname LIKE 'quorate-apply%' UNION SELECT evtname FROM pg_event_trigger
      UNION SELECT proname FROM pg_proc WHERE prosecdef OR proconfig::text ~ 'quorate' OR proname ~ '^quorate'
      UNION SELECT datname FROM pg_database WHERE datconnlimit <> -1`,
    database,
  );
  assert.deepEqual(left, []);
  await (await target.logIn(owner, database)).query('INSERT INTO canaries DEFAULT VALUES');
}

const asTarget = `${migrationLine}\ndefault_transaction_read_only = on`;

test('a migration, which copies as a major upgrade does', async (t) => {
  const [source, target] = [await withCanaries(t), await serverFor(t, asTarget)];
  const order: Partial<SourceOrder> = {};
  const session = sourceDriver.open(linkBetween(source, target, order, {}));
  const step = (title: string, work: () => Promise<unknown>, reached?: string[]) =>
    operation(t, title, [source, target], work, reached);
  // From version 16 on, only such a table needs the applier's role.
  await source.asOwner(
    'CREATE TABLE forced AS SELECT 1 AS id; ALTER TABLE forced ADD PRIMARY KEY (id), ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY',
  );

  await step('the check', async () => assert.deepEqual((await session.check()).problems, []));
  await step('the schema and the rows', () => caughtUp(session), [
    'generated',
    'key',
    'domain',
    'predicate',
    'check',
    'trigger',
  ]);
  await step('a later write', async () => {
    await source.asOwner('UPDATE canaries SET seen = false');
    await caughtUp(session);
  });
  await step('the comparison, whose repetition leaves the source at rest', async () => {
    await assertSameAtRest(session, t.signal);
    const { position } = await caughtUp(session);
    await assertSameAtRest(session, t.signal);
    assert.equal((await caughtUp(session)).position, position);
  }, ['predicate']);
  await t.test('a planned promotion waits until source.exclude names what is not copied', async () => {
    await source.ask(
      `SELECT lo_create(0); CREATE UNLOGGED TABLE public.cache AS SELECT 1; CREATE EXTENSION hstore;
        UPDATE pg_extension SET extconfig = '{}', extcondition = '{}' WHERE extname = 'hstore'`,
    );
    const leftBehind = async (exclude: object): Promise<string[]> => {
      const settings = { limits: {}, maxDatabases: 5, exclude };
      const differences = await sourceDriver
        .open(linkBetween(source, target, order, { settings }))
        .compare(true);
      return differences.filter((text) => text.includes('spec.source.exclude'));
    };
    assert.match(
      (await leftBehind({})).join('\n'),
      /large objects.*: postgres\. .*exclude\.largeObjects\n.*: postgres\.hstore; postgres\.public\.cache\. .*exclude\.rows/,
    );
    const rows = ['postgres.public.cache'];
    assert.equal((await leftBehind({ largeObjects: ['postgres'], rows })).length, 1);
    assert.deepEqual(
      await leftBehind({ largeObjects: ['postgres'], rows: [...rows, 'postgres.hstore'] }),
      [],
    );
    assert.deepEqual(await leftBehind({ largeObjects: ['postgres'], rows, extensions: ['hstore'] }), []);
  });
  await step('a forced promotion', async () => {
    order.isForced = true;
    await source.asOwner(`SELECT setval('canaries_id_seq', 1)`);
    await assertDetached(session, target);
    await session.cleanUp();
  });
});

test('an adoption by dump', async (t) => {
  const [source, target] = [await withCanaries(t), await serverFor(t, asTarget)];
  const open = (order: Partial<SourceOrder>) =>
    sourceDriver.open(linkBetween(source, target, order, { adoption: { isDump: true, mayRestart: false } }));
  const step = (title: string, work: () => Promise<unknown>, reached?: string[]) =>
    operation(t, title, [source, target], work, reached);

  for (const [title, statement, refusal] of [
    [
      'a constraint that calls a privileged function',
      `CREATE TABLE bad (n int CHECK (n = 1 OR pg_read_file('PG_VERSION') > ''))`,
      /calls pg_read_file/,
    ],
    [
      'a function that changes how the dump is read',
      `CREATE TABLE bad (n boolean GENERATED ALWAYS AS (poison()) STORED)`,
      /has changed the search path or the encoding/,
    ],
  ] as const)
    await step(`the rehearsal refuses ${title}`, async () => {
      await source.asOwner(`CREATE FUNCTION poison() RETURNS boolean LANGUAGE plpgsql IMMUTABLE
        AS 'BEGIN RETURN set_config(''standard_conforming_strings'', ''off'', false) > ''''; END'; ${statement}`);
      await assert.rejects(open({}).follow(), refusal);
      await source.asOwner('DROP TABLE bad; DROP FUNCTION poison');
    });

  await step('the dump and the comparison', async () => {
    const session = open({ pausedMs: 1 });
    await caughtUp(session);
    await assertSameAtRest(session, t.signal);
    await assertDetached(session, target);
  }, ['check', 'generated', 'domain', 'materialized']);
});
