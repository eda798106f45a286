import { isFinished } from '../../../members/facts/facts.ts';
import { type Decided, isKept, recordNotes } from '../../../members/index.ts';
import { hasEnded } from '../../../members/situations/config.ts';
import { mountsBackup, renew, renewalOf } from '../../../members/situations/rolling-update.ts';
import { isSameVersion } from '../../../members/spec/versions.ts';
import { deletePod } from '../../../members/steps/plan.ts';
import type { Blocked } from '../../../reconciler/contract.ts';
import { isJustFull } from '../database.ts';
import { type Behind, behindOf, isReplaced } from '../pending-updates.ts';
import { health, mayRestart } from '../quorum.ts';
import { moveLeader, renewMember, restartAs } from '../steps/plan.ts';
import { type Member, type PodMember, quorumOf } from '../topology.ts';
import { refusalOf } from '../version-rules.ts';
import type { QuorateWorld, Situation } from '../world.ts';
import { newcomer } from './learner.ts';
import { troubleOf } from './members.ts';
import { addressesChanging } from './tls.ts';

/**
 * Members are brought to the spec of now as etcd's documentation asks for it of upgrades ("Upgrading etcd clusters and
 * applications"): one at a time, each well again before the next, the leader last and only after it has handed over its
 * leadership. For another image a member's process is restarted in its pod and keeps its data; for other resources
 * nobody restarts where Kubernetes can do that; for all else its pod is made again.
 *
 * The recorded version, which new pods are made with, moves as soon as one member runs the wanted one: its image is
 * proven then, and as others still run the old one, the cluster cannot have become one that refuses either.
 */

type UpgradeSituation = Situation<QuorateWorld>;

const hasPod = (member: Member): member is PodMember => member.pod !== undefined;

const isAssigned = (member: Member, version: string): boolean =>
  member.assigned !== undefined && isSameVersion(member.assigned, version);

const hasReached = (member: Member, version: string): boolean =>
  member.healthy && isAssigned(member, version) && isSameVersion(member.runs ?? '', version);

/** Why the wanted version is refused. What is recorded and runs is not, whatever an image's tag may hide. */
function refusalIn(world: QuorateWorld): Blocked | undefined {
  const { membership, notes } = world;
  const wanted = world.wantedVersion;
  const isPresent =
    isSameVersion(notes?.version ?? '', wanted) &&
    membership.healthy.some((voter) => isAssigned(voter, wanted));
  return isPresent ? undefined : refusalOf(membership, wanted);
}

/**
 * The version that members are being brought to, or `undefined` where nothing is to be done about versions, or
 * where it may not be done.
 */
export function targetOf(world: QuorateWorld): string | undefined {
  const { membership, notes } = world;
  const wanted = world.wantedVersion;
  if (!notes || refusalIn(world)) return undefined;
  // Of a member without a pod nobody knows; it returns with the recorded version.
  const isBehind = membership.voters.some(
    (voter) => voter.assigned !== undefined && !isAssigned(voter, wanted),
  );
  const hasBegun =
    notes.upgradingFrom !== undefined || membership.voters.some((voter) => isUnproven(world, voter));
  // With fewer than three members it cannot begin; what has begun goes on.
  return hasBegun || (isBehind && membership.voters.length >= 3) ? wanted : undefined;
}

/** It was changed to the wanted version, and nobody has been seen to run that yet. */
const isUnproven = (world: QuorateWorld, member: Member): boolean =>
  isAssigned(member, world.wantedVersion) && !isSameVersion(world.notes?.version ?? '', world.wantedVersion);

/** "1 of 3 members run 3.5.16" */
export function progress({ membership }: QuorateWorld, target: string): string {
  const done = membership.voters.filter((voter) => hasReached(voter, target));
  return `${done.length} of ${membership.voters.length} members run ${target}`;
}

/** The member that was changed, to the target if there is one, and is not back yet. */
export const restarting = ({ membership }: QuorateWorld, target: string | undefined): Member | undefined =>
  membership.voters.find(
    (voter) => !voter.healthy && (voter.changing || (target !== undefined && isAssigned(voter, target))),
  );

/** Comes before all else that is done to members: whatever pod is made next must be of a version that can run. */
const versionProven: UpgradeSituation = {
  reason: 'VersionProven',
  decide(world) {
    const { notes, membership } = world;
    const wanted = world.wantedVersion;
    if (!notes || notes.version === wanted || refusalIn(world)) return undefined;
    const proof = membership.healthy.find((voter) => hasReached(voter, wanted));
    if (!proof) return undefined;
    const from = isSameVersion(notes.version, wanted) ? {} : { upgradingFrom: notes.version };
    const why = `version ${wanted}: ${proof.name} runs it, so pods made from now on run it, too`;
    const step = recordNotes(world, { ...notes, version: wanted, ...from }, why);
    return { message: why, about: [proof.name], steps: [step], requeueAfterMs: 100 };
  },
};

