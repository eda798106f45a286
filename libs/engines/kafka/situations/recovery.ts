import { isDown } from '../../../members/facts/facts.ts';
import { correctingDown, type PodFact, type Situation } from '../../../members/index.ts';
import { createMember } from '../../../members/steps/plan.ts';
import { wantedNames } from '../../../members/world.ts';
import { whyNeeded } from '../facts.ts';
import { foundersOf, hasData, isController, nameIn, numberIn, type World } from '../topology.ts';

/** Members that are away, and those whose data is gone. */

/** It has its data. One that never ran has none yet, and joins the others. */
export const returning: Situation<World> = {
  reason: 'Returning',
  decide(world) {
    const numbers = wantedNames(world).map((name) => numberIn(world, { name }));
    const missing = numbers.filter(
      (number) => !world.pods.some(({ name }) => name === nameIn(world, number)),
    );
    if (missing.length === 0) return undefined;
    const why = 'its claim keeps its data, so it returns';
    const othersOf = (number: number) =>
      numbers.filter((other) => other !== number && isController(world, other));
    return {
      message: `${missing.length} members have no pod: ${why}`,
      steps: missing.flatMap((number) => createMember(world, number, othersOf(number), why)),
    };
  },
};

/**
 * A broker that reads its logs is not ready for long, and its controller votes meanwhile. So with a leader those are corrected that it
 * can spare, and without one those whose process does not run.
 */
export const correcting: Situation<World> = {
  reason: correctingDown.reason,
  decide(world) {
    const { overview, pods } = world;
    const isSpared = (pod: PodFact) =>
      overview !== undefined && whyNeeded(overview, numberIn(world, pod)) === undefined;
    return correctingDown.decide({
      ...world,
      pods: pods.filter((pod) => pod.ready || isDown(pod) || isSpared(pod)),
    });
  },
};

/** Nobody can change who votes any more. */
export const majorityLost: Situation<World> = {
  reason: 'MajorityLost',
  decide(world) {
    const { overview, notes } = world;
    // Until it is noted who votes, those do that it began with.
    const noted = notes?.voters?.map((name) => numberIn(world, { name }));
    const voters = noted ?? (notes ? foundersOf(notes) : []);
    const left = voters.filter((number) => hasData(world, number));
    if (overview || left.length * 2 > voters.length) return undefined;
    const names = left.map((number) => nameIn(world, number)).join(', ');
    const evidence = `of ${voters.length} controllers that vote, ${left.length} still have their data${names && `: ${names}`}`;
    return {
      message: evidence,
      blocked: {
        rule: 'no member begins where those that have the data are no majority: new ones would decide without it',
        evidence,
        action:
          'bring the volumes back; or restore a backup; or save what the members have, delete the resource and create it again',
      },
      requeueAfterMs: 10_000,
    };
  },
};

/** All members are here, so whoever had the latest of these partitions is gone with its disk. */
export const partitionsLost: Situation<World> = {
  reason: 'PartitionsLost',
  decide({ overview }) {
    if (!overview || overview.partitions.leaderless === 0) return undefined;
    const { leaderless, firstLeaderless } = overview.partitions;
    const evidence = `${leaderless} partitions have no leader, e.g. ${firstLeaderless}: whoever has all their messages is gone`;
    return {
      message: evidence,
      blocked: {
        rule: 'a partition goes on without confirmed messages only when a person says so',
        evidence,
        action:
          'let a copy that is left lead: kafka-leader-election.sh --election-type unclean; or delete the topics',
      },
      requeueAfterMs: 10_000,
    };
  },
};
