import { z } from 'zod';
import { type ResourceDefinition, resourceTypeOf } from '../../kube/definition.ts';
import { observedStatus } from '../../reconciler/status.ts';
import { backupDestination, backupMethod, keep, scheduleName } from '../spec/backup.ts';

export const backupSpec = z.object({
  cluster: z
    .object({
      kind: z.string().min(1).describe('Resource kind of the cluster.'),
      name: z.string().min(1).describe('Name of the cluster, in the same namespace.'),
    })
    .describe('The cluster to back up.'),
  member: z
    .string()
    .min(1)
    .optional()
    .describe(
      'Backs up this member, even if it can no longer reach the others. This is the last resort after a permanent loss of quorum.',
    ),
  ...backupDestination.partial().shape,
  allowUnencryptedBackups: z
    .boolean()
    .optional()
    .describe(
      "Allows a bucket other than the cluster's without encryption. Anyone with read access to the bucket can read the data.",
    ),
  ...backupMethod.shape,
  keep: keep
    .optional()
    .describe(
      "Retention of the cluster's backups at this destination: a count (7) or an age (30d). Older backups are " +
        'deleted once this one is complete. Only backups that set this field are ever deleted. At the destination of a ' +
        "schedule, however it is spelt, a value that differs from the schedule's applies only to this backup.",
    ),
  extra: z
    .boolean()
    .optional()
    .describe(
      'Excludes this backup from the count in "keep". It is deleted once that many newer backups exist.',
    ),
  schedule: scheduleName
    .optional()
    .describe(
      "The entry of the cluster's backup.schedules that this backup counts for. Quorate sets it on the Backups that it creates.",
    ),
});

export type BackupSpec = z.infer<typeof backupSpec>;

const states = ['Waiting', 'Running', 'Complete', 'Failed'] as const;

export type BackupState = (typeof states)[number];

export const backupResource = {
  group: 'quorate.io',
  version: 'v1alpha1',
  kind: 'Backup',
  plural: 'backups',
  singular: 'backup',
  shortNames: [],
  description: 'A backup of a cluster. It runs once, when the resource is created.',
  spec: backupSpec,
  status: observedStatus('Complete (stored and verified) or Failed (not retried).').extend({
    state: z.enum(states).optional().describe('State of the backup.'),
    size: z.string().optional().describe('Size read so far, or the total once complete, before compression.'),
    sizeBytes: z.number().int().optional().describe('Size in bytes.'),
    storedBytes: z.number().int().optional().describe('What this backup added to the destination, in bytes.'),
    location: z.string().optional().describe('Directory of the backup at the destination.'),
    snapshots: z.array(z.string()).optional().describe('Names of its VolumeSnapshots.'),
    clusterVersion: z.string().optional().describe('Database version at the time of the backup.'),
    completedAt: z.string().optional().describe('Completion time.'),
  }),
  printerColumns: [
    {
      name: 'Kind',
      type: 'string',
      jsonPath: '.spec.cluster.kind',
      description: 'Resource kind of the cluster.',
    },
    {
      name: 'Cluster',
      type: 'string',
      jsonPath: '.spec.cluster.name',
      description: 'The cluster to back up.',
    },
    { name: 'State', type: 'string', jsonPath: '.status.state', description: 'State of the backup.' },
    { name: 'Size', type: 'string', jsonPath: '.status.size', description: 'Size of the backup.' },
    {
      name: 'Age',
      type: 'date',
      jsonPath: '.metadata.creationTimestamp',
      description: 'Time since creation.',
    },
  ],
} satisfies ResourceDefinition;

export const backupType = resourceTypeOf(backupResource);
