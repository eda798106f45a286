import { isEnding } from '../../../members/facts/facts.ts';
import { configTaken } from '../../../members/situations/config.ts';
import { compareMinors } from '../../../members/spec/versions.ts';
import { createMember, deleteClaim, deletePod, recordNumber } from '../../../members/steps/plan.ts';
import { highestNumber } from '../../../members/world.ts';
import { countOf, hasSlot, shortId, slotCount } from '../facts.ts';
import { follow, forget, lastOf, moveSlots, spared } from '../steps/plan.ts';
import {
  hasReturned,
  isLiving,
  type LivingNode,
  leastNeeded,
  type Node,
  type RedisSituation,
  type Ring,
  type Shard,
  type World,
  wantedNodes,
} from '../topology.ts';
import { nextPair } from './pairing.ts';

/** Whether there are as many shards and replicas as are wanted, and each has its share of the slots. */

/** Of the idle nodes that are there to stay, the first primaries become the shards that are still missing. */
function isNewShard({ ring, spec }: World, node: Node): boolean {
  const place = ring.idle.filter(hasReturned).indexOf(node);
  return node.of === null && place >= 0 && place < spec.shards - ring.shards.length;
}

/** Those that are to get slots, with the replicas that they have already. */
const newShards = (world: World): Shard[] =>
  world.ring.idle
    .filter((node) => isNewShard(world, node))
    .map((primary) => ({ primary, replicas: world.ring.nodes.filter(({ of }) => of === primary.id) }));

/**
 * An idle node becomes a replica of the shard that needs one most, see pairing.ts. A new shard has its replicas
 * before it gets slots: it may be told to take no keys without.
 */
export const joining: RedisSituation = {
  reason: 'ReplicaJoining',
  decide(world) {
    const { ring, spec, notes } = world;
    if (!notes?.formed) return undefined;
    const fresh = newShards(world);
    const isFree = (node: LivingNode) =>
      !isNewShard(world, node) &&
      !fresh.some(({ replicas }) => replicas.some((each) => each === node)) &&
      // It has keys of slots that are not its own yet.
      node.said.moving.length === 0;
    // Those first who copy one that is to copy another.
    const free = ring.idle.filter(isLiving).filter(isFree).toReversed();
    const shards = [...ring.shards, ...fresh].filter(({ primary }) => isLiving(primary));
    const { node, to: needy } = nextPair(world, shards, free) ?? {};
    if (!node || !needy) return undefined;
    const why = `node ${node.name}: copies ${needy.primary.name}, which has ${needy.replicas.length} of ${spec.replicas} replicas`;
    return {
      message: why,
      about: [needy.primary.name],
      steps: [follow(node, needy.primary, why)],
      requeueAfterMs: 500,
    };
  },
};

/**
 * A replica looks for its primary where it was when it last met it. Where that address has changed and it heard so from
 * others, it knows it and still does not look there.
 */
export const misled: RedisSituation = {
  reason: 'ReplicaMisled',
  decide({ ring }) {
    for (const { primary, replicas } of ring.shards) {
      const ip = primary.said && primary.pod?.ip;
      const node = replicas
        .filter(isLiving)
        .find(
          ({ said }) => !said.isLinked && said.follows !== ip && said.reaches.includes(shortId(primary.id)),
        );
      if (!ip || !node) continue;
      const why = `node ${node.name}: looks for ${primary.name} at ${node.said.follows}, which is at ${ip} now`;
      return { message: why, steps: [follow(node, primary, why)], requeueAfterMs: 500 };
    }
    return undefined;
  },
};

/**
 * A slot whose move was cut off has keys at both ends, and clients find them only while both ends say so. So it is finished
 * before anybody joins, leaves or is forgotten, wherever the keys were to go.
 */
export const moveBegun: RedisSituation = {
  reason: 'SlotsMoving',
  decide(world) {
    const { ring } = world;
    const begun = moveIn(ring);
    if (!begun) return undefined;
    const { slot, from, to } = begun;
    if (to.some((taker) => !reads(taker, from))) return undefined;
    const why = `slot ${slot}: its move from ${from.name} was cut off, and is gone on with`;
    const about = to.map(({ name }) => name);
    const takers = to.filter(isLiving);
    if (takers.length === 0) return { message: `${why} when ${about} answers`, about, requeueAfterMs: 1000 };
    // What the taker lacks may be among them: memory, or a password.
    const settings = configTaken.decide(world)?.steps ?? [];
    const steps = [
      ...settings.map((step) => ({ ...step, independent: true as const })),
      moveSlots(ring, from, takers, [[slot, slot]], why),
    ];
    return { message: why, about, steps, requeueAfterMs: 200 };
  },
};

/** What an older version cannot read it does not take: then it is updated first, as all are in their order. */
const reads = (taker: Node, { said }: LivingNode): boolean =>
  taker.said === undefined || compareMinors(taker.said.version, said.version) >= 0;

