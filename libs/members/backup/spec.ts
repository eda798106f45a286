import { Cron } from 'croner';
import { z } from 'zod';
import { storePlace } from '../../store/place.ts';
import { keepSchema } from './job.ts';

/** What the specs of a cluster and of a Backup say about backups. */

export const keep = keepSchema;

export const backupPlace = z.object({
  to: storePlace.describe('Where backups are kept.'),
  encryption: z
    .object({
      secret: z
        .string()
        .min(1)
        .describe('The name of a Secret whose entry "key" holds it, as `age-keygen` writes it.'),
    })
    .optional()
    .describe(
      'A key with which backups are encrypted before they leave the cluster. Whoever loses it, loses them.',
    ),
});

export type BackupPlace = z.infer<typeof backupPlace>;

/** Whether these can be read, and ever come to pass: 31 February does not. */
function isSchedule(schedule: string, timezone = 'UTC'): boolean {
  try {
    return new Cron(schedule, { paused: true, timezone }).nextRun(new Date(0)) !== null;
  } catch {
    return false;
  }
}

export const schedule = z
  .string()
  .refine((text) => isSchedule(text), { error: 'no schedule: write it as cron does, e.g. "0 3 * * *"' });

/** `spec.backup` of a cluster. */
export const clusterBackup = backupPlace
  .extend({
    schedule: schedule
      .optional()
      .describe(
        'When backups are made, as cron writes it: minute, hour, day, month, day of the week. Without it, only when somebody creates a Backup.',
      ),
    timeZone: z
      .string()
      .refine((zone) => isSchedule('@daily', zone), { error: 'no time zone: e.g. "Europe/Berlin"' })
      .default('UTC')
      .describe('The time zone of the schedule.'),
    keep: keep
      .default(7)
      .describe(
        'How many backups of the schedule stay, e.g. 7, or for how long, e.g. 30d. An older one is deleted once a newer one is safe.',
      ),
    drill: z
      .enum(['daily', 'weekly', 'monthly'])
      .optional()
      .describe(
        'How often the latest backup is restored into a cluster of one member, read, and thrown away: only so is it known to be good.',
      ),
  })
  .describe('Backups of this cluster.');

/** The same where a database keeps a log by which a backup can be brought to any later moment. */
export const continuousBackup = clusterBackup
  .extend({
    continuous: z
      .boolean()
      .default(false)
      .describe(
        'Whether all that is written is kept as well, within seconds: then a Restore can go back to any moment, and not only to a backup.',
      ),
  })
  .refine(({ continuous, schedule }) => !continuous || schedule !== undefined, {
    path: ['continuous'],
    error: 'needs a schedule: what is written is kept until the oldest backup goes',
  })
  .describe('Backups of this cluster.');

export type ClusterBackup = z.infer<typeof clusterBackup> & { continuous?: boolean };
