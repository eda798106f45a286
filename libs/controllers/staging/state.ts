import { z } from 'zod';
import type { Origin } from '../../members/backup/origin.ts';
import type { Reason } from '../../reconciler/contract.ts';
import { digest } from '../../reconciler/digest.ts';

/** In the annotation `quorate.io/notes`. If it is lost, a new refresh begins. */
export const stagingState = z.object({
  /** The latest refresh. */
  run: z
    .object({
      startedAtMs: z.number(),
      generation: z.number(),
      backup: z.string(),
      /** Refreshes before this one that were interrupted in a row. */
      retries: z.number().optional(),
      /** The scratch cluster's processes when the script began. */
      processes: z.string().optional(),
      /** Its backup was taken from those same processes, after the script had succeeded. */
      isMasked: z.literal(true).optional(),
      ended: z.object({ reason: z.custom<Reason>(), message: z.string() }).optional(),
    })
    .optional(),
  refreshed: z.object({ backup: z.string(), at: z.string() }).optional(),
});

export type StagingState = z.infer<typeof stagingState>;
export type Run = NonNullable<StagingState['run']>;

/** The objects of one refresh. No later one can mistake them for its own. */
export function namesOf({ name, uid }: { name: string; uid: string }, { startedAtMs }: Run) {
  const id = `${name}-${digest([uid, startedAtMs]).slice(0, 6)}`;
  return { scratch: id, unmasked: `${id}-unmasked`, mask: `${id}-mask`, masked: `${id}-masked` };
}

/**
 * Whether a cluster has its data from a refresh: from the backup of a scratch cluster, on that refresh's own PVC. Any Restore
 * can have such a name. The uid does not count, so that a recreated StagingCopy goes on with its copy.
 */
export function isFromRefresh({ restoreName = '', to, folder }: Origin, name: string): boolean {
  const [, scratch, of] = /^((.*)-[0-9a-f]{6})-masked$/.exec(restoreName) ?? [];
  return of === name && to.claim?.name === restoreName && folder.includes(`/${scratch}/`);
}
