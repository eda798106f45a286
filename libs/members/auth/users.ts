import { z } from 'zod';
import type { ObserveContext } from '../../reconciler/contract.ts';
import { digest } from '../../reconciler/digest.ts';
import {
  type Deletion,
  deletionsDue,
  mayRevoke,
  type Origin,
  refusedIn,
  restingIn,
  tenantsIn,
} from '../facts/tenants.ts';
import type { Cause } from '../feature.ts';
import { hasPrefix } from '../spec/tenants.ts';
import type { World } from '../world.ts';
import { isGenerated, readListedLogin } from './generated-password.ts';
import type { InitSqlSource } from './init-sql-sources.ts';
import { passwordVersion } from './password.ts';
import { tenancyChange } from './revocation.ts';
import { userBindingCauses, userBindingName } from './user-bindings.ts';
import { type UserOptions, withRolesThat } from './user-options.ts';
import { keyOf, type Login, passwordSource, rotation, textOf } from './user-password.ts';

/**
 * Additional users and their databases: the schemas of `spec.users` and `spec.databases`, and the changes that make the server match
 * them. "Access" means users and databases. In the template, the lists also hold what User and Database resources ask for.
 *
 * `accessChange` compares the lists with what was last applied. That is stored in the database itself, so it matches the data even
 * after a restore.
 */

/** Names that need no escapes anywhere. */
const accessName = (longest: number) =>
  z
    .string()
    .max(longest)
    .regex(/^[A-Za-z][A-Za-z0-9_-]*$/, 'must start with a letter, and contain only letters, digits, _ and -');

/** `longestName`: the database's length limit. */
export const usersNamed = (longestName = 63) =>
  z.array(
    z.object({
      name: accessName(longestName).describe('User name.'),
      ...passwordSource.shape,
      rotation,
    }),
  );

export const accessLevel = z.enum(['read', 'readWrite']);

const grant = (what: string) =>
  z.object({
    database: accessName(63).describe(`Name of the ${what}.`),
    access: accessLevel.describe('Whether the user can only read the data, or also change it.'),
  });

/** As `usersNamed`, with rights. `what`: the database's term for what they apply to. */
export const usersWithGrants = (what = 'database', longestName = 63) =>
  z.array(
    usersNamed(longestName).element.extend({
      grants: z
        .array(grant(what))
        .optional()
        .describe(
          `Rights to all data of a ${what}, including what is created later. A grant that is removed is revoked.`,
        ),
      database: accessName(63)
        .optional()
        .describe(
          `The ${what} in its binding Secret. Defaults to the first that it owns, or else to that of its first grant.`,
        ),
    }),
  );

/** `user`: the default user. */
export const databasesOf = (user: string) =>
  z.array(
    z.object({
      name: accessName(63).describe('Database name.'),
      owner: accessName(63).default(user).describe('User with all privileges on the database.'),
    }),
  );

export type Grant = z.infer<ReturnType<typeof grant>>;
export type User = z.infer<ReturnType<typeof usersWithGrants>>[number] & {
  /** Rights in the database's own syntax, where they do not apply to databases. */
  rules?: string[] | undefined;
  options?: UserOptions;
  /** Its binding Secret gets a client certificate, see tls/client-certificate.ts. */
  clientCertificate?: boolean | undefined;
  /** Quorate added this user, and creates its Secret. It gets no binding. */
  isOwn?: true;
  /** The resource that asks for this user. `secret` is in its namespace. */
  origin?: Origin;
  /** That resource names the source of its password. */
  hasGivenPassword?: true;
  /**
   * The prefix of the tenant's names, if the resource is in a namespace of `spec.tenants`. In an `AccessChange` it is set only if the
   * change may take over an existing user or database, whose rights are then checked first.
   */
  tenantPrefix?: string;
  /** That resource has had this login before. */
  isBound?: true;
};
export type Database = z.infer<ReturnType<typeof databasesOf>>[number] &
  Pick<User, 'origin' | 'tenantPrefix'> & {
    /** In the engine's own terms. It is given when the database is created. */
    locale?: Record<string, string | undefined> | undefined;
    extensions?: string[] | undefined;
    /** Those that a tenant may not have a superuser create. Its owner tries. */
    ownExtensions?: string[];
    initSql?: string[] | undefined;
    initSqlFrom?: InitSqlSource[] | undefined;
    initSqlAsSuperuser?: boolean | undefined;
  };

