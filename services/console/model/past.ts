import { parseEventSubject } from '../../../libs/bus/subjects.ts';
import { plannerOf } from '../../../libs/engines/planners.ts';
import type { KnownCluster } from '../../../libs/inspect/fleet/state.ts';
import { idOf } from '../../../libs/inspect/records/entry.ts';
import { createTimeline, type TimelineEntry, timedInOrder } from '../../../libs/inspect/timeline/timeline.ts';
import { parseKey } from '../../../libs/kube/key.ts';
import { type KubeObject, labels } from '../../../libs/kube/object.ts';
import type { Decision } from '../../../libs/reconciler/decision.ts';
import type { RecordingEntry } from '../../../libs/reconciler/recording.ts';

/**
 * A cluster's ordered records. A moment is the index of a record. Records are interpreted lazily, so long histories are
 * cheap. Pure.
 */
export interface RecordHistory {
  key: string;
  records: readonly RecordingEntry[];
  /** Each record's time, in Unix milliseconds. */
  timesMs: readonly number[];
}

export const emptyPast = (key: string): RecordHistory => ({ key, records: [], timesMs: [] });

/** Records can arrive late or twice, but no later than this. */
const lateMs = 60_000;

/** Appends records. Sorts only the tail, and drops duplicates. */
export function pastWith(past: RecordHistory, more: readonly RecordingEntry[]): RecordHistory {
  if (more.length === 0) return past;
  const timeOf = (entry: RecordingEntry) =>
    Date.parse('event' in entry ? entry.event.event.time : entry.decision.time);
  const earliestMs = more.reduce((least, entry) => Math.min(least, timeOf(entry)), Number.POSITIVE_INFINITY);
  const kept = momentAt(past, earliestMs - lateMs) + 1;
  const tail = new Map([...past.records.slice(kept), ...more].map((entry) => [idOf(entry), entry]));
  const timed = timedInOrder([...tail.values()]);
  return {
    key: past.key,
    records: past.records.slice(0, kept).concat(timed.map(({ record }) => record)),
    timesMs: past.timesMs.slice(0, kept).concat(timed.map(({ timeMs }) => timeMs)),
  };
}

/** The last record up to that time; -1 before the first. */
export function momentAt({ timesMs }: RecordHistory, timeMs: number): number {
  let [low, high] = [0, timesMs.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((timesMs[middle] ?? 0) <= timeMs) low = middle + 1;
    else high = middle;
  }
  return low - 1;
}

export const objectIn = (entry: RecordingEntry | undefined): KubeObject | undefined =>
  entry && 'event' in entry ? (entry.event.event['data'] as KubeObject | undefined) : undefined;

export const isDeletion = (entry: RecordingEntry): boolean =>
  'event' in entry && entry.event.event.type.endsWith('.deleted');

/** An object's subject, or one shared by all reconciles. */
const subjectOf = (entry: RecordingEntry): string => ('event' in entry ? entry.event.subject : 'passes');

/** A redelivered event is not a new change. */
export const hasHappened = (entry: RecordingEntry): boolean =>
  !('event' in entry) || entry.event.event['redeliveryof'] === undefined;

/** The latest record of every object, and the latest reconcile, up to a moment. */
export function lastOfEach({ records }: RecordHistory, moment: number): RecordingEntry[] {
  const last = new Map<string, RecordingEntry>();
  for (const entry of records.slice(0, moment + 1)) if (hasHappened(entry)) last.set(subjectOf(entry), entry);
  return [...last.values()];
}

/** Whether it is an event of the cluster's custom resource. */
export function isOfResource(key: string, entry: RecordingEntry): boolean {
  const kind = plannerOf(key.slice(0, key.indexOf('/')))?.resource.kind;
  const object = objectIn(entry);
  if (!object || kind !== undefined) return object !== undefined && object.kind === kind;
  // The page does not know the kinds of outside engines. But all other objects have Quorate's labels.
  return object.metadata.labels?.[labels.engine] === undefined && key.endsWith(`/${object.metadata.name}`);
}

/** The cluster as it was known at a moment; `undefined` where there was none. */
export function clusterAt(past: RecordHistory, moment: number): KnownCluster | undefined {
  const present = lastOfEach(past, moment).filter((entry) => !isDeletion(entry));
  const resource = objectIn(present.find((entry) => isOfResource(past.key, entry)));
  if (!resource) return undefined;
  const isPod = (entry: RecordingEntry) => parseEventSubject(subjectOf(entry))?.resource === 'pods';
  const decision = present.flatMap((entry): Decision[] => ('decision' in entry ? [entry.decision] : []))[0];
  return {
    engine: parseKey(past.key)?.engine ?? '',
    resource,
    pods: present.filter(isPod).flatMap((entry) => objectIn(entry) ?? []),
    decision: decision?.resource?.uid === resource.metadata.uid ? decision : undefined,
  };
}

const reported = new WeakMap<
  RecordingEntry,
  { before: RecordingEntry | undefined; entry: TimelineEntry | undefined }
>();

/** A record as `quorate events` shows it: as a diff against the previous one of its subject. */
export function timelineAt({ records }: RecordHistory, moment: number): TimelineEntry | undefined {
  const record = records[moment];
  if (!record) return undefined;
  let earlier = moment - 1;
  while (earlier >= 0 && subjectOf(records[earlier] ?? record) !== subjectOf(record)) earlier--;
  const before = records[earlier];
  const known = reported.get(record);
  if (known && known.before === before) return known.entry;
  const tell = createTimeline();
  if (before) tell(before);
  const [entry] = tell(record);
  // The records between the two were skipped, not lost.
  if (entry?.type === 'pass') delete entry.missing;
  reported.set(record, { before, entry });
  return entry;
}
