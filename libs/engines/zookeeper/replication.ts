import type { Tie } from '../../reconciler/contract.ts';
import type { ZookeeperSaid } from './facts.ts';

/**
 * A follower responds only while connected to the leader, which drops followers that lag. So a responding follower is
 * in sync.
 */
export function tie(said: ZookeeperSaid, name: string, all: Record<string, ZookeeperSaid>): Tie {
  const leader = Object.entries(all).find(([, other]) => other.ok && other.value.role === 'leader')?.[0];
  if (!said.ok) return said.code === 'ZOOKEEPER_LEADERLESS' ? { lag: 'cut off' } : {};
  return leader === name ? {} : { follows: leader, lag: 'in step' };
}
