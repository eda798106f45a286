import type { Blocked, Step } from '../../reconciler/contract.ts';
import { passwordLineIn } from '../auth/password.ts';
import { mountsBackup } from '../backup/mounted.ts';
import { isRestartDue, isRestartDueForRotation } from '../commands/restart.ts';
import { isKept, type PodFact } from '../facts/facts.ts';
import { leads } from '../facts/nodes.ts';
import { servesIn } from '../health/serving.ts';
import { failureOf } from '../lifecycle/health.ts';
import { targetFor } from '../lifecycle/target.ts';
import { heldVersion } from '../maintenance/hold.ts';
import { templateOf } from '../member-template.ts';
import { formatMadeWith, podMadeFor } from '../objects/made-with.ts';
import { hasOtherCheck } from '../objects/version-check.ts';
import { byCause, planned } from '../precedence/classes.ts';
import { mostUrgent, type WorkClass, yieldsTo } from '../precedence/table.ts';
import { amountOf } from '../spec/quantity.ts';
import { isSameRelease } from '../spec/versions.ts';
import type { ResizePod } from '../steps/actions/resize.ts';
import type { SharedActions } from '../steps/actions/table.ts';
import { type Evidence, sharedStep } from '../steps/builder.ts';
import { deletePod } from '../steps/plan.ts';
import { isCertificateUrgent } from '../tls/certificates.ts';
import { type Decided, pvcOfPod, type Situation, type World, whyLastCopy } from '../world.ts';
import { canReloadConfig, hasExited, reloadableConfig } from './config-reload.ts';
import { differingFields, shownField } from './differences.ts';
import { restartAs } from './image-steps.ts';
import { hasOtherPodSpec } from './rollout.ts';

/**
 * Decides whether a running pod needs an update, by which means, and how urgently. Pure.
 *
 * 1. Choose the spec to compare with: the edited one, or the last one that worked (`targetFor` in lifecycle/target.ts).
 * 2. Find the least disruptive means (`leastUpdate`): a resize in place, a new image in place, or a new pod.
 * 3. Give the update a class of work by its cause (`classOf`).
 * 4. Hold it back while that class waits for a maintenance window or for another pod's trial (`pendingUpdateOf`).
 *
 * An unproven version is tried in the existing pod, because new pods use only the version in the stored state (`template.version`).
 * This file does not check that a member can be spared: gate/gate.ts does, and departure/procedure.ts orders the members.
 */

/** The least disruptive way to update a running pod. */
export interface PodUpdate {
  /** Why, as in "spec.version changed". */
  because: string;
  /** Restart the container with a new image, resize the pod in place, or recreate it. */
  by: 'image' | 'resources' | 'pod';
  /** The version after the update. */
  version: string;
  /** How urgent its cause is. Defaults to `planned`. */
  class?: WorkClass;
}

/**
 * The update that may run now. `undefined` if the pod matches the spec, or its update must wait. PVC settings cannot be changed this
 * way. `version` is the spec's, unless the database refuses that.
 */
export function pendingUpdateOf(
  world: World,
  pod: PodFact,
  version: string = world.wantedVersion,
): PodUpdate | undefined {
  const update = updateOf(world, pod, mayUpgrade(world, pod, version) ? version : pod.version);
  if (!update) return undefined;
  const { class: urgency = 'planned' } = update;
  const isOtherOnTrial =
    world.rollout?.trial.refusal === undefined &&
    world.rollout?.unproven.some(({ name }) => name !== pod.name);
  const waitsForWindow = world.isHeld && yieldsTo(urgency, 'window');
  const waitsForTrial = isOtherOnTrial && urgency === 'planned';
  return waitsForWindow || waitsForTrial ? undefined : update;
}

/** Whether the pod may change to `version` now. A member that is only starting again returns on the version that worked. */
function mayUpgrade(world: World, pod: PodFact, version: string): boolean {
  // For members that are managed like a StatefulSet's, the version is the image, which is a part of the pod spec.
  if (world.rules.isGapless) return true;
  if (heldVersion(world) !== undefined) return false;
  const isUnproven = !isSameRelease(version, world.template.version);
  return !isUnproven || pod.ready || refusesWrites(world, pod) || failureOf(world, pod) !== undefined;
}

