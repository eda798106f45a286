import { parseEvent } from '../../bus/envelope.ts';
import type { KubeObject } from '../../kube/object.ts';
import type { Decision, StepRecord } from '../../reconciler/decision.ts';
import type { RecordingEntry } from '../../reconciler/recording.ts';
import { type Change, changeOf } from './objects.ts';
import { inOrder } from './timeline.ts';

/** One object, from its creation to its deletion. Several may have the same name. */
export interface Incarnation {
  uid: string;
  /** As of its last event. */
  object: KubeObject;
  /** The time of its first retained event. */
  seenAt: string;
  /** Its creation event is retained. */
  isWhole: boolean;
  /** The time of the first event that shows its deletion, requested or complete. */
  deletionAt?: string;
  goneAt?: string;
}

export interface DoneStep {
  decision: Decision;
  record: StepRecord;
}

/** The records of one cluster, indexed for finding causes. */
export interface History {
  /** The name of the cluster's custom resource. */
  cluster: string;
  decisions: readonly Decision[];
  changes: readonly Change[];
  /** By name, e.g. `pod/example-1`, oldest first. */
  incarnations(object: string): Incarnation[];
  /** The steps that touched the object, oldest first. */
  touching(uid: string): DoneStep[];
}

/** Redelivered events are omitted, because they are not new changes. */
export function historyOf(cluster: string, records: readonly RecordingEntry[]): History {
  const ordered = inOrder(records);
  const decisions = ordered.flatMap((entry) => ('decision' in entry ? [entry.decision] : []));
  const objects = new Map<string, KubeObject>();
  const byName = new Map<string, Incarnation[]>();
  const changes: Change[] = [];
  for (const entry of ordered) {
    const read = 'event' in entry ? parseEvent(JSON.stringify(entry.event.event)) : undefined;
    if (!read?.ok || read.event.redeliveryof !== undefined) continue;
    const { data } = read.event;
    const uid = data.metadata.uid ?? '';
    const change = changeOf(read.event, objects.get(uid));
    objects.set(uid, data);
    changes.push(change);
    note(byName, change, data);
  }
  const done = decisions.flatMap((decision) =>
    decision.steps.filter(({ outcome }) => outcome === 'done').map((record) => ({ decision, record })),
  );
  return {
    cluster,
    decisions,
    changes,
    incarnations: (object) => byName.get(object) ?? [],
    touching: (uid) => done.filter(({ record }) => record.object?.uid === uid),
  };
}

function note(byName: Map<string, Incarnation[]>, change: Change, data: KubeObject): void {
  const { object, uid, time } = change;
  const all = byName.get(object) ?? [];
  byName.set(object, all);
  let present = all.find((each) => each.uid === uid);
  if (present === undefined) {
    present = { uid, object: data, seenAt: time, isWhole: change.change === 'added' };
    all.push(present);
  }
  present.object = data;
  if (change.change === 'deleted') present.goneAt = time;
  if (change.change === 'deleted' || data.metadata.deletionTimestamp !== undefined)
    present.deletionAt ??= time;
}
