import type { Condition } from '../../reconciler/contract.ts';
import type { World } from '../world.ts';

const mostNamed = 5;

/** Adds the progress of clones and syncs to the conditions that wait for them. Pure. */
export function withProgress({ rules, facts, pods }: World, conditions: Condition[]): Condition[] {
  const texts = pods.flatMap(({ name }) => {
    const text = name in facts.members && rules.progress?.(facts.members[name]);
    return text ? `${name} ${text}` : [];
  });
  return conditions.map((each) =>
    each.status === 'True' && ['Recovering', 'Scaling'].includes(each.type)
      ? { ...each, message: [each.message, ...texts.slice(0, mostNamed)].join('; ') }
      : each,
  );
}
