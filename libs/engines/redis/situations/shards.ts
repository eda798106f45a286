import {
  addingMembers,
  type Blocked,
  compareMinors,
  configReloaded,
  counted,
  isTerminating,
  listed,
  removeMember,
  whySurplus,
} from '../../../sdk/internal/plan.ts';
import { departure } from '../departure.ts';
import { countOf, hasSlot, shortId, slotCount } from '../facts.ts';
import { follow, lastOf, moveSlots } from '../steps/plan.ts';
import {
  canReturn,
  isReachable,
  minNeeded,
  type Node,
  type ReachableNode,
  type RedisSituation,
  type Ring,
  type Shard,
  type World,
  wantedReplicas,
} from '../topology.ts';
import { nextPair } from './pairing.ts';

/**
 * Scales a Redis Cluster, and rebalances its slots.
 *
 * A scale-out adds a node (`scalingOut`), which starts idle: outside any shard. It becomes a replica (`joining`), or the primary
 * of a new shard that then gets slots (`moving`). A scale-in moves all slots off the newest shards (`moving`), and removes the
 * nodes that are then idle or surplus (`leaving`).
 *
 * ../runbook.ts lists these situations after `shardsDown` and `disagreeing`, so in a formed cluster every slot has one owner,
 * which responds. On a node, `of` is the ID of its primary, or `null` on a primary. `report.moving` has the slots that it migrates
 * or imports.
 */

/** The first idle primaries that still have a pod or PVC become the missing shards. */
function isNewShard({ ring, spec }: World, node: Node): boolean {
  const index = ring.idle.filter(canReturn).indexOf(node);
  return node.of === null && index >= 0 && index < spec.shards - ring.shards.length;
}

/** Shards that have no slots yet, with their current replicas. */
const newShards = (world: World): Shard[] =>
  world.ring.idle
    .filter((node) => isNewShard(world, node))
    .map((primary) => ({ primary, replicas: world.ring.nodes.filter(({ of }) => of === primary.id) }));

/**
 * Makes an idle node a replica of the shard that needs one most (see pairing.ts). A new shard gets replicas before
 * slots, because it may be configured to reject writes without them.
 */
export const joining: RedisSituation = {
  reason: 'ReplicaJoining',
  decide(world) {
    const { ring, notes } = world;
    if (!notes?.formed) return undefined;
    const fresh = newShards(world);
    const isFree = (node: ReachableNode) =>
      !isNewShard(world, node) &&
      !fresh.some(({ replicas }) => replicas.some((each) => each === node)) &&
      // An importing node holds keys of slots that it does not own yet.
      node.report.moving.length === 0;
    // Reassign the replicas of an idle primary before that primary.
    const free = ring.idle.filter(isReachable).filter(isFree).toReversed();
    const shards = [...ring.shards, ...fresh].filter(({ primary }) => isReachable(primary));
    const { node, to: needy } = nextPair(world, shards, free) ?? {};
    if (!node || !needy) return undefined;
    const why = `node ${node.name}: replicating from ${needy.primary.name}, which has ${needy.replicas.length} of ${wantedReplicas(world, needy)} replicas`;
    return {
      message: why,
      about: [needy.primary.name],
      steps: [follow(node, needy.primary, why)],
      requeueAfterMs: 500,
    };
  },
};

/**
 * Points a replica at its primary's current address. A replica that learns the new address only through gossip keeps connecting to
 * the old one.
 */
export const stalePrimaryAddress: RedisSituation = {
  reason: 'ReplicaMisled',
  decide(world) {
    for (const { primary, replicas } of [...world.ring.shards, ...newShards(world)]) {
      const ip = primary.report && primary.pod?.ip;
      const node = replicas
        .filter(isReachable)
        .find(
          ({ report }) =>
            !report.isLinked && report.follows !== ip && report.reaches.includes(shortId(primary.id)),
        );
      if (!ip || !node) continue;
      const why = `node ${node.name}: uses the stale address ${node.report.follows} for primary ${primary.name}, which is now at ${ip}`;
      return { message: why, steps: [follow(node, primary, why)], requeueAfterMs: 500 };
    }
    return undefined;
  },
};

/**
 * Finishes an interrupted slot migration, before any membership change. It has left keys on both nodes, and clients find them only
 * while both keep the migration state.
 */
