import type { KubeObject } from '../../kube/object.ts';
import type { Step } from '../../reconciler/contract.ts';
import { sortedJson } from '../../reconciler/digest.ts';
import { originAnnotation } from '../backup/origin.ts';
import type { StoredSnapshot } from '../backup/snapshots/protocol.ts';
import { replicaSnapshots } from '../backup/snapshots/replica.ts';
import { isKept } from '../facts/facts.ts';
import { admitting, fallenBack, getsEdit, refusing } from '../lifecycle/target.ts';
import { templateFor } from '../member-template.ts';
import { memberName } from '../names.ts';
import { memberPvc, setStorage } from '../objects/pvc.ts';
import { nonRootAnnotation } from '../objects/security.ts';
import { restoredSnapshots, setSource, snapshotOf } from '../objects/snapshot-source.ts';
import { seedNumbers } from '../state/stored.ts';
import type { CreateObject } from '../steps/actions/objects.ts';
import type { CreatePod } from '../steps/actions/rollout.ts';
import { sharedStep } from '../steps/builder.ts';
import { createVolumes, partialLossOf } from '../storage/extra-volumes/create.ts';
import { newPvcOf } from '../storage/size.ts';
import { withExpiry } from '../tls/certificates.ts';
import { pvcOf, type World } from '../world.ts';
import { memberPod } from './pod.ts';

/**
 * The steps that create a member: its PVCs, and then its pod. While an edit of the pod spec is unproven, lifecycle/target.ts decides
 * whether the pod gets it, or is built from the last spec that worked. Pure.
 */

/** No step if the PVC exists, if the cluster uses none, or if the member has lost only some of its volumes and must not start. */
export function createPvc(
  world: World,
  number: number,
  snapshots: StoredSnapshot[] = restoredSnapshots(world),
): Step[] {
  const { rules, cluster } = world;
  // The PVC carries a copy of the stored state, which must already count this member.
  const lastNumber = Math.max(world.notes?.lastNumber ?? 0, number);
  const notes = world.notes && { ...world.notes, lastNumber };
  const template = templateFor(world, number);
  const claim = isKept(pvcOf(world, number)) ? undefined : memberPvc(rules, cluster, template, number, notes);
  if (!claim || partialLossOf(world, number)) return [];
  setStorage(claim, newPvcOf(world, template));
  const snapshot = snapshotOf(snapshots, 'data');
  setSource(claim, snapshot);
  const { origin, isNonRoot } = world.resource;
  if (isNonRoot) claim.metadata.annotations = { ...claim.metadata.annotations, [nonRootAnnotation]: 'true' };
  if (origin && origin !== 'damaged')
    claim.metadata.annotations = { ...claim.metadata.annotations, [originAnnotation]: sortedJson(origin) };
  const args: CreateObject = { type: 'claim', object: claim };
  const why = `PVC ${claim.metadata.name}: holds the member's data${snapshot ? `, from VolumeSnapshot ${snapshot.name}` : ''}`;
  return [sharedStep('createClaim', { subject: claim.metadata.name, why, args })];
}

/** Creates a member's pod, and its PVCs if the cluster uses them. `start` tells the engine how an empty member bootstraps. */
export function createMember(world: World, number: number, start: unknown, why: string): Step[] {
  const { cluster } = world;
  const name = memberName(cluster.name, number);
  const isEdited = getsEdit(world, name);
  // Only an ordinary replica may start from a VolumeSnapshot. Any other start, such as that of an upgrade's target, needs an empty
  // volume.
  const snapshots = start === world.rules.returningStart ? replicaSnapshots(world, number) : undefined;
  const object = podFor(isEdited ? world : fallenBack(world), number, start, snapshots);
  const ifRefused = stateIfRefused(world, name, isEdited);
  const args: CreatePod = { type: 'pod', object, ...(ifRefused && { ifRefused }) };
  const from = isEdited ? '' : ', from the last spec that worked';
  return [
    ...createPvc(world, number, snapshots),
    ...(isEdited
      ? createVolumes(world, number, ifRefused, snapshots)
      : createVolumes(fallenBack(world), number)),
    sharedStep('createPod', { subject: name, why: `pod ${name}: ${why}${from}`, args }),
  ];
}

/** What the step records if the API server refuses the pod, so that the next reconcile builds it from the other spec. */
function stateIfRefused({ rollout }: World, name: string, isEdited: boolean): CreatePod['ifRefused'] {
  if (!rollout) return undefined;
  // The step's action replaces the empty text with the API server's error.
  if (isEdited) return refusing(rollout, { refusal: '' });
  // The last spec that worked is refused, so the member tries the edit, unless that has failed too.
  return rollout.trial.refusal === undefined ? admitting(rollout, name) : undefined;
}

/** A member's pod, built from the spec of this `world`. */
export function podFor(
  world: World,
  number: number,
  start: unknown,
  snapshots: StoredSnapshot[] = restoredSnapshots(world),
): KubeObject {
  const { rules, cluster, spec, resource } = world;
  const template = withExpiry(world, templateFor(world, number));
  const claimName = pvcOf(world, number) || template.claim ? memberName(cluster.name, number) : undefined;
  const beginning = backupShareOf(world, number);
  const ranAsRoot = claimName !== undefined && !resource.isNonRoot;
  const state = world.rollout?.state ?? resource.rollout;
  // The files belong to the pod's user unless `runAsUser` was edited. Without a record of such edits, only a new PVC is certain.
  const ownsFiles = !ranAsRoot && (state ? !state.changesUser : !pvcOf(world, number));
  return memberPod(rules, {
    cluster,
    spec,
    template,
    number,
    start,
    claimName,
    beginning,
    snapshot: snapshotOf(snapshots, 'data')?.name ?? pvcOf(world, number)?.snapshot,
    ranAsRoot,
    ownsFiles,
    ownImage: world.facts.installation?.image,
  });
}

/** Until a restored cluster has formed, each new member starts from its share of the backup. */
function backupShareOf({ resource: { origin }, notes, rules }: World, number: number) {
  if (rules.isLoaded || !notes || notes.formed || !origin || origin === 'damaged') return undefined;
  return { origin, share: { index: seedNumbers(notes).indexOf(number), of: notes.seeds } };
}
