import {
  correctingDown,
  isDown,
  majorityOf,
  memberName,
  onlyIf,
  type PodFact,
  returningWith,
  rollingUpdate,
  type Situation,
  seedNumbers,
  servesIn,
  wantedNames,
} from '../../../sdk/plan.ts';
import { isLeaderless } from '../health.ts';
import { hasData, numberIn, type World } from '../topology.ts';

/**
 * Recovers unavailable members, and blocks the runbook once a majority of the voters has lost its data.
 *
 * A server reports the voters only while it has a quorum. Without one, `world.voting` is `undefined`, and the voters in the stored
 * state count.
 */

/**
 * Recreates missing pods on their PVCs. A returning member has the membership on disk. One that never ran is given its peers, and
 * starts as a non-voter. The peers are the other voters, or all other members while the voters are unknown.
 */
export const returning = returningWith<World>(
  (world, others, name) =>
    world.voting?.voters.filter((other) => other !== name).map((other) => numberIn(world, other)) ?? others,
);

/** Every server runs, and answers that it has no leader. */
const areLeaderless = (world: World): boolean => world.pods.every(({ name }) => isLeaderless(world, name));

/**
 * Updates unready pods that differ from the spec, because an unavailable member must not block its own correction. But without a
 * quorum all are unavailable, and restarts would only delay the election. Then only members whose process is down are corrected,
 * unless all are running and still have no leader.
 */
export const correcting: Situation<World> = {
  reason: correctingDown.reason,
  decide(world) {
    const { pods, voting } = world;
    const serving = pods.filter((pod) => servesIn(world, pod)).length;
    const hasQuorum = serving >= majorityOf(voting?.voters.length ?? pods.length);
    const mayRestartRunning = hasQuorum || areLeaderless(world);
    // `correctingDown` restarts no ready pod. It gets those too, because it waits while one of them is terminating.
    const considered = mayRestartRunning ? pods : pods.filter((pod) => pod.ready || isDown(pod));
    return correctingDown.decide({ ...world, pods: considered });
  },
};

/**
 * A rolling update of only those members that the quorum does not need. ../runbook.ts uses it for overdue certificates, while
 * another member may be unavailable.
 */
export const updatingLast: Situation<World> = {
  reason: rollingUpdate.reason,
  decide(world) {
    const { voting, facts, pods } = world;
    if (!voting) return undefined;
    const { voters } = voting;
    const isSpared = ({ name }: PodFact) =>
      voters.filter((other) => other !== name && facts.members[other]?.ok).length >=
      majorityOf(voters.length);
    return rollingUpdate.decide({ ...world, pods: pods.filter(isSpared) });
  },
};

/**
 * Blocks while there is no quorum and no majority of the voters has its data. Replacement members would form a majority without any
 * data. `doubtful` is how many of the survivors may have no vote. They count neither as survivors nor as voters.
 */
const majorityLostWith = (doubtful: number): Situation<World> => ({
  reason: 'MajorityLost',
  decide(world) {
    const { voting, notes, cluster } = world;
    // Until the voters are stored, they are the initial members.
    const initialMembers = (notes ? seedNumbers(notes) : []).map((number) =>
      memberName(cluster.name, number),
    );
    const recorded = notes?.voters ?? initialMembers;
    const voters = recorded.length > 0 ? recorded : wantedNames(world);
    const left = voters.filter((name) => hasData(world, name));
    const majorityHasData = (left.length - doubtful) * 2 > voters.length - doubtful;
    if (voting || majorityHasData) return undefined;
    const doubt = doubtful > 0 ? '. They elect no leader, so one of them may have no vote' : '';
    const evidence = `${left.length} of ${voters.length} voters still have their data${left.length > 0 ? `: ${left.join(', ')}` : ''}${doubt}`;
    const alone =
      left.length > 0
        ? 'recover from one surviving member, as described in docs/engines/zookeeper.md; or '
        : '';
    return {
      message: evidence,
      isDataLost: true,
      blocked: {
        rule: 'no member is added unless a majority of voters has its data: new members could form a quorum without it',
        evidence,
        action: `${alone}list the backups: quorate recover ${cluster.name} -n ${cluster.namespace}`,
      },
      requeueAfterMs: 10_000,
    };
  },
});

export const majorityLost = majorityLostWith(0);

/** Longer than an election and a sync take. */
const electionMs = 60_000;

const failsToElect = (world: World): boolean =>
  areLeaderless(world) &&
  world.pods.every(
    (pod) => world.nowMs - (pod.unreadySinceMs ?? pod.startingSinceMs ?? world.nowMs) >= electionMs,
  );

/**
 * The stored voters may include the member of a reconfig whose outcome is unknown (membership.ts). Only an election shows whether
 * that member votes. So if a voter is lost and the others elect no leader in time, one of them is assumed to have no vote.
 */
export const majorityInDoubt = onlyIf<World>(
  (world) => world.notes?.voters?.some((name) => !hasData(world, name)) && failsToElect(world),
  majorityLostWith(1),
);
