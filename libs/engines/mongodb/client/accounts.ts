import type { Document } from 'mongodb';

/** How users are stored. All of Quorate's live in the application database, with their password version in `customData`. */

/** The name of the application database and user. */
export const app = 'app';

/** Has no roles, and a random password that is not stored. Its `customData` lists the tenants' databases. */
export const tenantsUser = 'quorate-tenants';

export const ownerRole = 'dbOwner';

/** The built-in roles that can change every user of their database. */
export const userAdminRoles = [ownerRole, 'userAdmin'];

export interface Role {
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
    /** By database: the one that it is a restored copy of. The user has its roles there by its roles on that one. */
    originals?: Record<string, string>;
    /** The database of its twin. See auth-source.ts. */
    authSource?: string;
    /** When it last lost a role. See revocation.ts. */
    withdrawnAt?: Date;
    tenantDatabases?: Record<string, string>;
    /** On a user in a former tenant's database: the roles that it had. A team can write anything here. */
    quorateRevoked?: { namespace?: unknown; roles?: unknown };
  };
  authenticationRestrictions?: unknown[];
  roles: Role[];
}

/** Runs a command in a database. */
export type AskIn = (command: Document, database: string) => Promise<Document>;

export const without = (roles: Role[], ...others: (Role[] | undefined)[]): Role[] =>
  roles.filter(({ role, db }) => !others.flat().some((each) => each?.role === role && each.db === db));

/** The user's roles on the copies of these databases. It loses them along with any role on the original. */
export const rolesOnCopies = (user: KnownUser | undefined, lost: Pick<Role, 'db'>[]): Role[] =>
  (user?.roles ?? []).filter(
    ({ role, db }) =>
      role !== ownerRole && lost.some((each) => each.db === user?.customData?.originals?.[db]),
  );

/** Whether Quorate created the user. */
export const isManaged = ({ customData }: KnownUser): boolean => customData?.password !== undefined;

/**
 * Must follow a direct write to `system.users`. Some versions drop a cached user before that write commits, so a busy client
 * can put its old roles back into the cache.
 */
export const forgetCachedUsers = (ask: AskIn): Promise<Document> => ask({ invalidateUserCache: 1 }, 'admin');

/** `source`: a collection of `admin`, or 1 for a pipeline that needs none. */
export async function aggregate<Row>(ask: AskIn, source: string | 1, pipeline: Document[]): Promise<Row[]> {
  const { cursor } = await ask({ aggregate: source, pipeline, cursor: { batchSize: 1_000_000 } }, 'admin');
  if (Number(cursor.id) === 0) return cursor.firstBatch;
  await ask({ killCursors: cursor.ns.replace('admin.', ''), cursors: [cursor.id] }, 'admin');
  throw new Error(`the rows of ${cursor.ns} do not fit into one reply`);
}

/**
 * Quorate's users, and all owners and user administrators among the others, with only their `userAdminRoles`. The owner of any
 * database can grant its custom roles to any user, so all of `usersInfo` may not fit into a reply.
 */
export const userSummaries = (ask: AskIn): Promise<KnownUser[]> =>
  aggregate(ask, 'system.users', [
    {
      $match: {
        db: app,
        $or: [
          { 'customData.password': { $type: 'string' } },
          { user: tenantsUser },
          { 'roles.role': { $in: userAdminRoles } },
        ],
      },
    },
    { $sort: { user: 1 } },
    {
      $project: {
        user: 1,
        roles: { $filter: { input: '$roles', cond: { $in: ['$$this.role', userAdminRoles] } } },
        customData: { password: 1, options: 1, tenantDatabases: 1 },
      },
    },
  ]);
