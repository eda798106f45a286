import type { Tie } from '../../engine/contract.ts';
import type { ZookeeperSaid } from './said.ts';

/** A server answers only while it follows a leader, so it is the one that says it leads. */
export function tie(said: ZookeeperSaid, name: string, all: Record<string, ZookeeperSaid>): Tie {
  const leader = Object.entries(all).find(([, other]) => other.ok && other.value.role === 'leader')?.[0];
  return said.ok && leader !== name ? { follows: leader } : {};
}
