import { isKept } from '../../members/index.ts';
import { type Renewal, renewalOf } from '../../members/situations/rolling-update.ts';
import type { Member, PodMember } from './topology.ts';
import type { QuorateWorld } from './world.ts';

/** Members that are not as the spec of now asks for: in their version or in anything else. */

export interface Behind {
  member: PodMember;
  renewal: Renewal;
}

export const behindOf = (world: QuorateWorld): Behind[] =>
  world.membership.voters.flatMap((member) => {
    const { pod, assigned = '' } = member;
    const renewal = pod && !pod.deleting && renewalOf(world, { ...pod, version: assigned });
    return renewal ? [{ member: { ...member, pod }, renewal }] : [];
  });

/** Its pod must be made again, and no claim keeps its data: only another member can take its place. */
export const isReplaced = ({ member, renewal }: Behind): boolean =>
  renewal.by === 'pod' && !isKept(member.claim);

/** Its claim is being deleted, and keeps its data only for as long as its pod is there. */
export const losesClaim = ({ pod, claim }: Member): boolean =>
  Boolean(pod?.claimName) && claim !== undefined && !isKept(claim);

/**
 * The members whose place others are to take. The newcomer is added first: were the old one taken out before, the loss of
 * one more pod until then could be that of quorum, and without claims that is for ever. Of fewer than three members
 * none is replaced, since the loss of one is that of quorum at any time.
 */
export function replaced(world: QuorateWorld): Member[] {
  const { voters } = world.membership;
  if (voters.length < 3) return [];
  const outdated = behindOf(world).filter(isReplaced);
  return voters.filter((voter) => losesClaim(voter) || outdated.some(({ member }) => member.id === voter.id));
}

/** How many voters there may be: one more than wanted while it is to take the place of another. */
export const mostVoters = (world: QuorateWorld): number =>
  world.spec.size + (replaced(world).length > 0 ? 1 : 0);
