import { z } from 'zod';
import { type TenantRules, userOptions } from '../../sdk/internal/plan.ts';

/** The fields of users that PostgreSQL has. Pure. */

const settings = z
  .record(z.string(), z.unknown())
  .superRefine((all, context) => {
    for (const [name, value] of Object.entries(all)) {
      const refuse = (message: string) => context.addIssue({ code: 'custom', path: [name], message });
      if (!/^[a-z]\w{0,62}(\.\w{1,63})*$/i.test(name)) refuse('is not a PostgreSQL setting');
      if (/^(quorate\..*|role|session_authorization)$/i.test(name))
        refuse('Quorate sets this itself: remove it');
      if (typeof value === 'object' || String(value).includes('\0'))
        refuse('must be a string, a number or a boolean');
    }
  })
  .optional()
  .describe('Defaults for its sessions, e.g. {search_path: shop, statement_timeout: 30s}.');

const flag = (description: string) => z.boolean().optional().describe(description);

export const roleOptions = userOptions.extend({
  createRoles: flag(
    'CREATEROLE. Before PostgreSQL 16, it can then gain the rights of every role that is no superuser.',
  ),
  bypassRls: flag('BYPASSRLS: no row security policy applies to it.'),
  noLogin: flag('NOLOGIN: a role that only has members, or a suspended user. Its sessions end.'),
  noInherit: flag('NOINHERIT: it has the rights of its roles only after SET ROLE.'),
  validUntil: z.iso
    .datetime({ offset: true })
    .optional()
    .describe('VALID UNTIL: the time at which its password expires, e.g. 2030-01-01T00:00:00Z.'),
  settings,
});

export type RoleOptions = z.infer<typeof roleOptions>;

/** These give a user no right, so a tenant needs no `allow` for them. */
const harmless = {
  connectionLimit: true,
  noLogin: true,
  noInherit: true,
  validUntil: true,
  settings: true,
} as const;

export const restrictedOptions = roleOptions.omit({ ...harmless, actsAs: true });

/** The superuser that initdb creates. Quorate has its own, so a spec can give this one a password. */
export const builtInSuperuser = 'postgres';

type Role = RoleOptions & { name: string; grants?: unknown[] | undefined };

export function checkRoles({ users = [] }: { users?: Role[] | undefined }, context: z.RefinementCtx): void {
  for (const [index, role] of users.entries()) {
    const refuse = (field: string, message: string) =>
      context.addIssue({ code: 'custom', path: ['users', index, field], message });
    if (role.noInherit && role.grants?.length)
      refuse('noInherit', 'would leave its grants without effect, because they come through a role');
    if (role.name !== builtInSuperuser) continue;
    if (!role.superuser) refuse('superuser', `must be true: ${builtInSuperuser} is the built-in superuser`);
    for (const field of [...roleOptions.keyof().options, 'grants'] as const)
      if (field !== 'superuser' && role[field])
        refuse(field, `does not apply to ${builtInSuperuser}, of which Quorate sets only the password`);
  }
}

export const tenantRules: TenantRules = {
  hasDatabases: true,
  userFields: ['grants', 'database', 'externalPassword', ...Object.keys(harmless)],
  restrictedFields: [...restrictedOptions.keyof().options, 'actsAs'],
  databaseFields: ['locale', 'extensions', 'initSql'],
};
