import { z } from 'zod';
import { type TenantRules, userOptions } from '../../sdk/internal/plan.ts';

/** The fields of users that MongoDB has. Pure. */

const databaseName = z.string().regex(/^[\w-]{1,63}$/, 'must be the name of a database');

const role = z.object({
  role: z
    .string()
    .regex(/^[A-Za-z][\w-]{0,62}$/, 'must be the name of a role')
    .describe('Name of the role, e.g. dbAdmin.'),
  database: databaseName.optional().describe('The database of the role. Defaults to admin.'),
});

export const roleOptions = userOptions.pick({ superuser: true, replication: true, monitoring: true }).extend({
  roles: z
    .array(role)
    .max(50)
    .optional()
    .describe("MongoDB's built-in roles, or roles that you have created."),
  authSource: databaseName
    .refine(
      (name) => !['local', 'config'].includes(name.toLowerCase()),
      'must be a database that can have users',
    )
    .optional()
    .describe(
      'The database in which it logs in. Defaults to app. With any other than app or admin, it can have rights only on that database.',
    ),
});

export const tenantRules: TenantRules = {
  hasDatabases: true,
  userFields: ['grants', 'database', 'externalPassword', 'authSource'],
  namingFields: ['authSource'],
  restrictedFields: roleOptions.omit({ authSource: true }).keyof().options,
};

type RoleOptions = z.infer<typeof roleOptions>;

/** `undefined` for the default. */
export const authSourceIn = ({ authSource }: RoleOptions): string | undefined =>
  authSource === 'app' ? undefined : authSource;

interface Access {
  users?: (RoleOptions & { name: string; grants?: { database: string }[] | undefined })[] | undefined;
  databases?: { name: string; owner: string }[] | undefined;
}

/** The owner of a database can set the password of each user that logs in there. */
export function checkAuthSources({ users = [], databases = [] }: Access, context: z.RefinementCtx): void {
  for (const [index, user] of users.entries()) {
    const authSource = authSourceIn(user);
    if (authSource === undefined || authSource === 'admin') continue;
    const other = [
      ...rolesFor(user).map(({ db }) => db),
      ...(user.grants ?? []).map(({ database }) => database),
      ...databases.filter(({ owner }) => owner === user.name).map(({ name }) => name),
    ].find((database) => database !== authSource);
    if (other === undefined) continue;
    const message = `the owner of ${authSource} could take over this user, and with it its rights on ${other}: use admin`;
    context.addIssue({ code: 'custom', path: ['users', index, 'authSource'], message });
  }
}

export function rolesFor(options: RoleOptions): { role: string; db: string }[] {
  const { superuser, replication, monitoring, roles = [] } = options;
  const asked: z.infer<typeof role>[] = [
    ...(superuser ? [{ role: 'root' }] : []),
    ...(replication ? [{ role: 'readAnyDatabase' }, { role: 'read', database: 'local' }] : []),
    ...(monitoring ? [{ role: 'clusterMonitor' }] : []),
    ...roles,
  ];
  // Only a database's owner has dbOwner, which consists of these three.
  return asked.flatMap(({ role: name, database: db = 'admin' }) =>
    (name === 'dbOwner' ? ['readWrite', 'dbAdmin', 'userAdmin'] : [name]).map((each) => ({ role: each, db })),
  );
}
