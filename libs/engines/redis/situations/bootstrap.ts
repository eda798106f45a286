import {
  counted,
  createMember,
  ensureServices,
  isKept,
  notBootstrappedWith,
  podOf,
  recordState,
  seedNumbers,
} from '../../../sdk/internal/plan.ts';
import { countOf, slotCount } from '../facts.ts';
import { assignSlots, fillSlots, meet, spreadSlots } from '../steps/plan.ts';
import { isReachable, namesOf, type ReachableNode, type RedisSituation, type World } from '../topology.ts';

/**
 * Starts a new Redis Cluster.
 *
 * 1. `notBootstrapped` stores the number of initial members (`seeds`).
 * 2. `podsMissing` creates their pods.
 * 3. `apart` introduces the nodes to each other.
 * 4. `bootstrapping` assigns the slots, and opens the client Service once all are served.
 *
 * Steps 2 and 3 also repair a cluster that has formed.
 */

/** Creates a pod for every member with a PVC and, during bootstrap, for every initial member. */
export const podsMissing: RedisSituation = {
  reason: 'PodsMissing',
  decide(world) {
    const { notes, claims, cluster } = world;
    const initial = notes?.formed === false ? seedNumbers(notes) : [];
    const kept = claims.filter(isKept).flatMap(({ name }) => Number(name.slice(cluster.name.length + 1)));
    const missing = [...new Set([...initial, ...kept])]
      .filter((number) => !podOf(world, number) && !isDeleting(world, number))
      .sort((a, b) => a - b);
    if (missing.length === 0) return undefined;
    const why = notes?.formed ? 'recreating on the existing PVC' : 'bootstrapping the cluster';
    return {
      message: `${counted(missing.length, 'node has', 'nodes have')} no pod: ${why}`,
      steps: missing.flatMap((number) => createMember(world, number, undefined, why)),
    };
  },
};

const isDeleting = ({ claims, cluster }: World, number: number): boolean =>
  claims.some(({ name, deleting }) => name === `${cluster.name}-${number}` && deleting);

/**
 * A backup is restored onto one node per shard. These nodes load their keys before they meet, and claim the matching
 * slots. Replicas are added after bootstrap.
 */
export const notBootstrapped = notBootstrappedWith<World>(({ spec, template, resource }) =>
  resource.origin ? spec.shards : template.members,
);

/**
 * A node recreated during a restore must not meet a peer that still knows its predecessor. The predecessor's slot
 * claims would win, and the node would drop its keys.
 */
function isTooEarly({ resource, notes, ring }: World): boolean {
  if (!resource.origin || !notes || notes.formed) return false;
  return ring.nodes.filter(isReachable).length < notes.seeds || ring.nodes.some((node) => !isReachable(node));
}

/** New nodes need CLUSTER MEET. So do nodes whose addresses have all changed at once. */
export const apart: RedisSituation = {
  reason: 'NodesApart',
  decide(world) {
    const { ring } = world;
    if (ring.apart.length === 0 || isTooEarly(world)) return undefined;
    const why = `${namesOf(ring.apart)}: joining the cluster through ${ring.anchor?.name}`;
    return {
      message: why,
      about: ring.apart.map(({ name }) => name),
      steps: meet(ring, why),
      requeueAfterMs: 500,
    };
  },
};

/** Step 4. `ring.free` has the unassigned slots, and `ring.idle` the nodes outside any shard. */
export const bootstrapping: RedisSituation = {
  reason: 'Forming',
  decide(world) {
    const { notes, ring, spec, resource } = world;
    if (!notes || notes.formed) return undefined;
    // Slots given to a terminating pod would be lost with it.
    const living = ring.nodes.filter(isReachable).filter(({ pod }) => !pod.deleting);
    const waits = { requeueAfterMs: 500 };
    if (living.length < notes.seeds)
      return {
        message: `${living.length} of ${notes.seeds} nodes respond`,
        steps: ensureServices(world, false),
        ...waits,
      };
    if (countOf(ring.free) === slotCount) {
      const why = `distributing all slots across ${spec.shards} primaries`;
      return { message: why, steps: [spreadSlots(spreadOverHosts(living, spec.shards), why)], ...waits };
    }
    if (resource.origin && ring.free.length > 0) {
      const why = 'assigning slots with no keys in the backup to the owners of adjacent slots';
      return { message: why, steps: [fillSlots(living, ring.free, why)], ...waits };
    }
    const candidate = ring.idle.filter(isReachable).find(({ of }) => of === null);
    if (ring.free.length > 0 && candidate) {
      const why = `${candidate.name}: taking the slots of a node that was lost during bootstrap`;
      return { message: why, steps: [assignSlots([candidate], [ring.free], why)], ...waits };
    }
    if (!ring.isWhole) return { message: 'waiting for all nodes to report cluster_state:ok', ...waits };
    const why = `bootstrap complete: ${ring.shards.length} shards serve all slots`;
    const steps = [recordState(world, { ...notes, formed: true }, why), ...ensureServices(world, true)];
    return { message: why, steps, ...waits };
  },
};

/** Picks `count` nodes, spread over as many Kubernetes nodes as possible. */
function spreadOverHosts(nodes: ReachableNode[], count: number): ReachableNode[] {
  const used = new Map<string, number>();
  const chosen: ReachableNode[] = [];
  const usesOf = ({ pod }: ReachableNode) => used.get(pod.nodeName ?? '') ?? 0;
  while (chosen.length < count) {
    const [next] = nodes.filter((node) => !chosen.includes(node)).sort((a, b) => usesOf(a) - usesOf(b));
    if (!next) break;
    used.set(next.pod.nodeName ?? '', usesOf(next) + 1);
    chosen.push(next);
  }
  return chosen;
}
