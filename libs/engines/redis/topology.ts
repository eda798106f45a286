import type { ClaimFact } from '../../members/facts/facts.ts';
import {
  type World as AnyWorld,
  claimOf,
  isKept,
  memberNumber,
  type PodFact,
  podOf,
  type Situation,
} from '../../members/index.ts';
import { countOf, hasSlot, type NodeFact, type Range, type RedisSaid, shortId, slotCount } from './facts.ts';
import type { RedisSpec } from './resource.ts';

/** What all nodes said, put together: who is there, whose keys each has, and who copies whom. Pure. */

export interface Node {
  id: string;
  name: string;
  /** `undefined` for a node that somebody added under a name that is none of ours. */
  number: number | undefined;
  pod: PodFact | undefined;
  claim: ClaimFact | undefined;
  /** What it says of itself; `undefined` where it does not answer. */
  said: NodeFact | undefined;
  /** Of a replica: the id of its primary. */
  of: string | null;
  slots: Range[];
  /** A majority of the primaries finds it failed. */
  isFailed: boolean;
}

/** A node that answers. */
export type LivingNode = Node & { said: NodeFact; pod: PodFact };

export interface Shard {
  primary: Node;
  /** Sorted by number. */
  replicas: Node[];
}

export interface Ring {
  /** All of whom anybody tells, sorted by number. */
  nodes: Node[];
  /** Who knows most of the ring; the others are asked to join it. `undefined` where nobody answers. */
  anchor: LivingNode | undefined;
  /** Answer and stay, but the anchor does not reach them where they are. */
  apart: LivingNode[];
  /** Primaries with slots and their replicas, in the order of their slots. */
  shards: Shard[];
  /** Have no slots and copy nobody who has: primaries first, and then who follows one without slots. */
  idle: Node[];
  /** The slots that nobody has. */
  free: Range[];
  /** Each slot is claimed by one node and no other. For moments after a failover it is not. */
  isAgreed: boolean;
  /** Every node that answers and has keys finds all slots served. */
  isWhole: boolean;
  /** How many nodes others reach and we do not: until they answer, nobody knows what they have. */
  hidden: number;
}

export interface World extends AnyWorld<RedisSpec, RedisSaid> {
  ring: Ring;
  /** By the spec of now, also where these would make another kind of it: `spec.shards` never does. */
  askedShards: number;
}

export const isLiving = (node: Node): node is LivingNode => node.said !== undefined && node.pod !== undefined;

/** It is there, or its data is and will have a pod. */
export const hasReturned = ({ pod, claim }: Node): boolean => pod !== undefined || isKept(claim);

const byNumber = (a: Node, b: Node): number => (a.number ?? 0) - (b.number ?? 0) || (a.id < b.id ? -1 : 1);

/** What of a world it takes. */
type Seen = Pick<AnyWorld<RedisSpec, RedisSaid>, 'facts' | 'cluster' | 'pods' | 'claims'>;

export function ringOf(world: Seen): Ring {
  const nodes = nodesOf(world);
  const living = nodes.filter(isLiving);
  const anchor = living.toSorted((a, b) => countOf(b.slots) - countOf(a.slots) || byNumber(a, b))[0];
  const reached = new Set(anchor?.said.reaches);
  const isAt = (node: LivingNode) =>
    anchor?.said.lost.some(({ id, ip }) => id === node.id && ip === node.pod.ip) === true;
  const primaries = nodes.filter(({ of }) => of === null);
  const isHolder = ({ slots }: Node) => countOf(slots) > 0;
  // One that is just joining has yet to hear of them.
  const serving = living.filter((node) => isHolder(node) || nodes.some(({ id }) => id === node.of));
  const known = new Set(nodes.map(({ id }) => shortId(id)));
  const claimed = nodes.flatMap(({ slots }) => slots);
  const free = freeBeside(claimed);
  return {
    nodes,
    anchor,
    // One that it misses where it is comes back by itself.
    apart: living.filter(
      (node) => node !== anchor && !node.pod.deleting && !reached.has(shortId(node.id)) && !isAt(node),
    ),
    shards: primaries
      .filter(isHolder)
      .sort((a, b) => (a.slots[0]?.[0] ?? 0) - (b.slots[0]?.[0] ?? 0))
      .map((primary) => ({ primary, replicas: nodes.filter(({ of }) => of === primary.id) })),
    idle: [
      ...primaries.filter((node) => !isHolder(node)),
      ...nodes.filter(({ of }) => of !== null && !primaries.some((node) => node.id === of && isHolder(node))),
    ],
    free,
    isAgreed: free.length === 0 && countOf(claimed) === slotCount,
    isWhole: serving.length > 0 && serving.every(({ said }) => said.isWhole),
    hidden: [...reached].filter((id) => !known.has(id)).length,
  };
}

