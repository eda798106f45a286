import { z } from 'zod';
import { type ResourceDefinition, resourceTypeOf } from '../../kube/definition.ts';
import { observedStatus } from '../../reconciler/status.ts';
import { backupPlace } from './spec.ts';

export const restoreSpec = z.object({
  backup: z
    .string()
    .min(1)
    .optional()
    .describe('The name of a Backup in the same namespace. Where that is gone, say "from" instead.'),
  from: backupPlace
    .extend({
      kind: z.string().min(1).describe('The "kind" in the resource of the cluster that it is of.'),
      location: z
        .string()
        .min(1)
        .describe('The folder of the backup there, as status.location of the Backup said.'),
    })
    .optional()
    .describe('Where a backup is whose resource is gone, e.g. with the Kubernetes cluster that it was in.'),
  of: z
    .object({
      kind: z.string().min(1).describe('The "kind" in its resource.'),
      name: z.string().min(1).describe('Its name, in the same namespace. It may be gone by now.'),
    })
    .optional()
    .describe(
      'The cluster whose last backup it is, or the last before "at": instead of "backup" and "from".',
    ),
  at: z.iso
    .datetime({ offset: true })
    .optional()
    .describe(
      'The moment to go back to, e.g. "2026-12-24T10:00:00Z". The cluster has to have spec.backup.continuous. If absent, the backup is restored as it is.',
    ),
  cluster: z
    .object({
      name: z.string().min(1).describe('Its name.'),
      replace: z
        .boolean()
        .default(false)
        .describe(
          'Whether there may be a cluster of that name. Then the backup replaces what that has, once it was read and found whole. The volumes of before stay for a day, or as long as storage.keepAfterDelete of the cluster says if that is longer.',
        ),
      spec: z
        .looseObject({})
        .optional()
        .describe(
          'The spec of a new one: other fields than those of the cluster that the backup is of, or all, if that one is gone.',
        ),
    })
    .describe('The cluster that begins with the backup.'),
  drill: z
    .boolean()
    .default(false)
    .describe(
      'Whether this only proves that the backup can be restored. The cluster has one member, and goes as soon as all that it has was read. So does this resource.',
    ),
});

export type RestoreSpec = z.infer<typeof restoreSpec>;

const states = ['Waiting', 'Running', 'Complete', 'Failed'] as const;

export type RestoreState = (typeof states)[number];

export const restoreResource = {
  group: 'quorate.io',
  version: 'v1alpha1',
  kind: 'Restore',
  plural: 'restores',
  singular: 'restore',
  shortNames: [],
  description: 'Makes a cluster with the data of a backup.',
  spec: restoreSpec,
  status: observedStatus(
    'Complete (the cluster serves the data of the backup). It is False for good where the state is Failed.',
  ).extend({
    state: z.enum(states).optional().describe('How far it is.'),
  }),
  printerColumns: [
    { name: 'Backup', type: 'string', jsonPath: '.spec.backup', description: 'The backup.' },
    {
      name: 'Cluster',
      type: 'string',
      jsonPath: '.spec.cluster.name',
      description: 'The cluster that begins with it.',
    },
    { name: 'State', type: 'string', jsonPath: '.status.state', description: 'How far it is.' },
    {
      name: 'Age',
      type: 'date',
      jsonPath: '.metadata.creationTimestamp',
      description: 'Since when it exists.',
    },
  ],
} satisfies ResourceDefinition;

export const restoreType = resourceTypeOf(restoreResource);

export const engineName = 'restore';

/** The kind of resource that asks for a restore. */
export interface Asking {
  engine: string;
  resource: ResourceDefinition;
}

/** What a Restore makes goes with it. */
export function ownerOf(
  { name, uid }: { name: string; uid: string },
  { group, version, kind }: ResourceDefinition = restoreResource,
) {
  return { apiVersion: `${group}/${version}`, kind, name, uid, controller: true, blockOwnerDeletion: false };
}

/** For so long a backup may take to become a cluster and to be read there, in milliseconds, before it counts as one that cannot be restored. */
export const drillTimeoutMs = 12 * 3_600_000;