interface Asked {
  users?: User[] | undefined;
  databases?: Database[] | undefined;
}

/** Rejects users whose binding Secrets would have the same name, and those with two sources of their password. */
function checkLogins(users: User[], context: z.RefinementCtx): void {
  const byBinding = new Map<string, string>();
  for (const [index, { name, secret, secretKey, externalPassword, rotation: rotated }] of users.entries()) {
    const refuse = (field: string, message: string) =>
      context.addIssue({ code: 'custom', path: ['users', index, field], message });
    const other = byBinding.get(userBindingName('', name)) ?? name;
    byBinding.set(userBindingName('', name), other);
    if (other !== name) refuse('name', `${name} would share its binding Secret with ${other}`);
    if (externalPassword && (secret ?? secretKey))
      refuse('externalPassword', 'conflicts with secret and secretKey');
    else if (secretKey !== undefined && secret === undefined) refuse('secretKey', 'needs secret');
    if (rotated !== undefined && (externalPassword || secret !== undefined))
      refuse('rotation', 'applies only to a generated password: remove it, or secret and externalPassword');
  }
}

/**
 * Rejects duplicate or reserved names, and unknown owners. Names that differ only in case count as equal, because some servers
 * cannot have both. `reservedUsers`: if the reserved names of users are not those of databases.
 */
export const checkAccess =
  (user: string, reserved: RegExp, reservedUsers = reserved) =>
  ({ users: some = [], databases: others = [] }: Asked, context: z.RefinementCtx): void => {
    for (const [field, items] of Object.entries({ users: some, databases: others })) {
      const lowered = items.map(({ name }) => name.toLowerCase());
      const builtIn = field === 'users' ? reservedUsers : reserved;
      const refuse = (index: number, message: string) =>
        context.addIssue({ code: 'custom', path: [field, index, 'name'], message });
      for (const [index, { name }] of items.entries()) {
        const lower = name.toLowerCase();
        if (lower === user || builtIn.test(lower) || lower.startsWith('quorate-'))
          refuse(index, `${name} is reserved: choose another name`);
        const first = lowered.indexOf(lower);
        const other = items[first]?.name;
        if (first < index)
          refuse(
            index,
            other === name ? `${name} is listed twice` : `${name} differs from ${other} only in case`,
          );
      }
    }
    checkLogins(some, context);
    for (const [index, { owner }] of others.entries()) {
      if (owner === user || some.some(({ name }) => name === owner)) continue;
      const message = `${owner} is not in spec.users`;
      context.addIssue({ code: 'custom', path: ['databases', index, 'owner'], message });
    }
  };

/** Rejects repeated grants, and those on a database that the user owns. `isKnown`: for databases that the spec does not list. */
export const checkGrants =
  (isKnown: (database: string) => boolean, unknown = 'is not in spec.databases') =>
  ({ users = [], databases = [] }: Asked, context: z.RefinementCtx): void => {
    for (const [index, { name, grants = [] }] of users.entries())
      for (const [at, { database }] of grants.entries()) {
        const path = ['users', index, 'grants', at, 'database'];
        const refuse = (problem: string) =>
          context.addIssue({ code: 'custom', path, message: `${database} ${problem}` });
        const listed = databases.find((each) => each.name === database);
        if (!listed && !isKnown(database)) refuse(unknown);
        if (listed?.owner === name) refuse(`is owned by ${name}, which has all rights to it`);
        if (grants.findIndex((each) => each.database === database) < at) refuse('is listed twice');
      }
  };

/** The password version in each user's Secret. `null` if it has no password. */
export type UsersFact = Record<string, string | null>;

/** What was last applied: the version of each user's password and rights, and each database's owner. */
export interface AccessFact {
  users: Record<string, string>;
  databases: Record<string, string>;
  /** The namespace that has owned each database. Only with `UserAdmin.assignDatabase`. */
  tenantDatabases?: Record<string, string>;
  /** The databases whose setup has not succeeded, each with its error or `null`. See setup.ts. */
  unfinished?: Record<string, string | null>;
}

export const noAccess: AccessFact = { users: {}, databases: {} };

