import { z } from 'zod';
import type { KubeObject } from '../../kube/object.ts';
import type { Database, User } from '../auth/users.ts';
import { noTenants, reportFor, type TenantsFact, type TenantUser, type Verdict } from '../facts/tenants.ts';
import { metricsUser } from '../monitoring/source.ts';
import type { Rules } from '../rules.ts';
import { durationMs } from '../spec/duration.ts';
import { prefixOf, type TenantKind, type WithTenants } from '../spec/tenants.ts';
import { admit, type Holder, type Host, isBound } from './admission.ts';
import { type Bounds, confined, rightsAllowed } from './confinement.ts';
import { passwordFields } from './resources.ts';

/** Turns Users and Databases into entries of `spec.users` and `spec.databases`, which the cluster's own schema validates. Pure. */

/** What a cluster accepts besides a User's name. */
export interface TenantRules {
  hasDatabases?: true;
  /** The fields of its `spec.users` that a User may set. Each entry of a list names data, or is a pattern of names. */
  userFields: string[];
  /** Those of `userFields` whose single value names data, as an entry of a list does. */
  namingFields?: string[];
  /** More such fields. A tenant gets a value of these only if its `allow` has it too. */
  restrictedFields?: string[];
  /** The fields of its `spec.databases` that a Database may set. */
  databaseFields?: string[];
  /** Resources of this kind have `spec.sharedWith`. Those namespaces may have their names in that field of a User. */
  sharing?: { kind: TenantKind; field: string };
  /** Values for those fields, if the defaults of `spec.users` reach too far. `prefix` is absent in the cluster's namespace. */
  userDefaults?(name: string, prefix: string | undefined): Record<string, string[]>;
  /** Added to the `rules` of a user from another namespace. Only those of its own field `rules` come later. */
  extraRules?: string[];
}

export const passwordSecretOf = (resource: string): string => `${resource}-password`;
export const bindingSecretOf = (resource: string): string => `${resource}-binding`;

/** On a Secret, with the value "true": a User may name it, see borrowing.ts. */
export const forUsersLabel = 'quorate.io/for-users';

/** Leaves room for those suffixes. */
const maxResourceName = 240;

/** As if the entry were the resource's spec. */
export const problemsIn = ({ issues }: z.ZodError, depth = 0): string =>
  issues.map(({ path, message }) => `${['spec', ...path.slice(depth)].join('.')}: ${message}`).join('; ');

/** `base`: the cluster's spec without its lists. A string is the problem. */
function userOf(rules: Rules, host: Host, base: object, holder: Holder, bounds: Bounds): TenantUser | string {
  const { claim, tenant, problem } = holder;
  const { userFields = [], userDefaults, extraRules = [] } = rules.tenants ?? {};
  const { cluster: _cluster, name: _name, rotation: _a, keepPreviousPassword: _b, ...asked } = holder.spec;
  const { name, origin } = claim;
  const known = [...userFields, ...bounds.restricted, 'secret', 'secretKey'];
  const unknown = Object.keys(asked).find((field) => !known.includes(field));
  const timing = z.object(passwordFields).safeParse(holder.spec);
  if (problem) return problem;
  if (!timing.success) return problemsIn(timing.error);
  if (unknown) return `spec.${unknown}: does not apply to the kind ${rules.resource.kind}`;
  if (origin.name.length > maxResourceName) return `metadata.name: is longer than ${maxResourceName}`;
  if (name.toLowerCase().startsWith('quorate')) return `spec.name: ${name} is reserved: choose another name`;
  const defaults = userDefaults?.(name, tenant && prefixOf(tenant));
  const { fields, denied, allowed } = confined(host, holder, { ...defaults, ...asked }, bounds);
  const { database: standard } = rules.template(base);
  const granted = new Set([fields['grants'] ?? []].flat().map((grant) => String(Object(grant).database)));
  const hasGivenPassword = Boolean(asked['secret'] ?? asked['externalPassword']);
  if (asked['secretKey'] && !asked['secret']) return 'spec.secretKey: needs spec.secret';
  const read = rules.resource.spec.safeParse({
    ...base,
    users: [{ ...fields, name, ...(!hasGivenPassword && { secret: passwordSecretOf(origin.name) }) }],
    databases: [...granted].filter((each) => each !== standard).map((each) => ({ name: each })),
  });
  if (!read.success) return problemsIn(read.error, 2);
  const user = rules.template(read.data).users?.[0] as User;
  return {
    claim,
    user: {
      ...user,
      origin,
      ...(hasGivenPassword && { hasGivenPassword }),
      ...(tenant && { tenantPrefix: prefixOf(tenant) }),
      ...(tenant && isBound(holder) && { isBound: true }),
      ...(tenant &&
        user.rules && { rules: [...user.rules, ...extraRules, ...((fields['rules'] ?? []) as string[])] }),
    },
    ...(denied.length > 0 && { denied }),
    ...(allowed.length > 0 && { allowed }),
    rotation: timing.data.rotation ?? '',
    keepPreviousMs: durationMs(String(timing.data.keepPreviousPassword)) ?? 0,
  };
}

