import type { ReplicationLink } from '../../reconciler/contract.ts';
import type { MongodbMemberStatus } from './facts.ts';

export function tie(report: MongodbMemberStatus): ReplicationLink {
  if (!report.ok || report.value.state === 'primary') return {};
  const { primary, isCurrent, behind } = report.value;
  if (primary === null) return { lag: 'cut off' };
  return { follows: primary, lag: isCurrent ? 'in step' : 'behind', behind };
}
