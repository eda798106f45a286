import { z } from 'zod';
import { initSql, type TenantRules, userOptions } from '../../sdk/internal/plan.ts';

/** The fields of users and databases that MySQL has. Pure. */

const privilege = z.object({
  privilege: z
    .string()
    .regex(
      /^[A-Z_]{3,40}( (?!ON\b|TO\b|FROM\b)[A-Z]{2,20}){0,2}$/,
      'must be a privilege in upper case, e.g. RELOAD',
    )
    .describe('As in GRANT, e.g. ALL, RELOAD or CREATE VIEW.'),
  database: z
    .string()
    .regex(/^[\w-]{1,63}\*?$/, 'may contain only letters, digits, _ and -; a trailing * matches a prefix')
    .optional()
    .describe(
      'The database, which need not exist. "test_*" matches all names that start with "test_". Without it, the privilege is global.',
    ),
});

export type Privilege = z.infer<typeof privilege>;

export const accountOptions = userOptions.omit({ createDatabases: true }).extend({
  privileges: z.array(privilege).max(50).optional().describe("MySQL's own privileges."),
  generatedPrimaryKeys: z
    .enum(['Enabled', 'Disabled'])
    .optional()
    .describe(
      'Whether a table that it creates without a primary key gets an invisible one. Defaults to the setting ' +
        'sql_generate_invisible_primary_key of the cluster, which is on.',
    ),
});

export type AccountOptions = z.infer<typeof accountOptions>;

export const restrictedOptions = accountOptions.omit({
  connectionLimit: true,
  actsAs: true,
  generatedPrimaryKeys: true,
});

/** MySQL runs no init_connect for an account with one of these. */
const adminPrivileges = ['ALL', 'ALL PRIVILEGES', 'SUPER', 'CONNECTION_ADMIN'];

export function checkAccounts(
  { users = [] }: { users?: AccountOptions[] | undefined },
  context: z.RefinementCtx,
): void {
  for (const [index, { generatedPrimaryKeys, superuser, privileges = [] }] of users.entries()) {
    const isAdmin = privileges.some(
      ({ privilege, database }) => !database && adminPrivileges.includes(privilege),
    );
    if (!generatedPrimaryKeys || !(superuser || isAdmin)) continue;
    const message =
      'has no effect on an administrator, which can run SET sql_generate_invisible_primary_key itself';
    context.addIssue({ code: 'custom', path: ['users', index, 'generatedPrimaryKeys'], message });
  }
}

const word = z.string().regex(/^[a-z0-9_]{1,64}$/, 'may contain only lower-case letters, digits and _');

export const databaseFields = z.object({
  characterSet: word.optional().describe('Default character set of its new tables, e.g. utf8mb4.'),
  collation: word.optional().describe('Default collation of its new tables, e.g. utf8mb4_bin.'),
  initSql: initSql.describe(
    'SQL that runs once in this database, as its owner. After an error it goes on with the entry that has failed.',
  ),
});

/** As the shared part knows a database. */
export function withLocale<Entry extends z.infer<typeof databaseFields>>({
  characterSet,
  collation,
  ...rest
}: Entry) {
  const locale = { ...(characterSet && { characterSet }), ...(collation && { collation }) };
  return { ...rest, ...((characterSet ?? collation) && { locale }) };
}

export const tenantRules: TenantRules = {
  hasDatabases: true,
  userFields: ['grants', 'database', 'externalPassword', 'connectionLimit', 'generatedPrimaryKeys'],
  restrictedFields: [...restrictedOptions.keyof().options, 'actsAs'],
  databaseFields: databaseFields.keyof().options,
};
