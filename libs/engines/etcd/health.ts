import { type HealthReport, memberNames, type Observation } from '../../sdk/internal/plan.ts';
import type { MemberFact } from './facts.ts';
import { membershipOf, quorumOf, rememberedMembers } from './topology.ts';

/** A linearizable read proves the quorum. Without a login, its refusal must do. */
export function health({ facts, cluster: { uid }, pods }: Observation<MemberFact>): HealthReport {
  const membership = membershipOf(facts, uid);
  const listed = membership?.members ?? rememberedMembers(facts, uid);
  const members = memberNames(listed?.filter(({ isLearner }) => !isLearner) ?? pods);
  const isLocked = members.some((name) => facts.members[name]?.asksForUser);
  const working = memberNames(membership?.voters.filter(({ answering }) => answering) ?? pods).filter(
    (name) => facts.members[name]?.quorum.ok || facts.members[name]?.asksForUser,
  );
  const leader = membership || isLocked ? listed?.find(({ isLeader }) => isLeader)?.name : null;
  // A leader that shuts down closes its client port seconds before it hands over. It leads for as long as its followers' reads succeed.
  const isRead = members.some((name) => facts.members[name]?.quorum.ok);
  const handingOver = pods.filter(({ name, deleting }) => name === leader && deleting && isRead);
  const isAlone = (name: string): boolean =>
    Object(facts.members[name]?.quorum).code === 'ETCD_NO_LEADER' &&
    members.every((peer) => peer === name || facts.members[peer]?.quorum.ok);
  return {
    working: [...new Set([...working, ...memberNames(handingOver)])],
    hearingNoPeer: members.length > 2 ? members.filter(isAlone) : [],
    presumesHeard: true,
    sets: [{ members, needed: quorumOf(members.length), leader, heard: members }],
  };
}
