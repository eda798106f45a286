import {
  acceptLossAnnotation,
  isTerminating,
  type PodUpdate,
  pendingUpdateOf,
  removeMember,
  rollingUpdateBy,
  type Situation,
  whySurplus,
} from '../../../sdk/internal/plan.ts';
import { departure } from '../departure.ts';
import type { PostgresFacts } from '../facts.ts';
import { accepting, collationLossOf, sortsDifferently, triesImage } from '../planned-losses.ts';
import { isRunningPrimary, type Server, syncedSlots, type World } from '../topology.ts';

/**
 * Rolling updates and scale-in. The procedure itself is libs/members/departure/procedure.ts, to
 * which ../departure.ts adds what is particular to PostgreSQL.
 */

/** How this member's pod differs from the spec, if it does. */
export const updateIn = (world: World, { pod }: Pick<Server, 'pod'>): PodUpdate | undefined =>
  pod && pendingUpdateOf(world, pod);

const updating = rollingUpdateBy(departure);

/**
 * A new image goes no further than its first replica until that replica's collations are known to match the indexes. On a primary,
 * another sort order would corrupt the indexes with each write.
 */
export const rollingUpdate: Situation<World> = {
  reason: updating.reason,
  decide(world) {
    const { staleCollations, uncheckedCollations = [] } = world.facts as PostgresFacts;
    const differing = world.replicas.filter((replica) => sortsDifferently(world, replica));
    const unchecked = world.replicas.filter(
      (replica) => uncheckedCollations.includes(replica.name) && triesImage(world, replica),
    );
    const [first] = [...differing, ...unchecked];
    if (!first) return updating.decide(world);
    // A reverted or corrected spec still reaches these replicas.
    const replicaSets = (): Server[][] => [[...differing, ...unchecked]];
    const corrected = rollingUpdateBy({ ...departure, replicaSets }).decide(world);
    if (corrected) return corrected;
    const about = [first.name];
    if (differing.length === 0)
      return { message: `${first.name}: checking the collations of its image`, about, requeueAfterMs: 500 };
    const loss = accepting(world, [collationLossOf(first)]);
    const evidence = `the image ${first.pod?.image} of ${first.name} has another libc or ICU than the indexes were built with: ${staleCollations?.[first.name]?.[0]?.example}`;
    const blocked = {
      rule: 'a rolling update does not change the sort order of indexes',
      evidence,
      action: `return to the primary's image; or set the annotation ${acceptLossAnnotation}=${loss}, and rebuild the indexes right after the update, as the condition Degraded will then say`,
      loss,
      recovery: {
        does: 'update all members to that image',
        loses: 'the order of the indexes on text: queries can miss rows until you rebuild them',
      },
    };
    return { message: evidence, about, blocked, requeueAfterMs: 5000 };
  },
};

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
