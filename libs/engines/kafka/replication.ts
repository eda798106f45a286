import type { ReplicationLink } from '../../reconciler/contract.ts';
import { isCurrent, type KafkaMemberStatus } from './facts.ts';

/** The active controller reports metadata lag, and a broker reports partition lag. */
export function tie(
  _said: KafkaMemberStatus,
  name: string,
  all: Record<string, KafkaMemberStatus>,
): ReplicationLink {
  const members = Object.entries(all)
    .flatMap(([member, report]) => (report.ok ? [{ member, ...report.value }] : []))
    .sort((one, other) => (other.quorum?.epoch ?? -1) - (one.quorum?.epoch ?? -1));
  const [leader] = members;
  if (!leader?.quorum) return {};
  const { zones, partitions } = members.find(({ ofBrokers }) => ofBrokers)?.ofBrokers ?? {};
  const number = Number(name.slice(name.lastIndexOf('-') + 1));
  const group = zones?.[number];
  if (name === leader.member) return { group };
  const isInStep = isCurrent(leader.quorum, number) && partitions?.behind?.[number] === undefined;
  return { group, follows: leader.member, lag: isInStep ? 'in step' : 'behind' };
}
