import {
  createMember,
  deletePod,
  hasExited,
  isAboutToReturn,
  isFinished,
  isKept,
  isSameVersion,
  memberNumber,
  type PvcFact,
  pendingUpdateOf,
  podOf,
  recordNumber,
  type Step,
  setImage,
} from '../../../sdk/internal/plan.ts';
import { authenticationOn } from '../alarms.ts';
import { type Member, membersDisagree, quorumOf, rememberedMembers } from '../topology.ts';
import type { Situation, World } from '../world.ts';

/**
 * What Quorate does for a bootstrapped cluster without quorum. etcd cannot change its membership then, so no member is removed or
 * added. Quorate only restarts members, and reports what is missing.
 *
 * `remembered` is the member list of a member that responds without quorum. It may be stale, and is `undefined` if none responds.
 */

/**
 * The steps that may bring quorum back. They delete terminated and outdated pods, revert a version that does not start, and create
 * pods for the PVCs that have none. Starting a member on its own data is always safe.
 */
function returning(world: World, remembered: Member[] | undefined): Step[] {
  const finished = world.pods
    .filter((pod) => isFinished(pod) && !pod.deleting && isKept(pvcNamed(world, pod.claimName)))
    .map((pod) => deletePod(pod, `pod ${pod.name}: it has terminated, and its PVC has the data`));
  const pods = world.claims
    .filter((claim) => isKept(claim) && (remembered?.some((member) => member.name === claim.name) ?? true))
    .map((claim) => memberNumber(world.cluster.name, claim.name))
    .filter((number) => number !== undefined)
    .filter((number) => !podOf(world, number))
    .sort((a, b) => a - b)
    .flatMap((number) =>
      createMember(world, number, { as: 'returning' }, 'recreating the pod on its existing PVC'),
    );
  return [...finished, ...deleteOutdated(world), ...revertVersions(world), ...pods];
}

/** Deletes the failing pods that differ from the current spec and have a PVC, because the edit may be the fix. */
const deleteOutdated = (world: World): Step[] =>
  world.pods
    .filter((pod) => hasExited(pod) && !pod.deleting && isKept(pvcNamed(world, pod.claimName)))
    .flatMap((pod) => {
      const update = pendingUpdateOf(world, pod, pod.version);
      if (update?.by !== 'pod') return [];
      return deletePod(pod, `pod ${pod.name}: not running; recreating it, because ${update.because}`);
    });

/** Reverts failing members to the recorded version, which is known to run. */
const revertVersions = (world: World): Step[] =>
  world.pods
    .filter((pod) => pod.trouble !== null && !pod.deleting && !isFinished(pod))
    .filter(
      ({ name, version }) =>
        !world.facts.members[name]?.status.ok && isOtherVersion(version, world.template.version),
    )
    .map((pod) => {
      const { version } = world.template;
      const why = `it does not start on ${pod.version}; reverting to ${version} (${pod.trouble})`;
      return setImage(world, pod, version, why);
    });

const isOtherVersion = (version: string, recorded: string): boolean =>
  version !== '' && !isSameVersion(version, recorded);

const pvcNamed = (world: World, name: string | null): PvcFact | undefined =>
  world.claims.find((claim) => claim.name === name);

/**
 * Completes an interrupted scale-out from one member to two. Without learner support, the second member counts before it starts,
 * so the cluster has no quorum until its pod exists. It can start empty: nothing was committed without the first member, which
 * responds.
 */
function startSecondMember(world: World, remembered: Member[] | undefined): Step[] {
  const [newcomer, first, ...more] = [...(remembered ?? [])].sort(
    (a, b) => Number(a.started) - Number(b.started),
  );
  if (!newcomer || !first?.answering || more.length > 0) return [];
  const { started, pod, claim, number } = newcomer;
  if (started || pod || claim?.deleting || number === undefined) return [];
  const memberUrls = { [first.name]: first.peerUrl, [newcomer.name]: newcomer.peerUrl };
  const why = 'it was added to the cluster and has not started';
  return [...recordNumber(world, number), ...createMember(world, number, { as: 'joining', memberUrls }, why)];
}

