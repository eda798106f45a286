import assert from 'node:assert/strict';
import { test } from 'node:test';
import { postgresError } from '../errors.ts';
import type { RunSql } from './connection.ts';
import { upgradeBlockersOf } from './major-upgrade.ts';

test('a failed disk space check blocks a major upgrade, but does not make the server unreachable', async () => {
  const without = (reason: string) => {
    const ask = async (text: string) => {
      if (text.startsWith('COPY')) throw postgresError('POSTGRES_REFUSED', reason);
      return text.includes('pg_database') ? [] : [{ most: '2560 MB', bytes: '1' }];
    };
    return upgradeBlockersOf(ask as RunSql).then(({ obstacles }) => obstacles);
  };
  assert.match(
    String(await without('exit code 4')),
    /^the primary's volume has no space for the 2560 MB of WAL/,
  );
  assert.match(
    String(await without('exit code 127')),
    /^cannot check the free space on the primary's volume: .*127/,
  );
});
