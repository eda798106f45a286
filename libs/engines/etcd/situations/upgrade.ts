import {
  type Blocked,
  change,
  type Decided,
  deletePod,
  dueVersion,
  finish,
  hasExited,
  isFinished,
  isKept,
  isSameVersion,
  minorOf,
  mountsBackup,
  pendingUpdateOf,
  plannedUpdate,
  recordState,
  repair,
  survives,
  updateMember,
  updatePod,
} from '../../../sdk/internal/plan.ts';
import { isJustFull } from '../database.ts';
import { departure } from '../departure.ts';
import { isReplaced, type OutdatedMember, outdatedMembers } from '../pending-updates.ts';
import { health } from '../quorum.ts';
import { restartAs } from '../steps/plan.ts';
import { type Member, type PodMember, quorumOf } from '../topology.ts';
import { refusalOf } from '../version-rules.ts';
import type { QuorateWorld, Situation } from '../world.ts';
import { addOneMember } from './learner.ts';
import { troubleOf } from './members.ts';
import { addressesChanging } from './tls.ts';

/**
 * Version upgrades and other rolling updates. They follow etcd's "Upgrading etcd clusters and applications": one member at a time,
 * each healthy before the next, and the leader last, after a leader transfer. An image change restarts the container and keeps the
 * data. Resources are resized in place if Kubernetes can. Any other change recreates the pod.
 *
 * 1. `nextVersion` gives one member the new image.
 * 2. `upgrading` and `notReady` wait until that member serves again.
 * 3. `versionProven` records the new version as soon as one member runs it. New pods use the recorded version: the image is then
 *    proven, and while other members run the old version, the cluster accepts both.
 * 4. Steps 1 and 2 repeat for the other members, and `complete` ends the upgrade.
 *
 * `nextMember` does not check the health of the other members. scaling.ts lists `upgrade` after `unhealthy`, and the gate
 * (libs/members/gate/gate.ts) judges each restart.
 *
 * A member's `assigned` version is the one that its pod is set to, and `runs` is the one that its process reports. `notes.version`
 * is the recorded version. `dueVersion` is the spec's, unless the upgrade must wait for a maintenance window.
 */

type UpgradeSituation = Situation<QuorateWorld>;

const hasPod = (member: Member): member is PodMember => member.pod !== undefined;

const isAssigned = (member: Member, version: string): boolean =>
  member.assigned !== undefined && isSameVersion(member.assigned, version);

const hasReached = (member: Member, version: string): boolean =>
  member.healthy && isAssigned(member, version) && isSameVersion(member.runs ?? '', version);

/**
 * Why the requested version is refused. A version that is recorded, and that a healthy voter is set to, is never refused, whatever
 * its image contains.
 */
function refusalIn(world: QuorateWorld): Blocked | undefined {
  const { membership, notes } = world;
  const wanted = world.wantedVersion;
  const isPresent =
    isSameVersion(notes?.version ?? '', wanted) &&
    membership.healthy.some((voter) => isAssigned(voter, wanted));
  return isPresent ? undefined : refusalOf(membership, wanted);
}

/** The upgrade target. `undefined` if no upgrade is needed or allowed. */
export function targetOf(world: QuorateWorld): string | undefined {
  const { membership, notes } = world;
  const wanted = dueVersion(world);
  if (!notes || refusalIn(world)) return undefined;
  // The version of a member without a pod is unknown. It returns on the recorded version.
  const isBehind = membership.voters.some(
    (voter) => voter.assigned !== undefined && !isAssigned(voter, wanted),
  );
  const hasBegun =
    notes.upgradingFrom !== undefined || membership.voters.some((voter) => isUnproven(world, voter));
  // An upgrade needs three members to start, but continues with fewer.
  return hasBegun || (isBehind && membership.voters.length >= 3) ? wanted : undefined;
}

/** The member's pod is set to the requested version, which no member has been seen to run yet. */
const isUnproven = (world: QuorateWorld, member: Member): boolean =>
  isAssigned(member, world.wantedVersion) && !isSameVersion(world.notes?.version ?? '', world.wantedVersion);

/** For messages, e.g. "1 of 3 members run 3.5.16". */
export function progress({ membership }: QuorateWorld, target: string): string {
  const done = membership.voters.filter((voter) => hasReached(voter, target));
  return `${done.length} of ${membership.voters.length} members run ${target}`;
}