/** If the disagreement lasts, there are two clusters, as after a manual restore. Quorate must not pick one, so it only waits. */
const disagreeing: Situation = {
  reason: 'MembersDisagree',
  decide({ facts, cluster }) {
    if (!membersDisagree(facts, cluster.uid)) return undefined;
    return { message: 'members with quorum report different member lists', requeueAfterMs: 500 };
  },
};

/** Since 3.4.42, 3.5.28 and 3.6.9, authentication also hides the member list. alarms.ts reports the remedy. */
const locked: Situation = {
  reason: authenticationOn,
  decide(world) {
    const { membership, facts, pods } = world;
    const needsLogin = pods.some(({ name }) => facts.members[name]?.asksForUser);
    if (membership || !needsLogin) return undefined;
    const steps = returning(world, undefined);
    return {
      message: 'etcd authentication is on, and Quorate has no credentials',
      steps,
      requeueAfterMs: 10_000,
    };
  },
};

/** A majority of the voters responds, so quorum should return without any step. */
const electing: Situation = {
  reason: 'Electing',
  decide(world) {
    if (world.membership) return undefined;
    const voters = rememberedMembers(world.facts, world.cluster.uid)?.filter((member) => !member.isLearner);
    if (!voters) return undefined;
    const answering = voters.filter((voter) => voter.answering).length;
    if (answering < quorumOf(voters.length)) return undefined;
    return {
      message: `${answering} of ${voters.length} voting members respond and are electing a leader`,
      requeueAfterMs: 300,
    };
  },
};

/** Applies whenever the other situations of this file do not, and no quorum confirms the membership. */
const quorumLost: Situation = {
  reason: 'QuorumLost',
  decide(world) {
    if (world.membership) return undefined;
    const remembered = rememberedMembers(world.facts, world.cluster.uid);
    const voters = remembered?.filter((member) => !member.isLearner);
    const joining = startSecondMember(world, remembered);
    const steps = joining.length > 0 ? joining : returning(world, remembered);
    const names = voters?.map((voter) => voter.name) ?? [
      ...new Set([...world.pods.map((pod) => pod.name), ...world.claims.map((claim) => claim.name)]),
    ];
    const evidence = describeLoss(world, names);
    const needed = voters ? `${quorumOf(voters.length)} of ${voters.length}` : 'a majority';
    const decided = { about: names, steps, requeueAfterMs: steps.length > 0 ? 300 : 1500 };
    const starting = names.filter((name) => isStarting(world, name));
    const responding = names.filter((name) => world.facts.members[name]?.status.ok);
    if (starting.length > 0 && starting.length + responding.length >= quorumOf(names.length))
      return { ...decided, message: `no quorum yet: waiting for ${starting.toSorted().join(', ')} to start` };
    return {
      ...decided,
      message: `no member reaches quorum: ${evidence}`,
      blocked: {
        rule: `membership changes need quorum (${needed} must respond)`,
        evidence,
        action: `bring the missing members back (nodes, volumes, network) and the cluster recovers automatically; if their data is permanently lost, list the recovery options: quorate recover ${world.rules.name}/${world.cluster.namespace}/${world.cluster.name}`,
      },
    };
  },
};

function isStarting(world: World, name: string): boolean {
  const pod = world.pods.find((candidate) => candidate.name === name);
  return (
    !world.facts.members[name]?.status.ok &&
    isAboutToReturn({ pod, claim: pvcNamed(world, name) }, world.nowMs)
  );
}

function describeLoss(world: World, names: string[]): string {
  if (names.length === 0) return 'all member pods and PVCs are gone';
  return names
    .toSorted()
    .map((name) => {
      const pod = world.pods.find((candidate) => candidate.name === name);
      const claim = world.claims.find((candidate) => candidate.name === name);
      if (!pod) return `${name} has no pod${isKept(claim) ? ', but its PVC has the data' : ' and no PVC'}`;
      const status = world.facts.members[name]?.status;
      if (status?.ok) {
        const { changes } = status.value;
        return `${name} responds without quorum${changes === undefined ? '' : `, at Raft index ${changes}`}`;
      }
      return `${name} does not respond${pod.trouble ? ` (${pod.trouble})` : ''}`;
    })
    .join('; ');
}

export const noQuorum: Situation[] = [disagreeing, locked, electing, quorumLost];
