import { z } from 'zod';
import { standingBlock } from './blocked.ts';

/**
 * What the status of every kind has, because the observer writes it: the schema of a kind's own status extends this.
 * `conditionTypes` tells the types of its conditions.
 */
export const observedStatus = (conditionTypes: string) =>
  z.object({
    conditions: z
      .array(
        z.object({
          type: z.string().describe(conditionTypes),
          status: z.enum(['True', 'False', 'Unknown']).describe('Whether the condition holds.'),
          reason: z.string().optional().describe('The situation in one word.'),
          message: z.string().optional().describe('The situation in one sentence.'),
          lastTransitionTime: z.string().optional().describe('Since when the status is what it is.'),
          lastUpdateTime: z.string().optional().describe('When anything of this condition changed last.'),
          observedGeneration: z
            .number()
            .int()
            .optional()
            .describe('The generation of the resource that this was seen for.'),
        }),
      )
      .optional()
      .describe('What holds at present, one entry a type.'),
    blocked: standingBlock.optional().describe('Why Quorate does not go on; absent while it does.'),
    observedGeneration: z
      .number()
      .int()
      .optional()
      .describe('The generation of the resource that this status is about.'),
  });
