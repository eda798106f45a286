import {
  type Blocked,
  createMember,
  deletePod,
  deletePvc,
  isKept,
  podFinished,
  recordNumber,
  whySurplus,
} from '../../../sdk/internal/plan.ts';
import { removal } from '../departure.ts';
import { isBeyondCorrection, losesPvc, maxVoters } from '../pending-updates.ts';
import type { Start } from '../pod/start.ts';
import { health, mayPromote, mayRemove } from '../quorum.ts';
import type { EtcdActions } from '../steps/builder.ts';
import { promoteMember, unlisted } from '../steps/plan.ts';
import { hasData, type Member, type Membership } from '../topology.ts';
import type { QuorateWorld, Situation } from '../world.ts';
import { addOneMember, urlsOf } from './learner.ts';

/**
 * Makes etcd's member list, the pods and the PVCs agree. ../runbook.ts consults these situations only in a bootstrapped cluster
 * with quorum, in the order of `members` at the end of this file.
 *
 * Invariants: a member that has voted never starts without its data; it is removed, and scaling.ts adds a new one. A voter is
 * removed only if the others keep quorum (`mayRemove`). `removal` only takes a member off etcd's list, and `notListed` deletes its
 * pod and PVC in a later reconcile.
 */

type MemberSituation = Situation<QuorateWorld>;

/** Creates the missing pod of a member that has a PVC, or of a just added learner. */
const memberReturning: MemberSituation = {
  reason: 'MemberReturning',
  decide(world) {
    const missing = world.membership.members.filter((member) => !member.pod && mayStart(member));
    if (missing.length === 0) return undefined;
    return {
      message: `${missing.map((member) => member.name).join(', ')}: creating the missing pod; the data is on a PVC or not needed yet`,
      steps: missing.flatMap((member) => {
        const why = member.started
          ? 'recreating the pod on its existing PVC'
          : 'it was added to the cluster and has not started';
        const number = member.number ?? 0;
        return [...recordNumber(world, number), ...createMember(world, number, startOf(world, member), why)];
      }),
      requeueAfterMs: 300,
    };
  },
};

/**
 * A member may start on its existing data, or empty if it is a learner that never ran and so never voted. Any other
 * empty member would have forgotten its votes.
 */
const mayStart = (member: Member): boolean =>
  member.number !== undefined &&
  (isKept(member.claim) || (member.isLearner && !member.started && !member.claim?.deleting));

function startOf(world: QuorateWorld, member: Member): Start {
  if (member.started) return { as: 'returning' };
  return { as: 'joining', memberUrls: urlsOf(world.membership) };
}

const crashesWithoutPvc = 'it crashes with an outdated spec, and has no PVC';

const whyTooMany = (world: QuorateWorld): string =>
  whySurplus(world, world.membership.voters.length, 'voting member');

/** A learner is the one membership change in flight. It is promoted or removed before any other change. */
const learner: MemberSituation = {
  reason: 'LearnerJoining',
  decide(world) {
    const { membership } = world;
    const member = membership.learners[0];
    if (!member) return undefined;
    // `maxVoters` is the desired size, plus one during a replacement.
    if (membership.voters.length >= maxVoters(world)) return removal(world, member, whyTooMany(world));
    const blocksRepair = !member.healthy && membership.voters.some((voter) => !hasData(voter));
    if (blocksRepair)
      return removal(world, member, 'it does not respond, and a lost member must be replaced first');
    const isLost = (!member.pod && !mayStart(member)) || !hasData(member);
    if (isLost) return removal(world, member, 'it lost its data before promotion');
    if (isBeyondCorrection(world, member)) return removal(world, member, crashesWithoutPvc);
    if (!member.healthy) {
      return {
        message: `learner ${member.name} is starting${troubleOf(member)}`,
        about: [member.name],
        requeueAfterMs: 300,
      };
    }
    if (!mayPromote(membership)) {
      return {
        message: `learner ${member.name} is waiting for other members: ${health(membership)}`,
        about: [member.name],
        requeueAfterMs: 1000,
      };
    }
    return {
      message: `learner ${member.name} is catching up and will be promoted`,
      steps: [
        promoteMember(
          membership,
          member,
          `learner ${member.name}: promoting, provided that etcd finds it caught up`,
        ),
      ],
      requeueAfterMs: 300,
    };
  },
};

/**
 * Waits for a voter that has not started: a late seed, or a new member of a version without learners. Like a learner, it is
 * removed if it is surplus, if a lost member must be replaced first, or if it cannot start.
 */
