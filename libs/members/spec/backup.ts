import { Cron } from 'croner';
import { z } from 'zod';
import { storeDestination } from '../../store/destination.ts';
import { passedOn } from './pod.ts';

/** The backup settings in the specs of clusters and Backups. */

/** This many requests at once hide 50 ms of latency at the speed of two cores, and fit the default memory limit. */
export const defaultConcurrency = 16;

/** `m` is rejected: a user who means months would lose all backups older than a minute. */
const keepError = 'must be a number of backups, or a duration in h, d or w, e.g. 7 or 30d';

export const keepSchema = z.union(
  [z.number().int().min(1, keepError), z.string().regex(/^[1-9][0-9]*[dhw]$/, keepError)],
  { error: keepError },
);

const periods = (what: string) =>
  z
    .number()
    .int()
    .min(0)
    .max(1000)
    .optional()
    .describe(`Keeps the last backup of each of this many ${what}.`);

export const alsoKeep = z.object({
  daily: periods('days'),
  weekly: periods('weeks'),
  monthly: periods('months'),
});

export const interval = z.enum(['daily', 'weekly', 'monthly']);

export const drillQuery = z.object({
  query: z.string().min(1).max(2000).describe("In the database's own language. Its result must be true."),
  database: z.string().min(1).max(255).optional().describe('The database that it runs in.'),
});

export const keep = keepSchema;

export const backupDestination = z.object({
  to: storeDestination.describe('Backup destination.'),
  encryption: z
    .object({
      secret: z
        .string()
        .min(1)
        .describe(
          'Secret whose entry "key" holds the encryption key, as written by `age-keygen`. Of several keys, the first encrypts and all decrypt.',
        ),
    })
    .optional()
    .describe('Encrypts backups before they leave the cluster. Without the key, they cannot be restored.'),
});

export type BackupDestination = z.infer<typeof backupDestination>;

/** How a backup is made. A Backup's own values override those of its cluster. */
export const backupMethod = z.object({
  type: z
    .enum(['physical', 'logical', 'snapshot', 'dump'])
    .optional()
    .describe(
      'Backup type, if the database has several. Its page names the default. A physical backup copies the data files. A logical one is a dump: it restores more slowly, but also into other versions. The type dump is a logical backup without PITR. A snapshot backup keeps the data in CSI VolumeSnapshots, which "encryption" does not cover.',
    ),
  snapshotClassName: z
    .string()
    .max(253)
    .regex(/^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$/, 'must be the name of a VolumeSnapshotClass')
    .optional()
    .describe("The VolumeSnapshotClass for the type snapshot. Defaults to that of the volumes' CSI driver."),
  incremental: z
    .boolean()
    .optional()
    .describe(
      'Whether backups share unchanged data. That is unsafe if the bucket expires or locks objects by age. On by default, unless the bucket has such a rule or its rules cannot be read.',
    ),
});

export type BackupMethod = z.infer<typeof backupMethod>;

/** Whether the schedule parses and ever fires. 31 February does not. */
function isSchedule(schedule: string, timezone = 'UTC'): boolean {
  try {
    return new Cron(schedule, { paused: true, timezone }).nextRun(new Date(0)) !== null;
  } catch {
    return false;
  }
}

export const schedule = z
  .string()
  .refine((text) => isSchedule(text), { error: 'must be a cron schedule, e.g. "0 3 * * *"' });

export const timeZone = z
  .string()
  .refine((zone) => isSchedule('@daily', zone), { error: 'must be a time zone, e.g. "Europe/Berlin"' })
  .default('UTC');

export const backupPods = z.object({
  resources: passedOn
    .optional()
    .describe(
      'Requests and limits, as in a container. They replace the defaults. The heap gets half of the memory limit.',
    ),
  concurrency: z
    .number()
    .int()
    .min(1)
    .max(128)
    .optional()
    .describe(
      `Chunks or archive segments in flight. A quarter as many members are backed up in parallel. Defaults to ${defaultConcurrency}. Allow 32 MiB of memory for each.`,
    ),
});

export type BackupPods = z.infer<typeof backupPods>;

export const maxSchedules = 8;

export const scheduleName = z
  .string()
  .max(20)
  .regex(/^[a-z0-9]([-a-z0-9]*[a-z0-9])?$/, 'must be lowercase letters, digits and "-", e.g. weekly');

const namedSchedule = z.object({
  name: scheduleName.describe("Part of its Backups' names."),
  schedule: schedule.describe('In cron format, in the time zone of backup.timeZone.'),
  keep: keep
    .default(7)
    .describe("Retention of this schedule's backups: a count, e.g. 7, or an age, e.g. 30d."),
  alsoKeep: alsoKeep.optional().describe('Backups to keep beyond "keep". They restore without PITR.'),
});

export type NamedSchedule = z.infer<typeof namedSchedule> & Pick<BackupMethod, 'type'>;

