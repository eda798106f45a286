import { z } from 'zod';

/**
 * On a cluster's resource: the latest backup and drill results, as JSON. The Backup or Restore writes them, and the
 * cluster's reconciles read them.
 */
export const lastAnnotations = {
  backup: 'quorate.io/last-backup',
  drill: 'quorate.io/last-drill',
};

const end = z.object({
  name: z.string(),
  at: z.string(),
  message: z.string(),
  /** For a successful drill: time until the restored cluster was available. */
  servedSeconds: z.number().optional(),
});

const outcome = end.extend({
  isComplete: z.boolean(),
  /** The last successful one, if this one failed. */
  lastComplete: end.optional(),
  /** Of the cluster's own destination, see `taken`. */
  damage: z.string().optional(),
  damagedMember: z.string().optional(),
  pitrSince: z.string().optional(),
});

export type Outcome = z.infer<typeof outcome>;

/** Carries over the last success from the previous outcome. */
export function following(before: Outcome | undefined, last: Outcome): Outcome {
  if (last.isComplete || !before) return last;
  const known = before.isComplete ? end.parse(before) : before.lastComplete;
  return known ? { ...last, lastComplete: known } : last;
}

/** `undefined` if the annotation is missing or invalid. Nothing depends on it. */
export function parseOutcome(text: string | undefined): Outcome | undefined {
  if (text === undefined) return undefined;
  try {
    return outcome.safeParse(JSON.parse(text)).data;
  } catch {
    return undefined;
  }
}
