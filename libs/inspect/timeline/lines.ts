import type { Colour, Paint } from '../text/paint.ts';
import { stepWords } from '../text/steps.ts';
import type { Change } from './objects.ts';
import { observations } from './observations.ts';
import { fold, isInSteps, phrase } from './text.ts';
import type { Reconcile, TimelineEntry } from './timeline.ts';

/** The detailed output of `quorate events`. Pure. */

const labelWidth = 8;
const indent = ' '.repeat('00:00:00.000    '.length);
/** The column at which a reconcile's details start. */
export const hangingIndent = indent.length + labelWidth + 2;

export function entryLines(entry: TimelineEntry, paint: Paint): string[] {
  return entry.type === 'change' ? changeLines(entry, paint) : reconcileLines(entry, paint);
}

/** A date line whenever the day changes, because entries show only the time. */
export function dayLine(before: string | undefined, time: string, paint: Paint): string[] {
  const day = time.slice(0, 10);
  return before?.slice(0, 10) === day ? [] : [paint('dim', `${day} (times in UTC)`)];
}

export const clock = (time: string): string => time.slice(11, 23);

export const shortId = (id: string): string => id.slice(0, 8);

export const changeColour: Record<Change['change'], Colour> = {
  added: 'green',
  modified: 'cyan',
  deleted: 'red',
};

function changeLines(change: Change, paint: Paint): string[] {
  const words = fold(change.differences.map(phrase)).join('; ');
  if (change.redeliveryOf !== undefined)
    return [`${clock(change.time)}  ${paint('bold', change.object)} ${change.change} (delivered again)`];
  if (change.change === 'modified' && words === '') return [];
  const what = change.change === 'modified' ? '' : ` ${paint(changeColour[change.change], change.change)}`;
  const by = change.by === undefined ? '' : paint('dim', `  (${change.by})`);
  return [
    `${paint('dim', clock(change.time))}  ${paint('bold', change.object)}${what}${words === '' ? '' : `: ${words}`}${by}`,
  ];
}

function reconcileLines(pass: Reconcile, paint: Paint): string[] {
  const { time, decision, worker, reason, message, saw = [], steps, still, error, blocked, missing } = pass;
  const name = paint('bold', `reconcile ${shortId(decision)}`);
  const what = still && steps.length === 0 ? paint('dim', `still ${reason}`) : paint(colourOf(pass), reason);
  const observed = observations(saw);
  const took = paint('dim', `  (${worker}, ${Math.round(pass.durationMs)} ms)`);
  const row = (label: string, text: string) => `${indent}${paint('dim', label.padEnd(labelWidth))}  ${text}`;
  return [
    `${paint('dim', clock(time))}  ${name} ${what}${took}`,
    ...(missing === undefined
      ? []
      : [row('missing', paint('yellow', `${missing} of the records of ${worker} before this one`))]),
    row('trigger', triggerText(pass)),
    ...(observed.length > 0 ? [row('observed', fold(observed).join('; '))] : []),
    ...((still && steps.length === 0) || isInSteps(message, steps) ? [] : [row('because', message)]),
    ...(blocked
      ? [
          row('blocked', `rule: ${blocked.rule}`),
          ...(message.includes(blocked.evidence) ? [] : [row('', `evidence: ${blocked.evidence}`)]),
          row('', `what you can do: ${blocked.action}`),
        ]
      : []),
    ...fold(
      steps.map((step) => row('', stepWords(step, `${step.step}: ${step.why}`, paint))),
      12,
    ),
    ...(error && !steps.some(({ outcome }) => outcome === 'failed')
      ? [row('', `${paint('red', '✘')} ${error.message}`)]
      : []),
  ];
}

function colourOf({ error, blocked, steps }: Reconcile): Colour {
  if (error || blocked) return 'red';
  if (steps.some(({ recordsFailure }) => recordsFailure)) return 'red';
  return steps.some(({ outcome }) => outcome === 'done') ? 'green' : 'yellow';
}

/** The changes are listed in full above, so their first words suffice. */
function triggerText({ wokenBy }: Reconcile): string {
  if (wokenBy.length === 0) return 'requeued by the previous reconcile';
  const byObject = Map.groupBy(wokenBy, ({ event, object }) => {
    if (event.startsWith('resync/')) return 'a resync of all clusters, after Redis lost its tasks';
    if (event.startsWith('record/')) return 'a record that was stored late, possibly after newer ones';
    if (event.startsWith('look/'))
      return `a health poll: the response of ${event.slice('look/'.length)} changed`;
    return object ?? 'an expired event';
  });
  const items = [...byObject].map(([name, wakes]) => {
    const reported = wakes.flatMap(({ change, words = [] }) =>
      change === 'modified'
        ? words.slice(0, 1).map(({ note: _note, ...each }) => phrase(each))
        : (change ?? []),
    );
    const [first] = reported;
    return {
      isTold: first !== undefined,
      text: [name, first, reported.length > 1 ? '…' : ''].filter(Boolean).join(' '),
    };
  });
  const sorted = items.toSorted((a, b) => Number(b.isTold) - Number(a.isTold));
  return fold(
    sorted.map(({ text }) => text),
    3,
  ).join('; ');
}

/** Collapses consecutive reconciles that changed nothing. */
export function sameLines(passes: readonly Reconcile[], paint: Paint): string[] {
  const [first, last] = [passes[0], passes.at(-1)];
  if (first === undefined || last === undefined) return [];
  const until = first.time.slice(0, 10) === last.time.slice(0, 10) ? clock(last.time) : last.time;
  const words =
    passes.length === 1 ? 'one more reconcile' : `${passes.length} more reconciles until ${until}`;
  return [paint('dim', `${clock(first.time)}  ${words}, nothing changed`)];
}