const memberStarting: MemberSituation = {
  reason: 'MemberStarting',
  decide(world) {
    const { membership } = world;
    const member = membership.voters.find((voter) => !voter.started && voter.pod && hasData(voter));
    if (!member) return undefined;
    const surplus = membership.voters.length > maxVoters(world);
    const blocksRepair = membership.voters.some((voter) => !hasData(voter));
    if ((surplus || blocksRepair) && mayRemove(membership, member)) {
      const why = surplus
        ? whyTooMany(world)
        : 'it has not started, and a lost member must be replaced first';
      return removal(world, member, why);
    }
    if (isBeyondCorrection(world, member) && mayRemove(membership, member))
      return removal(world, member, crashesWithoutPvc);
    return {
      message: `${member.name} was added and is starting${troubleOf(member)}`,
      about: [member.name],
      requeueAfterMs: 300,
    };
  },
};

/** Removes a voter that can never return: it has no pod and no PVC, or its data directory is empty. */
const memberLost: MemberSituation = {
  reason: 'MemberLost',
  decide(world) {
    const { membership } = world;
    // Unstarted members go first: each is a membership change in flight.
    const lost = membership.voters
      .filter((voter) => !hasData(voter))
      .sort((a, b) => Number(a.started) - Number(b.started));
    const member = lost.find((candidate) => mayRemove(membership, candidate));
    if (member) {
      const why = member.pod ? 'its data directory is empty' : 'its pod is gone and it has no PVC';
      return removal(world, member, `${why}, and the others keep quorum without it`);
    }
    if (lost.length === 0) return undefined;
    return {
      message: `${lost.map((each) => each.name).join(', ')}: lost, but removing it would break quorum`,
      about: lost.map((each) => each.name),
      blocked: quorumRule(
        membership,
        lost.map((each) => `${each.name} is lost`),
      ),
      requeueAfterMs: 1000,
    };
  },
};

/** Deletes the pods, and then the PVCs, of members that were removed from etcd. */
const notListed: MemberSituation = {
  reason: 'NotListed',
  decide(world) {
    const { membership } = world;
    const isListed = (name: string) => membership.members.some((member) => member.name === name);
    const pods = world.pods.filter((pod) => !isListed(pod.name));
    const going = pods.filter((pod) => !pod.deleting);
    const claims = world.claims.filter(
      (claim) => !isListed(claim.name) && !claim.deleting && !pods.some((pod) => pod.name === claim.name),
    );
    if (going.length === 0 && claims.length === 0) return undefined;
    const why = "no longer in etcd's member list";
    return {
      message: `${[...going, ...claims].map((fact) => fact.name).join(', ')}: ${why}`,
      steps: [
        ...going.map((pod) =>
          deletePod<EtcdActions>(pod, `pod ${pod.name}: ${why}`, unlisted(pod.name, membership)),
        ),
        ...claims.map((claim) =>
          deletePvc<EtcdActions>(claim, `PVC ${claim.name}: ${why}`, unlisted(claim.name, membership)),
        ),
      ],
      requeueAfterMs: 300,
    };
  },
};

/**
 * Replaces a running member whose PVC is terminating, while its data still exists. The replacement is added first if possible,
 * because after a removal one more lost pod could break quorum.
 */
const pvcGoing: MemberSituation = {
  reason: 'ClaimGoing',
  decide(world) {
    const { membership } = world;
    const { voters } = membership;
    const member = voters.find(losesPvc);
    if (!member) return undefined;
    const why = `member ${member.name}: its PVC is being deleted, so it is replaced while the other members have its data`;
    const others = voters.filter((voter) => voter.id !== member.id);
    if (!mayRemove(membership, member) || others.some((voter) => !voter.healthy)) {
      // The scaling situations of scaling.ts go first, because any member that they add gets a copy of the data.
      if (voters.length !== world.template.members) return undefined;
      const evidence = [`the PVC of ${member.name} is being deleted`];
      return {
        message: `${why}; waiting, because ${health(membership)}`,
        about: [member.name],
        blocked: others.length === 0 ? lastCopyRule(evidence) : quorumRule(membership, evidence),
        requeueAfterMs: 1000,
      };
    }
    const added =
      voters.length < maxVoters(world)
        ? addOneMember(world, `replacing ${member.name}, whose PVC is being deleted`)
        : undefined;
    return added
      ? { ...added, about: [member.name] }
      : removal(world, member, 'its PVC is being deleted, and the other members have its data');
  },
};

export const quorumRule = (membership: Membership, evidence: string[]): Blocked => ({
  rule: 'a member is only removed while the rest keeps quorum',
  evidence: [health(membership), ...evidence].join('; '),
  action: 'bring the unresponsive members back; Quorate then continues automatically',
});

const lastCopyRule = (evidence: string[]): Blocked => ({
  rule: 'the only copy of the data is never discarded',
  evidence: evidence.join('; '),
  action: 'set spec.size to 3: the new members replicate the data, and then this member is replaced',
});

export const troubleOf = (member: Member): string => (member.pod?.trouble ? ` (${member.pod.trouble})` : '');

/** The first that applies decides. So a learner or an unstarted voter is settled before a lost member is removed. */
export const members: MemberSituation[] = [
  memberReturning,
  podFinished,
  learner,
  memberStarting,
  memberLost,
  notListed,
  pvcGoing,
];
