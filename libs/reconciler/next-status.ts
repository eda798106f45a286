import { isDeepStrictEqual } from 'node:util';
import { type BlockedStatus, blockedText } from './blocked.ts';
import { approvalRequired, type BlockedState, blockedStateOf, failing } from './blocked-status.ts';
import type { ClusterStatus, Condition, Reason } from './contract.ts';
import type { Decision } from './decision.ts';
import { type Failovers, nextFailovers } from './failovers.ts';
import type { OperationStatus } from './operations.ts';
import { readinessOf } from './readiness.ts';

/** Minimum time before a reworded error replaces the one in the status. */
const tellAgainMs = 10 * 60_000;

/** These are removed once they no longer apply. Any other condition stays until it is set again. */
const optional = ['Stopped', 'MaintenancePending', 'Replicating', 'Inert', 'RestoreFailed'];

/** A condition as it stands in the resource. */
export interface WrittenCondition extends Condition {
  lastTransitionTime: string;
  lastUpdateTime: string;
  observedGeneration?: number;
}

export interface WrittenStatus {
  conditions?: WrittenCondition[];
  blocked?: BlockedStatus;
  failovers?: Failovers;
  [field: string]: unknown;
}

/** How much of the status a decision sets. `everything` supersedes all earlier decisions. */
export function shareOf(decision: Decision): 'everything' | 'a part' | 'nothing' {
  // After a lost task, the next worker may already have decided on newer facts.
  if (decision.resource === undefined || decision.error?.code === 'TASK_LOST') return 'nothing';
  const isPlanned = decision.plan?.status !== undefined;
  const isStillBlocked = blockedStateOf(decision) !== undefined;
  if (isPlanned && isStillBlocked) return 'everything';
  return isPlanned || isStillBlocked ? 'a part' : 'nothing';
}

/**
 * Applies ordered decisions to the current status. `undefined` if nothing changes. Conditions are merged by type,
 * following the Kubernetes API conventions: `lastTransitionTime` changes only with the status, `lastUpdateTime` with
 * any field. Pure.
 */
export function nextStatus(
  current: WrittenStatus,
  decisions: readonly Decision[],
  nowIso: string,
): WrittenStatus | undefined {
  const saying = decisions.filter((decision) => shareOf(decision) !== 'nothing');
  const last = saying.at(-1);
  if (last === undefined) return undefined;
  const planned = saying.findLast(({ plan }) => plan?.status !== undefined);
  const judged = saying.findLast((decision) => blockedStateOf(decision) !== undefined);
  const standing = judged && blockedStateOf(judged);
  const wanted = planned?.plan?.status;
  const { blocked: before, ...rest } = current;
  const { condition, blocked } = standing
    ? blockedNow(standing, current, nowIso)
    : { condition: undefined, blocked: before };
  const asked = [
    ...(wanted?.conditions ?? []).map((each) => ({
      condition: withHeldEdit(each as Condition, planned),
      by: planned,
    })),
    ...(condition ? [{ condition, by: judged }] : []),
  ];
  const isOver = ({ type }: Condition): boolean =>
    optional.includes(type) && wanted?.conditions.every((each) => each.type !== type) === true;
  const conditions = (current.conditions ?? []).filter((each) => !isOver(each));
  const set = (each: Condition, by: Decision | undefined): void => {
    const index = conditions.findIndex((present) => present.type === each.type);
    const next = written(each, conditions[index], by?.resource?.generation, nowIso);
    if (index < 0) conditions.push(next);
    else conditions[index] = next;
  };
  const outage = wanted && planned?.health && lastingOutage(current, wanted as ClusterStatus, nowIso);
  for (const { condition: each, by } of asked)
    set(each.type === 'Degraded' && each.status === 'False' ? (outage ?? each) : each, by);
  const { state, operations } = (wanted ?? rest) as { state?: string; operations?: OperationStatus[] };
  for (const each of readinessOf(conditions, state === 'Failed', operations)) set(each, last);
  const observedGeneration = last.resource?.generation;
  const { processes: _, ...health } = planned?.health ?? {};
  const failovers = saying.reduce(nextFailovers, current.failovers);
  const next = {
    ...(wanted ?? rest),
    ...health,
    ...withHeldOperation(planned),
    ...(failovers && { failovers }),
    observedGeneration,
    conditions,
    ...(blocked && { blocked }),
  };
  return isDeepStrictEqual(next, current) ? undefined : next;
}

