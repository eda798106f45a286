import type { Tie } from '../../engine/contract.ts';
import type { KafkaSaid } from './said.ts';

/** The leader of the controllers alone tells of the others: how far each is, and in which zone. */
export function tie(_said: KafkaSaid, name: string, all: Record<string, KafkaSaid>): Tie {
  const leaders = Object.entries(all).flatMap(([leader, said]) =>
    said.ok && said.value.group ? [{ leader, ...said.value.group }] : [],
  );
  const [newest] = leaders.sort((one, other) => other.epoch - one.epoch);
  if (!newest) return {};
  const { leader, voters, observers, zones } = newest;
  const number = Number(name.slice(name.lastIndexOf('-') + 1));
  const group = zones?.[number];
  const own = [...voters, ...observers].find((each) => each.number === number);
  if (name === leader || !own) return { group };
  return { group, follows: leader, lag: own.isCurrent ? 'in step' : 'behind' };
}
