import type { Answer } from '../../reconciler/contract.ts';
import { counted } from '../../reconciler/counted.ts';
import type { Facts, OwnedFact, PvcFact } from '../facts/facts.ts';
import { kindName } from '../names.ts';
import { keepUntilText } from '../objects/pvc.ts';
import { deletions, type Tier } from '../steps/deletions.ts';
import { followDataPvcs, volumesDueMs } from '../storage/extra-volumes/retention.ts';
import { deleteExpiredPvcs, keepPvc, orphanPvc } from '../storage/keep-until.ts';
import { retentionOf } from '../storage/pvc-retention.ts';
import { byName, type Decided } from '../world.ts';

/**
 * Cleans up after a deleted resource. Pure.
 *
 * 1. If the resource was deleted with `--cascade=orphan`, delete nothing.
 * 2. Delete the objects in tiers, one for each reconcile: pods first, so that no running member loses its disk, then PVCs, Services
 *    and PDBs.
 * 3. Keep the PVCs until their retention is over, so that a recreated cluster gets its data back (storage/pvc-retention.ts).
 *
 * Kubernetes' garbage collector may delete the objects other than PVCs concurrently, in no order.
 */

export function goneDecision(facts: Facts, nowMs: number): Decided {
  if (facts.resource?.orphaning) {
    return { message: 'the resource is deleted, and its objects are orphaned', requeueAfterMs: 1000 };
  }
  const uid = facts.resource?.uid;
  // Once the resource is gone its uid is unknown, and any owner of this kind counts.
  const isOwn = ({ ownerUid }: OwnedFact) => (uid === undefined ? ownerUid !== null : ownerUid === uid);
  const claims = facts.claims.ok ? facts.claims.value.filter(isOwn).sort(byName) : [];
  if (uid === undefined && claims.some(({ isRestored }) => isRestored))
    return { message: 'the PVCs were restored, and wait for their resource' };
  // Other objects without an owner show that the deletion has orphaned them. Then the PVCs must stay too.
  const isOrphaned =
    uid === undefined && firstTier({ ...facts, claims: nothing }, ({ ownerUid }) => ownerUid === null);
  if (isOrphaned && claims.length > 0) {
    const message = 'the resource is deleted, and its objects are orphaned, including its PVCs';
    return { message, steps: claims.map((claim) => orphanPvc(claim, 'orphaned objects are retained')) };
  }
  const { isOver, untilMs } = retentionOf(facts.name, claims, nowMs);
  // PVCs that were set aside earlier, as by a restore, have a retention of their own.
  const expired = deleteExpiredPvcs(facts, nowMs);
  const tier = firstTier(facts, (object) => isOwn(object) && (isOver || !claims.includes(object as PvcFact)));
  const kept = isOver ? [] : claims.filter(({ deleting }) => !deleting);
  const why = 'its cluster is deleted, and gets this data back if it is applied again';
  const steps = [
    ...(tier ? deletions(tier, 'its cluster is deleted') : []),
    ...kept
      .filter(({ keepUntilMs, isRestored }) => keepUntilMs === undefined && !isRestored)
      .map((claim) => keepPvc(claim, untilMs, why)),
    ...expired.steps,
  ];
  const dueMs = Math.min(
    tier ? 1000 : (untilMs ?? Infinity) - nowMs,
    expired.dueMs,
    volumesDueMs(facts, nowMs),
  );
  const retained = `${counted(kept.length, 'PVC is', 'PVCs are')} retained until ${untilMs === null ? 'you delete them' : keepUntilText(untilMs)}`;
  let message = 'the resource and all its objects are deleted';
  if (tier)
    message = `the resource is deleted: deleting ${counted(tier.objects.length, kindName(tier.type))} first`;
  else if (kept.length > 0) message = `the resource is deleted: ${retained}`;
  return {
    message,
    steps: [...steps, ...followDataPvcs(facts, nowMs, steps)],
    ...(Number.isFinite(dueMs) && dueMs > 0 && { requeueAfterMs: dueMs }),
  };
}

const nothing: Answer<never[]> = { ok: true, value: [] };

/** The next objects to delete, among those that `which` selects. */
export function firstTier(
  facts: Facts,
  which: (object: OwnedFact & Partial<PvcFact>) => boolean,
): Tier | undefined {
  const pick = (answer: Answer<OwnedFact[]>) => (answer.ok ? answer.value.filter(which).sort(byName) : []);
  const tiers: Tier[] = [
    { type: 'pod', objects: pick(facts.pods) },
    { type: 'claim', objects: pick(facts.claims) },
    { type: 'service', objects: pick(facts.services) },
    { type: 'budget', objects: pick(facts.budgets) },
  ];
  return tiers.find((tier) => tier.objects.length > 0);
}
