import { z } from 'zod';
import { plan as planBackup } from '../../../controllers/backup/plan.ts';
import type { BackupSpec } from '../../../members/backup/backup-resource.ts';
import type { BackupFacts } from '../../../members/backup/facts.ts';
import type { BackupPlace } from '../../../members/backup/spec.ts';
import { isoSeconds, timeName } from '../../../members/backup/time-name.ts';
import type { Plan, ResourceDefinition } from '../../../reconciler/contract.ts';
import { observedStatus } from '../../../reconciler/status.ts';
import { mysqlResource, named, oracleApi, reservedNames } from '../resource.ts';
import { conditionsOf, leftAlone, scheduledMember, times } from './progress.ts';

/**
 * Backup, as users of Oracle's archived operator know it. It is made as Quorate's own `Backup` is. What is kept is one file of
 * mysqldump with the databases that it names, and no users.
 */

const urlOf = (endpoint: string): string => (endpoint.includes('://') ? endpoint : `https://${endpoint}`);

const s3 = z.object({
  region: z.string().optional().describe('The region of the bucket; us-east-1 if absent.'),
  endpoint: z
    .string()
    .refine((text) => text === '' || URL.canParse(urlOf(text)), 'write a host name or a URL')
    .optional()
    .describe("The host name or the URL of the store, where it is not Amazon's."),
  bucket: z.string().min(3).describe('The name of the bucket.'),
  forcePathStyle: z
    .boolean()
    .optional()
    .describe('Whether the bucket is named in the path and not in the host name.'),
  credentialsSecret: named
    .optional()
    .describe('The Secret with accessKey and secretKey. Without it, the surroundings let us in.'),
});

const database = z.object({
  name: z
    .string()
    .min(1)
    .refine(
      (name) => !reservedNames.test(name.toLowerCase()),
      'belongs to the server, and a restore of it would lock Quorate out: a Backup of quorate.io has the users, too',
    )
    .describe('Its name.'),
});

export const mysqlBackupSpec = z.object({
  cluster: named.describe('The Cluster, in the same namespace.'),
  executor: z
    .object({
      mysqldump: z
        .object({ databases: z.array(database).min(1).describe('The databases that are kept.') })
        .describe('The one program that there is for it.'),
    })
    .describe('What is kept.'),
  storageProvider: z
    .object({ s3: s3.describe('Amazon S3, or a store that speaks as it does.') })
    .describe('Where it is kept.'),
  scheduledMember,
});

export type MysqlBackupSpec = z.infer<typeof mysqlBackupSpec>;

export const mysqlBackupResource = {
  ...oracleApi,
  kind: 'Backup',
  plural: 'mysqlbackups',
  singular: 'mysqlbackup',
  shortNames: [],
  description:
    'A backup of some databases of a MySQL cluster. It is made once, when the resource is created.',
  spec: mysqlBackupSpec,
  status: observedStatus('Scheduled, Running, Complete (it was kept, and read back) or Failed.').extend({
    outcome: z
      .object({ location: z.string().optional().describe('The name of its file in the bucket.') })
      .optional()
      .describe('What has come of it.'),
    ...times,
  }),
  printerColumns: [
    { name: 'Cluster', type: 'string', jsonPath: '.spec.cluster.name', description: 'Whose data it is.' },
    {
      name: 'Location',
      type: 'string',
      jsonPath: '.status.outcome.location',
      description: 'The name of its file, once it is complete.',
    },
    {
      name: 'Age',
      type: 'date',
      jsonPath: '.metadata.creationTimestamp',
      description: 'Since when it exists.',
    },
  ],
} satisfies ResourceDefinition;

/** Where it is kept, as Quorate's own kinds say it. */
export function placeOf({ storageProvider }: MysqlBackupSpec): BackupPlace['to'] {
  const { bucket, region, endpoint, forcePathStyle = false, credentialsSecret } = storageProvider.s3;
  return {
    s3: {
      bucket,
      forcePathStyle,
      ...(region && { region }),
      ...(endpoint && { endpoint: urlOf(endpoint) }),
      ...(credentialsSecret && { secret: credentialsSecret.name }),
    },
  };
}

/** What a `Backup` of Quorate's own would say. */
export const backupOf = (spec: MysqlBackupSpec): BackupSpec => ({
  cluster: { kind: mysqlResource.kind, name: spec.cluster.name },
  to: placeOf(spec),
});

const asking = { engine: 'mysqlbackup', resource: mysqlBackupResource };

function plan(spec: MysqlBackupSpec | undefined, facts: BackupFacts, nowMs: number): Plan {
  const { resource } = facts;
  if (!spec || !resource) return planBackup(undefined, facts, nowMs);
  const { notes, uid } = resource;
  if (!notes && spec.scheduledMember) return leftAlone;
  const { timeStarted = isoSeconds(nowMs) } = notes?.said ?? {};
  // Another one of this cluster may begin in the same second.
  const file = {
    folder: `${spec.cluster.name}.${timeName(nowMs)}.${uid.slice(0, 8)}.sql.gz`,
    fileOf: 'mysql',
  };
  const databases = spec.executor.mysqldump.databases.map(({ name }) => name);
  const planned = planBackup(backupOf(spec), facts, nowMs, {
    ...asking,
    job: { ...file, databases },
    notes: { ...file, said: { timeStarted } },
  });
  const { state, location, completedAt: timeCompleted } = planned.status ?? { conditions: [] };
  const status = {
    conditions: conditionsOf(planned),
    ...(notes && { timeStarted }),
    ...(state === 'Complete' && { outcome: { location }, timeCompleted }),
  };
  return { ...planned, status };
}

/** Raise the version with every change of what is decided for the same facts. */
export const planner = { name: asking.engine, version: 1, resource: mysqlBackupResource, plan };
