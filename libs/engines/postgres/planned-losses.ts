import { isDeepStrictEqual } from 'node:util';
import type { PostgresFacts } from './facts.ts';
import { type Responding, type Server, streamingReplicas, type World } from './topology.ts';

/**
 * What planned work would destroy, unless the user has accepted it: logical replication slots, and the sort order of indexes. The
 * annotation `quorate.io/accept-loss` lists such losses, with commas. It stays, so that it can also be a standing choice. A failover
 * asks none of this. Pure.
 */

const acceptedIn = ({ resource }: World): string[] => resource.acceptedLoss?.split(',') ?? [];

/** The value of the annotation that accepts these losses too. */
export const accepting = (world: World, losses: string[]): string =>
  [...new Set([...acceptedIn(world), ...losses])].join(',');

/** The primary's logical slots that must survive. A migration by Quorate creates its slots again by itself. */
export function guardedSlots(world: World): string[] {
  const { slots = [], standby } = world.primary?.report ?? {};
  const isGuarded = (slot: string): boolean =>
    !slot.startsWith('quorate_') && !acceptedIn(world).includes(slot);
  return standby ? [] : slots.filter(isGuarded);
}

/** The guarded slots that the promotion of this replica would lose. */
export const slotsLostBy = (world: World, { report }: Server): string[] =>
  guardedSlots(world).filter((slot) => !report?.slotSync?.synced.includes(slot));

/** The name of the loss for an image that sorts text differently. */
export const collationLossOf = ({ pod }: Server): string => `collation@${pod?.image}`;

/** Whether this replica runs another image than the primary, and the user has not accepted a change of collation by it. */
export const triesImage = (world: World, replica: Server): boolean =>
  replica.pod?.image !== world.primary?.pod?.image && !acceptedIn(world).includes(collationLossOf(replica));

/** Whether this replica's image sorts text differently from the indexes that it gets from the primary. */
export function sortsDifferently(world: World, replica: Server): boolean {
  const { staleCollations = {} } = world.facts as PostgresFacts;
  const stale = staleCollations[replica.name];
  return (
    stale !== undefined &&
    triesImage(world, replica) &&
    !isDeepStrictEqual(stale, staleCollations[world.primary?.name ?? ''])
  );
}

/** The streaming replicas to which a switchover loses nothing. */
export const losslessCandidates = (world: World): Responding[] =>
  streamingReplicas(world).filter(
    (replica) => slotsLostBy(world, replica).length === 0 && !sortsDifferently(world, replica),
  );
