import assert from 'node:assert/strict';
import { test } from 'node:test';
import { assertCanBackUp } from './backup/base-backup.ts';
import { postgresSpec } from './resource.ts';

test('a version that cannot start is refused', () => {
  assert.match(String(postgresSpec.safeParse({ version: '12.22' }).error), /must be 13\.0 or later/);
  assert.ok(postgresSpec.safeParse({ version: '13.23-bookworm' }).success);
  assert.ok(postgresSpec.safeParse({ version: '2.17.2-pg16', image: 'registry.example/own' }).success);
});

test('a backup of a version before 15 fails with the reason', () => {
  assert.throws(() => assertCanBackUp('14.20'), /backups need PostgreSQL 15 or later, and this is 14\.20/);
  assert.doesNotThrow(() => assertCanBackUp('15.18'));
});
