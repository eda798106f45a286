import type { KubeObject } from '../../kube/object.ts';
import type { Reason } from '../../reconciler/contract.ts';
import {
  type Deletion,
  type Report,
  reportFor,
  type TenantResource,
  type Verdict,
} from '../facts/tenants.ts';
import { maxResources, maxSpecBytes, owns, prefixOf, type Tenant, type TenantKind } from '../spec/tenants.ts';
import { omittedFrom } from './abridged.ts';
import type { TenantCondition } from './resources.ts';

/** Decides which resource holds each name, alike for all three kinds. Pure. */

/** On a resource whose deletion deletes its data. */
export const deleteDataFinalizer = 'quorate.io/delete-data';

/** On such a resource, once it has been Ready: the data that it holds. Nothing else is ever deleted. */
export const ownsAnnotation = 'quorate.io/owns';

export interface Host {
  /** The cluster, as `KIND NAMESPACE/NAME`. */
  title: string;
  namespace: string;
  uid?: string | undefined;
  /** `undefined` if the cluster does not exist, or is being deleted. */
  tenants: Tenant[] | undefined;
  /** The names in the cluster's own spec. */
  listed: string[];
  /** Equal for names that the server cannot have side by side. */
  keyOf?(name: string): string;
}

/** A resource that holds its name. Its fields are not validated yet. */
export interface Holder {
  claim: TenantResource;
  object: KubeObject;
  spec: Record<string, unknown>;
  /** `undefined` for the cluster's own namespace, unless that is listed too. */
  tenant: Tenant | undefined;
  /** Why its spec cannot be read. */
  problem?: string;
}

export interface Admission {
  holders: Holder[];
  deletions: Deletion[];
  reports: Report[];
}

const specOf = (object: KubeObject): Record<string, unknown> => Object(object['spec']);

function nameOf(kind: TenantKind, object: KubeObject): string {
  const { name } = object.metadata;
  return String(specOf(object)['name'] ?? (kind === 'Topic' ? name : name.replaceAll('-', '_')));
}

/** What the resource says about its present spec. */
export const verdictShownOn = (object: KubeObject): Verdict | undefined =>
  tenantResourceOf(object.kind as TenantKind, object, false).shown;

function tenantResourceOf(kind: TenantKind, object: KubeObject, wantsFinalizer: boolean): TenantResource {
  const { namespace = '', name, uid = '', generation = 0, resourceVersion = '' } = object.metadata;
  const { finalizers = [] } = object.metadata;
  const { conditions: [ready] = [] } = (object['status'] ?? {}) as { conditions?: TenantCondition[] };
  const others = finalizers.filter((each) => each !== deleteDataFinalizer);
  const wanted = wantsFinalizer ? [...others, deleteDataFinalizer] : others;
  const { reason, message = '', lastUpdateTime = '', lastTransitionTime: time = '' } = ready ?? {};
  // A patch replaces the whole list.
  const changesFinalizers = wanted.length !== finalizers.length && !omittedFrom(object).finalizers;
  const { allowedRights } = (object['status'] ?? {}) as Pick<TenantResource, 'allowedRights'>;
  const isRenamed = hasBinding(object) && !showsName(object, nameOf(kind, object));
  return {
    origin: { kind, namespace, name, uid, generation, ...(isRenamed && { isRenamed }) },
    name: nameOf(kind, object),
    ...(ready?.observedGeneration === generation && {
      shown: { reason: reason as Reason, message, atMs: Date.parse(lastUpdateTime) || 0 },
    }),
    ...(ready?.observedGeneration !== undefined && {
      transition: { isReady: ready.status === 'True', time },
    }),
    ...(allowedRights && showsName(object, nameOf(kind, object)) && { allowedRights }),
    ...(changesFinalizers && { finalizers: { resourceVersion, wanted } }),
  };
}

const tenantOf = ({ tenants = [] }: Host, namespace: string): Tenant | undefined =>
  tenants.find((each) => each.namespace === namespace);

/** Some servers cannot have two users or databases whose names differ only in case. */
const caseOf = (kind: TenantKind, name: string): string => (kind === 'Topic' ? name : name.toLowerCase());

type Refusal = [reason: Reason, message: string];

function whyNotAllowed(host: Host, kind: TenantKind, namespace: string, name: string): Refusal | undefined {
  const { title, tenants } = host;
  if (!tenants) return ['NoCluster', `${title} does not exist`];
  const tenant = tenantOf(host, namespace);
  if (tenant ? !tenant[`max${kind}s`] : namespace !== host.namespace)
    return ['NotAllowed', `${title} allows namespace ${namespace} no ${kind}s: see its spec.tenants`];
  if (tenant && !owns(tenant, name))
    return ['NotAllowed', `the names of namespace ${namespace} must start with ${prefixOf(tenant)}_`];
  const owner = tenants.find((each) => each !== tenant && owns(each, caseOf(kind, name)));
  if (owner) return ['NameConflict', `${name} belongs to namespace ${owner.namespace}`];
  return undefined;
}

const conflict = (name: string, other: string, rest: string): Refusal => [
  'NameConflict',
  name === other ? `${name} ${rest}` : `${name} collides with ${other}, which ${rest}`,
];

export const ageOf = ({ metadata }: KubeObject): string => `${metadata.creationTimestamp} ${metadata.name}`;