/** The updated member that is not healthy again yet. */
export const restarting = ({ membership }: QuorateWorld, target: string | undefined): Member | undefined =>
  membership.voters.find(
    (voter) => !voter.healthy && (voter.changing || (target !== undefined && isAssigned(voter, target))),
  );

/** Step 3. It precedes all other member changes, so that the next pod gets a version that can run. */
const versionProven: UpgradeSituation = {
  reason: 'VersionProven',
  decide(world) {
    const { notes, membership } = world;
    const wanted = world.wantedVersion;
    if (!notes || notes.version === wanted || refusalIn(world)) return undefined;
    const proof = membership.healthy.find((voter) => hasReached(voter, wanted));
    if (!proof) return undefined;
    const from = isSameVersion(notes.version, wanted) ? {} : { upgradingFrom: notes.version };
    const why = `${proof.name} runs version ${wanted}; recording it for new pods`;
    const step = recordState(world, { ...notes, version: wanted, ...from }, why);
    return { message: why, about: [proof.name], steps: [step], requeueAfterMs: 100 };
  },
};

/**
 * An unresponsive member is on an earlier target version, which may not run at all. It moves to the current target
 * first, or back to the recorded version if that target is refused.
 */
const versionCorrected: UpgradeSituation = {
  reason: 'VersionCorrected',
  decide(world) {
    const { membership, notes } = world;
    if (!notes) return undefined;
    const wanted = world.wantedVersion;
    const isOnAbandonedVersion = (member: Member) =>
      !isAssigned(member, wanted) && !isAssigned(member, notes.version);
    // A member that was only slow still runs. Restarting it would take down a second member during the upgrade.
    const mayStillRun = ({ pod, changing }: PodMember) => pod.ready && !changing;
    const member = membership.members
      .filter(hasPod)
      .filter((each) => !each.pod.deleting && !isFinished(each.pod) && !mayStillRun(each))
      .find(
        (each) =>
          !each.healthy &&
          !each.isLeader &&
          isOnAbandonedVersion(each) &&
          (each.isLearner || survives(world, [each.name])),
      );
    if (!member) return undefined;
    const version = refusalIn(world) ? notes.version : wanted;
    const why = `member ${member.name}: does not respond on ${member.assigned}${troubleOf(member)}; switching to ${version}`;
    return { message: why, steps: [restartAs(world, member, version, why)], requeueAfterMs: 300 };
  },
};

/**
 * A member is failing, perhaps because of a spec that has since changed. It is already down, so its pod is recreated if
 * it has a PVC or never had data.
 */
const settingsCorrected: UpgradeSituation = {
  reason: 'SettingsCorrected',
  decide(world) {
    const mayReturn = ({ claim, isLearner, started }: Member) => isKept(claim) || (isLearner && !started);
    const stopped = world.membership.members
      .filter(hasPod)
      .filter((each) => !each.answering && !each.pod.deleting && hasExited(each.pod) && mayReturn(each));
    for (const member of stopped) {
      const update = pendingUpdateOf(world, member.pod, member.pod.version);
      if (update?.by !== 'pod') continue;
      const why = `member ${member.name}: not running; recreating its pod, because ${update.because}`;
      const step = member.isLearner ? deletePod(member.pod, why) : updatePod(world, member.pod, update, why);
      return { message: why, steps: [step], requeueAfterMs: 300 };
    }
    return undefined;
  },
};

/** Step 2: waits for the member that was updated last. If another voter is unhealthy too, `unhealthy` in scaling.ts reports both. */
const upgrading: UpgradeSituation = {
  reason: 'Upgrading',
  decide(world) {
    const { membership } = world;
    const member = restarting(world, targetOf(world));
    if (!member) return undefined;
    const others = membership.voters.filter((voter) => voter.id !== member.id);
    if (others.some((voter) => !voter.healthy)) return undefined;
    const trouble = member.pod?.trouble;
    return {
      message: `${progressText(world)}; ${member.name} is restarting${troubleOf(member)}`,
      about: [member.name],
      requeueAfterMs: trouble ? 1000 : 300,
      ...(trouble && { blocked: stuckRule(world, member, trouble) }),
    };
  },
};

const stuckRule = ({ notes }: QuorateWorld, member: Member, trouble: string): Blocked => ({
  rule: 'the next member is updated only when the previous one is healthy',
  evidence: `${member.name} was updated to ${member.assigned} and does not start: ${trouble}`,
  action: `make that version available, or correct spec.version: ${notes?.upgradingFrom ?? notes?.version} rolls the member back`,
});

