import { randomUUID } from 'node:crypto';
import type { Document } from 'mongodb';
import type { AccessFact } from '../../../members/auth/users.ts';
import type { UserAdmin } from '../../../members/steps/users.ts';
import type { Right } from '../../../sdk/plan.ts';
import { rolesFor } from '../users.ts';

/**
 * User management. All users live in the application database, with their password version in `customData`. A
 * database's owner is the user with `dbOwner`. MongoDB creates a database on its first write.
 */

/** The name of the application database and user. */
export const app = 'app';

/** Has no roles, and a random password that is not stored. Its `customData` lists the tenants' databases. */
export const tenantsUser = 'quorate-tenants';

const ownerRole = 'dbOwner';

interface Role {
  role: string;
  db: string;
}

export interface KnownUser {
  user: string;
  customData?: {
    password?: string;
    /** The roles that came from the spec's grants. */
    granted?: Role[];
    /** Those that came from its other fields. */
    options?: Role[];
    tenantDatabases?: Record<string, string>;
    /** On a user in a former tenant's database: the roles that it had. A team can write anything here. */
    quorateRevoked?: { namespace?: unknown; roles?: unknown };
  };
  authenticationRestrictions?: unknown[];
  roles: Role[];
}

const owns = ({ roles }: KnownUser): string[] =>
  roles.flatMap(({ role, db }) => (role === ownerRole && db !== app ? db : []));

const without = (roles: Role[], ...others: (Role[] | undefined)[]): Role[] =>
  roles.filter(({ role, db }) => !others.flat().some((each) => each?.role === role && each.db === db));

/** Whether Quorate created the user. */
export const isManaged = ({ customData }: KnownUser): boolean => customData?.password !== undefined;

/** The roles of a user of Quorate's that cannot have come from the spec. */
export const grantedByHand = ({ roles, customData }: KnownUser): Role[] =>
  without(roles, customData?.granted, customData?.options).filter(({ role }) => role !== ownerRole);

const tenantDatabasesIn = (known: KnownUser[]): Record<string, string> | undefined =>
  known.find(({ user }) => user === tenantsUser)?.customData?.tenantDatabases;

/** Only a role of `admin` can have privileges outside its own database. */
const rightsIn = ({ roles }: KnownUser): Right[] =>
  roles.map(({ role, db }) => ({ text: `the role ${role} on ${db}`, on: db }));

export function accessOf(known: KnownUser[]): AccessFact {
  const kept = known.filter(isManaged);
  return {
    users: Object.fromEntries(
      kept.filter(({ user }) => user !== app).map((each) => [each.user, each.customData?.password ?? '']),
    ),
    databases: Object.fromEntries(kept.flatMap((each) => owns(each).map((name) => [name, each.user]))),
    tenantDatabases: tenantDatabasesIn(known) ?? {},
  };
}