/** Only a resource that holds a name shows it. */
const showsName = (object: KubeObject, name: string): boolean => Object(object['status']).name === name;

const hasBinding = (object: KubeObject): boolean => Boolean(Object(object['status']).binding);

/** Whether the User has been Ready under this name. A team cannot write the status. */
export const isBound = ({ object, claim }: Holder): boolean =>
  hasBinding(object) && showsName(object, claim.name);

/** It holds for no copy of the resource, and for no other cluster or name. */
const recordOf = (host: Host, { metadata }: KubeObject, name: string): string =>
  `${metadata.uid}/${host.uid ?? host.title}/${name}`;

/** 0.3.0 wrote no record. Its resource must have been Ready with its last spec: the deletion adds one generation. */
function holdsData(host: Host, object: KubeObject, name: string): boolean {
  const { annotations: { [ownsAnnotation]: record } = {}, generation = 0 } = object.metadata;
  if (record !== undefined) return record === recordOf(host, object, name);
  const ready: TenantCondition | undefined = Object(object['status']).conditions?.[0];
  return (
    showsName(object, name) && ready?.status === 'True' && (ready.observedGeneration ?? -2) >= generation - 1
  );
}

export const asksForDeletion = (object: KubeObject): boolean =>
  object.metadata.deletionTimestamp !== undefined &&
  object.metadata.finalizers?.includes(deleteDataFinalizer) === true &&
  specOf(object)['deletionPolicy'] === 'Delete';

/**
 * Among the resources of one namespace, a name stays with the one that has it, or else goes to the oldest. `whyInvalid`
 * refuses a name, so that no resource can delete the database's own data.
 */
export function admit(
  host: Host,
  kind: TenantKind,
  objects: KubeObject[],
  whyInvalid?: (name: string) => string | undefined,
): Admission {
  const ordered = objects
    .map((object) => {
      const name = nameOf(kind, object);
      const rank = [Number(!!object.metadata.deletionTimestamp), Number(!showsName(object, name))];
      return { object, name, order: `${rank} ${ageOf(object)}` };
    })
    .sort((a, b) => (a.order < b.order ? -1 : 1));
  const found: Admission = { holders: [], deletions: [], reports: [] };
  const { keyOf = (name: string): string => caseOf(kind, name) } = host;
  const listed = new Map(host.listed.map((name) => [keyOf(name), name]));
  const held = new Map<string, { name: string; by: string }>();
  const counts = new Map<string, number>();
  function whyRefused(namespace: string, name: string, isDeleting: boolean): Refusal | undefined {
    const refusal = whyNotAllowed(host, kind, namespace, name);
    if (refusal) return refusal;
    const [inSpec, other] = [listed.get(keyOf(name)), held.get(keyOf(name))];
    if (inSpec) return conflict(name, inSpec, `is in the spec of ${host.title}`);
    const problem = whyInvalid?.(name);
    if (problem) return ['InvalidSpec', problem];
    if (other) return conflict(name, other.name, `belongs to the ${kind} ${other.by}`);
    if (isDeleting) return undefined;
    const max = tenantOf(host, namespace)?.[`max${kind}s`] ?? maxResources[kind];
    if ((counts.get(namespace) ?? 0) >= max)
      return ['NotAllowed', `${host.title} allows namespace ${namespace} at most ${max} ${kind}s`];
    const isFull = held.size >= maxResources[kind];
    return isFull ? ['NotAllowed', `a cluster has at most ${maxResources[kind]} ${kind}s`] : undefined;
  }
  for (const { object, name } of ordered) {
    const { namespace = '', deletionTimestamp } = object.metadata;
    const refusal = whyRefused(namespace, name, deletionTimestamp !== undefined);
    if (!refusal && asksForDeletion(object) && holdsData(host, object, name)) {
      const { origin, shown } = tenantResourceOf(kind, object, true);
      found.deletions.push({ origin, name, record: recordOf(host, object, name), ...(shown && { shown }) });
    } else if (refusal || deletionTimestamp) {
      const [reason, message] = refusal ?? ['Deleted', 'the data is kept'];
      const claim = tenantResourceOf(kind, object, false);
      const report = (!deletionTimestamp || claim.finalizers) && reportFor(claim, { reason, message });
      if (report) found.reports.push({ ...report, isRefused: true });
    } else {
      held.set(keyOf(name), { name, by: object.metadata.name });
      counts.set(namespace, (counts.get(namespace) ?? 0) + 1);
      const spec = specOf(object);
      const isTooLong = omittedFrom(object).spec || JSON.stringify(spec).length > maxSpecBytes;
      const [deletes, record] = [spec['deletionPolicy'] === 'Delete', recordOf(host, object, name)];
      const isUnrecorded = deletes && object.metadata.annotations?.[ownsAnnotation] !== record;
      found.holders.push({
        ...{ object, spec, tenant: tenantOf(host, namespace) },
        claim: { ...tenantResourceOf(kind, object, deletes), ...(isUnrecorded && { record }) },
        ...(omittedFrom(object).finalizers && {
          problem: `metadata.finalizers: is longer than ${maxSpecBytes} bytes`,
        }),
        ...(isTooLong && { problem: `the spec is longer than ${maxSpecBytes} bytes` }),
      });
    }
  }
  return found;
}