const refused: UpgradeSituation = {
  reason: 'VersionRefused',
  decide(world) {
    const refusal = refusalIn(world);
    if (!refusal) return undefined;
    return {
      message: `version ${world.wantedVersion} is refused: ${refusal.evidence}; ${health(world.membership)}`,
      blocked: refusal,
      requeueAfterMs: 10_000,
    };
  },
};

/** An updated member has restarted, but does not run the version of its image tag. */
const imageHasOtherVersion: UpgradeSituation = {
  reason: 'ImageHoldsOtherVersion',
  decide(world) {
    const target = targetOf(world);
    if (target === undefined) return undefined;
    const changed = world.membership.healthy.filter((voter) => voter.pod && voter.pod.changedFrom !== null);
    const member = changed.find((voter) => isAssigned(voter, target) && !hasReached(voter, target));
    if (!member) return undefined;
    return {
      message: `${member.name} was updated to ${target} but reports version ${member.runs}`,
      about: [member.name],
      blocked: {
        rule: 'the next member is updated only when the previous one runs the target version',
        evidence: `the image ${world.template.imageOf(target)} of ${member.name} runs etcd ${member.runs}`,
        action: 'correct the image, or revert spec.version',
      },
      requeueAfterMs: 10_000,
    };
  },
};

/**
 * `spec.repository` can be a full image reference (`fullImage`), whose tag says nothing about the version. The image has no shell
 * to check the version before etcd starts. So the first member that reports another minor version stops the rollout.
 */
const imageHasOtherMinor: UpgradeSituation = {
  reason: imageHasOtherVersion.reason,
  decide({ membership, template: { fullImage }, wantedVersion }) {
    const member = membership.healthy.find(
      ({ pod, runs, changing }) =>
        pod && pod.image === fullImage && !changing && runs && minorOf(runs) !== minorOf(wantedVersion),
    );
    if (!member) return undefined;
    const evidence = `the image ${fullImage} of ${member.name} runs etcd ${member.runs}, but spec.version is ${wantedVersion}`;
    const rule = 'the next member is updated only when the previous one runs the target version';
    return {
      message: evidence,
      about: [member.name],
      blocked: { rule, evidence, action: 'correct spec.repository or spec.version' },
      requeueAfterMs: 10_000,
    };
  },
};

/** A restarted member serves clients only once its pod is ready, so the next member waits for that. */
const notReady: UpgradeSituation = {
  reason: 'MemberNotReady',
  decide(world) {
    const member = world.membership.voters.find(
      (voter) => voter.pod && !voter.pod.ready && !(voter.healthy && isJustFull(world, voter.name)),
    );
    if (!member || (targetOf(world) === undefined && outdatedMembers(world).length === 0)) return undefined;
    return {
      message: `${progressText(world)}; ${member.name} is not ready yet`,
      about: [member.name],
      requeueAfterMs: 500,
    };
  },
};

/** The progress of the upgrade or rolling update. */
function progressText(world: QuorateWorld): string {
  const target = targetOf(world);
  if (target !== undefined) return progress(world, target);
  const { length } = world.membership.voters;
  return `${length - outdatedMembers(world).length} of ${length} members match the spec`;
}

/**
 * Updates the next of the outdated members. Followers go first. Leadership then moves to an updated member, so the last one
 * restarts as a follower too.
 */
function nextMember(world: QuorateWorld, behind: OutdatedMember[]): Decided | undefined {
  const wantedVersion = dueVersion(world);
  const next = behind.find(({ member }) => !member.isLeader) ?? behind[0];
  if (!next) return undefined;
  const { member, update } = next;
  const { because } = update;
  const goal = progressText(world);
  // The update waits for a terminating pod, because a removed member may still have clients, and because a member that is added
  // meanwhile would not get the edit (`getsEdit`). A pod on a lost node is not ready, and is awaited only for its grace period.
  const ending = world.pods.find(
    ({ deleting, ready, endsByMs }) => deleting && (ready || (endsByMs ?? 0) >= world.nowMs),
  );
  if (ending)
    return {
      message: `${goal}: ${ending.name} is still terminating`,
      about: [ending.name],
      requeueAfterMs: 500,
    };
  // A member without a PVC would lose its data with its pod. So a new member is added, and `scaleIn` then removes the outdated
  // one.
  if (isReplaced(next)) {
    const added = addOneMember(
      world,
      `${goal} (${because}); replacing the others, because they have no PVCs`,
    );
    return added && { ...added, class: update.class ?? 'planned' };
  }
  const isVersionChange = !isAssigned(member, wantedVersion);
  const cause = isVersionChange ? `it runs ${member.assigned}, and ${wantedVersion} is wanted` : because;
  const decided = updateMember(world, departure, member, { ...update, because: cause });
  return decided && { ...decided, message: `${goal}: ${decided.message}` };
}

