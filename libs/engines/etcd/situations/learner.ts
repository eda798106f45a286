import { type Decided, memberName } from '../../../members/index.ts';
import { compareVersions, lowestVersion } from '../../../members/spec/versions.ts';
import { createMember, recordNumber } from '../../../members/steps/plan.ts';
import { highestNumber } from '../../../members/world.ts';
import { peerUrl } from '../names.ts';
import { mayAdd } from '../quorum.ts';
import { addMember } from '../steps/plan.ts';
import type { Membership } from '../topology.ts';
import type { QuorateWorld } from '../world.ts';

/** etcd has learners from 3.4 on (etcd documentation, "Learner"), that is when all its members are. */
function hasLearners({ membership, notes }: QuorateWorld): boolean {
  const version = lowestVersion([membership.version, notes?.upgradingFrom ?? membership.version]);
  return compareVersions(version ?? '', '3.4.0') >= 0;
}

export const urlsOf = (membership: Membership): Record<string, string> =>
  Object.fromEntries(membership.members.map((member) => [member.name, member.peerUrl]));

/** Adds one more member, for this reason; `undefined` where the others would not keep quorum with it. */
export function newcomer(world: QuorateWorld, goal: string): Decided | undefined {
  const { membership, spec, cluster, notes } = world;
  const learner = hasLearners(world);
  if (!mayAdd(membership, learner)) return undefined;
  const number = highestNumber(world) + 1;
  const name = memberName(cluster.name, number);
  const url = peerUrl(cluster, spec, number, notes?.tls !== undefined);
  const how = learner ? 'as a learner, without a vote until it has caught up' : 'with a vote';
  const memberUrls = { ...urlsOf(membership), [name]: url };
  return {
    message: `${goal}: ${name} is added`,
    steps: [
      addMember(membership, name, url, learner, `${name}: ${goal}; it joins ${how}`),
      // Between the two: etcd may refuse for a while, which spends no number, and no data is under it yet.
      ...recordNumber(world, number),
      ...createMember(world, number, { as: 'joining', memberUrls }, 'it was added to the cluster'),
    ],
    requeueAfterMs: 500,
  };
}
