import type { Kube, ReadableKube } from '../kube/kube.ts';
import { type KubeObject, labels, type OwnerReference, type ResourceType, refersTo } from '../kube/object.ts';
import { formatAnnotation, refuseNewer, stateFormat } from './format.ts';

/**
 * Converts the Kubernetes objects of earlier releases as they are read. Nothing is written for that, so no member restarts.
 * The names here are spelled out: they are what those releases stored, and must not follow a rename.
 */

type Annotations = Record<string, string>;

const identity = 'quorate.io/identity';
const notes = 'quorate.io/notes';

/** The object as this release would have stored it. Throws FORMAT_NEWER. Pure. */
export function currentObject(object: KubeObject): KubeObject {
  const { kind, metadata } = object;
  const stored = metadata.annotations;
  if (stored === undefined) return object;
  refuseNewer(`${kind} ${metadata.name}`, stored[formatAnnotation], stateFormat);
  const convert = kind === 'Pod' ? ofPod : kind === 'PersistentVolumeClaim' ? ofPvc : ofResource;
  return { ...object, metadata: { ...metadata, annotations: convert(stored, object) } };
}

/** The same Kubernetes, whose objects are converted as they are read. */
export const withCurrentObjects = <Given extends ReadableKube | Kube>(kube: Given): Given => ({
  ...kube,
  async get(...asked: Parameters<Kube['get']>) {
    const object = await kube.get(...asked);
    return object && currentObject(object);
  },
  async list(...asked: Parameters<Kube['list']>) {
    const listed = await kube.list(...asked);
    return { ...listed, items: listed.items.map(currentObject) };
  },
});

function ofResource(stored: Annotations): Annotations {
  const old = stored[identity];
  if (old === undefined) return stored;
  // f25e926: `quorate.io/identity` has a subset of the fields of `quorate.io/notes`.
  if (stored[notes] === undefined) return { ...stored, [notes]: old };
  const current = { ...stored };
  // 69c6756e rebuilt the state without the used member numbers.
  const [lastNumber, rebuilt] = [Number(fieldsOf(old)?.['lastNumber']), fieldsOf(stored[notes])];
  if (lastNumber > Number(rebuilt?.['lastNumber']))
    current[notes] = JSON.stringify({ ...rebuilt, lastNumber });
  // It also applied edits without approval, so the accepted spec may be one of the past.
  if (stored[formatAnnotation] === undefined) delete current['quorate.io/accepted-spec'];
  return current;
}

/** Each pod of f25e926 has three variables of Quorate's before those of the spec. */
export const firstOwnVariables = 3;

/** f25e926 named the parts of a pod by their fields in `spec.pod`. */
export const partsByPath = (parts: object): Annotations =>
  Object.fromEntries(Object.entries(parts).map(([field, digest]) => [`spec.pod.${field}`, digest]));

function ofPod(stored: Annotations, { metadata }: KubeObject): Annotations {
  const version = stored[`${metadata.labels?.[labels.engine]}.version`];
  const madeWith = fieldsOf(stored['quorate.io/made-with']);
  const isFlat = madeWith !== undefined && !('parts' in madeWith);
  const converted = isFlat && { parts: partsByPath(madeWith), ownVariables: firstOwnVariables };
  return {
    ...(version !== undefined && { 'quorate.io/version': version }),
    ...stored,
    ...(converted && { 'quorate.io/made-with': JSON.stringify(converted) }),
  };
}

/** The digest on a PVC of f25e926 includes the size, so it cannot be compared with today's. */
function ofPvc(stored: Annotations, claim: KubeObject): Annotations {
  const { 'quorate.io/made-for': _digest, ...rest } = stored;
  return otherOwnersOf(claim) ? rest : stored;
}

/**
 * f25e926 made the cluster the owner of its PVCs, so Kubernetes deletes them with it. For such a PVC, the owner references that are to
 * stay; else `undefined`. Pass the cluster's `kind` before you remove any, because another controller can have its name.
 */
export function otherOwnersOf(
  { metadata }: KubeObject,
  kind?: Pick<ResourceType, 'group' | 'kind'>,
): OwnerReference[] | undefined {
  const { ownerReferences = [], labels: found } = metadata;
  const isCluster = (owner: OwnerReference): boolean =>
    owner.name === found?.[labels.cluster] && (!kind || refersTo(owner, kind));
  const others = ownerReferences.filter((owner) => !owner.controller || !isCluster(owner));
  return others.length < ownerReferences.length ? others : undefined;
}

/**
 * Annotations to write with new state. A resource of f25e926 keeps `quorate.io/identity` current, for its readers and
 * for `helm rollback`.
 */
export function besideNotes(resource: KubeObject | undefined, text: string): Annotations {
  const hasIdentity = resource?.metadata.annotations?.[identity] !== undefined;
  return { [formatAnnotation]: String(stateFormat), ...(hasIdentity && { [identity]: text }) };
}

function fieldsOf(text: string | undefined): Record<string, unknown> | undefined {
  try {
    const value: unknown = JSON.parse(text ?? '');
    return typeof value === 'object' && value !== null ? (value as Record<string, unknown>) : undefined;
  } catch {
    // The reader of the annotation reports it as damaged.
    return undefined;
  }
}