/** Returns the logins by the name of their user. */
export async function readUserLogins(
  context: ObserveContext,
  asked: User[],
): Promise<Map<string, Login | undefined>> {
  return new Map(
    await Promise.all(asked.map(async (user) => [user.name, await readListedLogin(context, user)] as const)),
  );
}

export const usersFact = (logins: Map<string, Login | undefined>, secret: string): UsersFact =>
  Object.fromEntries(
    [...logins].map(([name, login]) => [name, login ? passwordVersion(textOf(login), secret) : null]),
  );

/** The changes to apply, in this order. */
export interface AccessChange {
  /** `version` is that of the password. `withRights` also covers the user's rights, if it has any. */
  users: (User & { version: string; withRights?: string })[];
  databases: Database[];
  /** These users can no longer log in. Their data is kept. */
  ended: string[];
  /** `assigned`, `withdrawn` and `formerOwners` are explained in auth/revocation.ts. */
  assigned?: { name: string; namespace: string; prefix: string }[];
  withdrawn?: string[];
  formerOwners?: Record<string, string>;
  /** The databases whose resource is being deleted, and asks for its data to be dropped too. */
  dropped?: Deletion[];
  /** Set if a change is for a resource, whose status tells of a failure. */
  nowMs?: number;
}

const versionsIn = ({ facts }: World): UsersFact => (facts.users?.ok ? facts.users.value : {});

/**
 * The users whose Secret was read, and whose password or rights differ from what was last applied (`present`). `created`: the
 * databases that the same change creates or gives a new owner, so that grants on them need not wait.
 */
export function outdatedUsers(
  world: World,
  present: AccessFact,
  created: Database[] = [],
): AccessChange['users'] {
  const { template, facts } = world;
  const versions = versionsIn(world);
  const owners = new Map([
    ...Object.entries(present.databases),
    ...created.map(({ name, owner }) => [name, owner] as const),
  ]);
  const listed = new Set(template.users?.map(({ name }) => name));
  // A membership in the role of another listed user waits until that user exists.
  const exists = (role: string): boolean => !listed.has(role) || Object.hasOwn(present.users, role);
  return (template.users ?? []).flatMap((entry): AccessChange['users'] => {
    const { grants: asked = [], options: all, isBound, ...user } = entry;
    const version = versions[user.name];
    if (typeof version !== 'string') return [];
    // A grant waits for its database. It is renewed for a new owner, whose future tables it must cover.
    const grants = asked.filter(({ database }) => owners.has(database) || database === template.database);
    const rights = user.rules ?? grants.map((each) => ({ ...each, owner: owners.get(each.database) }));
    const options = withRolesThat(exists, all);
    const hasRightsOrOptions = options !== undefined || rights.length > 0;
    const parts = options ? [rights, options] : [rights];
    const withRights = hasRightsOrOptions ? digest([version, ...parts]).slice(0, 12) : undefined;
    // The server stores `withRights`, or the password's version for a user without rights. A refused password is set again.
    const isApplied = (withRights ?? version) === present.users[user.name];
    if (isApplied && !facts.refusedUsers?.includes(user.name)) return [];
    // The resource already has this login, so this is no takeover. Rights that were granted to it by hand were meant for the tenant.
    if (isBound && Object.hasOwn(present.users, user.name)) delete user.tenantPrefix;
    const given = { ...(grants.length > 0 && { grants }), ...(options && { options }) };
    return [{ ...user, version, ...given, ...(withRights && { withRights }) }];
  });
}

/**
 * What must change on the server. `undefined` if it matches the spec and the resources as far as possible.
 *
 * 1. Create the databases, or change their owners, if the owner exists or is created by this change.
 * 2. Set the passwords and rights that differ.
 * 3. Revoke the login of each user that nothing asks for. `mayRevoke` prevents that while User resources cannot be listed, and for a
 *    User with an invalid edit.
 * 4. Record or withdraw the databases of tenants (revocation.ts), and drop those whose deleted resource asks for it.
 *
 * With `isWithdrawalOnly`, it leaves out what can take nothing away: new users and databases. It also deletes no data.
 */