/** Step 1. With fewer than three voters it blocks, because any restart would break quorum. */
const nextVersion: UpgradeSituation = {
  reason: 'Upgrading',
  decide(world) {
    const behind = outdatedMembers(world);
    if (behind.every(({ member }) => isAssigned(member, dueVersion(world)))) return undefined;
    if (world.membership.voters.length >= 3) return nextMember(world, behind);
    const message = `${progress(world, world.wantedVersion)}: a restart would break quorum`;
    return { message, blocked: tooFewRule(world), requeueAfterMs: 10_000 };
  },
};

/**
 * Rolls out all changes but the version. With fewer than three voters no member is restarted, which the condition SpecApplied
 * reports. A pod can still be resized in place, and a member can be replaced to get the PVC that `spec.stopped` needs.
 */
const nextUpdate: UpgradeSituation = {
  reason: 'Renewing',
  decide(world) {
    const canSpareOne = world.membership.voters.length >= 3;
    return nextMember(
      world,
      outdatedMembers(world).filter(
        (each) =>
          canSpareOne || each.update.by === 'resources' || (world.shared?.stopped && isReplaced(each)),
      ),
    );
  },
};

/**
 * Recreates a pod that still mounts the PVC of the backup that it was restored from. This restart may interrupt a cluster of one
 * or two members, because it is the last step of their Restore.
 */
const releasingBackup: UpgradeSituation = {
  reason: 'Renewing',
  decide(world) {
    if (world.membership.voters.length >= 3) return undefined;
    const next = outdatedMembers(world).find(
      (each) => mountsBackup(world, each.member.pod) && !isReplaced(each),
    );
    if (next?.update.by !== 'pod') return undefined;
    const why = `restarting ${next.member.name} to release the backup's PVC`;
    return {
      message: why,
      steps: [updatePod(world, next.member.pod, next.update, why)],
      requeueAfterMs: 300,
    };
  },
};

function tooFewRule({ membership, wantedVersion, template, spec, notes }: QuorateWorld): Blocked {
  const { length } = membership.voters;
  const before = notes?.upgradingFrom ?? template.version;
  return {
    rule: 'a member is only restarted while the others keep quorum',
    evidence: `${wantedVersion} is requested, but quorum needs ${quorumOf(length)} of ${length} voting members`,
    action: `set spec.size to 3, wait for the upgrade, and set it back to ${spec.size}; or set spec.version back to ${before}`,
  };
}

const complete: UpgradeSituation = {
  reason: 'UpgradeComplete',
  decide(world) {
    const { notes, membership } = world;
    if (notes?.upgradingFrom === undefined) return undefined;
    if (!membership.voters.every((voter) => hasReached(voter, notes.version))) return undefined;
    const { upgradingFrom, ...rest } = notes;
    const why = `upgrade from ${upgradingFrom} complete: all ${membership.voters.length} members run ${notes.version}`;
    return { message: why, steps: [recordState(world, rest, why)], requeueAfterMs: 100 };
  },
};

/** ../runbook.ts lists these before anything else that is done to members. */
export const versionFirst: UpgradeSituation[] = [
  finish(versionProven),
  repair(versionCorrected),
  repair(settingsCorrected),
];

/** These precede `unhealthy`: a restarting member is expected to be down, and a refusal must be reported. */
export const upgradeWaits: UpgradeSituation[] = [change(refused), finish(upgrading)];

/** For a healthy cluster of the desired size. */
export const upgrade: UpgradeSituation[] = [
  change(imageHasOtherMinor),
  change(imageHasOtherVersion),
  repair(notReady),
  change(addressesChanging),
  plannedUpdate(nextVersion),
  plannedUpdate(releasingBackup),
  plannedUpdate(nextUpdate),
  change(complete),
];
