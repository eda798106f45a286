import assert from 'node:assert/strict';
import { test } from 'node:test';
import { postgresError } from '../errors.ts';
import type { Ask } from './connection.ts';
import { obstaclesOf } from './major-upgrade.ts';

test('a server that cannot tell how much room it has is there all the same, and is not brought to another version', async () => {
  const without = (reason: string) => {
    const ask = async (text: string) => {
      if (text.startsWith('COPY')) throw postgresError('POSTGRES_REFUSED', reason);
      return text.includes('pg_database') ? [] : [{ most: '2560 MB', bytes: '1' }];
    };
    return obstaclesOf(ask as Ask);
  };
  assert.match(String(await without('exit code 4')), /^its volume has no room for 2560 MB of its log/);
  assert.match(String(await without('exit code 127')), /^cannot see how much room its volume has: .*127/);
});
