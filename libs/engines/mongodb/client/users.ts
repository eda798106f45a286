import { randomUUID } from 'node:crypto';
import type { Document } from 'mongodb';
import type { AccessFact, Right, UserAdmin } from '../../../sdk/internal/plan.ts';
import { authSourceIn, rolesFor } from '../users.ts';
import {
  type AskIn,
  app,
  isManaged,
  type KnownUser,
  ownerRole,
  type Role,
  rolesOnCopies,
  tenantsUser,
  userSummaries,
  without,
} from './accounts.ts';
import { dropTwin, keepTwin, killSessionsOfBoth, mirrorRoles } from './auth-source.ts';
import { confine, confinedRoles, isShared, needsIsolation } from './confinement.ts';
import { killSessionsOf, revokeAllIn } from './revocation.ts';

/** User management. A database's owner is the user with `dbOwner`. MongoDB creates a database on its first write. */

const owns = ({ roles }: KnownUser): string[] =>
  roles.flatMap(({ role, db }) => (role === ownerRole && db !== app ? db : []));

/** The roles of the application user that cannot have come from Quorate. */
export const grantedByHand = ({ roles, customData }: KnownUser): Role[] =>
  without(roles, customData?.granted, customData?.options, confinedRoles).filter(
    ({ role }) => role !== ownerRole,
  );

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

export function accessKeeper(askIn: AskIn): UserAdmin {
  const ask = (command: Document, database = app): Promise<Document> => askIn(command, database);
  const users = (): Promise<KnownUser[]> => userSummaries(askIn);
  const usersIn = async (database: string, query: Document = { usersInfo: 1 }): Promise<KnownUser[]> =>
    ((await ask(query, database)) as { users: KnownUser[] }).users;
  const userNamed = async (name: string): Promise<KnownUser | undefined> =>
    (await usersIn(app, { usersInfo: name }))[0];
  const serverTime = async (): Promise<Date> => (await ask({ isMaster: 1 }))['localTime'];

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
    const user = await userNamed(name);
    const { roles = [], customData } = user ?? {};
    const { [field]: before = [], ...rest } = customData ?? {};
    const replaced = without(before, customData?.[field === 'granted' ? 'options' : 'granted']);
    const included = wanted
      .filter(({ role }) => role === 'readWrite')
      .map(({ db }) => ({ role: 'read', db }));
    const lost = without(replaced, wanted, included);
    const hasLost = lost.length > 0;
    const after = [...without(roles, replaced, wanted, rolesOnCopies(user, lost)), ...wanted];
    await mirrorRoles(askIn, user && { ...user, roles: after });
    await ask({
      updateUser: name,
      roles: after,
      customData: {
        ...rest,
        ...more,
        ...(wanted.length > 0 && { [field]: wanted }),
        ...(hasLost && { withdrawnAt: await serverTime() }),
      },
    });
    if (hasLost && user) await killSessionsOfBoth(askIn, user);
  }

  async function grantRoles(name: string, roles: Role[]): Promise<void> {
    const user = await userNamed(name);
    await mirrorRoles(askIn, user && { ...user, roles: [...without(user.roles, roles), ...roles] });
    await ask({ grantRolesToUser: name, roles });
  }

  async function revokeRoles(name: string, roles: Role[]): Promise<void> {
    const user = await userNamed(name);
    await mirrorRoles(askIn, user && { ...user, roles: without(user.roles, roles) });
    await ask({ revokeRolesFromUser: name, roles });
  }

  async function endOperationsOf(name: string): Promise<void> {
    const user = await userNamed(name);
    await ask({ updateUser: name, customData: { ...user?.customData, withdrawnAt: await serverTime() } });
    if (user) await killSessionsOfBoth(askIn, user);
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
      for (const [name, namespace] of recorded) changed += await revokeAllIn(askIn, name, namespace);
      // One of them may have made another meanwhile. So the record stays until a call finds none.
      if (changed === 0) await record(names, undefined);
    },

    async keepUser(name, password, version, adminRoles = [], _previous = null, options = {}) {
      const mustConfine = needsIsolation(name) || isShared(await users());
      // First, so that the application never has power over the new user.
      if (mustConfine) await confine(askIn);
      const present = await userNamed(name);
      const pwd = password ?? (present ? undefined : randomUUID());
      const { authSource: former, ...kept } = present?.customData ?? {};
      const authSource = authSourceIn(options);
      if (former !== authSource) await dropTwin(askIn, present);
      const user = {
        ...(pwd !== undefined && { pwd }),
        customData: { ...kept, password: version, ...(authSource !== undefined && { authSource }) },
      };
      const appRoles = mustConfine ? confinedRoles : [{ role: ownerRole, db: app }];
      const owned = name === app ? appRoles : [];
      // A source may have had a user of that name.
      if (present && !isManaged(present) && name === app) await ask({ grantRolesToUser: name, roles: owned });
      if (present) await ask({ updateUser: name, ...user });
      else await ask({ createUser: name, ...user, roles: owned });
      // After the record, which is how the twin is found again. The record's version says that it is unfinished.
      await keepTwin(
        askIn,
        { user: name, roles: present?.roles ?? owned, customData: user.customData },
        password,
      );
      const roles = adminRoles.map((role): Role => ({ role, db: 'admin' }));
      if (roles.length > 0) await ask({ grantRolesToUser: name, roles });
    },

    async keepDatabase(name, owner, isPrivate) {
      const { databases } = (await ask({ listDatabases: 1, nameOnly: true }, 'admin')) as {
        databases: { name: string }[];
      };
      // MongoDB would grant the role, and then refuse every write.
      const other = databases.find(
        (each) => each.name !== name && each.name.toLowerCase() === name.toLowerCase(),
      );
      if (other && isPrivate)
        throw new Error(`${name} collides with the database ${other.name}, which differs only in case`);
      const roles = [{ role: ownerRole, db: name }];
      await grantRoles(owner, roles);
      for (const each of await users()) {
        if (!isManaged(each) || each.user === owner || !owns(each).includes(name)) continue;
        const onCopies = rolesOnCopies(await userNamed(each.user), roles);
        await revokeRoles(each.user, [...roles, ...onCopies]);
        // A tenant can grant this role to another team's user, whose operations must not end for that.
        if (!isPrivate) await endOperationsOf(each.user);
      }
    },

    async dropDatabase(name) {
      // The owner's next write would create it again.
      for (const each of await users())
        if (owns(each).includes(name)) await revokeRoles(each.user, [{ role: ownerRole, db: name }]);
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
      const { options: before = [] } = (await userNamed(name))?.customData ?? {};
      const wanted = rolesFor(options);
      const lost = without(before, wanted);
      if (lost.length > 0) await replaceRoles(name, 'options', without(before, lost));
      if (wanted.length > 0) await replaceRoles(name, 'options', wanted);
    },

    async endUser(name) {
      await dropTwin(askIn, await userNamed(name));
      await ask({ dropUser: name });
      await killSessionsOf(askIn, name);
    },
  };
}
