import {
  isTerminating,
  type PodUpdate,
  pendingUpdateOf,
  removeMember,
  type Situation,
  whySurplus,
} from '../../../sdk/internal/plan.ts';
import { departure } from '../departure.ts';
import { isRunningPrimary, type Server, syncedSlots, type World } from '../topology.ts';

/**
 * Scale-in. The rolling update itself is libs/members/departure/procedure.ts, to
 * which ../departure.ts adds what is particular to PostgreSQL.
 */

/** How this member's pod differs from the spec, if it does. */
export const updateIn = (world: World, { pod }: Pick<Server, 'pod'>): PodUpdate | undefined =>
  pod && pendingUpdateOf(world, pod);

/** Removes one replica at a time, and never the primary. `removeMember` first takes it out of the synchronous standbys. */
export const scalingIn: Situation<World> = {
  reason: 'Leaving',
  decide(world) {
    const { servers, replicas, template, pods, primary } = world;
    const isLinked = ({ report }: Server) => report?.isLinked === true;
    // The replica that is missed least: one that does not stream, then the one with the fewest synced logical slots, then the
    // newest.
    const server = replicas.toSorted(
      (a, b) =>
        Number(isLinked(a)) - Number(isLinked(b)) || syncedSlots(a) - syncedSlots(b) || b.number - a.number,
    )[0];
    if (!server || servers.length <= template.members || !isRunningPrimary(primary)) return undefined;
    // Only one member leaves at a time.
    if (pods.some((pod) => pod !== server.pod && isTerminating(pod))) return undefined;
    return removeMember(world, departure, server, whySurplus(world, servers.length));
  },
};
