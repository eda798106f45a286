import { isBeforeChange } from '../../../members/facts/facts.ts';
import { type World as AnyWorld, membersOf, type Notes } from '../../../members/index.ts';
import type { RedisSaid } from '../facts.ts';
import type { RedisSpec } from '../resource.ts';
import { isLiving, type LivingNode, type Node, type Ring, type World as RingWorld } from '../topology.ts';
import { type Copy, nobody } from './facts.ts';

/**
 * A primary and its replicas, put together from what all servers said and from the notes, which say who is to lead. It is seen as
 * a ring of one shard, so that what is true of any shard is written once. Pure.
 */

export type Leader = NonNullable<Notes['leader']>;

/** A server that answers. */
export type Server = LivingNode & { said: { copy: Copy } };

export interface World extends RingWorld {
  /** Who is to lead, by the notes; `undefined` where they name nobody, or its data is gone for good. */
  primary: Node | undefined;
  /** All others. */
  replicas: Node[];
}

export const isServer = (node: Node | undefined): node is Server =>
  node !== undefined && isLiving(node) && node.said.copy !== undefined;

/** It takes writes, by its own word. */
export const isLeading = (node: Node | undefined): node is Server => isServer(node) && node.said.of === null;

/** It looks for its primary there. */
export const follows = ({ said }: Node, { pod }: Node): boolean =>
  said?.follows != null && said.follows === pod?.ip;

export const followsNobody = ({ said }: Node): boolean => said?.follows === nobody[0];

/** Who hears the primary that does not answer us. */
export const heardBy = (primary: Node | undefined, replicas: Node[]): Node | undefined =>
  primary && !primary.said
    ? replicas.find((node) => node.said?.isLinked && follows(node, primary))
    : undefined;

type Seen = Pick<AnyWorld<RedisSpec, RedisSaid>, 'facts' | 'cluster' | 'pods' | 'claims'>;

export function groupOf(world: Seen): { ring: Ring; primary: Node | undefined; replicas: Node[] } {
  const noted = world.facts.resource?.notes;
  const leader = noted?.state === 'recorded' ? noted.notes.leader : undefined;
  const found = membersOf(world).map(
    (member): Node => ({
      id: member.said?.id ?? member.name,
      ...member,
      of: null,
      slots: [],
      isFailed: false,
    }),
  );
  const primary = found.find(({ claim }) => claim !== undefined && claim.uid === leader?.claim);
  const replicas = found.filter((node) => node !== primary);
  // Whatever it says itself: until it copies the one that is to lead, it is of no use.
  for (const node of replicas) node.of = primary?.id ?? '';
  const ring: Ring = {
    nodes: found,
    anchor: found.find(isServer),
    apart: [],
    idle: [],
    free: [],
    isAgreed: true,
    hidden: 0,
    shards: primary ? [{ primary, replicas }] : [],
    // One that does not answer us may well serve.
    isWhole: isLeading(primary) || heardBy(primary, replicas) !== undefined,
  };
  return { ring, primary, replicas };
}

/** Those that copy the primary and will go on doing so. */
export const copying = ({ primary, replicas }: World): Server[] =>
  replicas
    .filter(isServer)
    .filter(
      (node) =>
        primary &&
        node.said.isLinked &&
        follows(node, primary) &&
        !node.pod.deleting &&
        !isBeforeChange(node.pod),
    );