/** Such a member has started, but may be unready for as long as it refuses writes. A user's lock is no reason for a restart. */
function refusesWrites({ facts, rules }: World, { name }: PodFact): boolean {
  const report = facts.members[name];
  return Boolean(report && rules.refusesWrites?.(report) && !rules.howToUnlock?.(report));
}

/** The update, whether or not it may run now. */
export function updateOf(world: World, pod: PodFact, version: string): PodUpdate | undefined {
  const target = targetFor(world, pod);
  const update = leastUpdate(target, pod, version === world.wantedVersion ? target.wantedVersion : version);
  return update && { ...update, class: classOf(target, pod, update) };
}

/** Step 3. The first cause that applies decides. Only a `planned` update waits for a maintenance window. */
function classOf(world: World, pod: PodFact, { by, version }: PodUpdate): WorkClass {
  if (!pod.ready || isCertificateUrgent(world, pod) || (pod.sidecar && hasAbandonedSpec(world, pod)))
    return 'repair';
  if (needsConfigForWrites(world, pod)) return 'repair';
  const isUpgrading = !isSameRelease(pod.version, version) && world.runningVersion === undefined;
  if (isUpgrading || mountsBackup(world, pod)) return 'finish';
  if (isRestartDue(world, pod) || isRestartDueForRotation(world, pod)) return 'request';
  return by === 'resources' || hasOtherPassword(world, pod) ? 'change' : 'planned';
}

/** A window protects no client of a member that refuses writes, and a new setting such as a quota may end that. */
function needsConfigForWrites(world: World, pod: PodFact): boolean {
  return refusesWrites(world, pod) && differingFields(world, pod).includes('spec.config');
}

/** The pod has an edit that was reverted or rolled back, so the pod that replaces it is known to work. */
export function hasAbandonedSpec(world: World, pod: PodFact): boolean {
  const target = targetFor(world, pod);
  return Boolean(world.resource.rollout) && !target.rollout && hasOtherPodSpec(target, pod);
}

/** The next in-place resize, the leader's last. It takes no member down, so it needs no switchover. */
export function resizing(world: World): Decided | undefined {
  for (const pod of world.pods.toSorted((a, b) => Number(leads(world, a)) - Number(leads(world, b)))) {
    const update = pendingUpdateOf(world, pod);
    if (update?.by !== 'resources') continue;
    const why = `${pod.name}: resizing, because ${update.because}`;
    return { message: why, steps: [updatePod(world, pod, update, why)], requeueAfterMs: 500 };
  }
  return undefined;
}

/** The binding Secret changes at once, so a member with the old password would refuse applications until the window. */
function hasOtherPassword(world: World, pod: PodFact): boolean {
  const { rules, template } = world;
  const isRotated = passwordLineIn(pod.config) !== passwordLineIn(template.config?.text);
  return (
    (isRotated && reloadableConfig(world, pod) === undefined) ||
    differingFields(world, pod).includes(rules.authField ?? '')
  );
}

/** Step 2. */
function leastUpdate(world: World, pod: PodFact, version: string): PodUpdate | undefined {
  const { template } = world;
  const { paths } = template;
  const changesVersion = !isSameRelease(pod.version, version);
  const isReloaded = (field: string) => field === template.config?.path && canReloadConfig(world, pod);
  const fields = differingFields(world, pod).filter((each) => each !== paths.claim && !isReloaded(each));
  const outdated = [...new Set([...(changesVersion ? [paths.version] : []), ...fields])];
  const dropsRestore = hasObsoleteRestore(world, pod);
  if (outdated.length === 0 && !dropsRestore) return undefined;
  const changed =
    outdated.length > 0 ? [`${outdated.map((path) => shownField(world, path)).join(', ')} changed`] : [];
  const because = [...changed, ...(dropsRestore ? ['its restore has finished'] : [])].join(', and ');

  // Only a new pod can gain or lose the version check. That comes first, because a new image is tried in the existing pod.
  if (hasOtherCheck(template, pod)) return { because, by: 'pod', version: template.version };
  const isVersionUnproven = !isSameRelease(template.version, version);
  if (changesVersion && isVersionUnproven) return { because, by: 'image', version };
  const differsOnlyIn = (...some: string[]) => !dropsRestore && outdated.every((each) => some.includes(each));
  if (differsOnlyIn(paths.version, paths.image)) return { because, by: 'image', version };
  if (differsOnlyIn('spec.pod.resources') && !pod.hasFixedSize && !needsRestartForMemory(world, pod))
    return { because, by: 'resources', version };
  // Recreating the pod during a version trial would revert it. A pod that cannot start is still corrected.
  const isOnTrial = !changesVersion && isVersionUnproven && pod.hindrance === null;
  return isOnTrial ? undefined : { because, by: 'pod', version };
}

