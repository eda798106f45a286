import { engineNames } from '../../engines/names.ts';
import { plannerOf } from '../../engines/planners.ts';
import type { Engine } from '../../reconciler/contract.ts';
import type { Decision, StepRecord } from '../../reconciler/decision.ts';
import type { Colour, Paint } from './paint.ts';

/** A step as people read it: without its name, which is for programs. Pure. */

export interface StepMarks {
  isBookkeeping?: true;
  /** It stores that a request has failed or was refused. The step succeeds, but must not be shown as good news. */
  recordsFailure?: true;
}

export type MarkedStep = StepRecord & StepMarks;

/** The results of a reconcile's steps, with the marks that only its plan can give them. */
export function markedSteps({ plan, steps }: Decision): MarkedStep[] {
  const bookkeeping = plan?.steps.filter(({ isBookkeeping }) => isBookkeeping) ?? [];
  // Inferred from the reason and not declared in the plan, so that the records of earlier releases get the mark too.
  const failure = plan && /(Failed|Refused)$/.test(plan.reason) ? plan.message : undefined;
  return steps.map((record) => ({
    ...record,
    ...(bookkeeping.some(({ step, why }) => step === record.step && why === record.why) && {
      isBookkeeping: true,
    }),
    ...(record.step === 'recordNotes' && record.why === failure && { recordsFailure: true }),
  }));
}

const symbols: Record<StepRecord['outcome'], [Colour, string]> = {
  done: ['green', '✔'],
  nothing: ['dim', '·'],
  moved: ['yellow', '↻'],
  failed: ['red', '✘'],
  skipped: ['dim', '–'],
};

type Result = Pick<MarkedStep, 'outcome' | 'recordsFailure'>;

/** The outcome that decides a step's symbol and colour. */
export const shownOutcome = ({ outcome, recordsFailure }: Result): StepRecord['outcome'] =>
  outcome === 'done' && recordsFailure ? 'failed' : outcome;

export const stepColour = (step: Result): Colour => symbols[shownOutcome(step)][0];

export const stepSymbol = (step: Result, paint: Paint): string => paint(...symbols[shownOutcome(step)]);

/** `text` between the step's symbol and what the step has reported. */
export function stepWords(step: Result & Pick<StepRecord, 'detail'>, text: string, paint: Paint): string {
  const { outcome, detail } = step;
  const line = `${stepSymbol(step, paint)} ${text}`;
  if (outcome === 'done') return detail ? `${line} (${detail})` : line;
  return `${line}; ${outcome === 'moved' ? 'precondition failed' : outcome}${detail ? `: ${detail}` : ''}`;
}

/** With the time at which each began. They run one after the other once the plan is made, and a record has their durations. */
export function timedSteps(decision: Decision): (MarkedStep & { atMs: number })[] {
  let nextMs = decision.nowMs + decision.durationMs.plan;
  return markedSteps(decision).map((record) => {
    const atMs = nextMs;
    nextMs += record.durationMs;
    return { ...record, atMs };
  });
}

/** A step's name has the same sentence in every engine. */
const declaredSentences = new Map(
  engineNames.flatMap((engine) => {
    const { declaredSteps = {} } = (plannerOf(engine) ?? {}) as Pick<Engine, 'declaredSteps'>;
    return Object.entries(declaredSteps).map(([name, { does }]) => [name, does] as const);
  }),
);

/** The `why` of such a step names its object and a reason. That of any other step has the action too. */
const addsOrRemoves = /^(create|delete|add|remove)[A-Z]/;

/** Some of those have the action all the same, as in `db-2: removing it`. */
const namesAction = /^[^:]*: (adding|removing)\b/;

/** E.g. `deletes pod shop-1: it is outdated`, or `shop-3: replicating from shop-2`. */
export function stepSentence({ step, why }: Pick<StepRecord, 'step' | 'why'>): string {
  const declared = addsOrRemoves.test(step) ? declaredSentences.get(step) : undefined;
  if (declared === undefined) return why;
  const action = declared.replace(/\.$/, '').replace(/^./, (first) => first.toLowerCase());
  const [, verb, noun] = /^(\w+) an? (\w+)/.exec(action) ?? [];
  if (namesAction.test(why)) return why;
  return noun !== undefined && why.startsWith(`${noun} `) ? `${verb} ${why}` : `${action}: ${why}`;
}