const listOf = <Item extends z.ZodType<{ name: string }>>(item: Item) =>
  z
    .array(item)
    .max(maxSchedules)
    .refine((all) => new Set(all.map(({ name }) => name)).size === all.length, 'each needs a name of its own')
    .optional()
    .describe(
      'More schedules, beside "schedule" or in its place. All use this destination. Each retains its own backups, and the archive since the oldest of them.',
    );

/** `spec.backup` of a cluster. */
export const clusterBackup = backupDestination
  .extend({
    incremental: backupMethod.shape.incremental,
    schedule: schedule
      .optional()
      .describe(
        'Backup schedule in cron format: minute, hour, day, month, weekday. If unset, backups run only when you create a Backup.',
      ),
    timeZone: timeZone.describe('The time zone of the schedule.'),
    keep: keep
      .default(7)
      .describe(
        'Retention of scheduled backups: a count, e.g. 7, or an age, e.g. 30d. An older backup is deleted only ' +
          'once a newer one is complete.',
      ),
    alsoKeep: alsoKeep
      .optional()
      .describe('Scheduled backups to keep beyond "keep". They restore without PITR.'),
    schedules: listOf(namedSchedule),
    scrub: interval
      .optional()
      .describe(
        'How often a backup also reads all older backups and the archive. The condition BackedUp names what is broken.',
      ),
    pods: backupPods.optional().describe('Settings of the backup, restore, archiver and drill pods.'),
    recover: z
      .boolean()
      .default(true)
      .describe(
        'A new cluster starts from the newest backup of its kind, namespace and name at this destination. It starts empty only if there is none. With false, it always starts empty.',
      ),
    drill: interval
      .optional()
      .describe(
        'Interval between restore tests. Each restores the latest backup into a temporary cluster, replays the archive, ' +
          "compares the data with the source's, and deletes that cluster.",
      ),
    drillQueries: z
      .array(drillQuery)
      .max(20)
      .optional()
      .describe('Your own checks, which each drill runs on the restored data.'),
  })
  .describe('Backup settings.');

/** As `clusterBackup`, for databases without a query language. */
export const backupWithoutQueries = clusterBackup
  .refine(({ drillQueries }) => !drillQueries?.length, {
    path: ['drillQueries'],
    error: 'a drill cannot run queries on this kind: remove it',
  })
  .describe('Backup settings.');

/** As `clusterBackup`, for databases that support PITR. */
export const continuousBackup = clusterBackup
  .extend({
    continuous: z
      .boolean()
      .optional()
      .describe(
        'Archives every write within seconds. This enables point-in-time recovery (PITR) with a Restore\'s "at". On by default if backups are scheduled, and go to a bucket.',
      ),
  })
  .refine(
    ({ continuous, schedule, schedules = [] }) =>
      !continuous || schedule !== undefined || schedules.length > 0,
    {
      path: ['continuous'],
      error: 'needs a schedule: the archive is pruned only when old backups expire',
    },
  )
  .describe('Backup settings.');

/** As `continuousBackup`, for databases that have these types of backup. */
export const backupOfTypes = (...types: NonNullable<BackupMethod['type']>[]) =>
  continuousBackup
    .safeExtend({
      type: z
        .enum(types)
        .optional()
        .describe(backupMethod.shape.type.description ?? ''),
      snapshotClassName: backupMethod.shape.snapshotClassName,
      schedules: listOf(
        namedSchedule.extend({ type: z.enum(types).optional().describe('Defaults to backup.type.') }),
      ),
    })
    .refine(
      ({ continuous, type, schedule, schedules = [] }) =>
        !continuous ||
        [...(schedule === undefined ? [] : [type]), ...schedules.map((each) => each.type ?? type)].some(
          (each) => each !== 'dump',
        ) ||
        (schedule === undefined && schedules.length === 0),
      {
        path: ['continuous'],
        error: 'needs a schedule of another type than dump: the archive cannot be replayed on a dump',
      },
    )
    .describe('Backup settings.');

export type ClusterBackup = z.infer<typeof clusterBackup> &
  BackupMethod & { continuous?: boolean | undefined; schedules?: NamedSchedule[] | undefined };

/** An archive on a PVC would fill it unasked, and none can be replayed on a dump. */
export function isArchivedByDefault({ to, type, schedule: main, schedules = [] }: ClusterBackup): boolean {
  const named: NamedSchedule[] = schedules;
  const types = [...(main === undefined ? [] : [type]), ...named.map((each) => each.type ?? type)];
  return !to.claim && types.some((each) => each !== 'dump');
}

/** `spec.backup` of a database that can archive its log, with the default of `continuous`. */
export const withArchive = (backup: ClusterBackup | undefined): ClusterBackup | undefined =>
  backup && { ...backup, continuous: backup.continuous ?? isArchivedByDefault(backup) };
