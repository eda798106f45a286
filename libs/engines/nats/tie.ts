import type { Answer, Tie } from '../../engine/contract.ts';
import type { Said } from './rules.ts';

/** The leader is the one that tells of its peers. */
export function tie(said: Answer<Said>, name: string, all: Record<string, Answer<Said>>): Tie {
  const leader = Object.entries(all).find(([, other]) => other.ok && other.value.peers)?.[0];
  return said.ok && leader !== name ? { follows: leader } : {};
}