export const migrationInterrupted: RedisSituation = {
  reason: 'SlotsMoving',
  decide(world) {
    const { ring } = world;
    const begun = migrationIn(ring);
    if (!begun) return undefined;
    const { slot, from, to } = begun;
    if (to.some((target) => !canImportFrom(target, from))) return undefined;
    const why = `slot ${slot}: resuming the interrupted migration from ${from.name}`;
    const about = to.map(({ name }) => name);
    const targets = to.filter(isReachable);
    if (targets.length === 0)
      return { message: `${why} once ${about} responds`, about, requeueAfterMs: 1000 };
    const away = targets.length === 1 ? replicasAway(world, targets[0]) : [];
    // As a `change`, this wait is overtaken by the repair of those replicas.
    if (away.length > 0) {
      const message = `${why} once a replica of ${about} has connected`;
      return { message, about: away, class: 'change', requeueAfterMs: 1000 };
    }
    // Pending settings may be what the target needs: more memory, or a password.
    const settings = configReloaded.decide(world)?.steps ?? [];
    const steps = [
      ...settings.map((step) => ({ ...step, independent: true as const })),
      moveSlots(ring, from, targets, [[slot, slot]], why),
    ];
    return { message: why, about, steps, requeueAfterMs: 200 };
  },
};

/** The target's replicas that can return, if none is connected. A failover to one of them would lose the keys that move meanwhile. */
function replicasAway({ ring }: World, target: Node | undefined): string[] {
  const replicas = ring.nodes.filter((node) => node.of === target?.id && canReturn(node));
  return replicas.some(({ report }) => report?.isLinked) ? [] : replicas.map(({ name }) => name);
}

/** An older version rejects keys from a newer one, so the rolling update must reach the target first. */
const canImportFrom = (target: Node, { report }: ReachableNode): boolean =>
  target.report === undefined || compareMinors(target.report.version, report.version) >= 0;

/** The first slot whose migration has begun, with the node that its keys move from, and the possible targets. */
function migrationIn({ nodes }: Ring): { slot: number; from: ReachableNode; to: Node[] } | undefined {
  const primaries = nodes.filter(isReachable).filter(({ of }) => of === null);
  for (const node of primaries) {
    for (const { slot, to } of node.report.moving.toSorted((a, b) => a.slot - b.slot)) {
      const others = primaries.filter((each) => each !== node);
      const owner = others.find(({ slots }) => hasSlot(slots, slot));
      // Without `to`, this node is importing the slot. It still reports that after the source has failed over and lost track of
      // it.
      if (to === undefined && owner) return { slot, from: owner, to: [node] };
      if (to === undefined) continue;
      // This node is the source. If another node owns the slot already, the remaining keys go there.
      if (owner) return { slot, from: node, to: [owner] };
      const target = nodes.find(({ id }) => id === to);
      // If the target has become a replica, its primary takes over the import.
      const candidate = target?.of ? nodes.find(({ id }) => id === target.of) : target;
      // If the target is permanently lost, no node reports which one replaced it. So all other primaries are possible targets.
      return {
        slot,
        from: node,
        to: candidate && (candidate.report || canReturn(candidate)) ? [candidate] : others,
      };
    }
  }
  return undefined;
}

/** Rebalances slots in short steps. No slot moves to an older version, or to a shard that lacks a Search index of the source. */
export const moving: RedisSituation = {
  reason: 'SlotsMoving',
  decide(world) {
    const { ring, spec } = world;
    const move = nextMove(world);
    if (!move) return undefined;
    const { from, to, slots } = move;
    if (!canImportFrom(to, from) || missingIndexes(to, from).length > 0) return undefined;
    // Clients redirected to the target would get errors.
    if (!to.report.isWhole) {
      const message = `waiting for ${to.name} to report cluster_state:ok before migrating slots to it`;
      return { message, about: [to.name], requeueAfterMs: 500 };
    }
    // The source's replicas drop each moved key. A failover to a replica that was away would then lose it.
    const replicas = ring.nodes.filter(({ of }) => of === to.id);
    if (spec.replicas > 0 && replicas.length > 0 && !replicas.some(({ report }) => report?.isLinked)) {
      const message = `waiting for a replica of ${to.name} to connect before migrating slots to it`;
      return { message, about: replicas.map(({ name }) => name), requeueAfterMs: 1000 };
    }
    const why = `migrating ${counted(countOf(slots), 'slot')} from ${from.name} to ${to.name}: ${counted(ring.shards.length, 'shard')}, ${spec.shards} wanted`;
    return {
      message: why,
      about: [from.name],
      steps: [moveSlots(ring, from, [to], slots, why)],
      requeueAfterMs: 0,
    };
  },
};

