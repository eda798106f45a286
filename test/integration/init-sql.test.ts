import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setups } from '../../libs/engines/postgres/client/setup.ts';
import { servers } from '../../libs/engines/postgres/local-programs.ts';
import type { Setup } from '../../libs/members/auth/setup.ts';
import { password } from '../copies/mysql/servers.ts';
import { postgresFor } from '../copies/postgres-server.ts';
import { assertFloodsFail, tenantSetup } from '../support/init-sql-floods.ts';
import { installForTests } from '../support/install.ts';

await installForTests([servers]);

test("PostgreSQL: a tenant's initSql cannot fill the worker's memory", async (t) => {
  const { admin, ask } = await postgresFor(t);
  await admin.keepUser('shop-blue', password, '1');
  await admin.keepDatabase('shop-orders', 'shop-blue', true);
  async function outcomeOf(setup: Setup): Promise<string> {
    await admin.setUp(setup, password);
    const [row] = await ask<{ all: Record<string, string> }>(`SELECT ${setups} AS all`);
    return row?.all[setup.database] ?? '';
  }
  const notices =
    "DO $$ BEGIN FOR n IN 1 .. 700 LOOP RAISE NOTICE '%', repeat('x', 1000000); END LOOP; END $$";
  await assertFloodsFail(t, outcomeOf, {
    'long rows': "CREATE TABLE t (); SELECT repeat('x', 1000000) FROM generate_series(1, 700)",
    'short rows': 'SELECT generate_series(1, 100000000)',
    'one value': "SELECT repeat(repeat('x', 1000), 100000)",
    'an error': "DO $$ BEGIN RAISE '%', repeat(repeat('x', 1000), 30000); END $$",
    notices,
  });
  assert.deepEqual(await ask("SELECT to_regclass('public.t') AS t", 'shop-orders'), [{ t: null }]);
  assert.equal(await outcomeOf(tenantSetup("CREATE TABLE t (); SELECT repeat('x', 3000000)")), 'done');
});
