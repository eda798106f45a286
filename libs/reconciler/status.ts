import { z } from 'zod';
import { blockedStatus } from './blocked.ts';

/**
 * The status fields that the observer writes for every kind. `conditionTypes` describes the kind's condition types.
 */
export const observedStatus = (conditionTypes: string) =>
  z.object({
    conditions: z
      .array(
        z.object({
          type: z
            .string()
            .describe(`${conditionTypes} Ready, Reconciling, Stalled: a summary for kstatus and Flux.`),
          status: z.enum(['True', 'False', 'Unknown']).describe('Status of the condition.'),
          reason: z.string().optional().describe('Machine-readable reason for the status.'),
          message: z.string().optional().describe('Human-readable explanation.'),
          lastTransitionTime: z.string().optional().describe('When the status last changed.'),
          lastUpdateTime: z.string().optional().describe('When any field of this condition last changed.'),
          observedGeneration: z
            .number()
            .int()
            .optional()
            .describe('The metadata.generation that this condition is based on.'),
        }),
      )
      .optional()
      .describe('Current conditions, one per type.'),
    blocked: blockedStatus
      .optional()
      .describe('Why Quorate cannot proceed. Absent unless the cluster is blocked.'),
    observedGeneration: z
      .number()
      .int()
      .optional()
      .describe('The metadata.generation that this status is based on.'),
  });
