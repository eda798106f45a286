import { isDeepStrictEqual } from 'node:util';
import type { Step } from '../../../reconciler/contract.ts';
import type { Facts, PvcFact, VolumeFact } from '../../facts/facts.ts';
import { extraPvcsOf } from '../../facts/volumes.ts';
import { pvcMadeFor } from '../../objects/made-with.ts';
import { afterDelete, setAsideMs } from '../../objects/pvc.ts';
import { waitsInVain } from '../../objects/snapshot-source.ts';
import { isSameAmount } from '../../spec/quantity.ts';
import { sharedStep } from '../../steps/builder.ts';
import { byName, numberIn, podOf, type World } from '../../world.ts';
import { keepPvc, orphanPvc } from '../keep-until.ts';
import { takePvc } from '../pvc-retention.ts';
import { isTooLarge, newPvcOf } from '../size.ts';
import { viewOf } from './view.ts';

/**
 * The PVC of an extra volume, such as a log volume, shares the fate of its member's data PVC. Pure.
 *
 * A plan that deletes a data PVC deletes the extra PVCs too (`withVolumeDeletions`). For all else, `followDataPvcs` looks at the data
 * PVC in each reconcile:
 *
 * 1. It belongs to the cluster: the extra PVC does too, or is deleted if it is empty and outdated (`ofMember`).
 * 2. It is detached, or its cluster is deleted: the extra PVC gets the same retention (`retainedWith`).
 * 3. It is gone: the extra PVC is retained for a time, and then deleted (`leftAlone`).
 *
 * `keepUntilMs` is the end of a PVC's retention. It is `null` for "until a user deletes it", and `undefined` if none is set.
 */

export const deleteVolume = ({ name, uid }: VolumeFact, why: string): Step =>
  sharedStep('deleteVolume', {
    subject: name,
    why: `PVC ${name}: ${why}`,
    args: { type: 'claim', name, uid },
  });

/**
 * Adds the deletions of extra PVCs. Each follows that of its data PVC, and so runs only if that has passed its preconditions. An
 * `independent` deletion gets none, because later steps run even if it fails.
 */
export const withVolumeDeletions = (facts: Facts, steps: Step[]): Step[] =>
  steps.flatMap((step) => [
    step,
    ...(step.step === 'deleteClaim' && !step.independent ? extraPvcsOf(facts, step.subject ?? '') : [])
      .filter(({ deleting }) => !deleting)
      .sort(byName)
      .map((volume) => deleteVolume(volume, `deleted with PVC ${volume.member}`)),
  ]);

/** `world` is absent if the cluster is deleted. The members whose data PVC changes in `planned` are left to the next reconcile. */
export function followDataPvcs(facts: Facts, nowMs: number, planned: Step[], world?: World): Step[] {
  if (!facts.volumes || !facts.claims.ok) return [];
  const claims = new Map(facts.claims.value.map((claim) => [claim.name, claim]));
  const busy = planned
    .filter(({ step }) => /^(create|delete|keep|take)(Claim|Volume|Pod)$/.test(step))
    .map(({ subject }) => subject);
  return facts.volumes
    .filter(({ deleting, name, member }) => !deleting && !busy.includes(name) && !busy.includes(member))
    .sort(byName)
    .flatMap((volume) => {
      const claim = claims.get(volume.member);
      if (!claim) return leftAlone(volume, nowMs, world);
      if (claim.deleting) return [];
      return world && claim.ownerUid === world.cluster.uid
        ? ofMember(world, volume, claim)
        : retainedWith(volume, claim);
    })
    .map((step) => ({ ...step, independent: true }));
}

/** Case 2. `ownerUid` and `keepUntilMs` are those of the data PVC, and an `ownerUid` of `null` means that it is detached. */
function retainedWith(volume: VolumeFact, { name, ownerUid, keepUntilMs }: PvcFact): Step[] {
  const why = `it belongs with PVC ${name}`;
  if (keepUntilMs === undefined) return ownerUid === null ? [orphanPvc(volume, why)] : [];
  const isSame = volume.keepUntilMs === keepUntilMs && (ownerUid !== null || volume.ownerUid === null);
  return isSame ? [] : [keepPvc(volume, keepUntilMs, why, ownerUid === null || undefined)];
}

