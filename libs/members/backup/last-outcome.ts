import { z } from 'zod';

/**
 * On a cluster's resource, as JSON: how the latest of each ended. Written by the backup or the restore itself, and read by the
 * cluster's own passes.
 */
export const lastAnnotations = {
  backup: 'quorate.io/last-backup',
  drill: 'quorate.io/last-drill',
};

const end = z.object({
  name: z.string(),
  at: z.string(),
  message: z.string(),
  /** Of a drill that has succeeded: how long it took until the restored cluster served. */
  servedSeconds: z.number().optional(),
});

const outcome = end.extend({
  isComplete: z.boolean(),
  /** The last that was complete, where this one is not. */
  lastComplete: end.optional(),
});

export type Outcome = z.infer<typeof outcome>;

/** The outcome with what there is to fall back on, of which the one before knows. */
export function following(before: Outcome | undefined, last: Outcome): Outcome {
  if (last.isComplete || !before) return last;
  const { isComplete, lastComplete, ...own } = before;
  const known = isComplete ? own : lastComplete;
  return known ? { ...last, lastComplete: known } : last;
}

/** `undefined` where there is none, or somebody has changed the note: nothing depends on it. */
export function parseOutcome(text: string | undefined): Outcome | undefined {
  try {
    return outcome.safeParse(JSON.parse(text ?? '')).data;
  } catch {
    return undefined;
  }
}