/**
 * A member that does not answer was changed to a version that is neither the recorded one nor the wanted one: it was
 * wanted before, and perhaps cannot run at all. It is brought to the wanted one first, or where that is refused, back.
 */
const versionCorrected: UpgradeSituation = {
  reason: 'VersionCorrected',
  decide(world) {
    const { membership, notes } = world;
    if (!notes) return undefined;
    const wanted = world.wantedVersion;
    const isOdd = (member: Member) => !isAssigned(member, wanted) && !isAssigned(member, notes.version);
    // One that merely was slow to answer us still runs: to restart it would take away a second member in an upgrade.
    const mayRun = ({ pod, changing }: PodMember) => pod.ready && !changing;
    const member = membership.members
      .filter(hasPod)
      .filter((each) => !each.pod.deleting && !isFinished(each.pod) && !mayRun(each))
      .find((each) => !each.healthy && !each.isLeader && isOdd(each) && mayRestart(membership, each));
    if (!member) return undefined;
    const version = refusalIn(world) ? notes.version : wanted;
    const why = `member ${member.name}: it is to run ${member.assigned} and does not answer${troubleOf(member)}; now to ${version}`;
    return { message: why, steps: [restartAs(world, member, version, why)], requeueAfterMs: 300 };
  },
};

/**
 * A member does not run, perhaps because of what the spec asked for when its pod was made, and that has changed since. Nobody
 * misses it, so it is made again where it finds its data, or never had any.
 */
const settingsCorrected: UpgradeSituation = {
  reason: 'SettingsCorrected',
  decide(world) {
    const mayReturn = ({ claim, isLearner, started }: Member) => isKept(claim) || (isLearner && !started);
    const stopped = world.membership.members
      .filter(hasPod)
      .filter((each) => !each.answering && !each.pod.deleting && hasEnded(each.pod) && mayReturn(each));
    for (const member of stopped) {
      const renewal = renewalOf(world, member.pod, member.pod.version);
      if (renewal?.by !== 'pod') continue;
      const why = `member ${member.name}: it does not run, and is made again, because ${renewal.because}`;
      const step = member.isLearner
        ? deletePod(member.pod, why)
        : renewMember(world, { member, renewal }, why);
      return { message: why, steps: [step], requeueAfterMs: 300 };
    }
    return undefined;
  },
};

/** The member that was changed last is waited for: one at a time. */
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
      message: `${reached(world)}; ${member.name} restarts${troubleOf(member)}`,
      about: [member.name],
      requeueAfterMs: trouble ? 1000 : 300,
      ...(trouble && { blocked: stuckRule(world, member, trouble) }),
    };
  },
};

const stuckRule = ({ notes }: QuorateWorld, member: Member, trouble: string): Blocked => ({
  rule: 'the next member is only changed when the one before is well again',
  evidence: `${member.name} was changed to ${member.assigned} and does not start: ${trouble}`,
  action: `make that version available, or correct spec.version: ${notes?.upgradingFrom ?? notes?.version} brings the member back as it was`,
});

const refused: UpgradeSituation = {
  reason: 'VersionRefused',
  decide(world) {
    const refusal = refusalIn(world);
    if (!refusal) return undefined;
    return {
      message: `version ${world.wantedVersion} is wanted: ${refusal.evidence}; ${health(world.membership)}`,
      blocked: refusal,
      requeueAfterMs: 10_000,
    };
  },
};

/** The process of a member that was changed has started anew, and is still not what its image's tag says. */
const otherImage: UpgradeSituation = {
  reason: 'ImageHoldsOtherVersion',
  decide(world) {
    const target = targetOf(world);
    if (target === undefined) return undefined;
    const changed = world.membership.healthy.filter((voter) => voter.pod && voter.pod.changedFrom !== null);
    const member = changed.find((voter) => isAssigned(voter, target) && !hasReached(voter, target));
    if (!member) return undefined;
    return {
      message: `${member.name} was changed to ${target} and says that it runs ${member.runs}`,
      about: [member.name],
      blocked: {
        rule: 'the next member is only changed when the one before runs the wanted version',
        evidence: `the image ${world.spec.repository}:v${target} of ${member.name} runs etcd ${member.runs}`,
        action: 'correct the image, or set spec.version back',
      },
      requeueAfterMs: 10_000,
    };
  },
};

/** A member that is back serves clients only when Kubernetes finds it ready, too; till then no other one goes. */
const notReady: UpgradeSituation = {
  reason: 'MemberNotReady',
  decide(world) {
    const member = world.membership.voters.find(
      (voter) => voter.pod && !voter.pod.ready && !(voter.healthy && isJustFull(world, voter.name)),
    );
    if (!member || (targetOf(world) === undefined && behindOf(world).length === 0)) return undefined;
    return {
      message: `${reached(world)}; ${member.name} is not ready yet`,
      about: [member.name],
      requeueAfterMs: 500,
    };
  },
};

