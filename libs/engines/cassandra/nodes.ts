import {
  type PvcFact,
  servingWithout,
  type WhyIrreplaceable,
  wantedNames,
  whyPvcNeeded,
} from '../../sdk/internal/plan.ts';
import { hasCaughtUp } from './situations/catch-up.ts';
import type { World } from './topology.ts';

/**
 * Decides whether Quorate may give up a member's data and stream it again from the other replicas, as after the loss of a
 * Kubernetes node. It assumes that clients write at QUORUM, so that each acknowledged write is on more than one replica.
 */

/** Why this member must not be replaced now. `undefined` if the other members have all its data. */
export const whyIrreplaceable: WhyIrreplaceable<World> = (world, name) => {
  // A replacement that is still streaming has no data of its own. Without a PVC, only a new one can get a corrected spec.
  if (world.template.isThrowAway && world.notes?.places?.[name]?.replaces) return undefined;
  const others = wantedNames(world).filter((other) => other !== name);
  if (
    others.length === 0 ||
    servingWithout(world, [name]).length < others.length ||
    world.ring.lost.length > 0
  )
    return 'not all other members are available';
  // `places` has the stored host ID of each member that has joined. `replaces` marks a replacement that is still streaming.
  const { places = {} } = world.notes ?? {};
  if (others.some((other) => !places[other] || places[other].replaces))
    return 'another member is still joining';
  const unrepaired = others.find((other) => places[other]?.unrepaired);
  if (unrepaired) return `${unrepaired} has not finished its repair`;
  if (world.notes?.leaving !== undefined) return 'a member is being decommissioned';
  return world.ring.members.some(({ report }) => (report.fewestCopies ?? 2) < 2)
    ? 'a keyspace has a replication factor of 1'
    : whyPvcNeeded(world, name);
};

/** Cassandra forgets a repair after three days. So only a member with a younger PVC than this is expected to report its repair. */
const rememberedMs = 2 * 24 * 3_600_000;

/**
 * Why a storage move must not replace the next member yet. `moved`: the PVCs that already match the spec.
 *
 * A replacement streams each range from one replica, which may lack a QUORUM write. Until the replacement's repair has ended, a
 * second replacement could remove the last copy of that write.
 */
export function whyUnsettled({ ring, nowMs }: World, moved: PvcFact[]): string | undefined {
  const unrepaired = ring.members.find(({ name, report }) => {
    const isNew = moved.some((claim) => claim.name === name && nowMs - claim.createdAtMs < rememberedMs);
    return report.repairing !== undefined || (isNew && !hasCaughtUp(report, nowMs));
  });
  return unrepaired && `${unrepaired.name} has not finished its repair`;
}
