import { resourceTypes } from '../../kube/object.ts';
import type { ActContext, StepOutcome } from '../../reconciler/contract.ts';
import { entriesOf } from '../auth/password.ts';
import { type AccessChange, passwordVersion } from '../auth/users.ts';

/** Manages a database's users. Every method must be idempotent. */
export interface UserAdmin {
  /** Creates the user or changes its password, and stores `version` with it. */
  keepUser(name: string, password: string, version: string): Promise<void>;
  /** Creates the database or changes its owner. */
  keepDatabase(name: string, owner: string): Promise<void>;
  endUser(name: string): Promise<void>;
}

/** Applies changed users and databases. `secret` keys the password versions. */
export async function changeAccess(
  keeper: UserAdmin,
  { users, databases, ended }: AccessChange,
  secret: string,
  { key, kube, signal }: ActContext,
): Promise<StepOutcome> {
  for (const { name, secret: from, version } of users) {
    const { password } = entriesOf(await kube.get(resourceTypes.secret, key.namespace, from, signal));
    if (password === undefined || passwordVersion(password, secret) !== version)
      return { outcome: 'moved', detail: `Secret ${from} has changed meanwhile` };
    await keeper.keepUser(name, password, version);
  }
  for (const { name, owner } of databases) await keeper.keepDatabase(name, owner);
  for (const name of ended) await keeper.endUser(name);
  return { outcome: 'done' };
}
