import { judgeCondition } from '../fleet/conditions.ts';
import type { Paint } from '../text/paint.ts';
import { stepSentence, stepWords } from '../text/steps.ts';
import { verdictColours } from '../text/table.ts';
import { type Difference, isFields, noAnswer, unanswered } from './differences.ts';
import { clock } from './lines.ts';
import { type Change, pluralOf } from './objects.ts';
import { bareName } from './subjects.ts';
import { cut, evidenceBeyond, fold, isInSteps, shown } from './text.ts';
import type { Reconcile, TimelineEntry } from './timeline.ts';

/** The default output of `quorate events`: one sentence per significant fact. Pure. */

export interface TimedLine {
  time: string;
  line: string;
}

/** A step has the time at which it began. A line without a time of its own has that of the line before it. */
export function factLines(entry: TimelineEntry, paint: Paint): TimedLine[] {
  const steps = entry.type === 'pass' ? shownSteps(entry) : [];
  let { time } = entry;
  return factsIn(entry, paint).map((fact) => {
    time = steps.find((step) => stepFact(step, paint) === fact)?.time ?? time;
    return { time, line: `${paint('dim', clock(time))}  ${fact}` };
  });
}

export const factsIn = (entry: TimelineEntry, paint: Paint): string[] =>
  entry.type === 'change' ? changeFacts(entry, paint) : [...new Set(reconcileFacts(entry, paint))];

const shownSteps = ({ steps }: Reconcile): Reconcile['steps'] =>
  steps.filter(
    ({ outcome, isBookkeeping }) => outcome === 'failed' || (outcome === 'done' && !isBookkeeping),
  );

const stepFact = ({ detail, ...step }: Reconcile['steps'][number], paint: Paint): string =>
  stepWords({ ...step, ...(step.outcome === 'failed' && { detail }) }, stepSentence(step), paint);

function changeFacts(change: Change, paint: Paint): string[] {
  const { object, differences, by, redeliveryOf } = change;
  const name = paint('bold', object);
  if (redeliveryOf !== undefined) return [`an event of ${name} was delivered again`];
  if (change.change === 'deleted') return [`${name} ${paint('red', 'is gone')}`];
  const isResource = pluralOf(object.split('/')[0] ?? '') === undefined;
  const who = isResource && by !== undefined ? paint('dim', `  (${by})`) : '';
  if (change.change === 'added') {
    const asked = differences.filter(({ after }) => after !== false && typeof after !== 'object');
    const words = fold(asked.map(({ path, after }) => `${fieldOf(path)} ${shown(after)}`)).join(', ');
    return [`${name} ${paint('green', 'was created')}${words && `: ${words}`}${who}`];
  }
  const facts = differences.flatMap((difference) => {
    const { path, before, after } = difference;
    if (path[0] === 'deletion') return `${name} ${paint('red', 'is being deleted')}`;
    if (!isResource) return partFacts(difference, paint).map((fact) => `${name} ${fact}`);
    if (path[0] === 'spec')
      return `${name} was edited: ${fieldOf(path)} ${shown(before)} → ${shown(after)}${who}`;
    return conditionFacts(difference, paint).map((fact) => `${paint('bold', bareName(change))}: ${fact}`);
  });
  return [...new Set(facts)];
}

const fieldOf = (path: string[]): string => path.slice(1).join('.');

function conditionFacts({ path, before, after, note }: Difference, paint: Paint): string[] {
  const [, part, type = '', deeper] = path;
  if (part !== 'conditions' || deeper !== undefined || (after !== 'True' && after !== 'False')) return [];
  const judged = judgeCondition({ type, status: after });
  // A condition that begins as a good False, such as Degraded, is no news.
  if (!judged || (judged.verdict === 'good' && after === 'False' && before !== 'True')) return [];
  // The reconcile that set Blocked has printed its message.
  const message = type !== 'Blocked' && note?.includes(': ') ? note.slice(note.indexOf(': ')) : '';
  return [`${paint(verdictColours[judged.verdict], judged.title)}${message}`];
}

/** For a pod, PVC, Service or PDB. */
function partFacts({ path, before, after }: Difference, paint: Paint): string[] {
  const [parent, last] = path.slice(-2);
  if (last === 'Ready') {
    if (after === 'True') return [paint('green', 'is ready')];
    return before === 'True' ? [paint('yellow', 'is no longer ready')] : [];
  }
  if (last === 'restartCount') return [paint('yellow', 'was restarted')];
  if (last === 'image' && path[0] === 'spec') return [`now has the image ${shown(after)}`];
  if (last === 'phase' && (after === 'Failed' || after === 'Lost')) return [paint('red', `is ${after}`)];
  if (parent !== 'state' || !isFields(after)) return [];
  if (last === 'terminated') return [paint('yellow', `exited with code ${shown(after['exitCode'])}`)];
  return last === 'waiting' ? [paint('yellow', `is waiting: ${shown(after['reason'])}`)] : [];
}

function reconcileFacts(pass: Reconcile, paint: Paint): string[] {
  const { reason, message, still, same, blocked, error, missing, worker } = pass;
  const lost =
    missing === undefined ? [] : [paint('yellow', `${missing} of the records of ${worker} are missing here`)];
  if (same) return lost;
  const steps = shownSteps(pass);
  const isNews = !still && message !== error?.message && !isInSteps(message, steps);
  const held = blocked && !still;
  return [
    ...lost,
    ...answerFacts(pass.saw ?? [], paint),
    ...(isNews ? [`${paint('cyan', reason)}: ${message}`] : []),
    ...(held
      ? [`${paint('red', 'blocked')}, because ${blocked.rule}${evidenceBeyond(message, blocked)}`]
      : []),
    ...(held ? [`what you can do: ${blocked.action}`] : []),
    ...fold(
      steps.map((step) => stepFact(step, paint)),
      12,
    ),
    ...(error && !steps.some(({ outcome }) => outcome === 'failed')
      ? [`${paint('red', '✘')} ${error.message}`]
      : []),
  ];
}

/** Members that stopped or resumed responding. The second element of a path is the member's name. */
function answerFacts(saw: readonly Difference[], paint: Paint): string[] {
  const report = saw.filter(
    ({ path, before, after }) => path[0] === 'members' && before !== undefined && after !== undefined,
  );
  return [...Map.groupBy(report, ({ path }) => path[1] ?? '')].flatMap(([member, differences]) => {
    const name = paint('bold', member);
    const failed = differences.find(({ before, after }) => noAnswer(after) && !noAnswer(before));
    if (failed)
      return `${name} ${paint('yellow', 'does not respond')}: ${cut(String(failed.after).slice(unanswered.length))}`;
    const isBack = differences.some(({ before, after }) => noAnswer(before) && !noAnswer(after));
    return isBack ? `${name} ${paint('green', 'answers')}` : [];
  });
}
