import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { test } from 'node:test';
import { promisify } from 'node:util';
import { survey } from '../../libs/engines/postgres/adoption/survey.ts';
import { servers } from '../../libs/engines/postgres/local-programs.ts';
import { maskScript } from '../../libs/engines/postgres/pod/mask.ts';
import type { Surveying } from '../../libs/reconciler/adoption.ts';
import { installForTests } from '../support/install.ts';
import { optionsOf, postgresFor } from './postgres-server.ts';

/** What a staging copy must not take from a real PostgreSQL, and what an adoption must. */

await installForTests([servers]);

test("a mask leaves no real row in a materialized view, and none of production's passwords", async (t) => {
  const { ask, host } = await postgresFor(t);
  await ask(
    'CREATE ROLE by_hand LOGIN PASSWORD $$production$$; CREATE ROLE tester LOGIN PASSWORD $$production$$',
  );
  if ((await ask(`SELECT FROM pg_database WHERE datname = 'app'`)).length === 0)
    await ask('CREATE DATABASE app');
  await ask(
    `GRANT CREATE ON SCHEMA public TO by_hand; SET ROLE by_hand;
    CREATE TABLE people AS SELECT 'canary' AS email;
    CREATE FUNCTION emails() RETURNS SETOF text LANGUAGE sql AS 'SELECT email FROM public.people';
    CREATE VIEW between_them AS SELECT 'none' AS email;
    CREATE MATERIALIZED VIEW outer_view AS TABLE between_them WITH NO DATA;
    CREATE MATERIALIZED VIEW inner_view AS SELECT emails() AS email;
    CREATE OR REPLACE VIEW between_them AS TABLE inner_view;
    REFRESH MATERIALIZED VIEW outer_view;
    CREATE MATERIALIZED VIEW failing AS SELECT email, 1 / (length(email) - 1) FROM people`,
    'app',
  );
  const mask = `UPDATE people SET email = 'x'; ALTER ROLE tester PASSWORD 'staging';`;
  const login = { DB_HOST: host, DB_PORT: '5432', DB_PASSWORD: optionsOf(t).password };
  await promisify(execFile)('sh', ['-c', maskScript.replaceAll('/dev/termination-log', '/dev/null')], {
    env: { ...process.env, ...login, MASK: btoa(mask) },
  });

  for (const view of ['inner_view', 'outer_view'])
    assert.deepEqual(await ask(`TABLE ${view}`, 'app'), [{ email: 'x' }]);
  await assert.rejects(ask('TABLE failing', 'app'), /has not been populated/);
  assert.deepEqual(
    await ask(
      `SELECT rolname FROM pg_authid WHERE rolname IN ('by_hand', 'tester') AND rolpassword IS NOT NULL`,
    ),
    [{ rolname: 'tester' }],
  );
});

test("an adoption carries the source's pg_hba.conf over, or refuses", async (t) => {
  const { ask, host, folder } = await postgresFor(t);
  const { password } = optionsOf(t);
  async function surveyed(...rules: string[]) {
    // The view reads the file, so the server's own rules stay in force.
    await writeFile(join(folder, 'pg_hba.conf'), ['local all all trust', ...rules, ''].join('\n'));
    const asked = {
      server: { host, port: 5432, username: 'quorate-admin', password, tls: undefined },
      login: { username: 'quorate-admin', password: { text: password } },
      container: { variable: async () => undefined },
      ...{ name: 'shop', mayRestart: true, wantsDump: false, signal: t.signal },
    } as unknown as Surveying;
    const { spec, problems, whyDump } = (await survey(asked)) ?? assert.fail('it could not log in');
    return { pgHba: Object(spec('1Gi')).pgHba, problems, whyDump };
  }
  const anyone = 'host all all all md5';

  const usual = await surveyed('host all all 127.0.0.1/32 trust', 'host replication all all md5', anyone);
  assert.deepEqual([usual.pgHba, usual.problems], [undefined, undefined]);
  const narrow = await surveyed(
    'host all intern all reject',
    'host shop,blog all 10.0.0.0 255.255.240.0 md5',
    'host all all fd00::/9 password',
  );
  assert.deepEqual(narrow.pgHba, [
    'host all intern all reject',
    'host shop,blog all 10.0.0.0/20 scram-sha-256',
    'host all all fd00::/9 scram-sha-256',
    'host all all all reject',
  ]);
  assert.match(
    String((await surveyed('host all +interns all reject', anyone)).problems),
    /rewrite the rule "host all \+interns all reject"/,
  );

  await ask('CREATE UNLOGGED TABLE cache AS SELECT 1');
  assert.match(
    (await surveyed(anyone)).whyDump ?? '',
    /the rows of unlogged tables: postgres\.public\.cache/,
  );
});
