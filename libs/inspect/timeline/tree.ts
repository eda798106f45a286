import type { Paint } from '../text/paint.ts';
import { stepColour, stepSentence, stepSymbol } from '../text/steps.ts';
import type { Cause, ReconcileCause } from './cause.ts';
import { changeColour, shortId } from './lines.ts';
import { observations, presence } from './observations.ts';
import { sentencesOf } from './sentences.ts';
import { evidenceBeyond, fold, isInSteps, phrase } from './text.ts';
import type { Answer, AnswerPart } from './why.ts';

/** The output of `quorate why`: a tree with each cause below its effect. Pure. */

/** A longer chain of reconciles is shown without its middle. */
const maxReconciles = 6;

export interface Branch {
  text: string;
  /** The reconcile or change, if this line is a link of the chain. */
  link?: { decision: string } | { object: string; time: string };
  children: Branch[];
}

/** `isVerbose`: with the names of the steps, the bookkeeping, and every changed fact. */
export function answerLines(answer: Answer, paint: Paint, isVerbose = false): string[] {
  return answer.parts.flatMap((part, index) => [
    ...(index > 0 ? [''] : []),
    ...linesOf(partBranch(part, paint, isVerbose), '', ''),
  ]);
}

export function partBranch({ what, time, uid, causes }: AnswerPart, paint: Paint, isVerbose = false): Branch {
  const reported = uid === undefined ? '' : paint('dim', `  (uid ${uid})`);
  return {
    text: `${paint('bold', what)} at ${moment(time)}${reported}`,
    children: causes.flatMap((cause) => branches(shortened(cause), paint, isVerbose)),
  };
}

const moment = (time: string): string => `${time.slice(0, 10)} ${time.slice(11, 23)}`;

function branches(cause: Cause, paint: Paint, isVerbose: boolean): Branch[] {
  if (cause.type === 'unknown') return [{ text: paint('yellow', cause.words), children: [] }];
  if (cause.type === 'change') {
    const { time, object, change, differences, by, hint } = cause;
    const what = change === 'modified' ? 'changed' : `was ${change}`;
    const words = fold(differences.map(phrase)).join('; ');
    const reported = [
      words === '' ? '' : `: ${words}`,
      by === undefined ? '' : `, by ${by}`,
      hint === undefined ? '' : `, ${hint}`,
    ];
    return [
      {
        text: `${object} ${paint(changeColour[change], what)} at ${moment(time)}${reported.join('')}`,
        link: { object, time },
        children: [],
      },
    ];
  }
  return [reconcileBranch(cause, paint, isVerbose)];
}

function reconcileBranch(cause: ReconcileCause, paint: Paint, isVerbose: boolean): Branch {
  const { decision, time, steps, reason, message, blocked, saw, found, because, skipped } = cause;
  const leaf = (text: string): Branch => ({ text, children: [] });
  const observed = [...(isVerbose ? observations(saw) : sentencesOf(saw)), ...presence(found)];
  const shown = steps.filter(({ isBookkeeping }) => isVerbose || !isBookkeeping);
  const done = shown.map((each) =>
    isVerbose
      ? `did ${paint(stepColour({ ...each, outcome: 'done' }), each.step)}: ${each.why}`
      : `${stepSymbol({ ...each, outcome: 'done' }, paint)} ${stepSentence(each)}`,
  );
  const between =
    skipped === 0 ? '' : paint('dim', `, ${skipped} ${skipped === 1 ? 'reconcile' : 'reconciles'} later`);
  return {
    text: `${paint('bold', `reconcile ${shortId(decision)}`)} at ${moment(time)}${between}`,
    link: { decision },
    children: [
      ...fold([...new Set(done)]).map(leaf),
      leaf(`because ${paint('yellow', reason)}${isInSteps(message, shown) ? '' : `: ${message}`}`),
      ...(blocked
        ? [leaf(`${paint('red', 'blocked')} by the rule: ${blocked.rule}${evidenceBeyond(message, blocked)}`)]
        : []),
      ...(observed.length > 0 ? [leaf(`observed: ${fold(observed).join('; ')}`)] : []),
      ...(because.length > 0
        ? because.flatMap((each) => after(each, paint, isVerbose))
        : [leaf('its cause is shown above')]),
    ],
  };
}

function after(cause: Cause, paint: Paint, isVerbose: boolean): Branch[] {
  const { woke, meanwhile } = cause.type === 'change' ? cause : {};
  const outside = meanwhile ? 'meanwhile ' : woke ? 'triggered by: ' : 'since ';
  const word = { pass: 'after ', change: outside, unknown: '' }[cause.type];
  return branches(cause, paint, isVerbose).map((branch) => ({ ...branch, text: `${word}${branch.text}` }));
}

function shortened(cause: Cause): Cause {
  const chain: ReconcileCause[] = [];
  for (let each: Cause | undefined = cause; each?.type === 'pass'; [each] = each.because) chain.push(each);
  if (chain.length <= maxReconciles) return cause;
  const end = chain.at(-1);
  const middle = chain.slice(maxReconciles - 1, -1);
  const skipped = middle.reduce((sum, each) => sum + each.skipped + 1, end?.skipped ?? 0);
  const rest: Cause[] = end ? [{ ...end, skipped }] : [];
  return (
    chain
      .slice(0, maxReconciles - 1)
      .reduceRight<Cause[]>((because, each) => [{ ...each, because }], rest)[0] ?? cause
  );
}

function linesOf({ text, children }: Branch, first: string, rest: string): string[] {
  return [
    `${first}${text}`,
    ...children.flatMap((child, index) => {
      const isLast = index === children.length - 1;
      return linesOf(child, `${rest}${isLast ? '└─ ' : '├─ '}`, `${rest}${isLast ? '   ' : '│  '}`);
    }),
  ];
}