/** The start script sizes caches and heaps by the limit. In place, a lower one would get the member killed. */
function needsRestartForMemory(world: World, pod: PodFact): boolean {
  if (!world.rules.sizesMemory) return false;
  const { limits } = (templateOf(world, pod).pod.resources ?? {}) as {
    limits?: { memory?: string | number };
  };
  return amountOf(String(limits?.memory ?? '')) !== amountOf(pod.memoryLimit ?? '');
}

/**
 * A pod that restored a backup would try again after a node reboot, when the backup may be gone, so it is recreated
 * without the restore. A running pod is restarted only if it mounts the backup's PVC, which would block backup pods on
 * other nodes.
 */
function hasObsoleteRestore(world: World, pod: PodFact): boolean {
  const isDue = hasExited(pod) || (mountsBackup(world, pod) && servesIn(world, pod));
  return pod.restores === true && isDue && world.notes?.formed === true && isKept(pvcOfPod(world, pod));
}

/**
 * Why the update would lose the member's data: an emptyDir, and a PVC that is being deleted, survive only as long as their pod.
 * For a PVC, the caller decides whether other members have that data.
 */
export function lossBy(world: World, pod: PodFact, { by, because }: PodUpdate): Blocked | undefined {
  const { name } = pod;
  const claim = pvcOfPod(world, pod);
  if (by !== 'pod') return undefined;
  const rule = 'a pod is not recreated if that would lose its data';
  const lastCopy = whyLastCopy(world, pod);
  if (lastCopy)
    return {
      rule,
      evidence: `${because}, but the data of ${name} ends with its pod, and ${lastCopy}`,
      action: `revert the edit, or give the data a replica on another member. To lose it: kubectl delete pod ${name}`,
    };
  if (!claim || isKept(claim)) return undefined;
  return {
    rule,
    evidence: `${because}, but PVC ${[name, ...(claim.lacks ?? []).slice(0, 1)].join('-')} is being deleted, and disappears when its pod terminates`,
    action: `check that other members have its data, or back it up; then kubectl delete pod ${name}`,
  };
}

/**
 * Except for a resize, the step takes the member down briefly, and a recreated pod keeps its data only on a PVC. The
 * engine decides whether that is safe. For `evidence`, see `deletePod`.
 */
export function updatePod<Actions extends Record<'setImage' | 'deletePod', unknown> = SharedActions>(
  world: World,
  pod: PodFact,
  { by, version }: PodUpdate,
  why: string,
  evidence: NoInfer<Evidence<Actions, 'setImage' | 'deletePod'>> = {},
): Step {
  const { name, uid } = pod;
  if (by === 'image') return { ...restartAs(world, pod, version, why, evidence), disruptive: true };
  const replaced = world.template.isThrowAway ? '; it has no PVC, so a new member replaces it' : '';
  if (by === 'pod') return { ...deletePod(pod, why + replaced, evidence), disruptive: true };
  const template = templateOf(targetFor(world, pod), pod);
  const args: ResizePod = {
    name,
    uid,
    resources: template.pod.resources ?? {},
    notes: {
      madeFor: podMadeFor(template),
      madeWith: formatMadeWith(template, pod.madeWith?.ownVariables ?? 0),
    },
    ...evidence,
  };
  return sharedStep('resizePod', { subject: name, why: `${why}; resizing its pod in place`, args });
}

/** A rolling update. It is planned, unless a pod must restart for a more urgent cause. */
export const plannedUpdate = <Where extends World>(situation: Situation<Where>): Situation<Where> =>
  planned(
    byCause(
      situation,
      (world) => mostUrgent(world.pods.map((pod) => pendingUpdateOf(world, pod)?.class)) ?? 'planned',
    ),
  );
