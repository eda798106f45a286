import { parseEventSubject } from '../../bus/subjects.ts';
import { formatKey } from '../../kube/key.ts';
import type { RecordingEntry } from '../../reconciler/recording.ts';

export const idOf = (entry: RecordingEntry): string =>
  'decision' in entry ? entry.decision.id : entry.event.event.id;

/** The cluster that an entry is about: `<engine>/<namespace>/<name>`. */
export function keyOf(entry: RecordingEntry): string | undefined {
  return 'decision' in entry ? entry.decision.key : keyOfSubject(entry.event.subject);
}

export function keyOfSubject(subject: string): string | undefined {
  const parts = parseEventSubject(subject);
  return parts && formatKey({ engine: parts.engine, namespace: parts.namespace, name: parts.cluster });
}
