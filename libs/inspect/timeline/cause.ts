import type { Blocked } from '../../reconciler/contract.ts';
import { blockedBy, type Decision, type StepRecord } from '../../reconciler/decision.ts';
import { markedSteps, type StepMarks } from '../text/steps.ts';
import type { Difference } from './differences.ts';
import type { History, Incarnation } from './history.ts';
import { type Change, isSetback, isUserEdit, pluralOf } from './objects.ts';
import { bareName, type Found, foundOf, namesIn, observedChanges } from './subjects.ts';

/** A link in a chain of causes: a reconcile, or an external change. */
export type Cause = ReconcileCause | OutsideCause | UnknownCause;

export interface ReconcileCause {
  type: 'pass';
  decision: string;
  time: string;
  /** Empty if the reconcile only reported it. */
  steps: ({ step: string; why: string } & StepMarks)[];
  reason: string;
  message: string;
  blocked?: Blocked;
  /** What changed about its subjects since the previous reconcile. */
  saw: Difference[];
  /** Where its subjects occur in the facts, if nothing about them changed. */
  found: Found[];
  /** The number of idle reconciles in between. */
  skipped: number;
  /** Empty if it is shown elsewhere in the same answer. */
  because: Cause[];
}

/** A change in Kubernetes that no step made. */
export interface OutsideCause {
  type: 'change';
  time: string;
  object: string;
  change: Change['change'];
  differences: Difference[];
  by?: string;
  /** What is known about who deleted it. */
  hint?: string;
  /** It triggered the reconcile. Otherwise the reconcile only observed it. */
  woke?: boolean;
  /** An edit that was made in the meantime, and is not the direct cause. */
  meanwhile?: true;
}

export interface UnknownCause {
  type: 'unknown';
  words: string;
}

/**
 * The cause of a reconcile is an external change of its subjects, or else the last reconcile that acted. `asked` limits
 * the steps that are shown.
 */
export function causeOf(history: History, decision: Decision, asked?: readonly StepRecord[]): ReconcileCause {
  const { plan, error, steps } = decision;
  const blocked = blockedBy(decision);
  const index = history.decisions.indexOf(decision);
  const before = history.decisions[index - 1];
  const names = namesIn(history.cluster, decision);
  const shown = markedSteps(decision).filter(
    ({ outcome }, at) => outcome === 'done' && (asked?.some((each) => each === steps[at]) ?? true),
  );
  const saw = before === undefined ? [] : observedChanges(before, decision, names);
  return {
    type: 'pass',
    decision: decision.id,
    time: decision.time,
    steps: shown.map(({ step, why, isBookkeeping, recordsFailure }) => ({
      step,
      why,
      ...(isBookkeeping && { isBookkeeping }),
      ...(recordsFailure && { recordsFailure }),
    })),
    reason: plan?.reason ?? error?.code ?? '',
    message: plan?.message ?? error?.message ?? '',
    ...(blocked && { blocked }),
    saw,
    found: saw.length > 0 ? [] : foundOf(decision, names),
    skipped: 0,
    because: becauseOf(history, index),
  };
}

/** A cache, because many chains may lead to the same reconcile. */
const known = new WeakMap<History, Map<string, Cause[]>>();

function once(history: History, name: string, work: () => Cause[]): Cause[] {
  const ofHistory = known.get(history) ?? new Map<string, Cause[]>();
  known.set(history, ofHistory);
  const causes = ofHistory.get(name) ?? work();
  ofHistory.set(name, causes);
  return causes;
}

const becauseOf = (history: History, index: number): Cause[] =>
  once(history, `because ${index}`, () => lookBack(history, index));

function lookBack(history: History, index: number): Cause[] {
  const outside = outsideOf(history, index);
  const roots = outside.filter((cause) => cause.type === 'change');
  const isAskedFor = roots.some(({ object }) => isOf(history, object));
  if (roots.length > 0 && !isAskedFor) return [...outside, ...askedMeanwhile(history, index)];
  if (outside.length > 0) return outside;
  for (let earlier = index - 1; earlier >= 0; earlier--) {
    const decision = history.decisions[earlier];
    if (decision === undefined) break;
    const hasDone = decision.steps.some(({ outcome }) => outcome === 'done');
    const isCause = hasDone || outsideOf(history, earlier).length > 0;
    if (isCause) return [{ ...causeOf(history, decision), skipped: index - 1 - earlier }];
    if (isSteady(decision)) {
      const words = `no recorded cause: the earlier reconcile ${decision.id.slice(0, 8)} found the cluster healthy (${decision.plan?.message})`;
      return [{ type: 'unknown', words }];
    }
  }
  return [{ type: 'unknown', words: 'earlier records have expired' }];
}

/** Other edits of the resource since its last steady state. */
function askedMeanwhile(history: History, index: number): Cause[] {
  const own: Cause[] = [];
  for (let earlier = index - 1; earlier >= 0; earlier--) {
    const decision = history.decisions[earlier];
    if (decision === undefined || isSteady(decision)) break;
    const asked = outsideOf(history, earlier).filter(({ type }) => type === 'change') as OutsideCause[];
    const wishes = asked.filter(({ object, change }) => change !== 'deleted' && isOf(history, object));
    own.push(...wishes.map((wish) => ({ ...wish, meanwhile: true as const })));
  }
  return own;
}

const underWay = ['Blocked', 'Recovering', 'Upgrading', 'Scaling'];

