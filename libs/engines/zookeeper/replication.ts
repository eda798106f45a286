import type { ReplicationLink } from '../../sdk/plan.ts';
import type { ZookeeperMemberStatus } from './facts.ts';

/**
 * A follower responds only while connected to the leader, which drops followers that lag. So a responding follower is
 * in sync.
 */
export function tie(
  report: ZookeeperMemberStatus,
  name: string,
  all: Record<string, ZookeeperMemberStatus>,
): ReplicationLink {
  const leader = Object.entries(all).find(([, other]) => other.ok && other.value.role === 'leader')?.[0];
  if (!report.ok) return report.code === 'ZOOKEEPER_LEADERLESS' ? { lag: 'cut off' } : {};
  return leader === name ? {} : { follows: leader, lag: 'in step' };
}
