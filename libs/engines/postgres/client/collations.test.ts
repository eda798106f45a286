import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type Collation, recentStaleDatabases } from './collations.ts';
import type { RunSql } from './connection.ts';

test('a change from or to no collation version is stale too, and the result outlasts a failure', async (t) => {
  const own = (recorded: string | null, actual: string | null): Collation[] => [
    { name: null, oid: 7, recorded, actual },
  ];
  const databases: Record<string, Collation[]> = {
    same: own('2.36', '2.36'),
    plain: own(null, null),
    'new"er': own('2.36', '2.41'),
    alpine: own(null, '2.41'),
  };
  const ask = (async (_text: string, database?: string) =>
    database ? databases[database] : Object.keys(databases).map((name) => ({ name, major: 17 }))) as RunSql;
  let nowMs = 0;
  t.mock.method(performance, 'now', () => nowMs);
  assert.equal((await recentStaleDatabases('process', undefined)).isComplete, false);
  const found = await recentStaleDatabases('process', ask);
  assert.deepEqual(
    found.stale.flatMap(({ statements }) => statements),
    [
      'REINDEX DATABASE "new""er"',
      'ALTER DATABASE "new""er" REFRESH COLLATION VERSION',
      'REINDEX DATABASE "alpine"',
      'UPDATE pg_database SET datcollversion = pg_database_collation_actual_version(oid) WHERE oid = 7',
    ],
  );
  nowMs += 11_000;
  assert.deepEqual(await recentStaleDatabases('process', () => Promise.reject(new Error('busy'))), found);
  databases['alpine'] = own('2.41', '2.41');
  assert.deepEqual(await recentStaleDatabases('process', ask), {
    stale: found.stale.slice(0, 1),
    isComplete: true,
  });
});
