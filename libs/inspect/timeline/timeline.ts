import { parseEvent } from '../../bus/envelope.ts';
import type { KubeObject } from '../../kube/object.ts';
import type { Blocked } from '../../reconciler/contract.ts';
import { blockedBy, type Decision, type StepRecord } from '../../reconciler/decision.ts';
import type { RecordingEntry } from '../../reconciler/recording.ts';
import { type Difference, differences, isRestless } from './differences.ts';
import { type Change, changeOf } from './objects.ts';

/** What one pass saw, decided and did. */
export interface Pass {
  type: 'pass';
  time: string;
  decision: string;
  worker: string;
  engine: { name: string; version: number };
  /** What woke it, as far as the events are known; empty where the clock did. */
  wokenBy: { event: string; object?: string; words?: Difference[]; change?: Change['change'] }[];
  /** What it saw otherwise than the pass before it; absent where none before it is known. */
  saw?: Difference[];
  reason: string;
  message: string;
  /** The situation is the one of the pass before. */
  still: boolean;
  /** It saw, decided and came to all that the pass before had, and did nothing. */
  same: boolean;
  /** How many records of this worker should stand before it and do not, where any were lost. */
  missing?: number;
  blocked?: Blocked;
  repeats?: NonNullable<Decision['repeats']>;
  steps: StepRecord[];
  error?: NonNullable<Decision['error']>;
  durationMs: number;
}

export type StoryEntry = Change | Pass;

/** Returns what tells each record of a cluster, given in the order of their times, as a part of its story. */
export function createTeller(): (record: RecordingEntry) => StoryEntry[] {
  /** By subject, the object as the last event told it. */
  const objects = new Map<string, KubeObject>();
  const changes = new Map<string, Change>();
  /** By worker, the number of its last record. */
  const numbers = new Map<string, number>();
  let last: Decision | undefined;

  const takeEvent = (subject: string, payload: object): StoryEntry[] => {
    const read = parseEvent(JSON.stringify(payload));
    // The bus puts aside what is no event of ours, with the reason.
    if (!read.ok) return [];
    const { event } = read;
    const previous = objects.get(subject);
    const isSame = previous?.metadata.uid === event.data.metadata.uid;
    const change = changeOf(event, isSame ? previous : undefined);
    changes.set(event.id, change);
    objects.set(subject, event.data);
    return [change];
  };

  const takeDecision = (decision: Decision): Pass => {
    const { worker, sequence = 0 } = decision;
    // A number that is not higher is one of a new process, which begins at 1.
    const missing = Math.max(0, sequence - 1 - (numbers.get(worker) ?? sequence));
    numbers.set(worker, sequence);
    const pass = passOf(decision, last, changes);
    last = decision;
    return { ...pass, ...(missing > 0 && { missing }) };
  };

  return (record) =>
    'event' in record ? takeEvent(record.event.subject, record.event.event) : [takeDecision(record.decision)];
}

/** What a pass saw otherwise than the one before. */
const seen = (before: Decision, after: Decision): Difference[] =>
  [...differences(before.spec, after.spec, ['spec']), ...differences(before.facts, after.facts)].filter(
    ({ path }) => !path.some(isRestless),
  );

/** Whether nothing came of either, or the same nothing. */
function isSame(before: Decision, after: Decision): boolean {
  const told = ({ plan, approval, steps, error, resource }: Decision) =>
    JSON.stringify([
      ...[
        plan?.reason,
        plan?.message,
        blockedBy({ plan, approval }),
        error?.code,
        error?.message,
        resource?.uid,
      ],
      steps.map(({ step, why, outcome, detail }) => [step, why, outcome, detail]),
    ]);
  return after.steps.every(({ outcome }) => outcome !== 'done') && told(before) === told(after);
}

function passOf(
  decision: Decision,
  before: Decision | undefined,
  changes: ReadonlyMap<string, Change>,
): Pass {
  const { id, time, worker, engine, wokenBy, plan, steps, error, durationMs } = decision;
  const blocked = blockedBy(decision);
  const saw = before && seen(before, decision);
  return {
    type: 'pass',
    time,
    decision: id,
    worker,
    engine,
    wokenBy: wokenBy.map((event) => {
      const change = changes.get(event);
      if (change === undefined) return { event };
      return { event, object: change.object, change: change.change, words: change.differences };
    }),
    ...(saw && { saw }),
    reason: plan?.reason ?? error?.code ?? '',
    message: plan?.message ?? error?.message ?? '',
    still:
      before?.plan !== undefined &&
      before.plan.reason === plan?.reason &&
      before.plan.message === plan.message,
    same: before !== undefined && saw?.length === 0 && isSame(before, decision),
    ...(blocked && { blocked }),
    ...(decision.repeats && { repeats: decision.repeats }),
    steps,
    ...(error && { error }),
    durationMs: durationMs.observe + durationMs.plan + durationMs.act,
  };
}

/** In the order in which things happened: a pass begins after the events that woke it, whatever the clocks say. */
export const inOrder = (records: readonly RecordingEntry[]): RecordingEntry[] =>
  timedInOrder(records).map(({ record }) => record);

/** The same, each with the time that gives it its place, in milliseconds since 1970. */
export function timedInOrder(
  records: readonly RecordingEntry[],
): { record: RecordingEntry; timeMs: number }[] {
  const eventTimes = new Map(
    records.flatMap((record) =>
      'event' in record ? [[record.event.event.id, Date.parse(record.event.event.time)] as const] : [],
    ),
  );
  const timed = records.map((record) => {
    if ('event' in record) return { record, timeMs: Date.parse(record.event.event.time), rank: 0 };
    const { time, wokenBy } = record.decision;
    const timeMs = Math.max(Date.parse(time), ...wokenBy.map((id) => eventTimes.get(id) ?? 0));
    return { record, timeMs, rank: 1 };
  });
  return timed.sort((a, b) => a.timeMs - b.timeMs || a.rank - b.rank);
}
