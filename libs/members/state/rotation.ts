import { z } from 'zod';

/** What Quorate stores about the rotation of a cluster's credentials. See rotation/plan.ts. */

const stage = z.enum(['Trusting', 'Switching', 'Dropping']);

export type RotationStage = z.infer<typeof stage>;

/** A rotation that has not ended. */
export const rotationState = z.object({
  /** What it replaces: the passwords that Quorate has generated for clients, the members' password, and the CA. */
  replaces: z.array(z.enum(['passwords', 'members', 'ca'])),
  /** Applications get no time to reload their Secrets. */
  isImmediate: z.literal(true).optional(),
  stage: stage.optional(),
  /** When the Secrets got that stage, if older pods must restart. */
  sinceMs: z.number().optional(),
  /** When all members had it. */
  loadedAtMs: z.number().optional(),
});

export type Rotation = z.infer<typeof rotationState>;

/** The last rotation of the clients' passwords. It outlasts that rotation, because each User resource follows at its own turn. */
export const lastRotation = z.object({ atMs: z.number(), isImmediate: z.literal(true).optional() });

export type LastRotation = z.infer<typeof lastRotation>;
