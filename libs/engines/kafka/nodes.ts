import { counted, majorityServes, type WhyIrreplaceable, whyPvcNeeded } from '../../sdk/internal/plan.ts';
import { nameIn, numberIn, type World } from './topology.ts';

/** Handles the loss of a Kubernetes node. An evicted broker transfers its partition leadership itself. */

export const whyIrreplaceable: WhyIrreplaceable<World> = (world, name) => {
  const { overview } = world;
  const voters = overview?.voters.map(({ number }) => nameIn(world, number)) ?? [];
  if (!overview || !majorityServes(world, [name], voters)) return 'the remaining controllers have no quorum';
  const { leaderless, firstLeaderless, sole, needed } = overview.partitions;
  if (leaderless > 0)
    return `${counted(leaderless, 'partition has', 'partitions have')} no leader, e.g. ${firstLeaderless}`;
  const number = numberIn(world, { name });
  if (sole?.[number]) return `it has the only in-sync replica of ${counted(sole[number], 'partition')}`;
  return needed[number]
    ? `${counted(needed[number], 'partition')} would fall below min.insync.replicas`
    : whyPvcNeeded(world, name);
};
