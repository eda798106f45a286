import { isNotFound } from '../../errors/catalogue.ts';
import type { KubeObject } from '../../kube/object.ts';
import type { Answer, ObserveContext } from '../../reconciler/contract.ts';
import { answer } from '../facts/answer.ts';
import type { Facts } from '../facts/facts.ts';
import { noTenants, type TenantsFact } from '../facts/tenants.ts';
import type { Rules } from '../rules.ts';
import type { TenantKind, WithTenants } from '../spec/tenants.ts';
import { abridged } from './abridged.ts';
import { admitAccess } from './access.ts';
import type { Host } from './admission.ts';
import { clusterNamedIn, typeOf } from './resources.ts';
import { shortlist } from './shortlist.ts';

/** Reads the resources that name a cluster. */

/** On a cluster: the other namespaces that have such resources. One that leaves `spec.tenants` is read once more. */
export const tenantsAnnotation = 'quorate.io/tenants';

/** For more, one list of all namespaces is cheaper. */
const maxLists = 4;

/** Resources that one reconcile changes, or writes the status of. */
export const batchSize = 250;

const recordedOn = (resource: KubeObject | undefined): string[] =>
  resource?.metadata.annotations?.[tenantsAnnotation]?.split(',').filter(Boolean) ?? [];

/** The cluster as its resources see it. Throws if its spec is invalid. */
export function hostOf(
  rules: Rules,
  { key, resource }: ObserveContext,
): { host: Omit<Host, 'listed'>; spec: WithTenants | undefined } {
  const isThere = resource !== undefined && resource.metadata.deletionTimestamp === undefined;
  const spec: WithTenants | undefined = isThere
    ? rules.resource.spec.parse(resource['spec'] ?? {})
    : undefined;
  const title = `${rules.resource.kind} ${key.namespace}/${key.name}`;
  return {
    spec,
    host: {
      title,
      namespace: key.namespace,
      uid: resource?.metadata.uid,
      tenants: spec && (spec.tenants ?? []),
    },
  };
}

export async function listResources(
  rules: Rules,
  { key, kube, resource, signal }: ObserveContext,
  { tenants }: Pick<Host, 'tenants'>,
  kind: TenantKind,
): Promise<KubeObject[]> {
  const known = new Set([key.namespace, ...recordedOn(resource), ...(tenants ?? []).map((t) => t.namespace)]);
  const scopes = tenants && known.size <= maxLists ? [...known].map((namespace) => ({ namespace })) : [{}];
  function isOfCluster(object: KubeObject): boolean {
    const { namespace, name } = clusterNamedIn(object, rules.resource.kind) ?? {};
    const isRead = !tenants || known.has(object.metadata.namespace ?? '');
    return namespace === key.namespace && name === key.name && isRead;
  }
  const keep = (kept: KubeObject[], page: KubeObject[]): KubeObject[] =>
    shortlist({ namespace: key.namespace, tenants }, kind, [
      ...kept,
      ...page.filter(isOfCluster).map(abridged),
    ]);
  const lists = scopes.map((scope) =>
    kube.list(typeOf(kind), { ...scope, keep, signal }).catch((error: unknown) => {
      // The CRD is not installed.
      if (isNotFound(error)) return { items: [] };
      throw error;
    }),
  );
  // A forecast adds the resources that are being edited.
  return (await Promise.all(lists)).flatMap(({ items }) => items).filter(isOfCluster);
}

/** Adds the resources of another kind. `holding`: the namespaces of those that hold a name. */
export function withMore(
  fact: TenantsFact,
  own: string,
  { deletions, reports }: Pick<TenantsFact, 'deletions' | 'reports'>,
  holding: string[],
): TenantsFact {
  const busy = [...deletions, ...reports].map(({ origin }) => origin.namespace);
  const needed = new Set([...fact.namespaces.needed, ...holding, ...busy]);
  needed.delete(own);
  return {
    ...fact,
    deletions: [...fact.deletions, ...deletions].slice(0, batchSize),
    reports: [...fact.reports, ...reports].slice(0, batchSize),
    namespaces: { ...fact.namespaces, needed: [...needed].sort() },
  };
}

/** Most clusters have no such resources, and their records stay as they were. */
export function asFact(read: Answer<TenantsFact>): Pick<Facts, 'tenants'> {
  return read.ok && JSON.stringify(read.value) === JSON.stringify(noTenants) ? {} : { tenants: read };
}

/** `isCalm`: every ready member answers. Otherwise a failover may be due, which no list must delay. */
export async function observeTenants(
  rules: Rules,
  context: ObserveContext,
  isCalm: boolean,
): Promise<Pick<Facts, 'tenants'>> {
  if (!rules.tenants) return {};
  if (!isCalm) return { tenants: { ok: false, error: 'not read while a ready member does not answer' } };
  const { hasDatabases, sharing } = rules.tenants;
  const read = await answer(async () => {
    const { host, spec } = hostOf(rules, context);
    const [users, databases] = await Promise.all([
      listResources(rules, context, host, 'User'),
      hasDatabases ? listResources(rules, context, host, 'Database') : [],
    ]);
    const alone = admitAccess(rules, host, spec, { users, databases });
    // There can be thousands, so they are listed here only if a User asks for another's name.
    const shared =
      sharing &&
      alone.users.some(({ denied }) => denied) &&
      (await listResources(rules, context, host, sharing.kind));
    const found = shared ? admitAccess(rules, host, spec, { users, databases, sharing: shared }) : alone;
    const namespaces = { recorded: recordedOn(context.resource), needed: [] };
    // A resource that is refused for its spec keeps its login or finalizer, so it counts too.
    const holding = [...users, ...databases]
      .map(({ metadata }) => metadata.namespace ?? '')
      .filter((namespace) => host.tenants?.some((each) => each.namespace === namespace));
    return withMore({ ...found, deletions: [], reports: [], namespaces }, host.namespace, found, holding);
  });
  return asFact(read);
}
