import { isDown } from '../../../members/facts/facts.ts';
import { servesIn } from '../../../members/facts/serving.ts';
import {
  correctingDown,
  majorityOf,
  memberName,
  type PodFact,
  renewing,
  type Situation,
} from '../../../members/index.ts';
import { seedNumbers } from '../../../members/state.ts';
import { createMember } from '../../../members/steps/plan.ts';
import { wantedNames } from '../../../members/world.ts';
import { hasData, numberIn, type World } from '../topology.ts';

/** Members that are away, and those whose data is gone. */

/** It knows itself who the members are. One that never ran gets the others told, and begins without a vote. */
export const returning: Situation<World> = {
  reason: 'Returning',
  decide(world) {
    const names = wantedNames(world);
    const missing = names.filter((name) => !world.pods.some((pod) => pod.name === name));
    if (missing.length === 0) return undefined;
    const why = 'its claim keeps its data, so it returns';
    const othersOf = (name: string) =>
      (world.voting?.voters ?? names)
        .filter((other) => other !== name)
        .map((other) => numberIn(world, other));
    return {
      message: `${missing.length} members have no pod: ${why}`,
      steps: missing.flatMap((name) => createMember(world, numberIn(world, name), othersOf(name), why)),
    };
  },
};

/**
 * A member that does not serve must not hold up its own correction. But without a majority none does, and a restart would only keep them
 * from finding one. Then it is for those whose process does not run; or for each, where all of them run and find none all the same.
 */
export const correcting: Situation<World> = {
  reason: correctingDown.reason,
  decide(world) {
    const { pods, facts, voting } = world;
    const serving = pods.filter((pod) => servesIn(world, pod)).length;
    const isLeaderless = ({ name }: PodFact) => {
      const said = facts.members[name];
      return said?.ok === false && said.code === 'ZOOKEEPER_LEADERLESS';
    };
    const isForAll = serving >= majorityOf(voting?.voters.length ?? pods.length) || pods.every(isLeaderless);
    const some = isForAll ? pods : pods.filter((pod) => pod.ready || isDown(pod));
    return correctingDown.decide({ ...world, pods: some });
  },
};

/** Restarts one without which a majority of those that vote serves. */
export const renewingSpared: Situation<World> = {
  reason: renewing.reason,
  decide(world) {
    const { voting, facts, pods } = world;
    if (!voting) return undefined;
    const { voters } = voting;
    const isSpared = ({ name }: PodFact) =>
      voters.filter((other) => other !== name && facts.members[other]?.ok).length >=
      majorityOf(voters.length);
    return renewing.decide({ ...world, pods: pods.filter(isSpared) });
  },
};

/** New members would be the majority, and none of them has any data. */
export const majorityLost: Situation<World> = {
  reason: 'MajorityLost',
  decide(world) {
    const { voting, notes, cluster } = world;
    // Until it is noted who votes, those do that it began with.
    const noted =
      notes?.voters ?? (notes ? seedNumbers(notes) : []).map((number) => memberName(cluster.name, number));
    const voters = noted.length > 0 ? noted : wantedNames(world);
    const left = voters.filter((name) => hasData(world, name));
    if (voting || left.length * 2 > voters.length) return undefined;
    const evidence = `of ${voters.length} members that vote, ${left.length} still have their data${left.length > 0 ? `: ${left.join(', ')}` : ''}`;
    const alone =
      left.length > 0 ? 'let one of them go on alone, as docs/engines/zookeeper.md says; or ' : '';
    return {
      message: evidence,
      blocked: {
        rule: 'no member begins where those that have the data are no majority: the new ones would decide without it',
        evidence,
        action: `${alone}see which backups there are: quorate recover ${cluster.name} -n ${cluster.namespace}`,
      },
      requeueAfterMs: 10_000,
    };
  },
};
