import { isError, isNotFound, messageOf, QuorateError } from '../../../errors/catalogue.ts';
import { controllerOf, type KubeObject, labels, resourceTypes } from '../../../kube/object.ts';
import type { ActContext, StepOutcome } from '../../../reconciler/contract.ts';
import { kindName } from '../../names.ts';
import { isOfPredecessor } from '../../objects/owned.ts';
import { annotationsOn } from '../../objects/services.ts';
import { adaptPod } from '../../provision/admission.ts';
import { firstStartAnnotation } from '../../provision/pod.ts';
import { withMirroredImages } from './mirror.ts';
import { withPullSecrets } from './pull-secrets.ts';

/** Steps on Kubernetes objects. Each acts only on the observed object, by uid. */

export interface ApplyObject {
  type: 'service' | 'budget' | 'certificate' | 'networkPolicy' | 'endpointSlice';
  object: KubeObject;
}

export interface CreateObject {
  type: 'pod' | 'claim' | 'secret' | 'volumeSnapshot';
  object: KubeObject;
}

export interface DeleteObject {
  type: 'pod' | 'claim' | 'service' | 'budget' | 'certificate' | 'networkPolicy' | 'endpointSlice';
  name: string;
  uid: string;
  /** Delete only if nothing of it has changed since. */
  resourceVersion?: string;
  /** Deletes a pod without waiting for its kubelet. */
  force?: true;
  gracePeriodSeconds?: number;
}

export interface SetLabels {
  type: 'pod' | 'claim' | 'service' | 'budget' | 'secret' | 'volumeSnapshot';
  name: string;
  uid: string;
  /** `null` removes a label. */
  labels: Record<string, string | null>;
  /** Changed in the same write. */
  annotations?: Record<string, string | null>;
}

/** Creates or updates the object, unless it exists and this cluster does not own it. */
export async function applyObject({ type, object }: ApplyObject, context: ActContext): Promise<StepOutcome> {
  const { name } = object.metadata;
  const present = await context.kube.get(resourceTypes[type], context.key.namespace, name, context.signal);
  if (present && !hasSameOwner(present, object) && !isLeftToPods(present, object))
    throw nameTaken(type, name);
  const { kube, signal, key } = context;
  if (!present || type !== 'service') return done(await kube.apply(resourceTypes[type], object, signal));
  return done(
    await kube.patch(resourceTypes.service, key.namespace, name, servicePatch(present, object), signal),
  );
}

export interface PointService {
  name: string;
  uid: string;
  /** The ordinal of the only member that the Service is to select. */
  member: number;
}

/** Replaces the role in a Service's selector by one member. `applyService` takes that back. */
export async function pointService(
  { name, uid, member }: PointService,
  context: ActContext,
): Promise<StepOutcome> {
  const { kube, key, signal } = context;
  const selector = { [labels.role]: null, [labels.member]: String(member) };
  const patch = { metadata: { uid }, spec: { selector } };
  return done(await kube.patch(resourceTypes.service, key.namespace, name, patch, signal));
}

interface ServiceSpec {
  type?: string;
  ports?: { name?: string; nodePort?: number }[];
  selector?: Record<string, string>;
  publishNotReadyAddresses?: boolean;
}

/**
 * A merge patch for the labels, Quorate's annotations and the fields in `serviceShape`. Server-side apply would keep
 * another manager's changed port next to ours under the same name, which the API rejects.
 */
function servicePatch(present: KubeObject, wanted: KubeObject): object {
  const { selector: before = {}, ports: known = [] } = (present['spec'] ?? {}) as ServiceSpec;
  const { type, ports, selector, publishNotReadyAddresses } = (wanted['spec'] ?? {}) as ServiceSpec;
  // External clients depend on the node port, so it stays unless another is wanted.
  const withNodePort = (port: { name?: string }) => {
    const { nodePort } = known.find(({ name }) => name === port.name) ?? {};
    return nodePort === undefined || type === 'ClusterIP' ? port : { nodePort, ...port };
  };
  return {
    metadata: {
      uid: present.metadata.uid,
      labels: wanted.metadata.labels,
      annotations: { ...nothingIn(annotationsOn(present)), ...wanted.metadata.annotations },
    },
    spec: {
      ...(type !== undefined && { type }),
      ports: ports?.map(withNodePort),
      selector: { ...nothingIn(before), ...selector },
      publishNotReadyAddresses: publishNotReadyAddresses ?? null,
    },
  };
}

