import { markedSteps, shownOutcome, stepSentence } from '../../../libs/inspect/text/steps.ts';
import { nameOf } from '../../../libs/inspect/timeline/objects.ts';
import { cut } from '../../../libs/inspect/timeline/text.ts';
import { blockedBy, type Decision, type StepRecord } from '../../../libs/reconciler/decision.ts';
import type { RecordingEntry } from '../../../libs/reconciler/recording.ts';
import type { IncidentLists, IncidentRow } from './incidents.ts';
import { hasHappened, isDeletion, isOfResource, momentAt, objectIn, type RecordHistory } from './past.ts';
import { stateOf, type Tone, tones } from './picture.ts';

/** The marks on the timeline's lanes. Pure. */

export const lanes = {
  incidents: 'Incidents',
  status: 'Status',
  changes: 'Kubernetes',
  passes: 'Reconciles',
  steps: 'Steps',
} as const;

export interface Mark {
  lane: keyof typeof lanes;
  moment: number;
  /** The index of the step in its reconcile. */
  step?: number;
  timeMs: number;
  /** When a status or an incident ended. */
  endMs?: number;
  /** The incident or the planned work that it stands for. */
  row?: IncidentRow;
  tone: Tone;
  label: string;
  /** The number of marks merged into this one, which is the most significant of them. */
  count: number;
}

export interface Span {
  fromMs: number;
  untilMs: number;
}

/** A reconcile that started this long before a span may have steps in it. */
const reconcileMs = 5000;

/** The marks in a span, by lane. Marks within `stepMs` are merged. */
export function marksIn(past: RecordHistory, { fromMs, untilMs }: Span, stepMs: number): Mark[] {
  const found: Record<Mark['lane'], Mark[]> = {
    incidents: [],
    status: [],
    changes: [],
    passes: [],
    steps: [],
  };
  const last = momentAt(past, untilMs);
  for (let moment = momentAt(past, fromMs - reconcileMs) + 1; moment <= last; moment++) {
    for (const mark of marksOf(past, moment)) {
      const lane = found[mark.lane];
      const before = lane.at(-1);
      if (!before || mark.timeMs - before.timeMs >= stepMs) lane.push(mark);
      else if (notability(mark) <= notability(before)) before.count++;
      else lane[lane.length - 1] = { ...mark, timeMs: before.timeMs, count: before.count + 1 };
    }
  }
  return Object.values(found).flat();
}

const notability = ({ tone }: Mark): number => (tone === 'idle' ? 0 : tones.length - tones.indexOf(tone));

const longestLabel = 40;

function marksOf({ records, timesMs }: RecordHistory, moment: number): Mark[] {
  const [record, timeMs = 0] = [records[moment], timesMs[moment]];
  if (!record || !hasHappened(record)) return [];
  if ('event' in record) return [{ lane: 'changes', moment, timeMs, count: 1, ...changeLook(record) }];
  const { decision } = record;
  const label = decision.plan?.reason ?? decision.error?.code ?? '';
  const marks: Mark[] = [{ lane: 'passes', moment, timeMs, count: 1, tone: reconcileTone(decision), label }];
  let beginMs = timeMs + decision.durationMs.observe + decision.durationMs.plan;
  for (const [step, marked] of markedSteps(decision).entries()) {
    const { outcome, durationMs, isBookkeeping } = marked;
    const label = cut(stepSentence(marked), longestLabel);
    if (outcome === 'failed' || (outcome !== 'skipped' && !isBookkeeping))
      marks.push({
        lane: 'steps',
        moment,
        step,
        timeMs: beginMs,
        count: 1,
        tone: stepTones[shownOutcome(marked)],
        label,
      });
    beginMs += durationMs;
  }
  return marks;
}

function changeLook(record: Extract<RecordingEntry, { event: unknown }>): Pick<Mark, 'tone' | 'label'> {
  const object = objectIn(record);
  const name = object?.metadata ? nameOf(object) : 'an object';
  if (isDeletion(record)) return { tone: 'bad', label: `${name} gone` };
  return record.event.event.type.endsWith('.added')
    ? { tone: 'good', label: `${name} created` }
    : { tone: 'idle', label: name };
}

const stepTones: Record<StepRecord['outcome'], Tone> = {
  done: 'good',
  failed: 'bad',
  moved: 'idle',
  nothing: 'idle',
  skipped: 'idle',
};

function reconcileTone({ error, plan, approval, steps }: Decision): Tone {
  if (error || blockedBy({ plan, approval })) return 'bad';
  return steps.some(({ outcome }) => outcome === 'done') ? 'busy' : 'idle';
}

/** The cluster's statuses in order. The last has no end. */
export function statusesOf(past: RecordHistory): Mark[] {
  const marks: Mark[] = [];
  for (const [moment, record] of past.records.entries()) {
    const resource = hasHappened(record) && isOfResource(past.key, record) && objectIn(record);
    if (!resource) continue;
    const { tone, word } = isDeletion(record) ? ({ tone: 'idle', word: 'Gone' } as const) : stateOf(resource);
    const [before, timeMs = 0] = [marks.at(-1), past.timesMs[moment]];
    if (before?.label === word) continue;
    if (before) before.endMs = timeMs;
    marks.push({ lane: 'status', moment, timeMs, tone, label: word, count: 1 });
  }
  return marks;
}

/** Consecutive statuses shorter than `stepMs` are merged into the worst of them. */
export function statusesIn(statuses: readonly Mark[], { fromMs, untilMs }: Span, stepMs: number): Mark[] {
  const marks: (Mark & { endMs: number })[] = [];
  for (const status of statuses) {
    const { timeMs, endMs = untilMs } = status;
    if (endMs < fromMs || timeMs > untilMs) continue;
    const before = marks.at(-1);
    if (!before || endMs - before.timeMs > stepMs) marks.push({ ...status, endMs });
    else {
      const worst = notability(status) > notability(before) ? status : before;
      marks[marks.length - 1] = { ...worst, timeMs: before.timeMs, endMs, count: before.count + 1 };
    }
  }
  return marks;
}

/** The incidents and the planned work in a span. Those that start within `stepMs` are merged into the worst of them. */
export function incidentsIn(
  past: RecordHistory,
  { incidents, planned }: IncidentLists,
  { fromMs, untilMs }: Span,
  stepMs: number,
): Mark[] {
  const marks: (Mark & { endMs: number })[] = [];
  for (const row of [...incidents, ...planned].sort(
    (a, b) => Date.parse(a.startedAt) - Date.parse(b.startedAt),
  )) {
    const timeMs = Date.parse(row.startedAt);
    const endMs = row.endedAt === undefined ? untilMs : Date.parse(row.endedAt);
    if (endMs < fromMs || timeMs > untilMs) continue;
    const label = row.id === undefined ? `Planned: ${row.headline}` : row.headline;
    const moment = Math.max(0, momentAt(past, timeMs));
    const mark = { lane: 'incidents', moment, timeMs, endMs, tone: row.tone, label, row, count: 1 } as const;
    const before = marks.at(-1);
    if (!before || timeMs - before.timeMs >= stepMs) marks.push(mark);
    else
      marks[marks.length - 1] = {
        ...(notability(mark) > notability(before) ? mark : before),
        timeMs: before.timeMs,
        endMs: Math.max(endMs, before.endMs),
        count: before.count + 1,
      };
  }
  return marks;
}
