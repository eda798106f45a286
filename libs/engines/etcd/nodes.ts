import type { WhyIrreplaceable } from '../../members/nodes/replace.ts';
import { staying, whyLeaving } from '../../members/nodes/state.ts';
import type { Survives } from '../../members/nodes/survival.ts';
import { moveLeader } from './steps/plan.ts';
import { quorumOf } from './view.ts';
import type { QuorateWorld, Situation, World } from './world.ts';

/** What etcd needs when a node is lost or drained. Pure. */

export const survives: Survives<World> = ({ membership }, lost) =>
  membership !== undefined &&
  membership.healthy.filter(({ name }) => !lost.includes(name)).length >= quorumOf(membership.voters.length);

export const whyIrreplaceable: WhyIrreplaceable<World> = (world, name) => {
  if (!survives(world, [name])) return 'the others have no quorum';
  return world.membership?.voters.some((voter) => voter.name === name && voter.isLeader)
    ? 'it is the leader'
    : undefined;
};

export const switchover: Situation<QuorateWorld> = {
  reason: 'Switchover',
  decide(world) {
    const { healthy } = world.membership;
    const leader = healthy.find(({ isLeader }) => isLeader);
    const because = whyLeaving(world, leader?.pod);
    const [heir] = staying(world, healthy);
    if (!leader || !because || !heir) return undefined;
    const why = `leadership goes from ${leader.name} to ${heir.name}, because ${because}`;
    return {
      message: why,
      about: [leader.name],
      steps: [moveLeader(leader, heir, why)],
      requeueAfterMs: 100,
    };
  },
};