/** A plan has no memory of the status, so it cannot know how long the cluster has been unavailable. */
function lastingOutage(current: WrittenStatus, wanted: ClusterStatus, nowIso: string): Condition | undefined {
  const isOutage = ({ type, status }: Condition): boolean => type === 'Available' && status === 'False';
  const [before, now] = [current.conditions?.find(isOutage), wanted.conditions.find(isOutage)];
  // Those take as long as their data does, and slow pods have causes of their own.
  const isMeant = ['Creating', 'Stopped', 'Starting'].includes(String(wanted['phase']));
  if (!before || !now || isMeant || Date.parse(nowIso) - Date.parse(before.lastTransitionTime) < 60_000)
    return undefined;
  const message = `the cluster has been unavailable since ${before.lastTransitionTime}: ${now.message}`;
  return { type: 'Degraded', status: 'True', reason: now.reason, message };
}

function withHeldOperation(planned: Decision | undefined): { operations?: OperationStatus[] } {
  const { blocked, reason } = planned?.approval ?? {};
  // Only a database has health, and that field.
  if (!blocked || !planned?.health) return {};
  const others = (planned.plan?.status?.['operations'] ?? []) as OperationStatus[];
  return {
    operations: [
      ...others,
      { reason: reason ?? approvalRequired, class: 'change', waitsFor: reason ? 'user' : 'approval' },
    ],
  };
}

/** The plan is for the accepted spec, and the condition is read as being about the edited one. */
function withHeldEdit(condition: Condition, planned: Decision | undefined): Condition {
  const { blocked: held, hash, reason = approvalRequired } = planned?.approval ?? {};
  if (condition.type !== 'SpecApplied' || (held ?? hash) === undefined) return condition;
  const message = held?.evidence ?? `plan ${hash} is accepted, and the next reconcile applies it`;
  return { type: condition.type, status: 'False', reason: reason as Reason, message };
}

function written(
  condition: Condition,
  present: WrittenCondition | undefined,
  generation: number | undefined,
  nowIso: string,
): WrittenCondition {
  const { type, status, reason, message } = condition;
  const isSame = present?.status === status && present.reason === reason && present.message === message;
  return {
    type,
    status,
    reason,
    message,
    lastTransitionTime: present?.status === status ? present.lastTransitionTime : nowIso,
    lastUpdateTime: isSame ? present.lastUpdateTime : nowIso,
    ...(generation !== undefined && { observedGeneration: generation }),
  };
}

/** The condition Blocked and `status.blocked`. */
function blockedNow(
  standing: BlockedState,
  current: WrittenStatus,
  nowIso: string,
): { condition: Condition; blocked: BlockedStatus | undefined } {
  const type = 'Blocked';
  if (standing === 'free') {
    const message = 'not blocked';
    return { condition: { type, status: 'False', reason: 'NotBlocked', message }, blocked: undefined };
  }
  const { reason } = standing;
  const reported = isJustReported(current, reason, nowIso) ? current.blocked : undefined;
  const blocked = { ...(reported ?? standing.blocked), since: blockedSince(current, reason) ?? nowIso };
  return { condition: { type, status: 'True', reason, message: blockedText(blocked) }, blocked };
}

/**
 * An error's text can vary between attempts. Writing each one would change the status and trigger a reconcile,
 * defeating the backoff.
 */
function isJustReported({ conditions }: WrittenStatus, reason: Reason, nowIso: string): boolean {
  const present = conditions?.find(({ type }) => type === 'Blocked');
  if (reason !== failing || present?.status !== 'True' || present.reason !== reason) return false;
  return Date.parse(nowIso) - Date.parse(present.lastUpdateTime) < tellAgainMs;
}

/** When the cluster became blocked for this reason. An earlier reason does not count. */
function blockedSince({ conditions, blocked }: WrittenStatus, reason: Reason): string | undefined {
  const present = conditions?.find(({ type }) => type === 'Blocked');
  if (present?.status !== 'True' || present.reason !== reason) return undefined;
  // An older CRD drops the field. A changing timestamp would then cause endless writes.
  return blocked?.since ?? present.lastTransitionTime;
}

const isObject = (value: unknown): value is WrittenStatus =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** A merge patch that also removes the fields missing from the next status, at any depth. Pure. */
export function statusPatch(current: WrittenStatus, next: WrittenStatus): Record<string, unknown> {
  const gone = Object.keys(current).filter((field) => !(field in next));
  const kept = Object.entries(next).map(([field, value]) => {
    const before = current[field];
    return [field, isObject(before) && isObject(value) ? statusPatch(before, value) : value];
  });
  return Object.fromEntries([...gone.map((field) => [field, null]), ...kept]);
}
