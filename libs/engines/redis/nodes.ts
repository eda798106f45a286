import type { PodFact } from '../../members/index.ts';
import type { WhyIrreplaceable } from '../../members/nodes/replace.ts';
import { whySwitchOver } from '../../members/nodes/state.ts';
import { switchoverTargets } from '../../sdk/plan.ts';
import { preStopSeconds } from './rules.ts';
import { switchoverTo } from './situations/switchover.ts';
import { isReachable, type ReachableNode, type RedisSituation, type Shard, type World } from './topology.ts';

/** Handles the loss or drain of a Kubernetes node. */

const linkedIn = ({ replicas }: Shard): ReachableNode[] =>
  replicas.filter(isReachable).filter(({ report, pod }) => report.isLinked && !pod.deleting);

/** A replica has no data that its primary lacks. Also used in single-primary mode. */
export const whyIrreplaceable: WhyIrreplaceable<World> = ({ ring, notes }, name) => {
  if (ring.shards.some(({ primary }) => primary.name === name)) return 'it is a primary';
  const isSettled = ring.isWhole && ring.isAgreed && ring.hidden === 0 && notes?.leader?.heir === undefined;
  const areServing = ring.shards.every(
    ({ primary }) => primary.report?.of === null && !primary.pod?.deleting,
  );
  if (!isSettled || !areServing) return 'not all primaries are available';
  return ring.nodes.some(({ report }) => report?.moving.length) ? 'a slot is migrating' : undefined;
};

export const whySwitchover = (world: World, pod: PodFact): string | undefined =>
  whySwitchOver(world, pod, preStopSeconds);

export const switchover: RedisSituation = {
  reason: 'Switchover',
  decide(world) {
    const due = (world.ring.isWhole ? world.ring.shards : []).flatMap((shard) => {
      const { primary } = shard;
      const because = isReachable(primary) && whySwitchover(world, primary.pod);
      const [candidate] = switchoverTargets(world, primary.pod, linkedIn(shard));
      if (!because || !candidate) return [];
      const why = `switchover from ${primary.name} to ${candidate.name}, because ${because}`;
      return switchoverTo(world, primary, candidate, why);
    });
    return due.find(({ steps }) => steps) ?? due[0];
  },
};

export function whyNoSwitchover(world: World): string | undefined {
  if (switchover.decide(world)) return undefined;
  return 'the target is not a connected replica, or not all slots are served';
}
