import {
  controllerOf,
  groupOf,
  type KubeObject,
  labels,
  refersTo,
  resourceTypes,
} from '../../../kube/object.ts';
import type { ActContext, StepOutcome } from '../../../reconciler/contract.ts';
import { generatedSecretName, isGenerated, readListedLogin } from '../../auth/generated-password.ts';
import { passwordVersion } from '../../auth/password.ts';
import { userBindingName } from '../../auth/user-bindings.ts';
import type { UserOptions } from '../../auth/user-options.ts';
import { givenPasswordOf, type Login, textOf } from '../../auth/user-password.ts';
import type { AccessChange, Database, Grant, User } from '../../auth/users.ts';
import { entriesOf } from '../../objects/secret.ts';
import { hasPrefix } from '../../spec/tenants.ts';
import { readLogin } from '../../tenants/secrets.ts';
import { deleteData, onBehalfOf, unlessReported } from '../../tenants/status.ts';
import { checkTakeover, type RightsReader } from '../../tenants/takeover.ts';

/** Manages a database's users. Every method must be idempotent. */
export interface UserAdmin extends RightsReader {
  /**
   * Creates the user or changes its password, and stores `version` with it. If the database can have two passwords,
   * `previous` works too, without a gap. `null` removes such a second one. A `password` of `null` leaves the passwords as they are.
   * `options` are for those that decide how the user logs in. `keepOptions` follows.
   */
  keepUser(
    name: string,
    password: string | null,
    version: string,
    rules?: string[],
    previous?: string | null,
    options?: UserOptions,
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

/** A copy of the Secret has its labels too, but not this owner. A simulation has no `resource`. */
function isOfCluster(secret: KubeObject, { key, resource }: ActContext): boolean {
  const owner = controllerOf(secret);
  const { apiVersion = '', kind = '' } = resource ?? owner ?? {};
  const isOwned = refersTo(owner, { group: groupOf(apiVersion), kind }, key.name);
  return isOwned && secret.metadata.labels?.[labels.engine] === key.engine;
}

export const loginOf = (user: User, context: ActContext): Promise<Login | undefined> =>
  user.origin ? readLogin(context, user.origin, givenPasswordOf(user)) : readListedLogin(context, user);

/** After failures have taken this long, the server itself is at fault, and the step ends. */
const failuresLimitMs = 10_000;

/** Runs changes one after the other. A failure concerns only the user or database that it names. */
function separately({ signal }: ActContext) {
  const errors = new Map<string, unknown>();
  let failedMs = 0;
  return {
    errors,
    async attempt(subject: string, change: () => Promise<unknown> | undefined): Promise<void> {
      if (failedMs > failuresLimitMs) return;
      const beganMs = performance.now();
      try {
        await change();
      } catch (error) {
        if (signal.aborted) throw error;
        errors.set(subject, error);
        failedMs += performance.now() - beganMs;
      }
    },
  };
}

class ChangedSecret extends Error {}

/**
 * Applies changed users and databases. `secret` keys the password versions.
 *
 * 1. Logins are revoked first, and then what their owners have left running.
 * 2. Then come users, databases and rights, and last the deletion of data.
 *
 * No failure holds up another user or database. What depends on a failed one is left for the next reconcile.
 */
export async function changeAccess(
  keeper: UserAdmin,
  {
    users,
    databases,
    ended,
    assigned = [],
    withdrawn = [],
    formerOwners = {},
    dropped = [],
    nowMs,
  }: AccessChange,
  secret: string,
  context: ActContext,
): Promise<StepOutcome> {
  const acting = { context, nowMs };
  const { attempt, errors } = separately(context);
  const hasFailed = (kind: 'user' | 'database', name = ''): boolean => errors.has(`${kind} ${name}`);

  for (const name of ended) await attempt(`user ${name}`, () => revokeLogin(keeper, name, context));
  // An owner that still logs in could set up more.
  for (const name of withdrawn)
    if (!hasFailed('user', formerOwners[name]))
      await attempt(`database ${name}`, () => keeper.withdrawDatabases?.([name]));

  for (const user of users) await attempt(`user ${user.name}`, () => keepLogin(keeper, user, secret, acting));
  for (const each of databases)
    if (!hasFailed('user', each.owner))
      await attempt(`database ${each.name}`, () =>
        onBehalfOf(each, acting, async () => {
          await checkTakeover(keeper, each);
          await keeper.keepDatabase(each.name, each.owner, each.origin !== undefined, each.locale);
        }),
      );
  const undone = databases.filter(
    ({ name, owner }) => hasFailed('user', owner) || hasFailed('database', name),
  );
  const isUndone = (database: string): boolean => undone.some(({ name }) => name === database);
  for (const { name, namespace, prefix } of assigned)
    if (!isUndone(name))
      await attempt(`database ${name}`, () =>
        keeper.assignDatabase?.(name, namespace, (each) => hasPrefix(prefix, each)),
      );
  for (const user of users)
    if (!hasFailed('user', user.name))
      await attempt(`user ${user.name}`, () =>
        onBehalfOf(user, acting, () => keepRights(keeper, user, isUndone, context)),
      );
  for (const each of dropped)
    await attempt(`database ${each.name}`, () =>
      deleteData(each, acting, (name) => keeper.dropDatabase?.(name)),
    );
  return outcomeOf([...errors.values()]);
}

/** Throws the first failure that no resource has reported. */
async function outcomeOf(errors: unknown[]): Promise<StepOutcome> {
  const changed = errors.find((error) => error instanceof ChangedSecret);
  const reported: StepOutcome[] = [];
  for (const error of errors)
    if (!(error instanceof ChangedSecret)) reported.push(await unlessReported(Promise.reject(error)));
  return changed ? { outcome: 'moved', detail: changed.message } : (reported[0] ?? { outcome: 'done' });
}

type ChangedUser = AccessChange['users'][number];

async function keepLogin(
  keeper: UserAdmin,
  user: ChangedUser,
  secret: string,
  acting: { context: ActContext; nowMs: number | undefined },
): Promise<void> {
  const { name, version, withRights = version, rules, options } = user;
  const login = await loginOf(user, acting.context);
  if (!login || passwordVersion(textOf(login), secret) !== version)
    throw new ChangedSecret(`the password of user ${name} has changed meanwhile`);
  await onBehalfOf(user, acting, async () => {
    // The options of the name's last holder must not pass to a tenant, and are no reason to refuse it.
    if (user.tenantPrefix) await keeper.keepOptions?.(name, {});
    await checkTakeover(keeper, user);
  });
  const stored = keeper.keepGrants ? unfinished : withRights;
  const previous = user.origin || isGenerated(user) ? (login.previous ?? null) : undefined;
  await onBehalfOf(user, { ...acting, secrets: Object.values(login) }, () =>
    keeper.keepUser(name, user.externalPassword ? null : login.password, stored, rules, previous, options),
  );
}

/** `isUndone`: the database is not as the plan expects it. The user then stays unfinished, and keeps its grants until the next reconcile. */
async function keepRights(
  keeper: UserAdmin,
  { name, grants = [], options = {}, version, withRights = version, origin }: ChangedUser,
  isUndone: (database: string) => boolean,
  { key }: ActContext,
): Promise<void> {
  await keeper.keepOptions?.(name, options, origin && origin.namespace !== key.namespace);
  if (!grants.some(({ database }) => isUndone(database))) await keeper.keepGrants?.(name, grants, withRights);
}

/** The server's record of the user goes last, so an interrupted revocation is repeated. A failure does not spare the login. */
async function revokeLogin(keeper: UserAdmin, name: string, context: ActContext): Promise<void> {
  try {
    await emptySecrets(name, context);
  } finally {
    try {
      await keeper.keepOptions?.(name, {});
    } finally {
      await keeper.endUser(name);
    }
  }
}

/**
 * Empties the user's binding, and its generated password, which a later user of that name must not get. Secrets are never listed, so
 * only the database knows of these. Quorate may not delete them: they go with their cluster.
 */
async function emptySecrets(user: string, context: ActContext): Promise<void> {
  const { key, kube, signal } = context;
  for (const name of [userBindingName(key.name, user), generatedSecretName(key.name, user)]) {
    const secret = await kube.get(resourceTypes.secret, key.namespace, name, signal);
    if (!secret || !isOfCluster(secret, context)) continue;
    // `a_b` may have been renamed to `a-b`, which has both Secrets now.
    if ((entriesOf(secret)['username'] ?? user) !== user) return;
    const { uid = '' } = secret.metadata;
    await kube.patch(resourceTypes.secret, key.namespace, name, { metadata: { uid }, data: null }, signal);
  }
}
