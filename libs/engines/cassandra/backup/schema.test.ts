import assert from 'node:assert/strict';
import { test } from 'node:test';
import { statementsFor } from './schema.ts';

const keyspace = "CREATE KEYSPACE shop WITH replication = {'dc1': '3'};";
const table = `CREATE TABLE shop.orders (id int PRIMARY KEY, "a;b" text) WITH comment = 'it''s; so';
ALTER TABLE shop.orders DROP "a;b" USING TIMESTAMP 7;
ALTER TABLE shop.orders ADD "a;b" text;`;
const code = 'CREATE FUNCTION shop.one() CALLED ON NULL INPUT RETURNS int LANGUAGE java AS $$return 1;$$;';

test('a schema is made by statements that may be run again, and what is there already is left alone', () => {
  assert.deepEqual(statementsFor({ described: [keyspace, code, table], grants: [] }, [keyspace]), [
    'CREATE FUNCTION IF NOT EXISTS shop.one() CALLED ON NULL INPUT RETURNS int LANGUAGE java AS $$return 1;$$',
    `CREATE TABLE IF NOT EXISTS shop.orders (id int PRIMARY KEY, "a;b" text) WITH comment = 'it''s; so'`,
    'ALTER TABLE shop.orders DROP IF EXISTS "a;b" USING TIMESTAMP 7',
    'ALTER TABLE shop.orders ADD IF NOT EXISTS "a;b" text',
  ]);
});
