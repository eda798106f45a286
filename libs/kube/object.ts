/** Kubernetes types that all of Quorate shares: objects, kinds, owners and labels. */

export interface OwnerReference {
  apiVersion: string;
  kind: string;
  name: string;
  uid: string;
  controller?: boolean;
  blockOwnerDeletion?: boolean;
}

export interface ObjectMeta {
  name: string;
  namespace?: string;
  uid?: string;
  resourceVersion?: string;
  generation?: number;
  labels?: Record<string, string>;
  annotations?: Record<string, string>;
  ownerReferences?: OwnerReference[];
  finalizers?: string[];
  creationTimestamp?: string;
  deletionTimestamp?: string;
  deletionGracePeriodSeconds?: number;
  managedFields?: unknown[];
  generateName?: string;
}

/** `spec`, `status` and `data` are not validated here. */
export interface KubeObject {
  apiVersion: string;
  kind: string;
  metadata: ObjectMeta;
  [field: string]: unknown;
}

/** What the API's paths need to know of a kind. `group` is empty for the core group. */
export interface ResourceType {
  group: string;
  version: string;
  kind: string;
  plural: string;
  namespaced: boolean;
  subresource?: string;
}

export const resourceTypes = {
  pod: { group: '', version: 'v1', kind: 'Pod', plural: 'pods', namespaced: true },
  /** In-place resize, from Kubernetes 1.33 on. */
  podSize: {
    group: '',
    version: 'v1',
    kind: 'Pod',
    plural: 'pods',
    namespaced: true,
    subresource: 'resize',
  },
  configMap: { group: '', version: 'v1', kind: 'ConfigMap', plural: 'configmaps', namespaced: true },
  service: { group: '', version: 'v1', kind: 'Service', plural: 'services', namespaced: true },
  claim: {
    group: '',
    version: 'v1',
    kind: 'PersistentVolumeClaim',
    plural: 'persistentvolumeclaims',
    namespaced: true,
  },
  budget: {
    group: 'policy',
    version: 'v1',
    kind: 'PodDisruptionBudget',
    plural: 'poddisruptionbudgets',
    namespaced: true,
  },
  networkPolicy: {
    group: 'networking.k8s.io',
    version: 'v1',
    kind: 'NetworkPolicy',
    plural: 'networkpolicies',
    namespaced: true,
  },
  secret: { group: '', version: 'v1', kind: 'Secret', plural: 'secrets', namespaced: true },
  statefulSet: {
    group: 'apps',
    version: 'v1',
    kind: 'StatefulSet',
    plural: 'statefulsets',
    namespaced: true,
  },
  deployment: { group: 'apps', version: 'v1', kind: 'Deployment', plural: 'deployments', namespaced: true },
  endpoints: { group: '', version: 'v1', kind: 'Endpoints', plural: 'endpoints', namespaced: true },
  endpointSlice: {
    group: 'discovery.k8s.io',
    version: 'v1',
    kind: 'EndpointSlice',
    plural: 'endpointslices',
    namespaced: true,
  },
  /** cert-manager's. */
  certificate: {
    group: 'cert-manager.io',
    version: 'v1',
    kind: 'Certificate',
    plural: 'certificates',
    namespaced: true,
  },
  /** cert-manager creates one for each issuance of a Certificate. */
  certificateRequest: {
    group: 'cert-manager.io',
    version: 'v1',
    kind: 'CertificateRequest',
    plural: 'certificaterequests',
    namespaced: true,
  },
  volumeSnapshot: {
    group: 'snapshot.storage.k8s.io',
    version: 'v1',
    kind: 'VolumeSnapshot',
    plural: 'volumesnapshots',
    namespaced: true,
  },
  event: { group: '', version: 'v1', kind: 'Event', plural: 'events', namespaced: true },
  namespace: { group: '', version: 'v1', kind: 'Namespace', plural: 'namespaces', namespaced: false },
  node: { group: '', version: 'v1', kind: 'Node', plural: 'nodes', namespaced: false },
  volume: {
    group: '',
    version: 'v1',
    kind: 'PersistentVolume',
    plural: 'persistentvolumes',
    namespaced: false,
  },
  lease: { group: 'coordination.k8s.io', version: 'v1', kind: 'Lease', plural: 'leases', namespaced: true },
  customResourceDefinition: {
    group: 'apiextensions.k8s.io',
    version: 'v1',
    kind: 'CustomResourceDefinition',
    plural: 'customresourcedefinitions',
    namespaced: false,
  },
} as const satisfies Record<string, ResourceType>;

/**
 * An owner reference as JSON, for an object that must outlive its owner. A real one would trigger garbage collection.
 */
export const ownerAnnotation = 'quorate.io/owner';

/** The object's owner, regardless of its labels. */
export function controllerOf({ metadata }: KubeObject): OwnerReference | undefined {
  const noted = metadata.annotations?.[ownerAnnotation];
  if (noted === undefined) return metadata.ownerReferences?.find(({ controller }) => controller);
  try {
    const owner = JSON.parse(noted) as Partial<OwnerReference> | null;
    const isOne = [owner?.apiVersion, owner?.kind, owner?.name, owner?.uid].every(
      (field) => typeof field === 'string',
    );
    return isOne ? (owner as OwnerReference) : undefined;
  } catch {
    return undefined;
  }
}

/**
 * Whether the reference names an object of this kind, and with `name`, of that name. Other API groups have kinds with the same
 * names as Quorate's, such as `User` and `Cluster`. The version is irrelevant.
 */
export function refersTo(
  owner: OwnerReference | undefined,
  { group, kind }: Pick<ResourceType, 'group' | 'kind'>,
  name?: string,
): boolean {
  if (owner?.kind !== kind || groupOf(owner.apiVersion) !== group) return false;
  return name === undefined || owner.name === name;
}

/** Empty for the core group. */
export const groupOf = (apiVersion: string): string => apiVersion.split('/').at(-2) ?? '';

/** `v1` or `group/version`, as in an object's `apiVersion`. */
export function apiVersionOf(type: ResourceType): string {
  return type.group === '' ? type.version : `${type.group}/${type.version}`;
}

/** Labels on every object that Quorate owns; the first is what the watcher selects by. */
export const labels = {
  managedBy: 'app.kubernetes.io/managed-by',
  managedByValue: 'quorate',
  /** The name of the engine. */
  engine: 'quorate.io/engine',
  /** The name of the cluster's custom resource; its namespace is the object's own. */
  cluster: 'quorate.io/cluster',
  /** The member's number, on pods and PVCs. */
  member: 'quorate.io/member',
  /** The member's group, on pods and PVCs, and also as an annotation. See libs/members/objects/groups.ts. */
  group: 'quorate.io/group',
  /** On each PVC of a member but its data PVC: the volume's name, e.g. `log`. */
  volume: 'quorate.io/volume',
  /** The member's role, e.g. `primary`, if a Service selects by it. */
  role: 'quorate.io/role',
  /** On members, while readiness alone would give their Services the wrong endpoints. */
  serving: 'quorate.io/serving',
  /** On a member that clients must leave. See libs/members/departure/disconnect.ts. */
  fenced: 'quorate.io/fenced',
  /** On a complete Backup: the name of its cluster. */
  backupOf: 'quorate.io/backup-of',
  /** When a retained PVC expires. See libs/members/storage/keep-until.ts. */
  keepUntil: 'quorate.io/keep-until',
} as const;

/** A condition in the status of an object, as Kubernetes' API conventions lay them out. */
export interface KubeCondition {
  type: string;
  status: string;
  reason?: string;
  message?: string;
  lastTransitionTime?: string;
}
