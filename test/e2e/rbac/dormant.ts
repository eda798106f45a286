import { engines } from '../../../libs/engines/index.ts';
import type { DormantPermission } from './compare.ts';

const worker = { account: 'quorate-worker' };
const observer = { account: 'quorate-observer' };
const ofTeams = 'Only where there is such a resource, as in test/integration/teams.test.ts, in the sandbox.';
const collected = 'The garbage collector of Kubernetes is often faster where a cluster is deleted.';

/** Permissions in the chart that no end-to-end test is sure to use on every Kubernetes. */
export const dormantPermissions: readonly DormantPermission[] = [
  ...engines.map(({ resource: { group, plural } }) => ({
    ...worker,
    apiGroup: group,
    resource: `${plural}/finalizers`,
    verb: 'update',
    reason:
      'Asked for only where the admission plugin OwnerReferencesPermissionEnforcement is on, as on OpenShift.',
  })),
  {
    ...worker,
    apiGroup: 'quorate.io',
    resource: 'apps',
    verb: 'patch',
    reason: 'Only for an App with backups, a preset or a version from a wave.',
  },
  ...['cassandras', 'kafkas', 'zookeepers'].map((resource) => ({
    ...worker,
    apiGroup: 'quorate.io',
    resource,
    verb: 'create',
    reason: "Only for a restore into a new cluster, as in the explorer's scenario lifecycle.",
  })),
  {
    ...worker,
    apiGroup: '',
    resource: 'pods/resize',
    verb: 'patch',
    reason: 'Only where a running member is given other resources, and possible from Kubernetes 1.33 on.',
  },
  {
    ...worker,
    apiGroup: '',
    resource: 'persistentvolumeclaims',
    verb: 'get',
    reason: 'Only where a claim that is to be made turns out to be there, after a pass that was cut off.',
  },
  ...[
    { resource: 'events', verb: 'list', reason: 'Only where a pod or a PVC has been waiting for 20 s.' },
    { resource: 'persistentvolumes', verb: 'get', reason: 'Only where a pod with a PVC is unschedulable.' },
    { resource: 'nodes', verb: 'list', reason: 'Only where a pod with a local volume is unschedulable.' },
  ].map((right) => ({ ...worker, apiGroup: '', ...right })),
  ...['create', 'patch'].map((verb) => ({
    ...worker,
    apiGroup: '',
    resource: 'secrets',
    verb,
    reason: 'Only where a cluster asks for a password, or for another one.',
  })),
  ...['create', 'delete', 'get', 'list', 'patch'].map((verb) => ({
    ...worker,
    apiGroup: 'snapshot.storage.k8s.io',
    resource: 'volumesnapshots',
    verb,
    reason: "Only where there is a snapshot API. The explorer's histories soak/*-snapshots.yaml use it.",
  })),
  ...[
    ...['statefulsets', 'deployments'].flatMap((resource) =>
      ['get', 'patch'].map((verb) => ({ apiGroup: 'apps', resource, verb })),
    ),
    ...['create', 'delete', 'get', 'list', 'patch'].map((verb) => ({
      apiGroup: 'discovery.k8s.io',
      resource: 'endpointslices',
      verb,
    })),
    ...['get', 'patch'].map((verb) => ({ apiGroup: '', resource: 'endpoints', verb })),
    { apiGroup: '', resource: 'namespaces', verb: 'get' },
    { apiGroup: 'networking.k8s.io', resource: 'networkpolicies', verb: 'list' },
  ].map((right) => ({
    ...worker,
    ...right,
    reason: 'Only for an adoption, whose tests run when they are named.',
  })),
  ...[
    { apiGroup: '', resource: 'endpoints', verb: 'delete' },
    { apiGroup: '', resource: 'endpoints/restricted', verb: 'create' },
    { apiGroup: 'discovery.k8s.io', resource: 'endpointslices/restricted', verb: 'create' },
  ].map((right) => ({ ...worker, ...right, reason: "Only OpenShift's admission plugins ask for it." })),
  ...['presets', 'upgrades'].flatMap((resource) =>
    [
      { ...worker, resource, verb: 'get' },
      { ...observer, resource, verb: 'get' },
      { ...observer, resource: `${resource}/status`, verb: 'patch' },
    ].map((right) => ({ ...right, apiGroup: 'quorate.io', reason: ofTeams })),
  ),
  {
    ...worker,
    apiGroup: 'networking.k8s.io',
    resource: 'networkpolicies',
    verb: 'delete',
    reason: 'Only where spec.networkPolicy is removed.',
  },
  { ...worker, apiGroup: 'quorate.io', resource: 'upgrades', verb: 'patch', reason: ofTeams },
  { ...worker, apiGroup: '', resource: 'services', verb: 'delete', reason: collected },
  { ...worker, apiGroup: 'policy', resource: 'poddisruptionbudgets', verb: 'delete', reason: collected },
];
