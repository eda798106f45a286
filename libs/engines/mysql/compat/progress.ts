import { z } from 'zod';
import type { Condition, Plan } from '../../../reconciler/contract.ts';

/** What a Backup and a Restore of Oracle's archived operator have in common: how they tell how far they are. Pure. */

export const scheduledMember = z
  .string()
  .optional()
  .describe(
    'Set by the archived operator when it started the operation. Quorate ignores resources that have it.',
  );

/** What that operator has begun is never done again: after a switch, all its restores of years would be. */
export const leftAlone: Plan = {
  reason: 'DoneBefore',
  message: 'spec.scheduledMember says that another operator has dealt with it: it is not done again',
  steps: [],
  status: undefined,
};

export const times = {
  timeStarted: z.string().optional().describe('Start time.'),
  timeCompleted: z.string().optional().describe('Completion time.'),
};

/** The four conditions of that operator, from the state that a plan of Quorate's own kinds tells. */
export function conditionsOf({ reason, message, status }: Plan): Condition[] {
  const state = status?.['state'];
  const holding = {
    Scheduled: state !== 'Waiting',
    Running: state === 'Running',
    Complete: state === 'Complete',
    Failed: state === 'Failed',
  };
  return Object.entries(holding).map(([type, holds]) => ({
    type,
    status: holds ? 'True' : 'False',
    reason,
    message,
  }));
}
