import type { Answer, ReplicationLink } from '../../reconciler/contract.ts';
import type { NatsMemberStatus } from './rules.ts';

/** Only the meta leader reports peers. Each member reports whether its own streams are current. */
export function tie(
  said: Answer<NatsMemberStatus>,
  name: string,
  all: Record<string, Answer<NatsMemberStatus>>,
): ReplicationLink {
  const leader = Object.entries(all).find(([, other]) => other.ok && other.value.peers)?.[0];
  if (!said.ok || leader === name) return {};
  const { isLed, isCurrent } = said.value;
  return isLed ? { follows: leader, lag: isCurrent ? 'in step' : 'behind' } : { lag: 'cut off' };
}
