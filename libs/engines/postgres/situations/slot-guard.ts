import {
  acceptLossAnnotation,
  type Decided,
  isCordoned,
  type Situation,
  whyLeaving,
} from '../../../sdk/internal/plan.ts';
import { accepting, slotsLostBy } from '../planned-losses.ts';
import { isRunningPrimary, streamingReplicas, type World } from '../topology.ts';

/**
 * Keeps planned work from dropping the users' logical replication slots, whose consumers would miss changes. The primary stays
 * until a replica has synced them all, they are dropped, or the user accepts their loss. Pure.
 */

/** `remedy` is what the user can do apart from giving up the slots. */
export function slotsBlock(world: World, slots: string[], evidence: string, remedy: string): Decided {
  const loss = accepting(world, slots);
  const blocked = {
    rule: 'planned work does not drop logical replication slots',
    evidence,
    action: `${remedy}; or drop the slots; or accept that their consumers start over: set the annotation ${acceptLossAnnotation}=${loss}`,
    loss,
    recovery: {
      does: 'go on, and drop the logical replication slots',
      loses: `the changes that the consumers of ${slots.join(', ')} have not read`,
    },
  };
  return { message: evidence, blocked, requeueAfterMs: 5000 };
}

/** The slots that even the best switchover would lose. A replica on a cordoned node would not stay the primary. */
export function slotsAtStake(world: World): string[] {
  const streaming = streamingReplicas(world);
  const staying = streaming.filter(({ pod }) => !isCordoned(world, pod));
  const losses = (staying.length > 0 ? staying : streaming).map((replica) => slotsLostBy(world, replica));
  return losses.toSorted((a, b) => a.length - b.length)[0] ?? [];
}

/** For a primary that should leave. `undefined` if no slot holds it. */
export function heldBySlots(world: World): Decided | undefined {
  const slots = slotsAtStake(world);
  if (slots.length === 0) return undefined;
  const { name, report } = world.primary ?? {};
  const remedy = slots.every((slot) => report?.slotSync?.own.includes(slot))
    ? 'let their consumers read a new write, after which the replicas sync the slots'
    : 'with PostgreSQL 17 or later, create them with failover => true';
  const evidence = `${name} stays primary, because no replica has the logical replication slots ${slots.join(', ')}`;
  return slotsBlock(world, slots, evidence, remedy);
}

/** Says why a drain or a replacement of the primary waits. ../runbook.ts lists it last, so that the cluster is still operated. */
export const primaryHeld: Situation<World> = {
  reason: 'LogicalSlots',
  decide: (world) =>
    isRunningPrimary(world.primary) && whyLeaving(world, world.primary.pod) ? heldBySlots(world) : undefined,
};

/**
 * A drain evicts at once, so while slots are at stake the PDB must allow no eviction beforehand. It then leaves out one replica on a
 * cordoned node, whose drain loses nothing.
 */
export function withDrainableReplica(world: World): World {
  const streaming = streamingReplicas(world);
  const cordoned = streaming.find(({ pod }) => isCordoned(world, pod));
  const isWhole =
    streaming.length === world.replicas.length &&
    world.pods.length >= world.template.members &&
    world.pods.every(({ ready, deleting }) => ready && !deleting);
  const isDue = cordoned && isWhole && !world.drainable?.length && slotsAtStake(world).length > 0;
  return isDue ? { ...world, drainable: [cordoned.name] } : world;
}
