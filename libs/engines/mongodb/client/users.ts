import type { Document } from 'mongodb';
import type { AccessFact } from '../../../members/auth/users.ts';
import type { UserAdmin } from '../../../members/steps/users.ts';

/**
 * User management. All users live in the application database, with their password version in `customData`. A
 * database's owner is the user with `dbOwner`. MongoDB creates a database on its first write.
 */

/** The name of the application database and user. */
export const app = 'app';

const ownerRole = 'dbOwner';

interface Role {
  role: string;
  db: string;
}

export interface KnownUser {
  user: string;
  /** `granted`: the roles that came from the spec's grants. */
  customData?: { password?: string; granted?: Role[] };
  roles: Role[];
}

const owns = ({ roles }: KnownUser): string[] =>
  roles.flatMap(({ role, db }) => (role === ownerRole && db !== app ? db : []));

/** Whether Quorate created the user. */
export const isManaged = ({ customData }: KnownUser): boolean => customData?.password !== undefined;

/** The roles of a user of Quorate's that cannot have come from the spec. */
export const grantedByHand = ({ roles, customData }: KnownUser): Role[] =>
  roles.filter(
    ({ role, db }) =>
      role !== ownerRole && !customData?.granted?.some((each) => each.role === role && each.db === db),
  );

export function accessOf(known: KnownUser[]): AccessFact {
  const kept = known.filter(isManaged);
  return {
    users: Object.fromEntries(
      kept.filter(({ user }) => user !== app).map((each) => [each.user, each.customData?.password ?? '']),
    ),
    databases: Object.fromEntries(kept.flatMap((each) => owns(each).map((name) => [name, each.user]))),
  };
}

/** `ask` runs a command, by default in the application database. */
export function accessKeeper(
  ask: (command: Document, database?: string) => Promise<unknown>,
  users: () => Promise<KnownUser[]>,
): UserAdmin {
  return {
    async keepUser(name, password, version, adminRoles = []) {
      const present = (await users()).find((each) => each.user === name);
      const user = { pwd: password, customData: { ...present?.customData, password: version } };
      const owned = name === app ? [{ role: ownerRole, db: app }] : [];
      // A source may have had a user of that name.
      if (present && !isManaged(present) && name === app) await ask({ grantRolesToUser: name, roles: owned });
      if (present) await ask({ updateUser: name, ...user });
      else await ask({ createUser: name, ...user, roles: owned });
      const roles = adminRoles.map((role): Role => ({ role, db: 'admin' }));
      if (roles.length > 0) await ask({ grantRolesToUser: name, roles });
    },

    async keepDatabase(name, owner) {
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
    },

    async keepGrants(name, grants, version) {
      const { roles = [], customData } = (await users()).find((each) => each.user === name) ?? {};
      const { granted: before = [], ...rest } = customData ?? {};
      // The levels have the names of MongoDB's built-in roles.
      const granted = grants.map(({ database, access }): Role => ({ role: access, db: database }));
      const others = roles.filter(
        ({ role, db }) => !before.some((each) => each.role === role && each.db === db),
      );
      await ask({
        updateUser: name,
        roles: [...others, ...granted],
        customData: { ...rest, password: version, ...(granted.length > 0 && { granted }) },
      });
    },

    async endUser(name) {
      await ask({ dropUser: name });
    },
  };
}
