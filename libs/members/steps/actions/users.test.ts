import assert from 'node:assert/strict';
import { test } from 'node:test';
import { createMemoryKube } from '../../../kube/memory-kube.ts';
import { resourceTypes } from '../../../kube/object.ts';
import { dataOf, passwordVersion } from '../../auth/password.ts';
import { changeAccess, type UserAdmin } from './users.ts';

test('revocations come first, and no failure holds up another user or database', async () => {
  const kube = createMemoryKube();
  const metadata = { namespace: 'default', name: 'given' };
  kube.put(resourceTypes.secret, {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata,
    data: dataOf({ password: 'one' }),
  });
  const key = { engine: 'postgres', namespace: 'default', name: 'example' };
  const done: string[] = [];
  const noting = (what: string) => async (name: string | string[]) => {
    if (String(name).startsWith('stuck')) throw new Error(`${name} is stuck`);
    done.push(`${what} ${name}`);
  };
  const keeper: UserAdmin = {
    keepUser: noting('user'),
    keepDatabase: noting('database'),
    keepGrants: noting('grants of'),
    endUser: noting('end'),
    withdrawDatabases: noting('withdraw'),
  };
  const user = (name: string, database?: string, version = passwordVersion('one', 'key')) => ({
    name,
    version,
    secret: 'given',
    grants: database ? [{ database, access: 'read' as const }] : [],
  });
  const change = {
    ended: ['stuck_former', 'former'],
    withdrawn: ['of_stuck_former', 'of_former'],
    formerOwners: { of_stuck_former: 'stuck_former', of_former: 'former' },
    users: [
      user('stuck_user'),
      user('rotating', undefined, 'another'),
      user('waiting', 'of_stuck_user'),
      user('owner'),
    ],
    databases: [
      { name: 'of_stuck_user', owner: 'stuck_user' },
      { name: 'of_owner', owner: 'owner' },
    ],
  };
  const context = { key, kube, signal: new AbortController().signal };
  await assert.rejects(changeAccess(keeper, change, 'key', context), /stuck_former is stuck/);
  assert.deepEqual(done, [
    'end former',
    'withdraw of_former',
    'user waiting',
    'user owner',
    'database of_owner',
    'grants of owner',
  ]);
});
