import { lackedProtections } from '../../compat/protections.ts';
import { controllerOf, type KubeObject, resourceTypes } from '../../kube/object.ts';
import { originAnnotation, parseOrigin } from '../../members/backup/origin.ts';
import { timeOf } from '../../members/facts/time.ts';
import { pvcFact } from '../../members/observe/objects.ts';
import type { Rules } from '../../members/rules.ts';
import { readAs } from '../../members/state/annotation.ts';
import { choicesOn, type ProtectionChoices } from '../../members/state/protections.ts';
import {
  hasBootstrapped,
  parseState,
  type StoredState,
  stateAnnotation,
} from '../../members/state/stored.ts';
import { retentionOf, stateOn } from '../../members/storage/pvc-retention.ts';
import { acceptedSpecAnnotation } from '../../reconciler/accepted-spec.ts';
import { type Engine, labelsOf, type ObserveContext } from '../../reconciler/contract.ts';
import { type ClusterDefaults, defaultsAnnotation, storedDefaults, valuesFor } from './complete.ts';

/**
 * Finds out what a cluster has. The first of these that exists decides:
 *
 * 1. The backup from which `spec.backup.recover` is about to restore it.
 * 2. The annotation `quorate.io/defaults`.
 * 3. Its pods and PVCs, after `kubectl replace` or an upgrade of Quorate.
 * 4. The backup from which a Restore creates it.
 * 5. The retained PVCs of a deleted cluster of its name.
 *
 * A cluster with none of them is new.
 */

export interface Inheritance extends ClusterDefaults {
  /** The version of the data, if there is any. */
  version: string | undefined;
  /** It has members, whose repair must not wait for a write of its spec. */
  isRunning: boolean;
}

const versionAnnotation = 'quorate.io/version';

export async function inheritanceOf(
  { resource: definition }: Engine,
  { metadata }: KubeObject,
  context: ObserveContext,
): Promise<Inheritance> {
  const { protections = [] } = definition;
  const { annotations = {}, uid } = metadata;
  const names = protections.map(({ name }) => name);
  const state = stateIn(annotations[stateAnnotation]);
  const recorded = readAs(storedDefaults, annotations[defaultsAnnotation] ?? '');
  const inheriting = (
    had: ProtectionChoices | undefined,
    version: string | undefined,
    isRunning = false,
  ) => ({
    off: lackedProtections(names, had),
    filled: recorded?.filled ?? valuesFor(protections, had),
    version,
    isRunning,
  });
  const origin = parseOrigin(annotations[originAnnotation]);
  const backup = origin === 'damaged' ? undefined : origin;
  const ofBackup = backup?.cluster && inheriting(backup.cluster.protections, backup.cluster.version);
  if (ofBackup && backup.restore === uid && state && !hasBootstrapped(state)) return ofBackup;
  if (recorded) {
    const isRunning = hasBootstrapped(state);
    return inheriting(recorded.on, isRunning ? state?.version : undefined, isRunning);
  }

  const [pods, pvcs] = await objectsOf(context);
  // PVCs and pods have the same copy, unless a write of it was interrupted.
  const copyOn = (objects: KubeObject[]) => objects.map((each) => choicesOn(each.metadata)).find(Boolean);
  const factsOf = (some: KubeObject[]) =>
    some.map((pvc) => pvcFact({ resource: definition, mostMembers: Infinity } as Rules, pvc));
  const isOwn = (object: KubeObject): boolean => controllerOf(object)?.uid === uid;
  const own = [...pvcs, ...pods].filter(isOwn);
  if (own.length > 0 || stateAnnotation in annotations || acceptedSpecAnnotation in annotations) {
    const version =
      (state ?? stateOn(metadata.name, factsOf(pvcs.filter(isOwn))))?.version ??
      own.map((each) => each.metadata.annotations?.[versionAnnotation]).find(Boolean);
    return inheriting(copyOn(own), version, true);
  }
  if (ofBackup) return ofBackup;

  const left = pvcs.filter((pvc) => controllerOf(pvc) && !pvc.metadata.deletionTimestamp);
  const retention = retentionOf(metadata.name, factsOf(left), timeOf(metadata.creationTimestamp));
  if (!backup && left.length > 0 && !retention.isOver)
    return inheriting(copyOn(left), stateOn(metadata.name, factsOf(left))?.version);
  const off = protections.filter(({ isOffByDefault }) => isOffByDefault).map(({ name }) => name);
  return { off, filled: {}, version: undefined, isRunning: false };
}

function stateIn(text: string | undefined): StoredState | undefined {
  const state = parseState(text, Infinity);
  return state.state === 'recorded' ? state.notes : undefined;
}

/** The pods and the PVCs with the cluster's labels. */
export async function objectsOf({
  key,
  kube,
  signal,
}: ObserveContext): Promise<[KubeObject[], KubeObject[]]> {
  // Such a name is no valid label value, and the plan refuses it.
  if (key.name.length > 63) return [[], []];
  const options = { namespace: key.namespace, labels: labelsOf(key), signal };
  const [pods, pvcs] = await Promise.all([
    kube.list(resourceTypes.pod, options),
    kube.list(resourceTypes.claim, options),
  ]);
  return [pods.items, pvcs.items];
}
