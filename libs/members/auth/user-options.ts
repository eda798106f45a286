import { z } from 'zod';

/** What a user can have beyond its login and its grants. Each engine picks the fields that its database has. Pure. */

const flag = (description: string) => z.boolean().optional().describe(description);

const roleName = z
  .string()
  .regex(
    /^(?!quorate)[A-Za-z0-9_][\w.-]{0,62}$/,
    "must be the name of a user or a role, and not one of Quorate's",
  );

export const userOptions = z.object({
  superuser: flag('Gives it all rights in the whole cluster.'),
  replication: flag('Lets it read the changes of all databases, as Debezium does.'),
  createDatabases: flag("Lets it create databases, as Django's test runner does."),
  monitoring: flag('Lets it read the statistics and the sessions of the whole cluster.'),
  connectionLimit: z
    .number()
    .int()
    .min(1)
    .max(100_000)
    .optional()
    .describe('Maximum connections of the user to each member.'),
  memberOf: z.array(roleName).max(50).optional().describe('Users and roles whose rights this user also has.'),
  actsAs: roleName
    .optional()
    .describe(
      'Another user, whose databases and objects it shares. Either login can then run the migrations.',
    ),
});

/** With the engine's own fields. */
export type UserOptions = z.infer<typeof userOptions> & Record<string, unknown>;

const isSet = (value: unknown): boolean =>
  typeof value === 'object' ? Object.keys(value ?? {}).length > 0 : Boolean(value);

const ofLogin = ['name', 'secret', 'secretKey', 'externalPassword', 'rotation', 'database', 'grants'];

/** Turns an entry of `spec.users` into a `User`. */
export function withOptions<Entry extends { name: string }>(entry: Entry): Entry & { options?: UserOptions } {
  const fields = Object.entries(entry);
  const options = fields.filter(([field, value]) => !ofLogin.includes(field) && isSet(value));
  return {
    ...(Object.fromEntries(fields.filter(([field]) => ofLogin.includes(field))) as Entry),
    ...(options.length > 0 && { options: Object.fromEntries(options) }),
  };
}

/** The users and roles whose rights it gets. */
export const rolesIn = ({ memberOf = [], actsAs }: UserOptions): string[] => [
  ...new Set([...memberOf, ...(actsAs === undefined ? [] : [actsAs])]),
];

/** Leaves out the memberships that must wait for their role. */
export function withRolesThat(
  exists: (role: string) => boolean,
  { memberOf = [], actsAs, ...rest }: UserOptions = {},
): UserOptions | undefined {
  const roles = memberOf.filter(exists);
  const options = {
    ...rest,
    ...(roles.length > 0 && { memberOf: roles }),
    ...(actsAs !== undefined && exists(actsAs) && { actsAs }),
  };
  return isSet(options) ? options : undefined;
}
