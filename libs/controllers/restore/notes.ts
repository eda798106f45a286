import { z } from 'zod';
import type { ObjectMeta } from '../../kube/object.ts';
import { readAs } from '../../members/backup/state.ts';
import { timeOf } from '../../members/facts/objects.ts';
import { notesAnnotation } from '../../members/state.ts';
import type { RecordNotes } from '../../members/steps/state.ts';
import type { Step } from '../../reconciler/contract.ts';

/** What must be remembered of a restore that is over, on its resource: by then, its backup may be deleted. */
const restoreNotes = z.object({
  isDone: z.literal(true),
  /** Another one of its name has done the same before, and it has done nothing. */
  wasBefore: z.literal(true).optional(),
  /** What its status says beside that. */
  said: z.looseObject({}).optional(),
  /** Why its backup did not come into the cluster, and never will: unless somebody corrects the spec, of which this is the generation. */
  failed: z.object({ reason: z.string(), message: z.string(), generation: z.number().optional() }).optional(),
});

export type RestoreNotes = z.infer<typeof restoreNotes>;

/** `undefined` where it is not over: also where somebody has corrected since what was refused. */
export function restoreNotesOf({ annotations, generation = 0 }: ObjectMeta): RestoreNotes | undefined {
  const notes = readAs(restoreNotes, annotations?.[notesAnnotation] ?? '');
  return (notes?.failed?.generation ?? generation) === generation ? (notes ?? undefined) : undefined;
}

/** What the plan of a restore knows of its own resource. */
export function ownFacts(metadata: ObjectMeta) {
  const { name, uid = '', resourceVersion = '', generation = 0, creationTimestamp } = metadata;
  const { isDone = false, failed, wasBefore, said } = restoreNotesOf(metadata) ?? {};
  const known = { name, uid, resourceVersion, generation, createdAtMs: timeOf(creationTimestamp) };
  return {
    ...known,
    isDone,
    ...(failed && { failed }),
    ...(wasBefore && { wasBefore }),
    ...(said && { said }),
  };
}

export function noteEnd(
  { uid, resourceVersion, generation }: { uid: string; resourceVersion: string; generation: number },
  message: string,
  { failed, wasBefore, said }: Omit<RestoreNotes, 'isDone'> = {},
): Step {
  const notes: RestoreNotes = {
    isDone: true,
    ...(wasBefore && { wasBefore }),
    ...(said && { said }),
    ...(failed && { failed: { ...failed, generation } }),
  };
  const args: RecordNotes<RestoreNotes> = { uid, resourceVersion, notes };
  return { step: 'recordNotes', why: `${message}: noted`, args };
}
