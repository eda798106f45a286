import { type KubeObject, labels, ownerAnnotation } from '../../kube/object.ts';
import type { ClaimFact } from '../facts/facts.ts';
import { type Cluster, memberName } from '../names.ts';
import type { Rules, Template } from '../rules.ts';
import { formatNotes, type Notes, notesAnnotation, parseNotes } from '../state.ts';
import { claimMadeFor, madeForAnnotation } from './made-with.ts';
import { groupMark, metadata, ownerReference } from './owned.ts';

/** On a claim: how long it stays when its cluster is deleted, as the spec says it. */
const keepAnnotation = 'quorate.io/keep-after-delete';

/** On a claim: when another cluster of the same name found its data there. */
export const foundAnnotation = 'quorate.io/found';

/** On a claim: its own uid, as last seen. A copy has another one. */
export const seenAnnotation = 'quorate.io/seen-uid';

/** Claims of earlier releases lack that annotation. Velero labels what it restores. */
export function isRestored({ metadata: { uid, annotations = {}, labels: found = {} } }: KubeObject): boolean {
  const seen = annotations[seenAnnotation];
  return seen === undefined ? 'velero.io/restore-name' in found : seen !== uid;
}

export const defaultKeep = '1d';

/** The claim that keeps a member's data, or `undefined` where the members of this cluster have none. Pure. */
export function memberClaim(
  rules: Rules,
  cluster: Cluster,
  template: Template,
  number: number,
  notes?: Notes,
): KubeObject | undefined {
  if (template.claim === undefined) return undefined;
  const name = memberName(cluster.name, number);
  const { ownerReferences: _none, ...own } = metadata(rules, cluster, name, template.group);
  const outliving = outlivingAnnotations(rules, cluster, template, notes);
  const annotations = Object.entries(outliving).filter(([, value]) => value !== null);
  return {
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: {
      ...own,
      annotations: {
        ...groupMark(template.group),
        [madeForAnnotation]: claimMadeFor(template) ?? '',
        ...(Object.fromEntries(annotations) as Record<string, string>),
      },
    },
    spec: { accessModes: ['ReadWriteOnce'], ...template.claim },
  };
}

/** What a claim says for the time when its cluster is gone; `null` takes off what it does not say. */
export const outlivingAnnotations = (
  rules: Rules,
  cluster: Cluster,
  { keepAfterDelete = defaultKeep }: Template,
  notes: Notes | undefined,
): Record<string, string | null> => ({
  [ownerAnnotation]: JSON.stringify(ownerReference(rules, cluster)),
  [keepAnnotation]: keepAfterDelete,
  [notesAnnotation]: notes ? formatNotes(notes) : null,
});

/** The same as a fact. */
export const afterDelete = (
  { keepAfterDelete = defaultKeep }: Template,
  notes: Notes | undefined,
): ClaimFact['afterDelete'] => ({
  keep: keepAfterDelete,
  notes: notes ? { state: 'recorded', notes } : { state: 'absent' },
});

export function afterDeleteOf(rules: Rules, { metadata: { annotations = {} } }: KubeObject) {
  if (annotations[ownerAnnotation] === undefined) return undefined;
  const notes = parseNotes(annotations[notesAnnotation], rules.mostMembers, rules.state);
  return { keep: annotations[keepAnnotation] ?? defaultKeep, notes };
}

/** As the value of a label, which has no colons: `2026-12-24T18.00.00Z`. */
export const keepUntilText = (timeMs: number): string =>
  new Date(timeMs)
    .toISOString()
    .replace(/\.\d+Z$/, 'Z')
    .replaceAll(':', '.');

/** `undefined` where the claim has no such label; `null` where that is no time, so that only a person can end it. */
export function keepUntilOf({ metadata }: KubeObject): number | null | undefined {
  const text = metadata.labels?.[labels.keepUntil];
  if (text === undefined) return undefined;
  const timeMs = Date.parse(text.replaceAll('.', ':'));
  return Number.isNaN(timeMs) ? null : timeMs;
}
