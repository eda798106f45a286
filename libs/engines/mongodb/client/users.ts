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

export interface KnownUser {
  user: string;
  customData?: { password?: string };
  roles: { role: string; db: string }[];
}

const owns = ({ roles }: KnownUser): string[] =>
  roles.flatMap(({ role, db }) => (role === ownerRole && db !== app ? db : []));

/** Whether Quorate created the user. */
const isManaged = ({ customData }: KnownUser): boolean => customData?.password !== undefined;

export function accessOf(known: KnownUser[]): AccessFact {
  const kept = known.filter(isManaged);
  return {
    users: Object.fromEntries(
      kept.filter(({ user }) => user !== app).map((each) => [each.user, each.customData?.password ?? '']),
    ),
    databases: Object.fromEntries(kept.flatMap((each) => owns(each).map((name) => [name, each.user]))),
  };
}

/** `ask` runs a command in the application database. */
export function accessKeeper(
  ask: (command: Document) => Promise<unknown>,
  users: () => Promise<KnownUser[]>,
): UserAdmin {
  return {
    async keepUser(name, password, version) {
      const user = { pwd: password, customData: { password: version } };
      const isThere = (await users()).some((each) => each.user === name);
      if (isThere) await ask({ updateUser: name, ...user });
      else
        await ask({ createUser: name, ...user, roles: name === app ? [{ role: ownerRole, db: app }] : [] });
    },

    async keepDatabase(name, owner) {
      const roles = [{ role: ownerRole, db: name }];
      await ask({ grantRolesToUser: owner, roles });
      for (const each of await users())
        if (isManaged(each) && each.user !== owner && owns(each).includes(name))
          await ask({ revokeRolesFromUser: each.user, roles });
    },

    async endUser(name) {
      await ask({ dropUser: name });
    },
  };
}
