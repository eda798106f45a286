import { apiVersionOf, type KubeObject, type ResourceType, resourceTypes } from '../../kube/object.ts';
import { ownerOf } from '../../members/backup/restore-resource.ts';
import { labelsOf } from '../../reconciler/contract.ts';
import type { Scratch, StagingFacts } from './observe.ts';
import { engineName, stagingResource } from './resource.ts';

/** The objects of a refresh. Pure. */

type Own = Pick<StagingFacts, 'namespace'> & { resource: { name: string; uid: string } };

export const objectOf = (
  { namespace, resource }: Own,
  type: ResourceType,
  name: string,
  spec: object,
): KubeObject => ({
  ...{ apiVersion: apiVersionOf(type), kind: type.kind, spec },
  metadata: {
    ...{ name, namespace, ownerReferences: [ownerOf(resource, stagingResource)] },
    labels: labelsOf({ engine: engineName, namespace, name: resource.name }),
  },
});

/** What would tie a copy to production: its archive, credentials, certificates, address and lifetime. */
const ofProduction = [
  ...[
    'backup',
    'source',
    'externalAccess',
    'password',
    'rootPasswordSecret',
    'sslSecret',
    'users',
    'databases',
  ],
  ...['tenants', 'pooler', 'durability', 'maintenance', 'deletionProtection', 'paused', 'stopped'],
];

/** Overrides for the source's spec. `null` removes a field. The copy gets this spec too, except for the NetworkPolicy. */
export const scratchSpec = (source: { tls?: object }): object => ({
  ...Object.fromEntries(ofProduction.filter((field) => field in source).map((field) => [field, null])),
  ...(source.tls && { tls: {} }),
  members: 1,
  networkPolicy: { clients: [] },
  ...('allowOpenPorts' in source && { allowOpenPorts: null }),
});

/** Holds the masked backup, so that a refresh needs no write access to production's. */
export const transferPvc = (own: Own, name: string, { volume }: Scratch): KubeObject =>
  objectOf(own, resourceTypes.claim, name, { accessModes: ['ReadWriteOnce'], ...volume });

/** Runs the database's own client, from the members' image and as their user. */
export function maskPod(own: Own, name: string, cluster: string, scratch: Scratch, mask: string): KubeObject {
  const { pod, container, script } = scratch;
  const from = (secret: string, key: string) => ({
    valueFrom: { secretKeyRef: { name: `${cluster}-${secret}`, key } },
  });
  const env = [
    // Kubernetes would expand `$$` and `$(NAME)` in it.
    {
      name: 'MASK',
      value: btoa(Array.from(new TextEncoder().encode(mask), (byte) => String.fromCharCode(byte)).join('')),
    },
    { name: 'DB_HOST', ...from('app', 'host') },
    { name: 'DB_PORT', ...from('app', 'port') },
    { name: 'DB_PASSWORD', ...from('password', 'members') },
  ];
  const resources = { requests: { cpu: '10m', memory: '64Mi' }, limits: { cpu: '1', memory: '512Mi' } };
  return objectOf(own, resourceTypes.pod, name, {
    ...{ ...pod, restartPolicy: 'Never', automountServiceAccountToken: false },
    containers: [{ ...container, name: 'mask', command: ['sh', '-c', script], env, resources }],
  });
}
