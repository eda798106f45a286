import type { ClusterKey } from '../../kube/key.ts';
import { controllerOf, type KubeObject, labels, resourceTypes } from '../../kube/object.ts';
import type { ActContext, StepOutcome } from '../../reconciler/contract.ts';
import { entriesOf } from '../auth/password.ts';
import { userBindingName } from '../auth/user-bindings.ts';
import type { UserOptions } from '../auth/user-options.ts';
import { givenPasswordOf, readPasswordFrom } from '../auth/user-password.ts';
import { type AccessChange, type Database, type Grant, passwordVersion, type User } from '../auth/users.ts';
import { checkAdoption, type RightsReader } from '../tenants/adoption.ts';
import { type Login, readLogin, textOf } from '../tenants/secrets.ts';
import { hasPrefix } from '../tenants/spec.ts';
import { deleteData, onBehalfOf, unlessReported } from '../tenants/status.ts';

/** Manages a database's users. Every method must be idempotent. */
export interface UserAdmin extends RightsReader {
  /**
   * Creates the user or changes its password, and stores `version` with it. If the database can have two passwords,
   * `previous` works too, without a gap. `null` removes such a second one. A `password` of `null` leaves the passwords as they are.
   */
  keepUser(
    name: string,
    password: string | null,
    version: string,
    rules?: string[],
    previous?: string | null,
  ): Promise<void>;
  /** Creates the database or changes its owner. `isPrivate`: other users get no access by default. */
  keepDatabase(name: string, owner: string, isPrivate?: boolean, locale?: Database['locale']): Promise<void>;
  /** Needed with `TenantRules.hasDatabases`. */
  dropDatabase?(name: string): Promise<void>;
  /**
   * Replaces the options that an earlier call gave, and leaves what was given by hand. What the user loses is gone even if
   * the rest fails. With `isTenant`, it gets no setting that it could not set itself. Without options, the user need not exist.
   */
  keepOptions?(name: string, options: UserOptions, isTenant?: boolean): Promise<void>;
  /** Replaces the rights that an earlier call gave, leaves all others, and then stores `version`. */
  keepGrants?(name: string, grants: Grant[], version: string): Promise<void>;
  endUser(name: string): Promise<void>;
  /** Undoes `withdrawDatabases` for the same namespace, within its own names, and then records the database as its. */
  assignDatabase?(name: string, namespace: string, isOwn: (name: string) => boolean): Promise<void>;
  /** Disables the users and jobs that an owner can set up in these, and then removes their records. It deletes nothing. */
  withdrawDatabases?(names: string[]): Promise<void>;
}

/** Stored until the user's grants are complete, so that an interrupted change is repeated. */
const unfinished = '000000000000';

/** A copy of the Secret has its labels too, but not this owner. */
const isOfCluster = (secret: KubeObject, { engine, name }: ClusterKey): boolean =>
  controllerOf(secret)?.name === name && secret.metadata.labels?.[labels.engine] === engine;

export async function loginOf(user: User, context: ActContext): Promise<Login | undefined> {
  if (user.origin) return readLogin(context, user.origin, givenPasswordOf(user));
  const password = await readPasswordFrom(context, context.key.namespace, user);
  return password === undefined ? undefined : { password };
}

/** Applies changed users and databases. `secret` keys the password versions. */
export const changeAccess: typeof applyAccess = (...given) => unlessReported(applyAccess(...given));

async function applyAccess(
  keeper: UserAdmin,
  { users, databases, ended, assigned = [], withdrawn, dropped = [], nowMs }: AccessChange,
  secret: string,
  context: ActContext,
): Promise<StepOutcome> {
  const { key, kube, signal } = context;
  const acting = { context, nowMs };
  for (const user of users) {
    const { name, version, withRights = version, rules } = user;
    const login = await loginOf(user, context);
    if (!login || passwordVersion(textOf(login), secret) !== version)
      return { outcome: 'moved', detail: `Secret ${user.secret} has changed meanwhile` };
    await onBehalfOf(user, acting, async () => {
      // The options of the name's last holder must not pass to a tenant, and are no reason to refuse it.
      if (user.tenantPrefix) await keeper.keepOptions?.(name, {});
      await checkAdoption(keeper, user);
    });
    const stored = keeper.keepGrants ? unfinished : withRights;
    const previous = user.origin && (login.previous ?? null);
    await onBehalfOf(user, { ...acting, secrets: Object.values(login) }, () =>
      keeper.keepUser(name, user.externalPassword ? null : login.password, stored, rules, previous),
    );
  }
  for (const each of databases)
    await onBehalfOf(each, acting, async () => {
      await checkAdoption(keeper, each);
      await keeper.keepDatabase(each.name, each.owner, each.origin !== undefined, each.locale);
    });
  for (const { name, namespace, prefix } of assigned)
    await keeper.assignDatabase?.(name, namespace, (each) => hasPrefix(prefix, each));
  for (const user of users) {
    const { name, grants = [], options = {}, version, withRights = version, origin } = user;
    await onBehalfOf(user, acting, async () => {
      await keeper.keepOptions?.(name, options, origin && origin.namespace !== key.namespace);
      await keeper.keepGrants?.(name, grants, withRights);
    });
  }
  for (const name of ended) {
    // Secrets are never listed, so only the database knows of this one.
    const binding = await kube.get(
      resourceTypes.secret,
      key.namespace,
      userBindingName(key.name, name),
      signal,
    );
    // `a_b` may have been renamed to `a-b`, which has this Secret now.
    if (binding && isOfCluster(binding, key) && (entriesOf(binding)['username'] ?? name) === name) {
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
    try {
      await keeper.keepOptions?.(name, {});
    } finally {
      await keeper.endUser(name);
    }
  }
  // After the logins, which could set up more.
  if (withdrawn) await keeper.withdrawDatabases?.(withdrawn);
  for (const each of dropped) await deleteData(each, acting, (name) => keeper.dropDatabase?.(name));
  return { outcome: 'done' };
}