/** How far it is, by the version where that is what changes. */
function reached(world: QuorateWorld): string {
  const target = targetOf(world);
  if (target !== undefined) return progress(world, target);
  const { length } = world.membership.voters;
  return `${length - behindOf(world).length} of ${length} members are as the spec asks for`;
}

/** Followers first; then the leadership goes to one that is done, and the last is a follower, too. */
function nextMember(world: QuorateWorld, behind: Behind[]): Decided | undefined {
  const { membership, wantedVersion } = world;
  const next = behind.find(({ member }) => !member.isLeader) ?? behind[0];
  if (!next) return undefined;
  const { member, renewal } = next;
  const about = [member.name];
  const [goal, { because }] = [reached(world), renewal];
  if (isReplaced(next)) {
    return newcomer(world, `${goal} (${because}), and the others are replaced, as no claim keeps their data`);
  }
  if (member.isLeader && renewal.by !== 'resources') {
    const heir = membership.healthy.find(({ id }) => behind.every((each) => each.member.id !== id));
    if (!heir)
      return {
        message: `${goal}: ${member.name} leads, and nobody can take over`,
        about,
        requeueAfterMs: 500,
      };
    const why = `leadership goes from ${member.name} to ${heir.name}, which is as the spec asks for already; then the last one can restart`;
    return { message: `${goal}: ${why}`, about, steps: [moveLeader(member, heir, why)], requeueAfterMs: 100 };
  }
  const isOther = !isAssigned(member, wantedVersion);
  const what = isOther ? `from ${member.assigned} to ${wantedVersion}` : `updated, because ${because}`;
  const why = `member ${member.name}: ${what}; ${goal}, the others keep quorum meanwhile`;
  return { message: why, steps: [renewMember(world, next, why)], requeueAfterMs: 300 };
}

const nextVersion: UpgradeSituation = {
  reason: 'Upgrading',
  decide(world) {
    const behind = behindOf(world);
    if (behind.every(({ member }) => isAssigned(member, world.wantedVersion))) return undefined;
    if (world.membership.voters.length >= 3) return nextMember(world, behind);
    const message = `${progress(world, world.wantedVersion)}: no member may restart`;
    return { message, blocked: tooFewRule(world), requeueAfterMs: 10_000 };
  },
};

/** Of fewer than three members none is taken away for it, and the condition SpecApplied says so. */
const nextRenewal: UpgradeSituation = {
  reason: 'Renewing',
  decide(world) {
    const mayGo = world.membership.voters.length >= 3;
    return nextMember(
      world,
      behindOf(world).filter(({ renewal }) => mayGo || renewal.by === 'resources'),
    );
  },
};

/** The only restart that may interrupt a cluster of one or two members: it is the last step of their Restore. */
const releasingBackup: UpgradeSituation = {
  reason: 'Renewing',
  decide(world) {
    if (world.membership.voters.length >= 3) return undefined;
    const next = behindOf(world).find((each) => mountsBackup(world, each.member.pod) && !isReplaced(each));
    if (next?.renewal.by !== 'pod') return undefined;
    const why = `restarting ${next.member.name} to release the backup's PVC`;
    return { message: why, steps: [renew(world, next.member.pod, next.renewal, why)], requeueAfterMs: 300 };
  },
};

function tooFewRule({ membership, wantedVersion, template, spec, notes }: QuorateWorld): Blocked {
  const { length } = membership.voters;
  const before = notes?.upgradingFrom ?? template.version;
  return {
    rule: 'a member is only restarted while the others keep quorum',
    evidence: `${wantedVersion} is wanted, and of ${length} voting members ${quorumOf(length)} must always answer`,
    action: `set spec.size to 3, let it upgrade, and set it back to ${spec.size}; or set spec.version back to ${before}`,
  };
}

const complete: UpgradeSituation = {
  reason: 'UpgradeComplete',
  decide(world) {
    const { notes, membership } = world;
    if (notes?.upgradingFrom === undefined) return undefined;
    if (!membership.voters.every((voter) => hasReached(voter, notes.version))) return undefined;
    const { upgradingFrom, ...rest } = notes;
    const why = `version ${notes.version}: all ${membership.voters.length} members run it; they came from ${upgradingFrom}`;
    return { message: why, steps: [recordNotes(world, rest, why)], requeueAfterMs: 100 };
  },
};

/** Before anything else is done to members. */
export const versionFirst: UpgradeSituation[] = [versionProven, versionCorrected, settingsCorrected];

/** Whatever else waits: a member that restarts is not judged by its silence, and an answer to a person is due. */
export const upgradeWaits: UpgradeSituation[] = [refused, upgrading];

/** For a cluster of the wanted size whose members are all well. */
export const upgrade: UpgradeSituation[] = [
  otherImage,
  notReady,
  addressesChanging,
  nextVersion,
  releasingBackup,
  nextRenewal,
  complete,
];
