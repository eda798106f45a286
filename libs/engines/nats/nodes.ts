import { type WhyIrreplaceable, whyNoMajority } from '../../members/nodes/replace.ts';
import { servingWithout } from '../../members/nodes/survival.ts';
import { wantedNames } from '../../members/world.ts';
import type { Answer } from '../../reconciler/contract.ts';

/** Whether a member of NATS may be replaced: a stream with one replica exists on one member alone. Pure. */

export interface StreamsFact {
  /** How many streams the meta group knows. */
  count: number;
  /** By the name of each member that answers: how many streams the other ones have between them. */
  without: Record<string, number>;
  /** How many all that answer have between them. */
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