/** A merge patch that removes all these keys. */
const nothingIn = (before: Record<string, string>) =>
  Object.fromEntries(Object.keys(before).map((name) => [name, null]));

const done = ({ kind, metadata: { name, uid = '' } }: KubeObject): StepOutcome => ({
  outcome: 'done',
  object: { kind, name, uid },
});

const hasSameOwner = (present: KubeObject, wanted: KubeObject): boolean =>
  controllerOf(present)?.uid === controllerOf(wanted)?.uid;

/** The NetworkPolicy of a deleted cluster with the same name, which stays until that cluster's pods are gone. */
function isLeftToPods({ metadata }: KubeObject, wanted: KubeObject): boolean {
  const { ownerReferences: owners = [] } = metadata;
  return (
    owners.length > 0 &&
    owners.every(({ kind }) => kind === 'Pod') &&
    [labels.engine, labels.cluster].every((key) => metadata.labels?.[key] === wanted.metadata.labels?.[key])
  );
}

export const nameTaken = (type: string, name: string): QuorateError =>
  new QuorateError('NAME_TAKEN', `${kindName(type)} ${name} exists and does not belong to this cluster`, {
    type,
    name,
  });

/** An existing object with that name counts as success only if this cluster owns it. */
export async function createObject(
  { type, object }: CreateObject,
  context: ActContext,
): Promise<StepOutcome> {
  const { namespace } = context.key;
  const { name } = object.metadata;
  try {
    const written = type === 'pod' ? await withPullSecrets(withMirroredImages(object), context) : object;
    return done(await context.kube.create(resourceTypes[type], written, context.signal));
  } catch (error) {
    const adapted = type === 'pod' && adaptPod(object, messageOf(error));
    if (adapted) {
      const outcome = await createObject({ type, object: adapted.pod }, context);
      return { ...outcome, detail: [`adapted to ${adapted.to}`, outcome.detail].filter(Boolean).join('; ') };
    }
    if (!isError(error, 'KUBE_EXISTS')) throw error;
  }
  const present = await context.kube.get(resourceTypes[type], namespace, name, context.signal);
  const isEarlier = present && isOfPredecessor(present, controllerOf(object) ?? {});
  if (!present || isEarlier || present.metadata.deletionTimestamp !== undefined) {
    return { outcome: 'moved', detail: `another ${kindName(type)} named ${name} is being deleted` };
  }
  if (!hasSameOwner(present, object)) throw nameTaken(type, name);
  const { labels = {} } = object.metadata;
  const isFound = Object.entries(labels).every(
    ([label, value]) => present.metadata.labels?.[label] === value,
  );
  if (isFound) return { outcome: 'nothing', detail: 'it already exists' };
  // Its labels were removed, so it was not observed.
  const labelled = await setLabels({ type, name, uid: present.metadata.uid ?? '', labels }, context);
  return { ...labelled, detail: 'it already exists; its labels are restored' };
}

export interface MarkBootstrapped {
  name: string;
  uid: string;
}

/** After this, the member never bootstraps as a new one, even if its volume is wiped. */
export function markBootstrapped({ name, uid }: MarkBootstrapped, context: ActContext): Promise<StepOutcome> {
  return patchSeen('pod', name, { metadata: { uid, annotations: { [firstStartAnnotation]: '' } } }, context);
}

export interface GrowPvc {
  name: string;
  uid: string;
  size: string;
  annotations?: Record<string, string>;
  /** A storage move is replacing this PVC, so nothing is blocked if its class cannot expand. */
  isReplaced?: true;
}