const missingIndexes = (target: ReachableNode, { report }: ReachableNode): string[] => [
  ...new Set(report.indexes).difference(new Set(target.report.indexes)),
];

/**
 * Reports the Search indexes that keep `moving` from migrating slots. Quorate cannot create them, because FT.INFO leaves out parts
 * of a definition, such as PHONETIC and aliases. ../runbook.ts lists it last, so that other work goes first.
 */
export const indexesMissing: RedisSituation = {
  reason: 'IndexesMissing',
  decide(world) {
    const move = nextMove(world);
    const names = move ? missingIndexes(move.to, move.from) : [];
    if (!move || names.length === 0) return undefined;
    const blocked: Blocked = {
      rule: 'no slot moves to a shard where searches would miss its keys',
      evidence: `${move.to.name} lacks the Search indexes ${listed(names, 300)} of ${move.from.name}`,
      action:
        'run FT.DROPINDEX for each, without DD, so that the keys stay. Once the slots have moved, run your FT.CREATE again. Or revert spec.shards',
    };
    return { message: blocked.evidence, about: [move.to.name], blocked, requeueAfterMs: 5000 };
  },
};

/**
 * The next slots to migrate, always to the staying shard with the fewest. They come from a shard that leaves, or else from the
 * largest.
 */
function nextMove(
  world: World,
): { from: ReachableNode; to: ReachableNode; slots: [number, number][] } | undefined {
  const { ring, spec } = world;
  const fresh = ring.idle.filter((node) => isNewShard(world, node));
  const present = ring.shards.map(({ primary }) => primary);
  // Scale-in removes the newest shards.
  const leaving = present
    .toSorted((a, b) => (b.number ?? 0) - (a.number ?? 0))
    .slice(0, Math.max(0, present.length - spec.shards));
  const staying = [...present.filter((node) => !leaving.includes(node)), ...fresh].filter(isReachable);
  const bySlots = (a: Node, b: Node) =>
    countOf(a.slots) - countOf(b.slots) || (a.number ?? 0) - (b.number ?? 0);
  const [smallest] = staying.toSorted(bySlots);
  const from = leaving.find(isReachable) ?? staying.toSorted(bySlots).at(-1);
  if (!from || !smallest || from === smallest) return undefined;
  const fair = Math.floor(slotCount / Math.max(spec.shards, 1));
  const isEmptying = leaving.includes(from);
  // A shard that leaves gives all its slots. Any other gives its surplus, as far as the target lacks slots.
  const count = isEmptying
    ? countOf(from.slots)
    : Math.min(countOf(from.slots) - fair, Math.max(fair - countOf(smallest.slots), 0));
  // Between staying shards, an imbalance of 2 % is tolerated.
  const tolerated = isEmptying ? 0 : fair / 50;
  if (count <= tolerated) return undefined;
  return { from, to: smallest, slots: lastOf(from.slots, count) };
}

/** Removes idle nodes and surplus replicas. */
export const leaving: RedisSituation = {
  reason: 'NodeLeaving',
  decide(world) {
    const { ring } = world;
    const surplusReplicas = ring.shards.flatMap((shard) =>
      shard.replicas.length > wantedReplicas(world, shard) ? [minNeeded(shard.replicas)] : [],
    );
    // A failed-over primary also looks idle, but becomes a replica when it returns.
    const areIdleNodesNeeded =
      ring.shards.some((shard) => shard.replicas.length < wantedReplicas(world, shard)) ||
      newShards(world).length > 0;
    // Replicas go first, because they refuse to forget their primary.
    const idle = areIdleNodesNeeded ? undefined : ring.idle.findLast((each) => !isNewShard(world, each));
    const node = idle ?? surplusReplicas[0];
    // A node with a migrating slot holds keys that no other node has.
    if (!node || migrationIn(ring)) return undefined;
    // Only one member leaves at a time.
    if (world.pods.some((pod) => pod !== node.pod && isTerminating(pod))) return undefined;
    return removeMember(world, departure, node, whySurplus(world, ring.nodes.length, 'node'));
  },
};

/** Adds one member in each reconcile. Both Redis runbooks use it, and other situations then give the member its role. */
export const scalingOut: RedisSituation = {
  reason: 'Growing',
  decide(world) {
    const { ring, pods } = world;
    const there = Math.max(pods.length, ring.nodes.length);
    const missing = world.template.members - there;
    if (missing <= 0) return undefined;
    const why = `${counted(there, 'node')}, ${world.template.members} wanted`;
    return addingMembers(world, 1, undefined, why);
  },
};