function moveIn({ nodes }: Ring): { slot: number; from: LivingNode; to: Node[] } | undefined {
  const primaries = nodes.filter(isLiving).filter(({ of }) => of === null);
  for (const node of primaries) {
    for (const { slot, to } of node.said.moving.toSorted((a, b) => a.slot - b.slot)) {
      const others = primaries.filter((each) => each !== node);
      const owner = others.find(({ slots }) => hasSlot(slots, slot));
      // The target tells of it also where the source has failed over and knows nothing of it.
      if (to === undefined && owner) return { slot, from: owner, to: [node] };
      if (to === undefined) continue;
      if (owner) return { slot, from: node, to: [owner] };
      const target = nodes.find(({ id }) => id === to);
      const heir = target?.of ? nodes.find(({ id }) => id === target.of) : target;
      // Nobody tells who has taken over from one that never comes back.
      return { slot, from: node, to: heir && (heir.said || hasReturned(heir)) ? [heir] : others };
    }
  }
  return undefined;
}

/** Slots move in short steps, from the shards that have too many to those that have too few. */
export const moving: RedisSituation = {
  reason: 'SlotsMoving',
  decide(world) {
    const { ring, spec } = world;
    const move = nextMove(world);
    if (!move) return undefined;
    const { from, to, slots } = move;
    if (!reads(to, from)) return undefined;
    // Whoever is sent there for a key would be refused.
    if (!to.said.isWhole) {
      const message = `waiting until ${to.name} finds all slots served, to take some of them`;
      return { message, about: [to.name], requeueAfterMs: 500 };
    }
    const why = `${countOf(slots)} slots go from ${from.name} to ${to.name}: ${ring.shards.length} shards, ${spec.shards} wanted`;
    return {
      message: why,
      about: [from.name],
      steps: [moveSlots(ring, from, [to], slots, why)],
      requeueAfterMs: 0,
    };
  },
};

function nextMove(world: World): { from: LivingNode; to: LivingNode; slots: [number, number][] } | undefined {
  const { ring, spec } = world;
  const fresh = ring.idle.filter((node) => isNewShard(world, node));
  const present = ring.shards.map(({ primary }) => primary);
  // With too many shards, the youngest go.
  const leaving = present
    .toSorted((a, b) => (b.number ?? 0) - (a.number ?? 0))
    .slice(0, Math.max(0, present.length - spec.shards));
  const staying = [...present.filter((node) => !leaving.includes(node)), ...fresh].filter(isLiving);
  const bySlots = (a: Node, b: Node) =>
    countOf(a.slots) - countOf(b.slots) || (a.number ?? 0) - (b.number ?? 0);
  const [poorest] = staying.toSorted(bySlots);
  const from = leaving.find(isLiving) ?? staying.toSorted(bySlots).at(-1);
  if (!from || !poorest || from === poorest) return undefined;
  const fair = Math.floor(slotCount / Math.max(spec.shards, 1));
  const surplus = leaving.includes(from) ? countOf(from.slots) : countOf(from.slots) - fair;
  const count = Math.min(
    surplus,
    Math.max(fair - countOf(poorest.slots), leaving.includes(from) ? surplus : 0),
  );
  // A handful is as good as even.
  if (count <= (leaving.includes(from) ? 0 : fair / 50)) return undefined;
  return { from, to: poorest, slots: lastOf(from.slots, count) };
}

/** Nodes that are not wanted any more: idle ones, and replicas beyond the number. */
export const leaving: RedisSituation = {
  reason: 'NodeLeaving',
  decide(world) {
    const { ring, spec } = world;
    const beyond = ring.shards.flatMap(({ replicas }) =>
      replicas.length > spec.replicas ? [leastNeeded(replicas)] : [],
    );
    // A primary that was succeeded while it was away is idle, too, and is to copy its successor when it is back.
    const isNeeded =
      ring.shards.some(({ replicas }) => replicas.length < spec.replicas) || newShards(world).length > 0;
    // Whoever copies one that leaves would not forget it.
    const idle = isNeeded ? undefined : ring.idle.findLast((each) => !isNewShard(world, each));
    const node = idle ?? beyond[0];
    // One with an open slot has keys that no other has.
    if (!node || moveIn(ring)) return undefined;
    // One at a time.
    if (world.pods.some((pod) => pod !== node.pod && isEnding(pod))) return undefined;
    const why = `node ${node.name}: not wanted any more, ${ring.nodes.length} nodes and ${wantedNodes(spec)} wanted`;
    const { pod, claim } = node;
    return {
      message: why,
      steps: [
        forget(ring, node, why, spared(ring, node)),
        ...(pod && !pod.deleting
          ? [deletePod(pod, `pod ${node.name}: all others have forgotten it`, spared(ring, node))]
          : []),
        ...(claim && !claim.deleting
          ? [deleteClaim(claim, `claim ${node.name}: its node is gone for good`)]
          : []),
      ],
      requeueAfterMs: 500,
    };
  },
};

export const growing: RedisSituation = {
  reason: 'Growing',
  decide(world) {
    const { ring, spec, pods } = world;
    const there = Math.max(pods.length, ring.nodes.length);
    const missing = wantedNodes(spec) - there;
    if (missing <= 0) return undefined;
    const number = highestNumber(world) + 1;
    const why = `${there} nodes, ${wantedNodes(spec)} wanted`;
    return {
      message: `${why}: another one is started`,
      steps: [...recordNumber(world, number), ...createMember(world, number, undefined, why)],
      requeueAfterMs: 500,
    };
  },
};
