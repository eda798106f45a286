import type { EventEnvelope } from '../../libs/bus/envelope.ts';
import { apiVersionOf, type KubeObject, type ResourceType } from '../../libs/kube/object.ts';
import { isDeletion, versionOf } from './event.ts';

/** A change that the stream lacks: a current object, or the last event of a deleted one. */
export type Missing =
  | { subject: string; type: 'added' | 'modified'; object: KubeObject }
  | { subject: string; type: 'vanished'; last: EventEnvelope };

/**
 * Compares a list with the last event of each subject. Read `last` before the list, or an older state could overwrite a
 * newer one. Deletions come first, so that a recreated object ends in its new state.
 */
export function missingEvents(
  listed: ReadonlyMap<string, KubeObject>,
  last: ReadonlyMap<string, EventEnvelope>,
  type: ResourceType,
): Missing[] {
  const vanished: Missing[] = [];
  const present: Missing[] = [];
  for (const [subject, event] of last) {
    if (isDeletion(event) || !isOf(type, event.data)) continue;
    if (listed.get(subject)?.metadata.uid !== event.data.metadata.uid) {
      vanished.push({ subject, type: 'vanished', last: event });
    }
  }
  for (const [subject, object] of listed) {
    const event = last.get(subject);
    const known =
      event !== undefined && !isDeletion(event) && event.data.metadata.uid === object.metadata.uid;
    if (!known) present.push({ subject, type: 'added', object });
    else if (versionOf(event.data) !== versionOf(object)) present.push({ subject, type: 'modified', object });
  }
  return [...vanished, ...present];
}

function isOf(type: ResourceType, object: KubeObject): boolean {
  return object.kind === type.kind && object.apiVersion === apiVersionOf(type);
}