/** Expands a PVC. The StorageClass must allow that. */
export async function growPvc(args: GrowPvc, context: ActContext): Promise<StepOutcome> {
  const { name, uid, size, annotations } = args;
  const patch = {
    metadata: { uid, ...(annotations && { annotations }) },
    spec: { resources: { requests: { storage: size } } },
  };
  try {
    return await patchSeen('claim', name, patch, context);
  } catch (error) {
    if (!args.isReplaced || !isError(error, 'KUBE_ADMISSION_REFUSED')) throw error;
    return { outcome: 'nothing', detail: 'it cannot be expanded, and is being replaced' };
  }
}

export interface SetZone {
  name: string;
  uid: string;
  annotations: Record<string, string | null>;
}

export const annotatePod = ({ name, uid, annotations }: SetZone, context: ActContext): Promise<StepOutcome> =>
  patchSeen('pod', name, { metadata: { uid, annotations } }, context);

/** Sets these labels on the observed object, and keeps its other labels. */
export async function setLabels(args: SetLabels, context: ActContext): Promise<StepOutcome> {
  const { type, name, uid, labels, annotations } = args;
  const patch = { metadata: { uid, labels, ...(annotations && { annotations }) } };
  // An evicted primary may go while its label is taken off. That must not hold up the failover.
  const onlyRemoves = Object.values(labels).every((value) => value === null);
  return patchSeen(type, name, patch, context, onlyRemoves ? 'nothing' : 'moved');
}

export interface PatchAdopted {
  type: 'service' | 'statefulSet' | 'deployment' | 'endpoints';
  name: string;
  /** It has the resourceVersion at which the object had its consent label. */
  patch: object;
}

export const patchAdopted = (
  { type, name, patch }: PatchAdopted,
  context: ActContext,
): Promise<StepOutcome> => patchSeen(type, name, patch, context);

/** Patches only the observed object, by the uid in the patch. */
export async function patchSeen(
  type: SetLabels['type'] | PatchAdopted['type'],
  name: string,
  patch: object,
  { kube, key, signal }: ActContext,
  ifGone: 'moved' | 'nothing' = 'moved',
): Promise<StepOutcome> {
  try {
    return done(await kube.patch(resourceTypes[type], key.namespace, name, patch, signal));
  } catch (error) {
    if (isError(error, 'KUBE_CONFLICT'))
      return { outcome: 'moved', detail: 'it was replaced by another object' };
    if (isNotFound(error)) return { outcome: ifGone, detail: 'it is gone' };
    throw error;
  }
}

/**
 * The kubelet may be starting the server of an unused pod just now. As process 1, that ignores SIGTERM until it has a handler,
 * and would then run for its whole grace period.
 */
async function graceOfUnused(
  { type, name, resourceVersion }: DeleteObject,
  { kube, key, signal }: ActContext,
): Promise<number | undefined> {
  if (type !== 'pod' || resourceVersion === undefined) return undefined;
  const pod = await kube.get(resourceTypes.pod, key.namespace, name, signal);
  const { containerStatuses = [] } = (pod?.['status'] ?? {}) as {
    containerStatuses?: { state?: { running?: object } }[];
  };
  return containerStatuses.some(({ state }) => state?.running) ? undefined : 5;
}

/** Deletes only the observed object. */
export async function deleteObject(args: DeleteObject, context: ActContext): Promise<StepOutcome> {
  const { type, name, uid, resourceVersion, force } = args;
  const gracePeriodSeconds = args.gracePeriodSeconds ?? (await graceOfUnused(args, context));
  try {
    const result = await context.kube.delete(
      resourceTypes[type],
      context.key.namespace,
      name,
      {
        uid,
        ...(resourceVersion === undefined ? {} : { resourceVersion }),
        ...(force && { force }),
        ...(gracePeriodSeconds && { gracePeriodSeconds }),
      },
      context.signal,
    );
    if (result === 'gone') return { outcome: 'nothing', detail: 'it was already gone' };
    return { outcome: 'done', object: { kind: resourceTypes[type].kind, name, uid } };
  } catch (error) {
    if (isError(error, 'KUBE_CONFLICT')) return { outcome: 'moved', detail: 'it was replaced or changed' };
    throw error;
  }
}

/** @deprecated Use `annotatePod`. */
export const setZone = annotatePod;
