import type { Step } from '../../reconciler/contract.ts';
import type { PvcFact } from '../facts/facts.ts';
import { memberNumber } from '../names.ts';
import type { StoredState } from '../state/stored.ts';
import type { TakePvc } from '../steps/actions/pvcs.ts';
import type { RecordState } from '../steps/actions/state.ts';
import { sharedStep } from '../steps/builder.ts';
import type { World } from '../world.ts';
import { madeForAnnotation } from './made-with.ts';
import { pvcLabels } from './owned.ts';
import { retentionAnnotations } from './pvc.ts';
import { nonRootAnnotation } from './security.ts';

/**
 * Builds the step that writes a cluster's persisted state (`notes`) to an annotation of its resource. The first few PVCs get a copy,
 * from which a cluster that is deleted and created again recovers its state (storage/pvc-retention.ts). Pure.
 */

/** Enough copies of the state that one survives, and few enough to update quickly. */
const maxWithState = 7;

export const byNumber =
  (cluster: string) =>
  (a: { name: string }, b: { name: string }): number =>
    (memberNumber(cluster, a.name) ?? 0) - (memberNumber(cluster, b.name) ?? 0);

/** The first state of an ordered set of pods, which has no bootstrap to record. */
export const firstState = ({ template: { members, version } }: World, formed: boolean): StoredState => ({
  seeds: members,
  lastNumber: Math.max(0, members - 1),
  formed,
  version,
});

/** The PVCs that get a copy of the state: those with the lowest ordinals. */
export const withState = ({ claims, cluster }: Pick<World, 'claims' | 'cluster'>): PvcFact[] =>
  claims
    .filter(({ deleting }) => !deleting)
    .sort(byNumber(cluster.name))
    .slice(0, maxWithState);

/**
 * The arguments with which a step marks a PVC as this cluster's: its labels, and the annotations that it needs after the cluster's
 * deletion. `notes`: the state to store on it, if any.
 */
export const takePvcArgs = (
  { rules, cluster, template }: World,
  { name, uid, resourceVersion, madeFor, otherOwners, ...marks }: PvcFact,
  notes: StoredState | undefined,
): TakePvc => ({
  name,
  uid,
  resourceVersion,
  annotations: {
    ...retentionAnnotations(rules, cluster, template, notes),
    // A PVC that loses its owner reference below still needs this annotation, as evidence that Quorate has created it.
    ...(otherOwners && { [madeForAnnotation]: madeFor }),
  },
  // `otherOwners` is set while the cluster is among the PVC's owners. It is removed, or Kubernetes would delete the PVC with it.
  ...(otherOwners && { ownerReferences: otherOwners }),
  labels: pvcLabels(rules, cluster, { name, ...marks }),
});

/** Replaces the persisted state with `notes`. `annotations`: others to set on the resource in the same write. */
export function recordState<Stored extends StoredState>(
  world: World & { notes: Stored | undefined },
  notes: NoInfer<Stored>,
  why: string,
  annotations?: RecordState['annotations'],
): Step {
  const { uid, resourceVersion } = world.resource;
  const claims = withState(world).map((claim) => takePvcArgs(world, claim, notes));
  const args: RecordState<StoredState> = {
    uid,
    resourceVersion,
    notes,
    claims,
    ...(annotations && { annotations }),
    ...(beginsNonRoot(world) && { annotations: { ...annotations, [nonRootAnnotation]: 'true' } }),
  };
  return sharedStep('recordNotes', { why, args });
}

/**
 * Whether to mark the cluster as one that has never run as root, so that its files need no change of owner. That can be known only
 * when its first state is recorded, and only if root has written to none of the PVCs that it takes over.
 */
const beginsNonRoot = ({ resource, facts }: World): boolean =>
  resource.isNonRoot === true &&
  resource.notes.state === 'absent' &&
  facts.claims.ok &&
  facts.claims.value.every(({ isNonRoot }) => isNonRoot);

/** Records a member's ordinal before its pod is created, so that no name is reused. */
export function recordNumber(world: World, number: number): Step[] {
  const { notes } = world;
  if (!notes || notes.lastNumber >= number) return [];
  const why = `reserving member number ${number}, which is never reused`;
  return [recordState(world, { ...notes, lastNumber: number }, why)];
}
