import { isKept, podOf, recordNotes } from '../../../members/index.ts';
import { mendServices } from '../../../members/objects/ensure.ts';
import { notBegunWith } from '../../../members/situations/bootstrap.ts';
import { seedNumbers } from '../../../members/state.ts';
import { createMember } from '../../../members/steps/plan.ts';
import { countOf, slotCount } from '../facts.ts';
import { assignSlots, fillSlots, meet, spreadSlots } from '../steps/plan.ts';
import { isLiving, type LivingNode, namesOf, type RedisSituation, type World } from '../topology.ts';
/** How a cluster begins, and how its nodes find each other. */

/** A pod for each member that has its data, and while the cluster has not formed, for each that it begins with. */
export const podsMissing: RedisSituation = {
  reason: 'PodsMissing',
  decide(world) {
    const { notes, claims, cluster } = world;
    const begun = notes?.formed === false ? seedNumbers(notes) : [];
    const kept = claims.filter(isKept).flatMap(({ name }) => Number(name.slice(cluster.name.length + 1)));
    const missing = [...new Set([...begun, ...kept])]
      .filter((number) => !podOf(world, number) && !isGoing(world, number))
      .sort((a, b) => a - b);
    if (missing.length === 0) return undefined;
    const why = notes?.formed ? 'its claim keeps its data, so it returns' : 'the cluster begins with it';
    return {
      message: `${missing.length} nodes have no pod: ${why}`,
      steps: missing.flatMap((number) => createMember(world, number, undefined, why)),
    };
  },
};

const isGoing = ({ claims, cluster }: World, number: number): boolean =>
  claims.some(({ name, deleting }) => name === `${cluster.name}-${number}` && deleting);

/**
 * A backup is dealt out over one node of each shard: they have its keys before they know each other, and take the slots of
 * these. Replicas come when the cluster has formed.
 */
export const notBegun = notBegunWith<World>(({ spec, template, resource }) =>
  resource.origin ? spec.shards : template.members,
);

/**
 * Who comes anew with its share of a backup is not to meet anybody who still knows the one before: that one's slots would count,
 * and it would drop its keys.
 */
function isTooEarly({ resource, notes, ring }: World): boolean {
  if (!resource.origin || !notes || notes.formed) return false;
  return ring.nodes.filter(isLiving).length < notes.seeds || ring.nodes.some((node) => !isLiving(node));
}

/** Nodes that are new, or whose addresses have all changed at once, so that they would never find each other. */
export const apart: RedisSituation = {
  reason: 'NodesApart',
  decide(world) {
    const { ring } = world;
    if (ring.apart.length === 0 || isTooEarly(world)) return undefined;
    const why = `${namesOf(ring.apart)}: made known to ${ring.anchor?.name}, and through it to all others`;
    return {
      message: why,
      about: ring.apart.map(({ name }) => name),
      steps: meet(ring, why),
      requeueAfterMs: 500,
    };
  },
};

export const forming: RedisSituation = {
  reason: 'Forming',
  decide(world) {
    const { notes, ring, spec, resource } = world;
    if (!notes || notes.formed) return undefined;
    // Whatever one gets that is about to go is lost with it.
    const living = ring.nodes.filter(isLiving).filter(({ pod }) => !pod.deleting);
    const waits = { requeueAfterMs: 500 };
    if (living.length < notes.seeds)
      return {
        message: `${living.length} of ${notes.seeds} nodes answer`,
        steps: mendServices(world, false),
        ...waits,
      };
    if (countOf(ring.free) === slotCount) {
      const why = `all slots are spread over ${spec.shards} primaries`;
      return { message: why, steps: [spreadSlots(apartFromEachOther(living, spec.shards), why)], ...waits };
    }
    if (resource.origin && ring.free.length > 0) {
      const why = 'slots of which the backup has no key are given to who has those beside them';
      return { message: why, steps: [fillSlots(living, ring.free, why)], ...waits };
    }
    const heir = ring.idle.filter(isLiving).find(({ of }) => of === null);
    if (ring.free.length > 0 && heir) {
      const why = `${heir.name}: gets the slots of a node that went before the cluster had formed`;
      return { message: why, steps: [assignSlots([heir], [ring.free], why)], ...waits };
    }
    if (!ring.isWhole) return { message: 'waiting until all nodes find all slots served', ...waits };
    const why = `the cluster has formed: all slots are served by ${ring.shards.length} shards`;
    const steps = [recordNotes(world, { ...notes, formed: true }, why), ...mendServices(world, true)];
    return { message: why, steps, ...waits };
  },
};

/** So many nodes, of as many machines as there are. */
function apartFromEachOther(nodes: LivingNode[], count: number): LivingNode[] {
  const used = new Map<string, number>();
  const chosen: LivingNode[] = [];
  const usesOf = ({ pod }: LivingNode) => used.get(pod.nodeName ?? '') ?? 0;
  while (chosen.length < count) {
    const [next] = nodes.filter((node) => !chosen.includes(node)).sort((a, b) => usesOf(a) - usesOf(b));
    if (!next) break;
    used.set(next.pod.nodeName ?? '', usesOf(next) + 1);
    chosen.push(next);
  }
  return chosen;
}
