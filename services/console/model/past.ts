import { parseEventSubject } from '../../../libs/bus/subjects.ts';
import { plannerOf } from '../../../libs/engines/planners.ts';
import type { KnownCluster } from '../../../libs/inspect/fleet/state.ts';
import { idOf } from '../../../libs/inspect/records/entry.ts';
import { createTeller, type StoryEntry, timedInOrder } from '../../../libs/inspect/timeline/timeline.ts';
import { parseKey } from '../../../libs/kube/key.ts';
import { type KubeObject, labels } from '../../../libs/kube/object.ts';
import type { Decision } from '../../../libs/reconciler/decision.ts';
import type { RecordingEntry } from '../../../libs/reconciler/recording.ts';

/**
 * The records of one cluster in their order. A moment is the index of a record. Nothing is told of a record before somebody looks
 * at it, so that very many cost little. Pure.
 */
export interface Past {
  key: string;
  records: readonly RecordingEntry[];
  /** Of each record, in milliseconds since 1970. */
  timesMs: readonly number[];
}

export const emptyPast = (key: string): Past => ({ key, records: [], timesMs: [] });

/** Records come late, and twice. Longer than this after its time, none is expected, in milliseconds. */
const lateMs = 60_000;

/** With more records. Only the end is put in order again, and those that are there already are left out. */
export function pastWith(past: Past, more: readonly RecordingEntry[]): Past {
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
export function momentAt({ timesMs }: Past, timeMs: number): number {
  let [low, high] = [0, timesMs.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((timesMs[middle] ?? 0) <= timeMs) low = middle + 1;
    else high = middle;
  }
  return low - 1;
}

/** The object of an event. */
export const objectIn = (entry: RecordingEntry | undefined): KubeObject | undefined =>
  entry && 'event' in entry ? (entry.event.event['data'] as KubeObject | undefined) : undefined;

export const isDeletion = (entry: RecordingEntry): boolean =>
  'event' in entry && entry.event.event.type.endsWith('.deleted');

/** What it is a record of: one object, or the passes. */
const subjectOf = (entry: RecordingEntry): string => ('event' in entry ? entry.event.subject : 'passes');

/** An event that was delivered again never happened. */
export const hasHappened = (entry: RecordingEntry): boolean =>
  !('event' in entry) || entry.event.event['redeliveryof'] === undefined;

/** The last record of every object, and that of the last pass, up to a moment. */
export function lastOfEach({ records }: Past, moment: number): RecordingEntry[] {
  const last = new Map<string, RecordingEntry>();
  for (const entry of records.slice(0, moment + 1)) if (hasHappened(entry)) last.set(subjectOf(entry), entry);
  return [...last.values()];
}

/** Whether it is an event of the cluster's custom resource. */
export function isOfResource(key: string, entry: RecordingEntry): boolean {
  const kind = plannerOf(key.slice(0, key.indexOf('/')))?.resource.kind;
  const object = objectIn(entry);
  if (!object || kind !== undefined) return object !== undefined && object.kind === kind;
  // The kind of an engine from outside is not known here. But all else of a cluster has Quorate's labels.
  return object.metadata.labels?.[labels.engine] === undefined && key.endsWith(`/${object.metadata.name}`);
}

/** The cluster as it was known at a moment; `undefined` where there was none. */
export function clusterAt(past: Past, moment: number): KnownCluster | undefined {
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

const told = new WeakMap<
  RecordingEntry,
  { before: RecordingEntry | undefined; entry: StoryEntry | undefined }
>();

/** A record as `quorate events` tells it: by what differs from the one of its subject before it. */
export function storyAt({ records }: Past, moment: number): StoryEntry | undefined {
  const record = records[moment];
  if (!record) return undefined;
  let earlier = moment - 1;
  while (earlier >= 0 && subjectOf(records[earlier] ?? record) !== subjectOf(record)) earlier--;
  const before = records[earlier];
  const known = told.get(record);
  if (known && known.before === before) return known.entry;
  const tell = createTeller();
  if (before) tell(before);
  const [entry] = tell(record);
  // Records of its worker between the two are not missing: they were not asked for.
  if (entry?.type === 'pass') delete entry.missing;
  told.set(record, { before, entry });
  return entry;
}
