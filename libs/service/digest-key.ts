import { randomBytes } from 'node:crypto';
import { z } from 'zod';

/** For services that redact secrets. */
export const digestSettings = z.object({
  QUORATE_DIGEST_KEY: z
    .string()
    .min(16, 'use at least 16 characters')
    .optional()
    .describe(
      'Key for the digests that replace secret values in events and records. A shared key makes digests ' +
        'comparable across processes. If unset, each process uses a random key. Secret.',
    ),
});

export function digestKeyOf(config: z.infer<typeof digestSettings>): string {
  return config.QUORATE_DIGEST_KEY ?? randomBytes(32).toString('hex');
}
