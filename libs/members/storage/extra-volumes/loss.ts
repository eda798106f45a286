import { isFinished, isKept, type PodFact } from '../../facts/facts.ts';
import { extraPvcOf, extraPvcsOf } from '../../facts/volumes.ts';
import type { Cause } from '../../feature.ts';
import { commits } from '../../health/model.ts';
import { setAsideMs } from '../../objects/pvc.ts';
import { deletePvc, deleteUnused } from '../../steps/plan.ts';
import {
  type Choice,
  numberIn,
  podOf,
  pvcOfPod,
  type Situation,
  type World,
  wantedNumbers,
} from '../../world.ts';
import { keepPvc } from '../keep-until.ts';
import { partialLossOf } from './create.ts';
import { deleteVolume, isAsAsked } from './retention.ts';

/**
 * Decides what becomes of a member that lacks one of its PVCs. Pure.
 *
 * 1. `volumeAwaited` deletes a pod that waits for an extra PVC in vain, so that the runbook can create it again.
 * 2. `volumeLost` gives up the data PVC of a member whose extra volume is lost, so that the member can be replaced.
 * 3. `volumesIncomplete` blocks instead, for an engine that reuses its ordinals (`isGapless`) and so cannot replace a member.
 *
 * arbiter/order.ts runs the first two as repairs, before the runbook. The third is a situation for the runbook.
 */

const isWaiting = (pod: PodFact): boolean => pod.nodeName === null && !pod.deleting && !isFinished(pod);

/** A pod waits for an extra PVC that is gone, or that was never bound and whose spec has been corrected. */
export function volumeAwaited(world: World): Choice | undefined {
  const { facts, pods, rules } = world;
  for (const pod of pods.filter(isWaiting)) {
    const { name, volumes = [] } = pod;
    // This pod stays Pending, and `volumesIncomplete` reports it.
    if (rules.isGapless && partialLossOf(world, numberIn(world, name))) continue;
    // `needs`: the extra volumes that hold a part of the member's data. Their PVCs are never deleted here.
    const { needs = [] } = pvcOfPod(world, pod) ?? {};
    const outdated = extraPvcsOf(facts, name).filter(
      (each) =>
        volumes.includes(each.volume) &&
        !needs.includes(each.volume) &&
        each.phase === 'Pending' &&
        !each.deleting &&
        !isAsAsked(world, each),
    );
    if (outdated.length === 0 && volumes.every((each) => isKept(extraPvcOf(facts, name, each)))) continue;
    const why =
      outdated.length > 0 ? 'it was never used, and its storage has been edited' : 'one of its PVCs is gone';
    const steps = [deleteUnused('pod', pod, why), ...outdated.map((each) => deleteVolume(each, why))];
    return [
      outdated.length > 0 ? 'SpecCorrected' : 'ClaimMissing',
      { message: `${name}: ${why}`, steps, requeueAfterMs: 300 },
    ];
  }
  return undefined;
}

/**
 * To a runbook, a member without its log PVC has no data. Its data PVC is detached and retained, but only once its pod is gone and the
 * other members commit writes. Until then a user may still bring the log PVC back.
 */
export function volumeLost(world: World): Choice | undefined {
  const { claims, rules, notes, template, nowMs } = world;
  const claim = claims.find(
    ({ name, lacks, deleting }) => lacks && !deleting && !podOf(world, numberIn(world, name)),
  );
  if (!claim || rules.isGapless || !notes || (notes.formed && !commits(world))) return undefined;
  const why = `its member has lost the volume ${claim.lacks?.join(', ')}`;
  const untilMs = nowMs + setAsideMs(template.keepAfterDelete);
  // Before the cluster has formed, the PVC is deleted: no client has written yet, and the initial members need their PVCs' names.
  const step = notes.formed
    ? keepPvc(claim, untilMs, why, true)
    : deletePvc(claim, `PVC ${claim.name}: ${why}`);
  return ['DiskGone', { message: step.why, steps: [step], requeueAfterMs: 300 }];
}

/** For gapless numbering, where no member can replace another. The pod stays Pending until a user decides. */
export const volumesIncomplete: Situation = {
  reason: 'VolumeLost',
  decide(world) {
    for (const number of world.template.volumes ? wantedNumbers(world) : []) {
      const [pod, loss] = [podOf(world, number), partialLossOf(world, number)];
      if (!pod || !isWaiting(pod) || !loss) continue;
      const evidence = `${pod.name} has lost PVC ${loss.lost.join(', ')}, and still has ${loss.left.join(', ')}`;
      const action = `save what you need of the rest. To start the member empty: kubectl delete pvc ${loss.left.join(' ')}`;
      const blocked = { rule: 'a member never starts with a part of its data', evidence, action };
      return { message: evidence, about: [pod.name], blocked, requeueAfterMs: 10_000 };
    }
    return undefined;
  },
};

export const lossCauses = (world: World): Cause[] =>
  world.claims.flatMap(({ name: object, lacks }): Cause[] => {
    const loss = lacks && partialLossOf(world, numberIn(world, object));
    if (!loss) return [];
    const problem = `its PVC ${loss.lost.join(', ')} is deleted, and no new pod starts on the rest of its data`;
    const action =
      'check that other members have its data, or back it up while its pod runs. Otherwise restore a backup';
    return [{ reason: 'VolumeLost', object, problem, action, sinceMs: 0 }];
  });
