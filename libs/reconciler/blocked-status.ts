import { catalogue, type ErrorCode } from '../errors/catalogue.ts';
import type { Blocked, Reason } from './contract.ts';
import { type Decision, failsPersistently } from './decision.ts';

/** Whether a cluster is blocked, and the reason. */
export type BlockedState = { reason: Reason; blocked: Blocked } | 'free';

type Failure = NonNullable<Decision['error']>;

/** The reason for an error that persists across retries. */
export const failing = 'Failing';

export const approvalRequired = 'ApprovalRequired';

/**
 * Whether a plan rule or a non-retryable error blocks the cluster. `undefined` if this reconcile could not tell. Pure.
 */
export function blockedStateOf(decision: Decision): BlockedState | undefined {
  const [state, held] = [firstBlock(decision), decision.approval?.blocked];
  if (!held || decision.approval?.hash === undefined || typeof state !== 'object' || state.blocked === held)
    return state;
  // The edit that waits may be the way out, so its command comes first.
  const { rule, evidence, action } = state.blocked;
  const edit = `an edit awaits approval (${held.evidence}): ${held.action}`;
  return { ...state, blocked: { rule, evidence, action: `${edit}; or ${action}` } };
}

function firstBlock(decision: Decision): BlockedState | undefined {
  const { plan, approval, error } = decision;
  const refused = error && refusalOf(error);
  if (refused) return refused;
  // A record may have any reason, e.g. from an outside engine.
  if (plan?.blocked) return { reason: plan.reason as Reason, blocked: plan.blocked };
  if (approval?.blocked)
    return { reason: (approval.reason as Reason | undefined) ?? approvalRequired, blocked: approval.blocked };
  if (error && failsPersistently(decision)) {
    const rule = 'a failed step is retried at least twice a minute';
    return { reason: failing, blocked: { rule, evidence: error.message, action: actionFor(error) } };
  }
  return error || !plan?.status ? undefined : 'free';
}

/** What rejected a write, by error code. */
const refusals: Partial<Record<ErrorCode, { reason: Reason; rule: string }>> = {
  KUBE_QUOTA_EXCEEDED: {
    reason: 'QuotaExceeded',
    rule: "objects must fit the namespace's ResourceQuota",
  },
  KUBE_ADMISSION_REFUSED: {
    reason: 'AdmissionRefused',
    rule: "objects must pass the Kubernetes cluster's admission policies",
  },
  FORMAT_NEWER: {
    reason: 'FormatNewer',
    rule: 'Quorate does not act on state that this version might misread',
  },
  SPEC_UNFIT: {
    reason: 'SpecUnfit',
    rule: 'Quorate does not act while it cannot record its decisions',
  },
  ANSWER_TOO_LARGE: {
    reason: 'AnswerTooLarge',
    rule: 'Quorate reads no answer beyond its size limit',
  },
  DEADLINE_EXCEEDED: {
    reason: 'DeadlineExceeded',
    rule: 'every observation and step has a deadline',
  },
  WORKER_CRASHED: {
    reason: 'WorkerCrashed',
    rule: 'work that ends its worker is not repeated without limit',
  },
  KUBE_WEBHOOK_FAILED: {
    reason: 'WebhookFailed',
    rule: 'writes wait until the admission webhook responds',
  },
};

/** Explains an error that retrying cannot fix. Running members are unaffected. */
function refusalOf(error: Failure): BlockedState | undefined {
  const { code, message, retryable } = error;
  const refusal = refusals[code as ErrorCode];
  if (refusal === undefined && retryable) return undefined;
  const { reason, rule } = refusal ?? {
    reason: 'Refused',
    rule: 'a rejected step is never bypassed',
  };
  return { reason, blocked: { rule, evidence: message, action: actionFor(error) } };
}

/** A record from another version can have an unknown error code. */
function actionFor({ code, help: own }: Failure): string {
  const help =
    own ?? (catalogue[code as ErrorCode] as { help: string } | undefined)?.help ?? 'Read the evidence.';
  return `${help.charAt(0).toLowerCase()}${help.slice(1)}`.replace(/\.$/, '');
}
