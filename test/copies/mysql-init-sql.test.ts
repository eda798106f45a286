import assert from 'node:assert/strict';
import { test } from 'node:test';
import { connectMysql } from '../../libs/engines/mysql/client/client.ts';
import type { Setup } from '../../libs/members/auth/setup.ts';
import { assertFloodsFail, tenantSetup } from '../support/init-sql-floods.ts';
import { password, primaryFor } from './mysql/servers.ts';
import { optionsOf } from './postgres-server.ts';

test("MySQL: a tenant's initSql cannot fill the worker's memory", async (t) => {
  const { host } = await primaryFor(t);
  const admin = connectMysql(host, optionsOf(t));
  t.after(() => admin.close());
  await admin.keepUser('shop-blue', password, '1');
  await admin.keepDatabase('shop-orders', 'shop-blue', true);
  async function outcomeOf(setup: Setup): Promise<string> {
    await admin.setUp(setup, password);
    return (await admin.look()).setups?.['shop-orders'] ?? '';
  }
  const numbers = 'WITH RECURSIVE s (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM s WHERE n < 700)';
  await assertFloodsFail(t, outcomeOf, {
    'long rows': `${numbers} SELECT REPEAT('x', 1000000) FROM s`,
    'short rows': `${numbers} SELECT 1 FROM s, s AS b, s AS c`,
    'one value': "SELECT REPEAT('x', 60000000)",
  });
  assert.equal(await outcomeOf(tenantSetup("SELECT REPEAT('x', 3000000)")), 'done');
});
