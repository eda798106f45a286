import { z } from 'zod';
import { counts, keepSchema } from './job.ts';

/** Lists a backup's files. It is written last, so a directory without it is not a backup. */
export const manifestName = 'manifest.json';

export const manifest = z.object({
  format: z.literal(1),
  cluster: z.object({ kind: z.string(), namespace: z.string(), name: z.string(), uid: z.string() }),
  /** The version of the database. */
  version: z.string(),
  takenAt: z.string(),
  /** When the backup finished. It is consistent only from then on, so PITR cannot target an earlier time. */
  endedAt: z.string(),
  parts: z.array(
    z.object({
      name: z.string(),
      /** Before it was encrypted. */
      sizeBytes: z.number(),
      sha256: z.string(),
    }),
  ),
  isEncrypted: z.boolean(),
  counts: counts.optional(),
  /** See `Copy`. */
  logFile: z.string().optional(),
  keep: keepSchema.optional(),
  /** See `takeJob`. */
  extra: z.boolean().optional(),
});

export type Manifest = z.infer<typeof manifest>;