export function accessChange(
  world: World,
  present: AccessFact,
  { isWithdrawalOnly = false } = {},
): (AccessChange & { why: string }) | undefined {
  const { template, facts, nowMs } = world;
  const { users: some = [], databases: others = [] } = template;
  const versions = versionsIn(world);
  // The uids of the resources whose last change has just failed. They are left out until their retry is due.
  const resting = restingIn(facts, nowMs);
  function isDue(each: User | Database): boolean {
    const exists = Object.hasOwn('owner' in each ? present.databases : present.users, each.name);
    return (exists || !isWithdrawalOnly) && !(each.origin && resting.has(each.origin.uid));
  }
  // The users that keep their login. Step 3 revokes that of a user whom the loops below remove.
  const asked = new Map(some.map((user) => [user.name, user]));
  // A resource that is refused, or has no password yet, must not keep alive the sessions of an earlier user of that name.
  for (const { name, origin } of refusedIn(facts)) if (resting.has(origin.uid)) asked.delete(name);
  for (const { user, secrets } of tenantsIn(facts).users)
    if (user.tenantPrefix && !user.isBound && secrets && !versions[user.name]) asked.delete(user.name);
  // Nor may a User keep a withdrawn right by making its own change impossible.
  for (const { user, claim, hasWithdrawnRight, secrets, forbidden } of tenantsIn(facts).users) {
    const isStuck =
      resting.has(claim.origin.uid) || forbidden !== undefined || (secrets && !versions[user.name]);
    if (hasWithdrawnRight && isStuck) asked.delete(user.name);
  }
  // Whether this change can create the user: its password is known, and it is due.
  const isComing = (user: User | undefined) => user && typeof versions[user.name] === 'string' && isDue(user);
  const isThere = (owner: string) =>
    owner === template.user || Object.hasOwn(present.users, owner) || isComing(asked.get(owner));
  const databases = others
    .filter((each) => present.databases[each.name] !== each.owner && isThere(each.owner) && isDue(each))
    .map(({ name, owner, locale, origin, tenantPrefix }) => ({
      name,
      owner,
      ...(locale && { locale }),
      ...(origin && { origin }),
      // A database that one of the tenant's own users owns already is not taken over.
      ...(tenantPrefix && !hasPrefix(tenantPrefix, present.databases[name] ?? '') && { tenantPrefix }),
    }));
  const users = outdatedUsers(world, present, databases).filter(isDue);
  const dropped = isWithdrawalOnly ? [] : deletionsDue(facts, 'Database', nowMs);
  const change: AccessChange = {
    users,
    databases,
    ended: Object.keys(present.users)
      .filter((name) => !asked.has(name) && mayRevoke(facts, name))
      .sort(),
    ...tenancyChange(world, present, databases),
    ...(dropped.length > 0 && { dropped }),
    ...([...users, ...databases, ...dropped].some(({ origin }) => origin) && { nowMs }),
  };
  const report = [
    ...change.users.map(
      ({ name, withRights }) => `setting the password${withRights ? ' and rights' : ''} of user ${name}`,
    ),
    ...change.databases.map(({ name, owner }) => `database ${name} is owned by ${owner}`),
    ...change.ended.map((name) => `revoking the login of user ${name}`),
    ...(change.assigned ?? []).map(
      ({ name, namespace }) => `recording ${name} as a database of namespace ${namespace}`,
    ),
    ...(change.withdrawn ?? []).map(
      (name) => `revoking the access that its former tenant has set up in ${name}`,
    ),
    ...dropped.map(({ name }) => `dropping database ${name}`),
  ];
  return report.length === 0 ? undefined : { ...change, why: report.join('; ') };
}

/** Referenced Secrets that have no password, and bindings that cannot be written. */
export function accessCauses(world: World): Cause[] {
  const { template, facts } = world;
  const versions = versionsIn(world);
  const cause = ({ name, secret, ...source }: User, otherwise: string): Cause => ({
    reason: 'PasswordMissing',
    object: `user ${name}`,
    sinceMs: 0,
    problem: `Secret ${secret} has no key "${keyOf(source)}"`,
    action: `kubectl create secret generic ${secret} --from-literal=${keyOf(source)}=...; or ${otherwise}`,
  });
  const { missingSecret } = facts;
  return [
    ...(missingSecret
      ? [cause({ name: template.user ?? 'default', secret: missingSecret }, 'correct its name in the spec')]
      : []),
    ...(template.users ?? [])
      .filter((user) => versions[user.name] === null && !user.isOwn && !user.origin && !isGenerated(user))
      .map((user) => cause(user, 'remove the user from spec.users')),
    ...userBindingCauses(world),
  ];
}