/** `ask` runs a command, by default in the application database. */
export function accessKeeper(
  ask: (command: Document, database?: string) => Promise<unknown>,
  users: () => Promise<KnownUser[]>,
): UserAdmin {
  const usersIn = async (database: string, query: Document = { usersInfo: 1 }): Promise<KnownUser[]> =>
    ((await ask(query, database)) as { users: KnownUser[] }).users;

  async function record(names: string[], namespace: string | undefined): Promise<void> {
    const known = await users();
    const entries = [
      ...Object.entries(tenantDatabasesIn(known) ?? {}).filter(([name]) => !names.includes(name)),
      ...(namespace === undefined ? [] : names.map((name) => [name, namespace])),
    ];
    const customData = { tenantDatabases: Object.fromEntries(entries) };
    if (known.some(({ user }) => user === tenantsUser)) await ask({ updateUser: tenantsUser, customData });
    else if (entries.length > 0)
      await ask({ createUser: tenantsUser, pwd: randomUUID(), roles: [], customData });
  }

  /** Replaces the roles that one field of `customData` lists. The other field may list them too. */
  async function replaceRoles(
    name: string,
    field: 'granted' | 'options',
    wanted: Role[],
    more = {},
  ): Promise<void> {
    const { roles = [], customData } = (await users()).find((each) => each.user === name) ?? {};
    const { [field]: before = [], ...rest } = customData ?? {};
    const lost = without(before, customData?.[field === 'granted' ? 'options' : 'granted']);
    await ask({
      updateUser: name,
      roles: [...without(roles, lost, wanted), ...wanted],
      customData: { ...rest, ...more, ...(wanted.length > 0 && { [field]: wanted }) },
    });
  }

  /** Open sessions lose the roles too. Resolves with the number of users that it has changed. */
  async function revokeAllIn(database: string, namespace: string): Promise<number> {
    const due = (await usersIn(database)).filter(
      ({ roles, customData }) => roles.length > 0 || customData?.quorateRevoked?.namespace !== namespace,
    );
    for (const { user, roles, customData } of due)
      await ask(
        { updateUser: user, roles: [], customData: { ...customData, quorateRevoked: { namespace, roles } } },
        database,
      );
    return due.length;
  }

  return {
    async rightsOf(name) {
      const [user] = await usersIn(app, { usersInfo: name, showAuthenticationRestrictions: true });
      const restricted = user?.authenticationRestrictions?.length
        ? [{ text: 'authenticationRestrictions' }]
        : [];
      return user ? [...rightsIn(user), ...restricted] : [];
    },

    // Its owner can set the password of each user that is defined in it.
    rightsThrough: async (name) =>
      (await usersIn(name)).flatMap((each) =>
        rightsIn(each).map(({ text, on }) => ({ text: `the user ${each.user} with ${text}`, on })),
      ),

    async assignDatabase(name, namespace, isOwn) {
      for (const {
        user,
        roles,
        customData: { quorateRevoked: revoked, ...customData } = {},
      } of await usersIn(name)) {
        if (revoked?.namespace !== namespace || !Array.isArray(revoked.roles)) continue;
        const own = revoked.roles
          .map((each): Role => ({ role: String(each?.role), db: String(each?.db) }))
          .filter(({ role, db }) => isOwn(db) && /^[\w-]{1,63}$/.test(db) && /^\P{Cc}+$/u.test(role));
        // A role may have been dropped since.
        const { roles: found } = (await ask({ rolesInfo: own }, name)) as { roles: Role[] };
        await ask(
          { updateUser: user, roles: [...roles, ...found.map(({ role, db }) => ({ role, db }))], customData },
          name,
        );
      }
      await record([name], namespace);
    },

    async withdrawDatabases(names) {
      const recorded = Object.entries(tenantDatabasesIn(await users()) ?? {}).filter(([name]) =>
        names.includes(name),
      );
      let changed = 0;
      for (const [name, namespace] of recorded) changed += await revokeAllIn(name, namespace);
      // One of them may have made another meanwhile. So the record stays until a call finds none.
      if (changed === 0) await record(names, undefined);
    },

    async keepUser(name, password, version, adminRoles = []) {
      const present = (await users()).find((each) => each.user === name);
      const pwd = password ?? (present ? undefined : randomUUID());
      const user = {
        ...(pwd !== undefined && { pwd }),
        customData: { ...present?.customData, password: version },
      };
      const owned = name === app ? [{ role: ownerRole, db: app }] : [];
      // A source may have had a user of that name.
      if (present && !isManaged(present) && name === app) await ask({ grantRolesToUser: name, roles: owned });
      if (present) await ask({ updateUser: name, ...user });
      else await ask({ createUser: name, ...user, roles: owned });
      const roles = adminRoles.map((role): Role => ({ role, db: 'admin' }));
      if (roles.length > 0) await ask({ grantRolesToUser: name, roles });
    },

    async keepDatabase(name, owner, isPrivate) {
      const { databases } = (await ask({ listDatabases: 1, nameOnly: true }, 'admin')) as {
        databases: { name: string }[];
      };
      // MongoDB would grant the role, and then refuse every write.
      const other = databases.find((each) => each.name !== name && each.name.toLowerCase() === name);
      if (other && isPrivate)
        throw new Error(`${name} collides with the database ${other.name}, which differs only in case`);
      const roles = [{ role: ownerRole, db: name }];
      await ask({ grantRolesToUser: owner, roles });
      for (const each of await users())
        if (isManaged(each) && each.user !== owner && owns(each).includes(name))
          await ask({ revokeRolesFromUser: each.user, roles });
    },

    async dropDatabase(name) {
      // The owner's next write would create it again.
      for (const each of await users())
        if (owns(each).includes(name))
          await ask({ revokeRolesFromUser: each.user, roles: [{ role: ownerRole, db: name }] });
      await ask({ dropAllUsersFromDatabase: 1 }, name);
      await ask({ dropDatabase: 1 }, name);
      await record([name], undefined);
    },

    async keepGrants(name, grants, version) {
      // The levels have the names of MongoDB's built-in roles.
      const granted = grants.map(({ database, access }): Role => ({ role: access, db: database }));
      await replaceRoles(name, 'granted', granted, { password: version });
    },

    async keepOptions(name, options) {
      const { options: before = [] } = (await users()).find((each) => each.user === name)?.customData ?? {};
      const wanted = rolesFor(options);
      const lost = without(before, wanted);
      if (lost.length > 0) await replaceRoles(name, 'options', without(before, lost));
      if (wanted.length > 0) await replaceRoles(name, 'options', wanted);
    },

    async endUser(name) {
      await ask({ dropUser: name });
    },
  };
}