const isSteady = ({ plan, approval, steps }: Decision): boolean =>
  plan?.status !== undefined &&
  steps.length === 0 &&
  blockedBy({ plan, approval }) === undefined &&
  !plan.status.conditions.some(({ type, status }) => underWay.includes(type) && status === 'True');

/** External changes of a reconcile's subjects that triggered it, or that it observed first. */
const outsideOf = (history: History, index: number): Cause[] =>
  once(history, `outside ${index}`, () => lookOutside(history, index));

function lookOutside(history: History, index: number): Cause[] {
  const decision = history.decisions[index];
  if (decision === undefined) return [];
  const sinceMs = Date.parse(history.decisions[index - 1]?.time ?? '') || 0;
  const untilMs = Date.parse(decision.time) + decision.durationMs.observe;
  const names = namesIn(history.cluster, decision);
  const changes = history.changes.filter(({ event, time }) => {
    const timeMs = Date.parse(time);
    return decision.wokenBy.includes(event) || (timeMs > sinceMs && timeMs <= untilMs);
  });
  const causes = changes.flatMap((change): Cause[] => {
    const isOwn = isOf(history, change.object) && isUserEdit(change);
    const isNamed = names.includes(bareName(change)) && isSetback(change);
    if (!isOwn && !(isNamed && !isConsequence(history, index, change))) return [];
    const woke = changes.some(({ uid, event }) => uid === change.uid && decision.wokenBy.includes(event));
    return outsideCause(history, change, index).map((cause) =>
      cause.type === 'change' && woke ? { ...cause, woke } : cause,
    );
  });
  // A deletion has two events: the request and the completion.
  return [...new Map(causes.map((cause) => [JSON.stringify(cause), cause])).values()];
}

/** Whether a recent step explains the change. For example, a removed member exits. */
function isConsequence(history: History, index: number, change: Change): boolean {
  if (change.change === 'deleted' || change.differences.some(({ path }) => path[0] === 'deletion'))
    return false;
  for (let earlier = index - 1; earlier >= 0; earlier--) {
    const decision = history.decisions[earlier];
    if (decision === undefined || isSteady(decision)) return false;
    const done = decision.steps.filter(({ outcome }) => outcome === 'done');
    if (done.some(({ subject }) => subject === bareName(change))) return true;
  }
  return false;
}

/** Whether it is the custom resource itself, and not an object with the same name. */
const isOf = (history: History, object: string): boolean =>
  object.endsWith(`/${history.cluster}`) && pluralOf(object.split('/')[0] ?? '') === undefined;

/** The change itself, or the reconcile whose step made it. */
function outsideCause(history: History, change: Change, index: number): Cause[] {
  const { uid, object, time } = change;
  const isEnd = change.change === 'deleted' || change.differences.some(({ path }) => path[0] === 'deletion');
  const incarnation = history.incarnations(object).find((each) => each.uid === uid);
  if (isEnd && incarnation) return deletionCause(history, object, incarnation, index);
  // A step's own write is an effect of its reconcile, not a cause of the next.
  if (change.change === 'added' && incarnation && creatorOf(history, incarnation)) return [];
  if (change.by === 'quorate') return [];
  const { differences: found, by } = change;
  return [{ type: 'change', time, object, change: change.change, differences: found, ...(by && { by }) }];
}

/** A step that ran longer than this before a deletion event did not cause it. */
const deletionDelayMs = 10_000;

/** Who deleted it: a step of a reconcile before the index `before`, or an external actor. */
export function deletionCause(
  history: History,
  object: string,
  incarnation: Incarnation,
  before = history.decisions.length,
): Cause[] {
  const { uid, deletionAt, goneAt } = incarnation;
  if (deletionAt === undefined) return [];
  const deletionMs = Date.parse(deletionAt);
  const steps = history.touching(uid).filter(({ decision }) => {
    const begunMs = Date.parse(decision.time);
    const isInTime = begunMs <= deletionMs && deletionMs - begunMs < deletionDelayMs;
    return isInTime && history.decisions.indexOf(decision) < before;
  });
  // For a short-lived object, the creating step also falls in the window.
  const made = creatorOf(history, incarnation);
  const step = steps.findLast(({ record }) => record !== made?.record);
  if (step) return [causeOf(history, step.decision, [step.record])];
  return [
    {
      type: 'change',
      time: deletionAt,
      object,
      change: 'deleted',
      differences: [],
      hint: hintOf(incarnation, goneAt),
    },
  ];
}

/** The step that created it, if recorded. */
export function creatorOf(history: History, { uid, seenAt }: Incarnation) {
  return history.touching(uid).find(({ decision }) => Date.parse(decision.time) <= Date.parse(seenAt));
}

function hintOf({ object, deletionAt }: Incarnation, goneAt: string | undefined): string {
  const { conditions = [] } = (object['status'] ?? {}) as {
    conditions?: { type: string; reason?: string; message?: string }[];
  };
  // Since 1.26, Kubernetes records on a pod why it terminates it.
  const noted = conditions.find(({ type }) => type === 'DisruptionTarget');
  const who = noted
    ? `by Kubernetes: ${[noted.reason, noted.message].filter(Boolean).join(': ')}`
    : 'by a user or another controller';
  return goneAt !== undefined && goneAt !== deletionAt ? `${who}; gone at ${goneAt.slice(11, 23)}` : who;
}
