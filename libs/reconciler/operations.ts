import { z } from 'zod';

const operation = z.object({
  reason: z.string().describe('The situation, as in a condition.'),
  class: z.string().describe('guard, repair, finish, request, change or planned.'),
  waitsFor: z
    .string()
    .optional()
    .describe(
      'paused, stopped, restore, repair, finish, window, approval or user. Unset while it is in progress.',
    ),
});

export type OperationStatus = z.infer<typeof operation>;

/** `status.operations`. */
export const operationsField = z
  .array(operation)
  .optional()
  .describe('What is in progress, and what waits. Unset while there is nothing to do.');
