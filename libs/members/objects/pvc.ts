import { type KubeObject, labels, ownerAnnotation } from '../../kube/object.ts';
import type { PvcFact } from '../facts/facts.ts';
import { formatInert, inertAnnotation, parseInert } from '../inert/parts.ts';
import { type Cluster, memberName, volumePvcName } from '../names.ts';
import type { ExtraVolume, Rules, Template } from '../rules.ts';
import { durationMs } from '../spec/duration.ts';
import { type AskedStorage, storageAnnotation } from '../state/storage-marks.ts';
import { formatState, parseState, type StoredState, stateAnnotation } from '../state/stored.ts';
import { madeForAnnotation, type PvcSpec, pvcMadeFor } from './made-with.ts';
import { groupMark, metadata, ownerReference } from './owned.ts';

/** On a PVC: its retention after the cluster is deleted, from the spec. */
const keepAnnotation = 'quorate.io/keep-after-delete';

/** On a PVC: when a recreated cluster of the same name adopted it. */
export const foundAnnotation = 'quorate.io/found';

/** On a PVC: its last observed uid. A copy has a different one. */
export const seenAnnotation = 'quorate.io/seen-uid';

/** PVCs from earlier releases lack that annotation. Velero labels what it restores. */
export function isRestored({ metadata: { uid, annotations = {}, labels: found = {} } }: KubeObject): boolean {
  const seen = annotations[seenAnnotation];
  return seen === undefined ? 'velero.io/restore-name' in found : seen !== uid;
}

const defaultKeep = 'forever';

/** How long a PVC is retained that a running cluster no longer uses. Its data is elsewhere too, so that is one day by default. */
export const setAsideMs = (keepAfterDelete: string | undefined): number =>
  durationMs(keepAfterDelete ?? '') ?? 86_400_000;

/** A member's PVC, or `undefined` if the cluster uses none. Pure. */
export function memberPvc(
  rules: Rules,
  cluster: Cluster,
  template: Template,
  number: number,
  notes?: StoredState,
): KubeObject | undefined {
  if (template.claim === undefined) return undefined;
  const name = memberName(cluster.name, number);
  const { ownerReferences: _none, ...own } = metadata(rules, cluster, name, template.group);
  const retention = retentionAnnotations(rules, cluster, template, notes);
  const annotations = Object.entries(retention).filter(([, value]) => value !== null);
  return {
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: {
      ...own,
      annotations: {
        ...groupMark(template.group),
        [madeForAnnotation]: pvcMadeFor(template) ?? '',
        ...(Object.fromEntries(annotations) as Record<string, string>),
      },
    },
    spec: { accessModes: ['ReadWriteOnce'], ...template.claim },
  };
}

/** The PVC of one of a member's extra volumes. It stores no state. Pure. */
export function extraPvc(
  rules: Rules,
  cluster: Cluster,
  template: Template,
  number: number,
  { name, claim }: ExtraVolume,
): KubeObject {
  const { metadata: own, ...rest } = memberPvc(rules, cluster, { ...template, claim }, number) as KubeObject;
  const mark = { [labels.volume]: name };
  return {
    ...rest,
    metadata: {
      ...own,
      name: volumePvcName(own.name, name),
      labels: { ...own.labels, ...mark },
      annotations: { ...own.annotations, ...mark },
    },
  };
}

/** Gives a new PVC its size, which may exceed the spec's. See storage/size.ts. */
export function setStorage(
  claim: KubeObject,
  { size, asked }: { size: string | undefined; asked: AskedStorage },
): void {
  const { resources, ...spec } = claim['spec'] as PvcSpec;
  claim.metadata.annotations = { ...claim.metadata.annotations, [storageAnnotation]: JSON.stringify(asked) };
  if (size !== undefined)
    claim['spec'] = {
      ...spec,
      resources: { ...resources, requests: { ...resources?.requests, storage: size } },
    };
}

/** The annotations that a PVC needs after its cluster is deleted. `null` removes one. */
export const retentionAnnotations = (
  rules: Rules,
  cluster: Cluster,
  { keepAfterDelete = defaultKeep, inert }: Template,
  notes: StoredState | undefined,
): Record<string, string | null> => ({
  [ownerAnnotation]: JSON.stringify(ownerReference(rules, cluster)),
  [keepAnnotation]: keepAfterDelete,
  [stateAnnotation]: notes ? formatState(notes) : null,
  ...(inert && { [inertAnnotation]: formatInert(inert.parts) }),
});

/** The same as a fact. */
export const afterDelete = (
  { keepAfterDelete = defaultKeep, inert }: Template,
  notes: StoredState | undefined,
): PvcFact['afterDelete'] => ({
  keep: keepAfterDelete,
  notes: notes ? { state: 'recorded', notes } : { state: 'absent' },
  ...(inert && { inert: formatInert(inert.parts) }),
});

export function afterDeleteOf(rules: Rules, { metadata: { annotations = {} } }: KubeObject) {
  if (annotations[ownerAnnotation] === undefined) return undefined;
  const notes = parseState(annotations[stateAnnotation], rules.mostMembers, rules.state);
  const inert = parseInert(annotations[inertAnnotation]);
  return {
    keep: annotations[keepAnnotation] ?? defaultKeep,
    notes,
    ...(inert && { inert: formatInert(inert) }),
  };
}

/** As the value of a label, which has no colons: `2026-12-24T18.00.00Z`. */
export const keepUntilText = (timeMs: number): string =>
  new Date(timeMs)
    .toISOString()
    .replace(/\.\d+Z$/, 'Z')
    .replaceAll(':', '.');

/**
 * `undefined` if the PVC has no such label. `null` if the value is not a time: only a user can delete the PVC then.
 */
export function keepUntilOf({ metadata }: KubeObject): number | null | undefined {
  const text = metadata.labels?.[labels.keepUntil];
  if (text === undefined) return undefined;
  const timeMs = Date.parse(text.replaceAll('.', ':'));
  return Number.isNaN(timeMs) ? null : timeMs;
}
