import { parseEventSubject } from '../../bus/subjects.ts';
import { formatKey } from '../../kube/key.ts';
import type { RecordingEntry } from '../../reconciler/recording.ts';

/** Which one a record is, and of which cluster. Pure. */

export const idOf = (entry: RecordingEntry): string =>
  'decision' in entry ? entry.decision.id : entry.event.event.id;

/** The cluster that an entry is about: `<engine>/<namespace>/<name>`. */
export function keyOf(entry: RecordingEntry): string | undefined {
  return 'decision' in entry ? entry.decision.key : keyOfSubject(entry.event.subject);
}

/** The same from the subject of an event. */
export function keyOfSubject(subject: string): string | undefined {
  const parts = parseEventSubject(subject);
  return parts && formatKey({ engine: parts.engine, namespace: parts.namespace, name: parts.cluster });
}
