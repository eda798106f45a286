import assert from 'node:assert/strict';
import { addressesOf, type RunningCluster } from './running-cluster.ts';

/** Users and databases in addition to the default ones. */

export interface User {
  name: string;
  password: string;
  /** The database that the user owns. */
  database: string;
}

/** Creates a user with a database, changes the password, and revokes the login. */
export async function hasUsers(living: RunningCluster): Promise<void> {
  const { lifecycle, name, patch, until, pod, leader, seen, settles, pods } = living;
  const secret = `${name}-reports`;
  const set = (password: string) =>
    seen.stage.apply({
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: { name: secret },
      stringData: { password },
    });
  /** Whether the user can write to the database. */
  const comes = async (password: string) => {
    const [endpoint = ''] = addressesOf([pod(leader())], lifecycle.port);
    const user = { name: 'reports', password, database: 'shop' };
    return lifecycle.changeAs?.(endpoint, user).then(
      () => true,
      () => false,
    );
  };
  await set('the first');
  const [users, databases] = [[{ name: 'reports', secret }], [{ name: 'shop', owner: 'reports' }]];
  await patch({ users, databases });
  await until('the user comes', () => comes('the first'));
  await set('the second');
  await until('it comes with its new password', () => comes('the second'));
  assert.equal(await comes('the first'), false);
  await patch({ users: [], databases: [] });
  await until('it does not come any more', async () => !(await comes('the second')));
  await settles(pods().length);
}
