import { z } from 'zod';
import type { KubeObject } from '../../kube/object.ts';
import { notesAnnotation } from '../state.ts';
import { backupSource, failed, taken } from './job.ts';
import { backupPlace } from './spec.ts';

/**
 * What must be remembered of a backup, on its resource: each attempt before its pod is made, and how it ended before that pod
 * is deleted.
 */
const backupNotes = backupSource.extend({
  attempt: z.number().int().min(1),
  encryption: backupPlace.shape.encryption,
  /** The pod of this attempt could not be made. */
  refused: z.object({ atMs: z.number(), message: z.string() }).optional(),
  /** What is said of those before, where it is made again and again. */
  said: z.looseObject({}).optional(),
  ended: z.object({ at: z.string(), complete: taken.optional(), failed: failed.optional() }).optional(),
});

export type BackupNotes = z.infer<typeof backupNotes>;

/** Notes that nobody can read were not written by us: the backup begins again. */
export function backupNotesOf(resource: KubeObject | undefined): BackupNotes | null {
  const text = resource?.metadata.annotations?.[notesAnnotation];
  return (text !== undefined && readAs(backupNotes, text)) || null;
}

/** What the text says, if it is JSON of this shape. */
export function readAs<Schema extends z.ZodType>(schema: Schema, text: string): z.infer<Schema> | null {
  try {
    return schema.safeParse(JSON.parse(text)).data ?? null;
  } catch {
    // No JSON: somebody else's words.
    return null;
  }
}
