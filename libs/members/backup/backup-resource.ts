import { z } from 'zod';
import { type ResourceDefinition, resourceTypeOf } from '../../kube/definition.ts';
import { observedStatus } from '../../reconciler/status.ts';
import { backupPlace, keep } from './spec.ts';

export const backupSpec = z.object({
  cluster: z
    .object({
      kind: z.string().min(1).describe('Its kind, as its resource says it.'),
      name: z.string().min(1).describe('Its name, in the same namespace.'),
    })
    .describe('The cluster whose data is kept.'),
  member: z
    .string()
    .min(1)
    .optional()
    .describe(
      'The name of a member. What it has is kept, also where it does not reach the others any more. This is the last resort where a majority is lost for good.',
    ),
  ...backupPlace.partial().shape,
  keep: keep
    .optional()
    .describe(
      'How many backups of the cluster stay where this one is kept (7), or for how long (30d). Older ones are deleted once this one is safe. Only backups that have this field themselves are ever deleted.',
    ),
  extra: z
    .boolean()
    .optional()
    .describe(
      'It takes no place of those that "keep" counts, and goes as soon as so many newer ones are there.',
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
  description: 'A backup of a cluster. It is made once, when the resource is created.',
  spec: backupSpec,
  status: observedStatus(
    'Complete (it was kept, and read back) or Failed (it will not be tried again).',
  ).extend({
    state: z.enum(states).optional().describe('How far it is.'),
    size: z.string().optional().describe('How large it is: so far, or in all.'),
    sizeBytes: z.number().int().optional().describe('The same in bytes.'),
    location: z.string().optional().describe('Its folder where it is kept.'),
    clusterVersion: z.string().optional().describe('The version of the database that it was made with.'),
    completedAt: z.string().optional().describe('When it was complete.'),
  }),
  printerColumns: [
    {
      name: 'Kind',
      type: 'string',
      jsonPath: '.spec.cluster.kind',
      description: 'The kind of the cluster.',
    },
    {
      name: 'Cluster',
      type: 'string',
      jsonPath: '.spec.cluster.name',
      description: 'The cluster whose data is kept.',
    },
    { name: 'State', type: 'string', jsonPath: '.status.state', description: 'How far it is.' },
    { name: 'Size', type: 'string', jsonPath: '.status.size', description: 'How large it is.' },
    {
      name: 'Age',
      type: 'date',
      jsonPath: '.metadata.creationTimestamp',
      description: 'Since when it exists.',
    },
  ],
} satisfies ResourceDefinition;

export const backupType = resourceTypeOf(backupResource);
