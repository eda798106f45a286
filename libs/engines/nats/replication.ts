import type { Answer, Tie } from '../../reconciler/contract.ts';
import type { Said } from './rules.ts';

/** The leader is the one that tells of its peers. Each says itself whether it has all of its streams. */
export function tie(said: Answer<Said>, name: string, all: Record<string, Answer<Said>>): Tie {
  const leader = Object.entries(all).find(([, other]) => other.ok && other.value.peers)?.[0];
  if (!said.ok || leader === name) return {};
  const { isLed, isCurrent } = said.value;
  return isLed ? { follows: leader, lag: isCurrent ? 'in step' : 'behind' } : { lag: 'cut off' };
}