/** All slots but these. */
function freeBeside(claimed: Range[]): Range[] {
  const free: Range[] = [];
  let next = 0;
  for (const [first, last] of claimed.toSorted(([a], [b]) => a - b)) {
    if (first > next) free.push([next, first - 1]);
    next = Math.max(next, last + 1);
  }
  return next < slotCount ? [...free, [next, slotCount - 1]] : free;
}

/** Those that answer, and those whom they miss. */
function nodesOf(world: Seen): Node[] {
  const { facts, cluster, pods } = world;
  const answers = pods.flatMap(({ name }) => {
    const said = facts.members[name];
    return said?.ok ? [{ name, said: said.value }] : [];
  });
  const placed = (name: string) => {
    const number = memberNumber(cluster.name, name);
    const isOurs = number !== undefined;
    return {
      number,
      pod: isOurs ? podOf(world, number) : undefined,
      claim: isOurs ? claimOf(world, number) : undefined,
    };
  };
  const nodes = answers.map(({ name, said }): Node => {
    const { id, of, slots } = said;
    return { id, name, said, of, slots, isFailed: false, ...placed(name) };
  });
  const missed = answers
    .flatMap(({ said }) => said.lost)
    .filter(({ id }) => !nodes.some((node) => node.id === id))
    // Who has only heard of one that is gone knows neither its name nor its slots.
    .sort((a, b) => Number(a.name === shortId(a.id)) - Number(b.name === shortId(b.id)));
  /** Whose member has begun anew, without its data and with another id, never comes back. */
  const isSucceeded = (name: string) => answers.some((answer) => answer.name === name);
  for (const { id, name, of, slots, isFailed } of missed) {
    const before = nodes.find((node) => node.id === id);
    const place = isSucceeded(name) ? { number: undefined, pod: undefined, claim: undefined } : placed(name);
    if (!before) nodes.push({ id, name, of, slots, isFailed, said: undefined, ...place });
    // Who has heard of a successor counts: by then the one that failed has no slots any more.
    else if (isFailed && name === before.name && countOf(slots) < countOf(before.slots))
      Object.assign(before, { slots, isFailed });
    else before.isFailed ||= isFailed;
  }
  return nodes.sort(byNumber);
}

/** Shards whose primary does not answer, and nobody who does has taken its slots yet. */
export const shardsWithoutPrimary = ({ shards }: Ring): Shard[] => {
  const served = shards.filter(({ primary }) => primary.said).flatMap(({ primary }) => primary.slots);
  return shards.filter(
    ({ primary }) => !primary.said && !primary.slots.every(([first]) => hasSlot(served, first)),
  );
};

/** Which replica of a shard goes first: one that does not follow its primary, and then the youngest. */
export const leastNeeded = (replicas: Node[]): Node | undefined =>
  replicas.toSorted((a, b) => Number(hasAll(a)) - Number(hasAll(b)) || byNumber(b, a))[0];

const hasAll = ({ said }: Node): boolean => said?.isLinked === true;

export type RedisSituation = Situation<World>;

/** How many nodes a cluster of this spec has. */
export const wantedNodes = ({ shards, replicas }: RedisSpec): number => shards * (1 + replicas);

export const namesOf = (nodes: { name: string }[]): string => nodes.map(({ name }) => name).join(', ');
