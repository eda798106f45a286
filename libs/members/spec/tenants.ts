import { z } from 'zod';

/**
 * `spec.tenants`: the namespaces that may have Users, Databases and Topics in a cluster. A name belongs to the namespace
 * whose prefix it has. That needs no stored state, so it also holds after a resource was deleted or a backup restored. Pure.
 */

/** A decision record lists all Users and Databases. */
export const maxResources = { User: 250, Database: 250, Topic: 10_000 };

/** The spec of one such resource, as JSON. */
export const maxSpecBytes = 2048;

export type TenantKind = keyof typeof maxResources;

const limit = (kind: TenantKind) =>
  z
    .number()
    .int()
    .min(0)
    .max(maxResources[kind])
    .optional()
    .describe(`How many ${kind} resources it may have. Defaults to none.`);

export const objectName = z.string().regex(/^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$/, 'must be a DNS label');

const ofUsers = z.object({
  namespace: objectName.describe('The namespace.'),
  prefix: z
    .string()
    .max(40)
    .optional()
    .describe(
      'The tenant owns all names that start with this prefix and one of "_", "-", "." or ":". ' +
        'Defaults to the namespace, with "_" for "-".',
    ),
  maxUsers: limit('User'),
});

const tenant = ofUsers.extend({
  maxDatabases: limit('Database'),
  maxRestores: z
    .number()
    .int()
    .min(0)
    .max(10)
    .optional()
    .describe(
      'How many restores of its databases and tables it may run at once. Each starts a scratch cluster of one member in this namespace. Defaults to none.',
    ),
  maxTopics: limit('Topic'),
  maxPartitions: z
    .number()
    .int()
    .min(1)
    .optional()
    .describe('The most partitions of one Topic. Defaults to 100.'),
});

export type Tenant = z.infer<typeof tenant> & {
  allow?: Record<string, unknown> | undefined;
  limits?: Record<string, unknown> | undefined;
};

const listOf = <Entry extends z.ZodType>(entry: Entry) =>
  z
    .array(entry)
    .max(100)
    .optional()
    .describe("Other namespaces that may have resources in this cluster. The cluster's own always may.");

export const tenantsWithUsers = listOf(ofUsers);
export const tenantsWithDatabases = listOf(tenant.omit({ maxTopics: true, maxPartitions: true }));
export const tenantsWithTopics = listOf(tenant.omit({ maxDatabases: true, maxRestores: true }));

/** Adds `allow` and `limits` to one of those lists. Both have fields of the engine's users and databases. */
export const tenantsAllowing = <Shape extends z.ZodRawShape>(
  list: z.ZodOptional<z.ZodArray<z.ZodObject<Shape>>>,
  allow: z.ZodRawShape,
  limits?: z.ZodRawShape,
): z.ZodOptional<z.ZodArray<z.ZodType<z.infer<z.ZodObject<Shape>> & Pick<Tenant, 'allow' | 'limits'>>>> =>
  listOf(
    list.unwrap().element.extend({
      allow: z
        .object(allow)
        .optional()
        .describe('The flags and list entries that the tenant may use for rights beyond its own prefix.'),
      ...(limits && {
        limits: z
          .object(limits)
          .optional()
          .describe('Limits for each User of the tenant. A User may set lower ones.'),
      }),
    }),
  ) as never;

export const prefixOf = ({ namespace, prefix }: Tenant): string => prefix ?? namespace.replaceAll('-', '_');

/** A database may take `a.b` and `a_b` for the same name. */
const plain = (name: string): string => name.replace(/[-.:]/g, '_');

export const hasPrefix = (prefix: string, name: string): boolean => plain(name).startsWith(`${prefix}_`);

export const owns = (owner: Tenant, name: string): boolean => hasPrefix(prefixOf(owner), name);

/** Whether the name, or the pattern with `*` or `?`, can match a name of the tenant. */
export function reaches(pattern: string, owner: Tenant): boolean {
  const [head = ''] = pattern.split(/[*?]/);
  return owns(owner, head) || (head !== pattern && `${prefixOf(owner)}_`.startsWith(plain(head)));
}

/** Each engine's own schema refuses its system names. */
const reserved = /^quorate/;

type Named = { name: string }[] | undefined;

export interface WithTenants {
  tenants?: Tenant[] | undefined;
  users?: Named;
  databases?: Named;
  topics?: Named;
}

/** Gives every name one owner. */
export function checkTenants({ tenants = [], ...spec }: WithTenants, context: z.RefinementCtx): void {
  const refuse = (path: PropertyKey[], message: string) =>
    context.addIssue({ code: 'custom', path, message });
  for (const [index, each] of tenants.entries()) {
    const [prefix, path] = [prefixOf(each), ['tenants', index, 'prefix']];
    if (!/^[a-z]([a-z0-9_]*[a-z0-9])?$/.test(prefix))
      refuse(path, `${prefix} must start with a-z, contain only a-z, 0-9 and _, and not end with _`);
    if (reserved.test(prefix)) refuse(path, `${prefix} is reserved: set another prefix`);
    for (const other of tenants.slice(0, index)) {
      if (other.namespace === each.namespace)
        refuse(['tenants', index, 'namespace'], `${each.namespace} is listed twice`);
      else if (reaches(`${prefix}_*`, other))
        refuse(path, `${prefix} overlaps the prefix ${prefixOf(other)} of ${other.namespace}: set another`);
    }
  }
  for (const field of ['users', 'databases', 'topics'] as const)
    for (const [index, { name }] of (spec[field] ?? []).entries()) {
      const owner = tenants.find((each) => owns(each, field === 'topics' ? name : name.toLowerCase()));
      if (owner)
        refuse([field, index, 'name'], `${name} belongs to namespace ${owner.namespace} in spec.tenants`);
    }
}
