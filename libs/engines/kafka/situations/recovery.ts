import {
  correctingDown,
  counted,
  howToStartEmpty,
  isDown,
  type PodFact,
  returningWith,
  type Situation,
} from '../../../sdk/internal/plan.ts';
import { whyNeeded } from '../facts.ts';
import { hasData, initialVotersOf, isController, nameIn, numberIn, type World } from '../topology.ts';

/**
 * Restarts unavailable members, and blocks where only the user can accept a loss of data. scaling.ts replaces lost members, and
 * reassignment.ts restores their replicas. `overview` is the active controller's view, and `undefined` if it or all brokers are
 * unreachable.
 */

/** Recreates missing pods on their PVCs. Each gets the IDs of the other controllers, which a member that never ran needs to join. */
export const returning = returningWith<World>((world, others) =>
  others.filter((other) => isController(world, other)),
);

/**
 * Applies the current spec to unready members, because the edit may be the fix. But a broker in log recovery stays unready for
 * long while its controller still votes. So an unready member is corrected only if it is safe to restart, or its process is down.
 */
export const correcting: Situation<World> = {
  reason: correctingDown.reason,
  decide(world) {
    const { overview, pods } = world;
    const isSafeToRestart = (pod: PodFact) =>
      overview !== undefined && whyNeeded(overview, numberIn(world, pod)) === undefined;
    // The other unready pods are hidden from the shared situation. It still needs the ready ones, to see whether one is
    // terminating.
    return correctingDown.decide({
      ...world,
      pods: pods.filter((pod) => pod.ready || isDown(pod) || isSafeToRestart(pod)),
    });
  },
};

/** Blocks if no majority of the voters has its data, because the voter set cannot be changed without a quorum. */
export const majorityLost: Situation<World> = {
  reason: 'MajorityLost',
  decide(world) {
    const { overview, notes } = world;
    // Until the voters are stored, they are the initial ones.
    const noted = notes?.voters?.map((name) => numberIn(world, { name }));
    const voters = noted ?? (notes ? initialVotersOf(notes) : []);
    const left = voters.filter((number) => hasData(world, number));
    if (overview || left.length * 2 > voters.length) return undefined;
    const names = left.map((number) => nameIn(world, number)).join(', ');
    const evidence = `${left.length} of ${voters.length} voting controllers still have their data${names && `: ${names}`}`;
    return {
      message: evidence,
      isDataLost: true,
      blocked: {
        rule: 'no member is added unless a majority of voters has its data: new members could form a quorum without it',
        evidence,
        action: `restore the volumes; or restore a backup; or save the members' data, ${howToStartEmpty(world)}`,
      },
      requeueAfterMs: 10_000,
    };
  },
};

/**
 * Blocks on partitions without a leader. ../runbook.ts lists it after `waiting` and `electing`, so all brokers are up, and the
 * in-sync replicas of these partitions were lost with their disks.
 */
export const partitionsLost: Situation<World> = {
  reason: 'PartitionsLost',
  decide({ overview }) {
    if (!overview || overview.partitions.leaderless === 0) return undefined;
    const { leaderless, firstLeaderless } = overview.partitions;
    const evidence = `${counted(leaderless, 'partition has', 'partitions have')} no leader, e.g. ${firstLeaderless}: all their in-sync replicas are lost`;
    return {
      message: evidence,
      blocked: {
        rule: 'an unclean leader election can lose acknowledged messages, so it is never automatic',
        evidence,
        action:
          'elect a surviving replica: kafka-leader-election.sh --election-type unclean; or delete the topics',
      },
      requeueAfterMs: 10_000,
    };
  },
};
