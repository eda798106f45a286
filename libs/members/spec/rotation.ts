import { z } from 'zod';
import { schedule, timeZone } from './backup.ts';
import { duration } from './duration.ts';

/** `spec.rotation`. */
export const rotation = z
  .object({
    schedule: schedule
      .optional()
      .describe(
        'When to rotate, in cron format, e.g. "0 3 1 * *". The rotation begins in the next maintenance window.',
      ),
    timeZone: timeZone.describe('The time zone of the schedule.'),
    gracePeriod: duration
      .optional()
      .describe(
        'How long applications have to reload their Secrets, after each of the first two stages. Defaults to tls.clientGracePeriod.',
      ),
  })
  .optional()
  .describe('The rotation of all passwords and of the CA, as "quorate rotate" does it.');