/** A string is the problem. */
function databaseOf(rules: Rules, base: object, { claim, spec, tenant, problem }: Holder): Database | string {
  const { cluster: _cluster, name: _name, owner, deletionPolicy: _policy, ...asked } = spec;
  const unknown = Object.keys(asked).find((field) => !rules.tenants?.databaseFields?.includes(field));
  if (problem) return problem;
  if (unknown) return `spec.${unknown}: does not apply to the kind ${rules.resource.kind}`;
  const read = rules.resource.spec.safeParse({ ...base, databases: [{ ...asked, name: claim.name }] });
  if (!read.success) return problemsIn(read.error, 2);
  const [{ extensions = [], ...database }] = (rules.template(read.data).databases ?? [{}]) as [Database];
  const allowed = tenant ? [tenant.allow?.['extensions']].flat() : extensions;
  const { true: given, false: own } = Object.groupBy(extensions, (name) => `${allowed.includes(name)}`);
  return {
    ...{ ...database, owner: String(owner), origin: claim.origin },
    ...(given && { extensions: given }),
    ...(own && { ownExtensions: own }),
    ...(tenant && { tenantPrefix: prefixOf(tenant) }),
  };
}

/** The names that these resources share with the namespace. */
const sharedBy = (holders: Holder[], namespace: string): string[] =>
  holders
    .filter(({ spec }) => [spec['sharedWith']].flat().includes(namespace))
    .map(({ claim }) => claim.name);

/** `spec` is `undefined` if the cluster is gone. `sharing`: the resources of `TenantRules.sharing`. */
export function admitAccess(
  rules: Rules,
  cluster: Omit<Host, 'listed'>,
  spec: WithTenants | undefined,
  objects: { users: KubeObject[]; databases: KubeObject[]; sharing?: KubeObject[] },
): TenantsFact {
  const template = spec && rules.template(spec);
  const namesOf = (some: { name: string }[] = []): string[] => some.map(({ name }) => name);
  const host = { ...cluster, listed: namesOf(spec?.users) };
  const added = Object(spec).monitoring && rules.metrics?.exporter?.login ? [metricsUser] : [];
  const users = admit({ ...host, listed: [...host.listed, ...added] }, 'User', objects.users);
  const base = { ...spec, tenants: undefined, users: [], databases: [], topics: undefined };
  const databases = admit(
    { ...cluster, listed: namesOf(spec?.databases) },
    'Database',
    objects.databases,
    (name) => {
      const { error } = rules.resource.spec.safeParse({ ...base, databases: [{ name }] });
      return error && problemsIn(error, 2);
    },
  );
  const found: TenantsFact = {
    ...{ ...noTenants, users: [], databases: [], kept: [] },
    deletions: databases.deletions,
    reports: [...users.reports, ...databases.reports],
  };
  function refuse({ claim }: Holder, reason: Verdict['reason'], message: string): void {
    const report = reportFor(claim, { reason, message });
    if (report) found.reports.push(report);
  }
  const { restrictedFields: restricted = [], namingFields: naming = [], sharing } = rules.tenants ?? {};
  const sharers = sharing
    ? admit({ ...cluster, listed: [] }, sharing.kind, objects.sharing ?? []).holders
    : [];
  const bound = users.holders.filter(isBound).map(({ claim }) => claim);
  const boundsIn = (namespace: string): Bounds => ({
    restricted,
    naming,
    peers: bound.filter(({ origin }) => origin.namespace === namespace).map(({ name }) => name),
    shared: sharing ? { [sharing.field]: sharedBy(sharers, namespace) } : {},
  });
  for (const holder of users.holders) {
    if (rules.authField && !template?.password) {
      refuse(
        holder,
        'NotAllowed',
        `${host.title} has no authentication: its owner must set ${rules.authField}`,
      );
      continue;
    }
    const bounds = boundsIn(holder.claim.origin.namespace);
    const user = userOf(rules, host, base, holder, bounds);
    const { allowedRights } = holder.claim;
    const stillAllowed = rightsAllowed(holder, bounds);
    const hasWithdrawnRight = allowedRights?.some((right) => !stillAllowed.includes(right));
    if (typeof user !== 'string')
      found.users.push({ ...user, ...(hasWithdrawnRight && { hasWithdrawnRight }) });
    else if (hasWithdrawnRight)
      refuse(
        holder,
        'InvalidSpec',
        `${user}. Its login is revoked until then, because a right that it had was withdrawn`,
      );
    else {
      // A tenant's new resource knows nothing of the rights that an earlier one of its name has had.
      if (!holder.tenant || isBound(holder) || allowedRights) found.kept.push(holder.claim.name);
      refuse(holder, 'InvalidSpec', user);
    }
  }
  const namespaceOf = new Map(users.holders.map(({ claim }) => [claim.name, claim.origin.namespace]));
  for (const holder of databases.holders) {
    const { claim, tenant } = holder;
    const [{ origin }, owner] = [claim, String(holder.spec['owner'])];
    const database = databaseOf(rules, base, holder);
    const isOfCluster = !tenant && (owner === template?.user || host.listed.includes(owner));
    if (typeof database === 'string') refuse(holder, 'InvalidSpec', database);
    else if (isOfCluster || namespaceOf.get(owner) === origin.namespace)
      found.databases.push({ claim, database });
    else
      refuse(
        holder,
        'OwnerMissing',
        `spec.owner: no User in namespace ${origin.namespace} has the name ${owner}`,
      );
  }
  return found;
}
