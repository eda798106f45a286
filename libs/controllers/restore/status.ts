import type { RestoreState } from '../../members/backup/restore-resource.ts';
import type { Plan, Reason } from '../../reconciler/contract.ts';
import type { StoredRestore } from './state.ts';

const lookAgainMs = 2000;

const status = (
  state: RestoreState,
  isComplete: boolean,
  reason: Reason,
  message: string,
): Plan['status'] => ({
  state,
  conditions: [{ type: 'Complete', status: isComplete ? 'True' : 'False', reason, message }],
});

export const waiting = (reason: Reason, message: string, state: RestoreState = 'Waiting'): Plan => ({
  reason,
  message,
  steps: [],
  requeueAfterMs: lookAgainMs,
  status: status(state, false, reason, message),
});

export const served = (message: string): Plan => ({
  reason: 'Complete',
  message,
  steps: [],
  status: status('Complete', true, 'Complete', message),
});

export const failed = ({ reason, message }: NonNullable<StoredRestore['failed']>): Plan => ({
  reason: reason as Reason,
  message,
  steps: [],
  status: status('Failed', false, reason as Reason, message),
});

export const blocked = (reason: Reason, rule: string, evidence: string, action: string): Plan => ({
  ...waiting(reason, evidence),
  requeueAfterMs: 10_000,
  blocked: { rule, evidence, action },
});
