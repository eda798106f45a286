import assert from 'node:assert/strict';
import { test } from 'node:test';
import { statementsFor } from './schema.ts';

const keyspace = "CREATE KEYSPACE shop WITH replication = {'dc1': '3'};";
const table = `CREATE TABLE shop.orders (id int PRIMARY KEY, "a;b" text) WITH comment = 'it''s; so';
ALTER TABLE shop.orders DROP "a;b" USING TIMESTAMP 7;
ALTER TABLE shop.orders ADD "a;b" text;`;
const code = 'CREATE FUNCTION shop.one() CALLED ON NULL INPUT RETURNS int LANGUAGE java AS $$return 1;$$;';

const index = "CREATE CUSTOM INDEX by_id ON shop.orders (id) USING 'sai';";

test('schema statements are idempotent, create indexes last, and keep tombstones during the load', () => {
  const schema = {
    described: [keyspace, code, table, index],
    graceSeconds: { 'shop.orders': 60 },
    grants: [],
  };
  assert.deepEqual(statementsFor(schema), {
    before: [
      "CREATE KEYSPACE IF NOT EXISTS shop WITH replication = {'dc1': '3'}",
      'CREATE FUNCTION IF NOT EXISTS shop.one() CALLED ON NULL INPUT RETURNS int LANGUAGE java AS $$return 1;$$',
      `CREATE TABLE IF NOT EXISTS shop.orders (id int PRIMARY KEY, "a;b" text) WITH comment = 'it''s; so'`,
      'ALTER TABLE shop.orders DROP IF EXISTS "a;b" USING TIMESTAMP 7',
      'ALTER TABLE shop.orders ADD IF NOT EXISTS "a;b" text',
      'ALTER TABLE "shop"."orders" WITH gc_grace_seconds = 630720000',
    ],
    after: [
      'ALTER TABLE "shop"."orders" WITH gc_grace_seconds = 60',
      "CREATE CUSTOM INDEX IF NOT EXISTS by_id ON shop.orders (id) USING 'sai'",
    ],
  });
});

test("a function's body never becomes a statement of its own", () => {
  const planted = code.replace('return 1;', () => 'return 1; //$$; GRANT quorate TO app; //');
  const { before, after } = statementsFor({ described: [planted], graceSeconds: {}, grants: [] });
  assert.equal(before.length, 1);
  assert.match(before[0] ?? '', /^CREATE FUNCTION /);
  assert.deepEqual(after, []);
});
