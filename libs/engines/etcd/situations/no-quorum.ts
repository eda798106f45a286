import { type ClaimFact, isFinished } from '../../../members/facts/facts.ts';
import { isKept, memberNumber, podOf } from '../../../members/index.ts';
import { hasEnded } from '../../../members/situations/config.ts';
import { renewalOf } from '../../../members/situations/rolling-update.ts';
import { isSameVersion } from '../../../members/spec/versions.ts';
import { createMember, deletePod, recordNumber, setImage } from '../../../members/steps/plan.ts';
import type { Step } from '../../../reconciler/contract.ts';
import { authenticationOn } from '../alarms.ts';
import { type Member, membersDisagree, quorumOf, rememberedMembers } from '../topology.ts';
import type { Situation, World } from '../world.ts';

/**
 * The cluster was formed and no member reaches quorum. Nothing is taken away then; only members whose data is
 * kept are started again.
 */

/**
 * Pods for the claims that have none: starting a member with its own data can only help. A pod that has ended
 * for good makes room first.
 */
function returning(world: World, remembered: Member[] | undefined): Step[] {
  const finished = world.pods
    .filter((pod) => isFinished(pod) && !pod.deleting && isKept(claimNamed(world, pod.claimName)))
    .map((pod) => deletePod(pod, `pod ${pod.name}: it has ended for good; its claim keeps its data`));
  const pods = world.claims
    .filter((claim) => isKept(claim) && (remembered?.some((member) => member.name === claim.name) ?? true))
    .map((claim) => memberNumber(world.cluster.name, claim.name))
    .filter((number) => number !== undefined)
    .filter((number) => !podOf(world, number))
    .sort((a, b) => a - b)
    .flatMap((number) =>
      createMember(world, number, { as: 'returning' }, 'its claim keeps its data, so it returns'),
    );
  return [...finished, ...outdated(world), ...unstartable(world), ...pods];
}

/** Pods that do not run as they are, and would be made otherwise today. Their claims keep the data. */
const outdated = (world: World): Step[] =>
  world.pods
    .filter((pod) => hasEnded(pod) && !pod.deleting && isKept(claimNamed(world, pod.claimName)))
    .flatMap((pod) => {
      const renewal = renewalOf(world, pod, pod.version);
      if (renewal?.by !== 'pod') return [];
      return deletePod(
        pod,
        `pod ${pod.name}: it does not run, and is made again, because ${renewal.because}`,
      );
    });

/** Processes that do not run with a version other than the recorded one, which is known to run: started with that. */
const unstartable = (world: World): Step[] =>
  world.pods
    .filter((pod) => pod.trouble !== null && !pod.deleting && !isFinished(pod))
    .filter(
      ({ name, version }) =>
        !world.facts.members[name]?.status.ok && isOther(version, world.template.version),
    )
    .map((pod) => {
      const { version } = world.template;
      const why = `it does not run with ${pod.version}, so it returns with ${version} (${pod.trouble})`;
      return setImage(world, pod, version, why);
    });

const isOther = (version: string, recorded: string): boolean =>
  version !== '' && !isSameVersion(version, recorded);

const claimNamed = (world: World, name: string | null): ClaimFact | undefined =>
  world.claims.find((claim) => claim.name === name);

/**
 * Where etcd has no learners, the second member of two votes before it has started, and a pass that ended there
 * left no quorum. It may be started empty: nothing was ever agreed on without the first member, who answers.
 */
function second(world: World, remembered: Member[] | undefined): Step[] {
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

const disagreeing: Situation = {
  reason: 'MembersDisagree',
  decide({ facts, cluster }) {
    if (!membersDisagree(facts, cluster.uid)) return undefined;
    return { message: 'members that each reach a quorum list different members', requeueAfterMs: 500 };
  },
};

/**
 * It serves, and tells nobody without a user who its members are: so etcd does from 3.4.42, 3.5.28 and 3.6.9 on. What a person can do
 * about it is said in alarms.ts.
 */
const locked: Situation = {
  reason: authenticationOn,
  decide(world) {
    const { membership, facts, pods } = world;
    const isAsking = pods.some(
      ({ name }) => facts.members[name]?.quorum.ok && facts.members[name].asksForUser,
    );
    if (membership || !isAsking) return undefined;
    const steps = returning(world, undefined);
    return { message: 'it serves those who have a user there', steps, requeueAfterMs: 10_000 };
  },
};

const electing: Situation = {
  reason: 'Electing',
  decide(world) {
    if (world.membership) return undefined;
    const voters = rememberedMembers(world.facts, world.cluster.uid)?.filter((member) => !member.isLearner);
    if (!voters) return undefined;
    const answering = voters.filter((voter) => voter.answering).length;
    if (answering < quorumOf(voters.length)) return undefined;
    return {
      message: `${answering} of ${voters.length} voting members answer and are electing a leader`,
      requeueAfterMs: 300,
    };
  },
};

const quorumLost: Situation = {
  reason: 'QuorumLost',
  decide(world) {
    if (world.membership) return undefined;
    const remembered = rememberedMembers(world.facts, world.cluster.uid);
    const voters = remembered?.filter((member) => !member.isLearner);
    const joining = second(world, remembered);
    const steps = joining.length > 0 ? joining : returning(world, remembered);
    const names = voters?.map((voter) => voter.name) ?? [
      ...new Set([...world.pods.map((pod) => pod.name), ...world.claims.map((claim) => claim.name)]),
    ];
    const evidence = describeLoss(world, names);
    const needed = voters ? `${quorumOf(voters.length)} of ${voters.length}` : 'a majority';
    return {
      message: `no member reaches quorum: ${evidence}`,
      about: names,
      steps,
      requeueAfterMs: steps.length > 0 ? 300 : 1500,
      blocked: {
        rule: `members are only changed while a majority of them agrees (${needed} must answer)`,
        evidence,
        action: `bring the missing members back (their nodes, volumes, network) and the cluster heals by itself; if their data is gone for good, the ways out are shown by: quorate recover ${world.rules.name}/${world.cluster.namespace}/${world.cluster.name}`,
      },
    };
  },
};

/** What each member's state is, as far as it can be told. */
function describeLoss(world: World, names: string[]): string {
  if (names.length === 0) return 'every pod and every claim of its members is gone';
  return names
    .toSorted()
    .map((name) => {
      const pod = world.pods.find((candidate) => candidate.name === name);
      const claim = world.claims.find((candidate) => candidate.name === name);
      if (!pod) return `${name} has no pod${isKept(claim) ? ', its claim keeps its data' : ' and no claim'}`;
      const status = world.facts.members[name]?.status;
      if (status?.ok) {
        const { changes } = status.value;
        return `${name} answers, without quorum${changes === undefined ? '' : `, and has ${changes} changes`}`;
      }
      return `${name} does not answer${pod.trouble ? ` (${pod.trouble})` : ''}`;
    })
    .join('; ');
}

export const noQuorum: Situation[] = [disagreeing, locked, electing, quorumLost];
