import { z } from 'zod';
import { type ResourceDefinition, resourceTypeOf } from '../../kube/definition.ts';
import { observedStatus } from '../../reconciler/status.ts';
import { backupDestination } from '../spec/backup.ts';
import { objectName } from '../spec/tenants.ts';
import { dropsRequest, dropsStatus, partRequest, partStatus } from './partial/resource.ts';

const fields = z.object({
  backup: z
    .string()
    .min(1)
    .optional()
    .describe('Name of a Backup in the same namespace. If that resource no longer exists, use "from".'),
  from: backupDestination
    .extend({
      kind: z.string().min(1).describe('Resource kind of the source cluster.'),
      location: z
        .string()
        .min(1)
        .describe("Directory of the backup at the destination, as in the Backup's status.location."),
    })
    .optional()
    .describe(
      'Location of a backup whose Backup resource no longer exists, e.g. after the loss of the Kubernetes cluster.',
    ),
  of: z
    .object({
      kind: z.string().min(1).describe('Resource kind of the cluster.'),
      name: z
        .string()
        .min(1)
        .describe('Name of the source cluster, in the same namespace. It does not have to exist any more.'),
    })
    .optional()
    .describe(
      'Restores this cluster\'s latest backup, or its latest before "at". Use it instead of "backup" and "from".',
    ),
  at: z.iso
    .datetime({ offset: true })
    .optional()
    .describe(
      'Target time for point-in-time recovery (PITR), e.g. "2026-12-24T10:00:00Z". Requires ' +
        'spec.backup.continuous on the source cluster. If unset, only the backup is restored.',
    ),
  cluster: z
    .object({
      name: z.string().min(1).describe('Name of the target cluster.'),
      namespace: objectName
        .optional()
        .describe(
          'Namespace of the cluster, if it is not that of this Restore. That requires "of", either "database" or "listDrops", and maxRestores in the cluster\'s spec.tenants.',
        ),
      replace: z
        .boolean()
        .default(false)
        .describe(
          'Allows restoring over an existing cluster of that name. Its data is replaced after the backup has been ' +
            "read and verified. The old PVCs are kept for one day, or for the cluster's storage.keepAfterDelete if " +
            'that is longer.',
        ),
      temporary: z
        .boolean()
        .optional()
        .describe('A cluster that this Restore creates is deleted with it, including its PVCs.'),
      spec: z
        .looseObject({})
        .optional()
        .describe(
          "Spec of the new cluster: overrides for the source cluster's spec, or the whole spec if the source no longer exists.",
        ),
    })
    .describe('The cluster to restore into.'),
  drill: z
    .boolean()
    .default(false)
    .describe(
      'Runs a restore test only. The backup is restored into a temporary cluster. After all its data has been ' +
        'read, the cluster and this Restore are deleted.',
    ),
  database: partRequest.optional(),
  listDrops: dropsRequest.optional(),
});

export const restoreSpec = fields.superRefine((spec, context) => {
  const refuse = (path: string[], message: string): void =>
    context.addIssue({ code: 'custom', path, message });
  const { database, listDrops, cluster } = spec;
  const field = database ? 'database' : 'listDrops';
  if (!database && !listDrops) {
    if (cluster.namespace !== undefined)
      refuse(['cluster', 'namespace'], 'needs spec.database or spec.listDrops');
    return;
  }
  if (database && listDrops) refuse(['listDrops'], 'cannot be combined with spec.database');
  if (spec.drill) refuse(['drill'], `cannot be combined with spec.${field}`);
  if (cluster.temporary) refuse(['cluster', 'temporary'], `cannot be combined with spec.${field}`);
  if (cluster.replace)
    refuse(
      ['cluster', 'replace'],
      `would replace the whole cluster: remove it${database ? ', and set spec.database.replace' : ''}`,
    );
  if (database?.replace && database.as !== undefined)
    refuse(['database', 'as'], 'cannot be combined with spec.database.replace');
  if (database && !(spec.of ?? spec.backup ?? spec.from))
    refuse(['database'], 'needs spec.of, spec.backup or spec.from');
  if (listDrops && spec.of?.name !== cluster.name)
    refuse(['of'], 'must name the same cluster as spec.cluster');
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
  description: 'Restores a backup into a cluster, or one of its databases or tables into a running cluster.',
  spec: restoreSpec,
  status: observedStatus(
    'Complete: the cluster serves the restored data. It stays False if the state is Failed.',
  ).extend({
    state: z.enum(states).optional().describe('State of the restore.'),
    database: partStatus.optional(),
    drops: dropsStatus.optional(),
  }),
  printerColumns: [
    { name: 'Backup', type: 'string', jsonPath: '.spec.backup', description: 'Source backup.' },
    {
      name: 'Cluster',
      type: 'string',
      jsonPath: '.spec.cluster.name',
      description: 'The cluster to restore into.',
    },
    { name: 'State', type: 'string', jsonPath: '.status.state', description: 'State of the restore.' },
    {
      name: 'Age',
      type: 'date',
      jsonPath: '.metadata.creationTimestamp',
      description: 'Time since creation.',
    },
    {
      name: 'Database',
      type: 'string',
      jsonPath: '.spec.database.name',
      description: 'The only database that is restored.',
      priority: 1,
    },
    {
      name: 'Table',
      type: 'string',
      jsonPath: '.spec.database.table',
      description: 'The only table that is restored.',
      priority: 1,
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

/** Objects that a Restore creates are deleted with it. */
export function ownerOf(
  { name, uid }: { name: string; uid: string },
  { group, version, kind }: ResourceDefinition = restoreResource,
) {
  return { apiVersion: `${group}/${version}`, kind, name, uid, controller: true, blockOwnerDeletion: false };
}

/** A drill fails if none of its stages succeeds for this long, and none is at work. */
export const drillTimeoutMs = 12 * 3_600_000;
