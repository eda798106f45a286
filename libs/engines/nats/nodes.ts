import {
  type Answer,
  servingWithout,
  type WhyIrreplaceable,
  wantedNames,
  whyNoMajority,
} from '../../sdk/plan.ts';

/** Decides whether a member can be replaced. A single-replica stream exists on only one member. */

export interface StreamsFact {
  /** How many streams the meta group knows. */
  count: number;
  /** Per reachable member: the number of distinct streams on the other members. */
  without: Record<string, number>;
  /** The number of distinct streams on all reachable members. */
  held: number;
}

export const whyIrreplaceable: WhyIrreplaceable = (world, name) => {
  const { streams } = world.facts as { streams?: Answer<StreamsFact> };
  if (!streams?.ok) return 'its streams cannot be listed';
  const { count, without, held } = streams.value;
  const current = [name, ...servingWithout(world, [name])];
  if (Object.keys(without).some((other) => !current.includes(other)))
    return 'another member has not caught up';
  const missing = count - (without[name] ?? held);
  return missing > 0
    ? `${missing} streams have no replica on another member`
    : whyNoMajority(world, name, wantedNames(world));
};
