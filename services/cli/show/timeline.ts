import { stripVTControlCharacters } from 'node:util';
import { incidentsOf } from '../../../libs/inspect/incidents/derive.ts';
import { headlineOf } from '../../../libs/inspect/incidents/report.ts';
import { pauseText } from '../../../libs/inspect/incidents/words.ts';
import { type Paint, paintFor } from '../../../libs/inspect/text/paint.ts';
import { factLines, factsIn, type TimedLine } from '../../../libs/inspect/timeline/facts.ts';
import {
  clock,
  dayLine,
  entryLines,
  hangingIndent,
  sameLines,
} from '../../../libs/inspect/timeline/lines.ts';
import {
  createTimeline,
  inOrder,
  type Reconcile,
  type TimelineEntry,
} from '../../../libs/inspect/timeline/timeline.ts';
import type { RecordingEntry } from '../../../libs/reconciler/recording.ts';
import { openScreen } from './screen.ts';

export interface TimelineShown {
  /** Entries may be unordered, but must not precede those of an earlier call. */
  tell(entries: readonly RecordingEntry[]): void;
  end(): void;
}

/** Writes a cluster's timeline as text, or as one JSON line per entry. */
export function timelineTo(
  stream: NodeJS.WriteStream,
  options: {
    key: string;
    form: 'facts' | 'details' | 'json';
    since: Date | undefined;
    kept: Date | undefined;
  },
): TimelineShown {
  const { key, form, since, kept } = options;
  const screen = openScreen(stream);
  const paint = paintFor(stream);
  const timelineOf = createTimeline();
  /** Repeated reconciles are collapsed into one line, printed before the next other entry. */
  let same: Reconcile[] = [];
  let count = 0;
  let lastFacts = '';
  let lastTime: string | undefined;
  let unmarked: TimedLine[] | undefined;
  /** The last reconcile's lines that are not printed yet. Objects change while its steps run. */
  let ofReconcile: TimedLine[] = [];
  if (since !== undefined && kept !== undefined && kept > since)
    console.error(paint('dim', `The retained history starts at ${kept.toISOString()}.`));

  const show = (entry: TimelineEntry) => {
    if (since !== undefined && Date.parse(entry.time) < since.getTime()) return;
    count++;
    if (form === 'json') return screen.line(jsonLines(entry).join('\n'));
    if (form === 'details' && entry.type === 'pass' && entry.same) return void same.push(entry);
    if (form === 'details') return showDetails(entry);
    const lines = factLines(entry, paint);
    if (lines.length === 0) return;
    // A step that keeps failing in the same way is printed once. `-v` has every attempt.
    const facts = factsIn(entry, paint).join('\n');
    if (entry.type === 'pass' && facts === lastFacts) return;
    lastFacts = facts;
    if (entry.type === 'pass') ofReconcile = lines;
    else for (const { line, time } of lines) print([line], time);
  };

  const showDetails = (entry: TimelineEntry) => {
    const lines = entryLines(entry, paint);
    if (lines.length === 0) return;
    tellSame();
    print(lines, entry.time);
  };

  /** Prints the last reconcile's lines up to that time, or all of them. */
  const reconcileUntil = (until?: string) => {
    const due = ofReconcile.filter(({ time }) => until === undefined || time <= until);
    ofReconcile = ofReconcile.slice(due.length);
    for (const { line, time } of due) {
      markUntil(time);
      print([line], time);
    }
  };

  const markUntil = (time: string) => {
    const due = unmarked?.splice(0, unmarked.findLastIndex((mark) => mark.time <= time) + 1) ?? [];
    for (const mark of due)
      if (since === undefined || new Date(mark.time) >= since) print([mark.line], mark.time);
  };

  const tellSame = () => {
    const [first] = same;
    if (first) print(sameLines(same, paint), first.time);
    same = [];
  };

  const print = (lines: string[], time: string) => {
    for (const line of [...dayLine(lastTime, time, paint), ...lines])
      for (const row of wrapped(line, stream)) screen.line(row);
    lastTime = time;
  };

  return {
    tell(entries) {
      // An incident is known only with the records that follow it, so the entries of `--follow` get no such lines.
      unmarked ??= form === 'facts' ? marksOf(key, entries, paint) : [];
      for (const entry of inOrder(entries))
        for (const reported of timelineOf(entry)) {
          reconcileUntil(reported.type === 'pass' ? undefined : reported.time);
          markUntil(reported.time);
          show(reported);
        }
      reconcileUntil();
      screen.region(sameLines(same, paint));
    },
    end() {
      screen.region([]);
      tellSame();
      if (count > 0) return;
      const from =
        kept === undefined
          ? 'no history is retained'
          : `the retained history starts at ${kept.toISOString()}`;
      console.error(`Nothing is recorded of ${key}${since ? ` since ${since.toISOString()}` : ''}; ${from}.`);
    },
  };
}

/** A line at the start of each incident, with its cause and its pause. The conditions alone show both too late. */
const marksOf = (key: string, entries: readonly RecordingEntry[], paint: Paint): TimedLine[] =>
  incidentsOf(key, entries)
    .incidents.map((incident): TimedLine => {
      const { id, pause, startedAt } = incident;
      const time = [startedAt, pause?.from ?? startedAt].sort()[0] ?? startedAt;
      const paused = pause ? `; pause of writes: ${pauseText(pause)}` : '';
      const line = `${paint('dim', clock(time))}  ${paint('red', `incident ${id}`)}: ${headlineOf(incident)}${paused}`;
      return { time, line };
    })
    .sort((a, b) => a.time.localeCompare(b.time));

/** Programs that were written for the first release expect its repeats as entries of their own. */
function jsonLines(entry: TimelineEntry): string[] {
  if (entry.type !== 'pass' || !entry.repeats) return [JSON.stringify(entry)];
  const { repeats, decision, reason } = entry;
  return [entry, { type: 'repeats', time: repeats.until, decision, ...repeats, reason }].map((each) =>
    JSON.stringify(each),
  );
}

/** Wraps with a hanging indent on a terminal. */
function wrapped(line: string, stream: NodeJS.WriteStream): string[] {
  const columns = stream.isTTY ? stream.columns : Number.POSITIVE_INFINITY;
  const widthOf = (text: string) => stripVTControlCharacters(text).length;
  if (widthOf(line) <= columns || columns < 2 * hangingIndent) return [line];
  const rows: string[] = [];
  let row = '';
  for (const word of line.split(/(?<=\S) (?=\S)/)) {
    const longer = row === '' ? word : `${row} ${word}`;
    if (row !== '' && widthOf(longer) > columns) {
      rows.push(row);
      row = `${' '.repeat(hangingIndent)}${word}`;
    } else row = longer;
  }
  return [...rows, row];
}
