import type { FaultTolerance } from '../../reconciler/contract.ts';
import type { EtcdFacts } from './facts.ts';
import { membershipOf, quorumOf, rememberedMembers } from './topology.ts';

/** Compares the healthy voters with the quorum size. Pure. */
export function margin(facts: EtcdFacts): FaultTolerance | undefined {
  const uid = facts.resource?.uid;
  if (uid === undefined) return undefined;
  const membership = membershipOf(facts, uid);
  const voters =
    membership?.voters ?? rememberedMembers(facts, uid)?.filter((member) => !member.isLearner) ?? [];
  if (voters.length === 0) return undefined;
  const serving = voters.filter((voter) => (membership ? voter.healthy : voter.answering));
  return {
    serving: serving.length,
    of: voters.length,
    needed: quorumOf(voters.length),
    away: voters.filter((voter) => !serving.includes(voter)).map((voter) => voter.name),
  };
}
