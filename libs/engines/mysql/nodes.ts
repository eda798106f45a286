import type { Situation } from '../../members/index.ts';
import { type WhyIrreplaceable, whyNoMajority } from '../../members/nodes/replace.ts';
import { whyLeaving } from '../../members/nodes/state.ts';
import { switchoverTargets } from '../../sdk/plan.ts';
import { candidateOf } from './situations/rolling-update.ts';
import { setPrimary } from './steps/plan.ts';
import type { World } from './topology.ts';

/** What a replication group needs when a node is lost or drained. Pure. */

export const whyIrreplaceable: WhyIrreplaceable<World> = (world, name) => {
  const { primary, servers } = world;
  if (!primary) return 'no primary is available';
  if (primary.name === name && !primary.report.isMultiPrimary) return 'it is the primary';
  return whyNoMajority(
    world,
    name,
    servers.map((server) => server.name),
  );
};

export const switchover: Situation<World> = {
  reason: 'Switchover',
  decide(world) {
    const { primary, group } = world;
    const because = whyLeaving(world, primary?.pod);
    if (!primary || !because || primary.report.isMultiPrimary || primary.pod.deleting) return undefined;
    // The group only changes its primary while all members are reachable.
    const candidate =
      primary.report.group.every(({ isOnline }) => isOnline) &&
      candidateOf(primary, switchoverTargets(world, primary.pod, group));
    if (!candidate) return undefined;
    const why = `switchover from ${primary.name} to ${candidate.name}, because ${because}`;
    return {
      message: why,
      about: [primary.name],
      steps: setPrimary(world, primary, candidate, why),
      requeueAfterMs: 100,
    };
  },
};

export function whyNoSwitchover(world: World): string | undefined {
  if (switchover.decide(world)) return undefined;
  return world.primary?.report.isMultiPrimary
    ? 'the group is in multi-primary mode'
    : 'a member is not ONLINE, or the target runs a later version than the primary';
}