/** Case 3. The volume may have log that was never archived, so it is retained like the PVC of a replaced member. */
function leftAlone(volume: VolumeFact, nowMs: number, world: World | undefined): Step[] {
  const { keepUntilMs, isRestored, phase, member } = volume;
  // A restore of the namespace, as by Velero, may still bring the data PVC. The volume also stays while its member has a pod.
  if (isRestored || world?.pods.some(({ name }) => name === member)) return [];
  const why = `PVC ${member} is gone`;
  if (phase === 'Pending') return [deleteVolume(volume, `it was never bound, and ${why}`)];
  // With gapless numbering no other member has that data, so a user decides: see loss.ts.
  if (world?.rules.isGapless && volume.ownerUid === world.cluster.uid) return [];
  if (keepUntilMs !== undefined)
    return keepUntilMs !== null && keepUntilMs <= nowMs
      ? [deleteVolume(volume, 'its retention has expired')]
      : [];
  const keepMs = setAsideMs(volume.afterDelete?.keep);
  return [keepPvc(volume, nowMs + keepMs, why, true)];
}

/** Milliseconds until the next retention ends. */
export const volumesDueMs = ({ volumes = [] }: Facts, nowMs: number): number =>
  Math.min(...volumes.map(({ keepUntilMs }) => (keepUntilMs ?? 0) - nowMs).filter((leftMs) => leftMs > 0));

/** Case 1. `claim` is the data PVC, whose `needs` lists the extra volumes that hold a part of its data. */
function ofMember(world: World, volume: VolumeFact, claim: PvcFact): Step[] {
  const { rules, template, cluster } = world;
  const pod = podOf(world, numberIn(world, claim.name));
  const isUnused = !claim.needs?.includes(volume.volume) && !pod?.volumes?.includes(volume.volume);
  // A PVC that was never bound is empty. So is an unused log volume of a ready server, which has all its log on the data volume.
  const isEmpty = volume.phase === 'Pending' || (rules.logFiles !== undefined && pod?.ready === true);
  if (isUnused && isEmpty && !isAsAsked(world, volume))
    return [deleteVolume(volume, 'it holds no data, and the spec asks for another volume or for none')];
  // Any other volume that has left the spec may still have files, so it is retained until a user deletes it.
  const isRemoved =
    isUnused && !rules.logFiles && !template.volumes?.some(({ name }) => name === volume.volume);
  // Whether the PVC has all marks of this cluster: the owner, the labels, its own uid and the retention. `takePvc` writes them.
  const isOwn =
    volume.ownerUid === cluster.uid &&
    volume.labelled &&
    !volume.isRestored &&
    !(volume.isUnseen && volume.phase === 'Bound') &&
    isDeepStrictEqual(volume.afterDelete, afterDelete(template, undefined));
  if (!isOwn || (!isRemoved && volume.keepUntilMs !== undefined))
    return [takePvc(world, volume, undefined, `it belongs with PVC ${claim.name}`)];
  return isRemoved && volume.keepUntilMs !== null
    ? [keepPvc(volume, null, 'the spec no longer has this volume')]
    : [];
}

/**
 * Whether this PVC is still what the spec asks for. A bound one may be smaller, because it can be expanded. A Pending one cannot, so
 * it must have been created for the present size.
 */
export function isAsAsked(world: World, volume: VolumeFact): boolean {
  const wanted = world.template.volumes?.find(({ name }) => name === volume.volume);
  if (waitsInVain(world, volume)) return false;
  // A restore needs its snapshot of the log, whatever the spec says.
  if (!wanted) return volume.snapshot !== undefined && !world.notes?.formed;
  const view = viewOf(world, wanted);
  const isOfSize =
    volume.phase === 'Pending'
      ? isSameAmount(volume.asked?.size ?? '', newPvcOf(view, view.template).asked.size ?? '')
      : !isTooLarge(view, volume);
  return isOfSize && volume.madeFor === pvcMadeFor(view.template);
}
