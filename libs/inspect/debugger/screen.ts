import type { Blocked, Plan } from '../../reconciler/contract.ts';
import { blockedBy } from '../../reconciler/decision.ts';
import { differencesOf } from '../../reconciler/difference.ts';
import type { Replayed } from '../../reconciler/replay.ts';
import type { Paint } from '../text/paint.ts';
import { markedSteps, stepSentence, stepWords } from '../text/steps.ts';
import { shortId } from '../timeline/lines.ts';
import { observations } from '../timeline/observations.ts';
import { sentencesOf } from '../timeline/sentences.ts';
import { cut, evidenceBeyond, fold, isInSteps } from '../timeline/text.ts';
import { spanText, timeText } from './moment.ts';
import type { Replanned } from './replan.ts';
import type { Assignment } from './set.ts';
import { situationLines } from './situations.ts';
import { stateLines } from './state.ts';
import type { View, WhatIf } from './view.ts';

/** One reconcile on one screen of about 40 lines: what changed, what was tried, and what was decided. Pure. */

const most = { changes: 7, members: 5, situations: 7, steps: 9, differences: 3 };
const longestLine = 140;

export function screenLines(view: View, replayed: Replayed, paint: Paint): string[] {
  const { decision, state, replanned, whatIf } = view;
  const head = `${paint('bold', `Reconcile ${shortId(decision.id)}`)} of ${decision.key} at ${timeText(decision.time)} UTC`;
  // The two decisions are compared, so they must fit on the screen together.
  if (whatIf)
    return [
      head,
      ...recordedLines(view, paint),
      ...replayLines(replayed, paint),
      ...whatIfLines(view, whatIf, paint),
    ];
  const members = stateLines({ members: state.members });
  const isOthers = replanned.plan && replanned.plan.reason !== decision.plan?.reason;
  return [
    head,
    ...changeLines(view, paint),
    ...section(
      'Members',
      [...fold(members, most.members), ...stateLines({ ...state, members: [] }).map(short)],
      paint,
    ),
    ...section(
      `Situations${isOthers ? ', as this version tries them' : ', in order'}`,
      triedLines(replanned, paint),
      paint,
    ),
    ...recordedLines(view, paint),
    ...replayLines(replayed, paint),
  ];
}

const section = (title: string, lines: string[], paint: Paint): string[] =>
  lines.length === 0 ? [] : ['', paint('bold', title), ...lines.map((line) => `  ${line}`)];

const short = (text: string): string => cut(text, longestLine);

function changeLines({ decision, since }: View, paint: Paint): string[] {
  if (!decision.facts) return section('Facts', ['none are recorded'], paint);
  if (!since) return section('Changed', ['unknown: no earlier reconcile is recorded'], paint);
  const ago = spanText(Date.parse(decision.time) - Date.parse(since.decision.time));
  const sentences = sentencesOf(since.changes);
  // The finer changes matter only if there is no other.
  const lines = sentences.length > 0 ? sentences : observations(since.changes);
  return section(
    `Changed since reconcile ${shortId(since.decision.id)}, ${ago} earlier`,
    lines.length > 0 ? fold(lines.map(short), most.changes) : ['nothing'],
    paint,
  );
}

function triedLines({ plan, trace }: Replanned, paint: Paint): string[] {
  if (!trace) return plan ? [`no runbook was traced for ${plan.reason}`] : [];
  const lines = situationLines(trace.situations, paint);
  const isKept = (line: string, index: number): boolean => index < most.situations || line.includes('▶ ');
  const kept = lines.filter(isKept);
  return lines.length - kept.length > 1
    ? [...kept, `… and ${lines.length - kept.length} more lines, see --json`]
    : lines;
}

function recordedLines({ decision }: View, paint: Paint): string[] {
  const { plan, error } = decision;
  const steps = markedSteps(decision).filter(
    ({ isBookkeeping, outcome }) => !isBookkeeping || outcome === 'failed',
  );
  const hasFailedStep = steps.some(({ outcome }) => outcome === 'failed');
  const failure = error && !hasFailedStep ? [paint('red', `✘ ${error.code}: ${error.message}`)] : [];
  if (!plan)
    return section(
      'Ended before a plan was made',
      failure.length > 0 ? failure : ['nothing was done'],
      paint,
    );
  return section(
    `Decided: ${plan.reason}`,
    [
      ...(isInSteps(plan.message, steps) ? [] : [plan.message]),
      ...blockedLines(plan.message, blockedBy(decision), paint),
      ...stepLines(
        steps.map((step) => stepWords(step, short(stepSentence(step)), paint)),
        decision.steps.length,
      ),
      ...failure,
    ],
    paint,
  );
}

const stepLines = (lines: string[], count: number): string[] =>
  lines.length > 0
    ? fold([...new Set(lines)], most.steps)
    : [count > 0 ? 'no steps but bookkeeping' : 'no steps'];

export const blockedLines = (message: string, blocked: Blocked | undefined, paint: Paint): string[] =>
  blocked
    ? [
        `${paint('red', 'blocked')} by the rule: ${blocked.rule}${evidenceBeyond(message, blocked)}`,
        `what you can do: ${blocked.action}`,
      ]
    : [];

function replayLines(replayed: Replayed, paint: Paint): string[] {
  if (replayed.outcome === 'undecided') return [];
  if (replayed.outcome === 'equal') return ['', paint('dim', 'This version decides the same.')];
  const lines = replayed.differences.map(
    ({ part, recorded, replayed: now }) => `${part}: ${cut(recorded, 60)} → ${cut(now, 60)}`,
  );
  return section('This version decides differently', fold(lines, most.differences), paint);
}

/** What would have been decided after the assignments of `--set`. */
export function whatIfLines({ replanned }: View, whatIf: WhatIf, paint: Paint): string[] {
  const { assignments, plan, failure } = whatIf;
  const tried = whatIf.trace ? triedLines(whatIf, paint) : [];
  const head = section(
    `With ${assignments.map(assignmentText).join(', ')}`,
    tried.length > 0 ? tried : ['no runbook was traced'],
    paint,
  );
  if (!plan)
    return [
      ...head,
      ...section('No plan would be made', [`the planner fails on these facts: ${failure}`], paint),
    ];
  if (replanned.plan && differencesOf(replanned.plan, plan).length === 0)
    return [
      ...head,
      ...section(`Would decide the same: ${plan.reason}`, ['the plan does not change'], paint),
    ];
  const steps = plan.steps.filter(({ isBookkeeping }) => !isBookkeeping);
  const lines = [
    ...(isInSteps(plan.message, steps) ? [] : [plan.message]),
    ...blockedLines(plan.message, plan.blocked, paint),
    ...stepLines(
      steps.map((step) => `→ ${short(stepSentence(step))}`),
      plan.steps.length,
    ),
    ...fold(conditionChanges(replanned.plan, plan), most.differences),
  ];
  return [...head, ...section(`Would decide: ${plan.reason}`, lines, paint)];
}

function assignmentText({ path, before, after }: Assignment): string {
  if (after === undefined) return `${path} removed`;
  const text = (value: unknown): string => cut(JSON.stringify(value) ?? 'unset', 40);
  return `${path}=${text(after)} (was ${text(before)})`;
}

const conditionChanges = (before: Plan | undefined, after: Plan): string[] =>
  (after.status?.conditions ?? []).flatMap(({ type, status }) => {
    const was = before?.status?.conditions.find((each) => each.type === type)?.status;
    return was === undefined || was === status ? [] : `${type} would be ${status}, not ${was}`;
  });
