import type { ClusterKey } from '../../kube/key.ts';
import { controllerOf, type KubeObject, labels, resourceTypes } from '../../kube/object.ts';
import type { ActContext, StepOutcome } from '../../reconciler/contract.ts';
import { entriesOf } from '../auth/password.ts';

import { userBindingName } from '../auth/user-bindings.ts';
import { type AccessChange, type Grant, passwordVersion } from '../auth/users.ts';

/** Manages a database's users. Every method must be idempotent. */
export interface UserAdmin {
  /** Creates the user or changes its password, and stores `version` with it. */
  keepUser(name: string, password: string, version: string, rules?: string[]): Promise<void>;
  /** Creates the database or changes its owner. */
  keepDatabase(name: string, owner: string): Promise<void>;
  /** Replaces the rights that an earlier call gave, leaves all others, and then stores `version`. */
  keepGrants?(name: string, grants: Grant[], version: string): Promise<void>;
  endUser(name: string): Promise<void>;
}

/** Stored until the user's grants are complete, so that an interrupted change is repeated. */
const unfinished = '000000000000';

/** A copy of the Secret has its labels too, but not this owner. */
const isOfCluster = (secret: KubeObject, { engine, name }: ClusterKey): boolean =>
  controllerOf(secret)?.name === name && secret.metadata.labels?.[labels.engine] === engine;

/** Applies changed users and databases. `secret` keys the password versions. */
export async function changeAccess(
  keeper: UserAdmin,
  { users, databases, ended }: AccessChange,
  secret: string,
  { key, kube, signal }: ActContext,
): Promise<StepOutcome> {
  for (const { name, secret: from, version, withRights = version, rules } of users) {
    const { password } = entriesOf(await kube.get(resourceTypes.secret, key.namespace, from, signal));
    if (password === undefined || passwordVersion(password, secret) !== version)
      return { outcome: 'moved', detail: `Secret ${from} has changed meanwhile` };
    await keeper.keepUser(name, password, keeper.keepGrants ? unfinished : withRights, rules);
  }
  for (const { name, owner } of databases) await keeper.keepDatabase(name, owner);
  for (const { name, grants = [], version, withRights = version } of users)
    await keeper.keepGrants?.(name, grants, withRights);
  for (const name of ended) {
    // Secrets are never listed, so only the database knows of this one.
    const binding = await kube.get(
      resourceTypes.secret,
      key.namespace,
      userBindingName(key.name, name),
      signal,
    );
    if (binding && isOfCluster(binding, key)) {
      const { uid = '' } = binding.metadata;
      // Quorate may not delete Secrets. This one goes with its cluster.
      await kube.patch(
        resourceTypes.secret,
        key.namespace,
        binding.metadata.name,
        { metadata: { uid }, data: null },
        signal,
      );
    }
    await keeper.endUser(name);
  }
  return { outcome: 'done' };
}
