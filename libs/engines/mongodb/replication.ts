import type { ReplicationLink } from '../../reconciler/contract.ts';
import type { MongodbMemberStatus } from './facts.ts';

export function tie(said: MongodbMemberStatus): ReplicationLink {
  if (!said.ok || said.value.state === 'primary') return {};
  const { primary, isCurrent, behind } = said.value;
  if (primary === null) return { lag: 'cut off' };
  return { follows: primary, lag: isCurrent ? 'in step' : 'behind', behind };
}
