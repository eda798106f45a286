import type { Answer, ReplicationLink } from '../../sdk/plan.ts';
import type { NatsMemberStatus } from './rules.ts';

/** Only the meta leader reports peers. Each member reports whether its own streams are current. */
export function tie(
  report: Answer<NatsMemberStatus>,
  name: string,
  all: Record<string, Answer<NatsMemberStatus>>,
): ReplicationLink {
  const leader = Object.entries(all).find(([, other]) => other.ok && other.value.peers)?.[0];
  if (!report.ok || leader === name) return {};
  const { isLed, isCurrent } = report.value;
  return isLed ? { follows: leader, lag: isCurrent ? 'in step' : 'behind' } : { lag: 'cut off' };
}
