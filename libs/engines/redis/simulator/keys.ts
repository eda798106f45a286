import { type Share, shareOf } from '../../../members/backup/job.ts';
import type { Process } from '../../../members/simulator/node.ts';
import { slotCount } from '../facts.ts';
import type { slotTable } from './slots.ts';

/** What nodes of the likeness have, and a client that writes all the time. */

/** What a node keeps on its volume. */
export interface State {
  id: string;
  name: string;
  of: string | null;
  /** Where it looks for its primary. */
  follows: string | null;
  /** Where it last reached the others. */
  peers: Record<string, { ip: string; name: string }>;
  /** Whom it does not let in again, and until when. */
  forgotten: Record<string, number>;
  keys: Record<number, number>;
  /** Slots that it took because it began with their keys, while it knows no other node. */
  claimed: number[];
  /** The slots that are open at this end. */
  moving: Record<number, { from?: string; to?: string }>;
}

export interface Node {
  process: Process;
  state: State;
  /** It comes to the others with TLS, and hears only those that do. */
  isSecure: boolean;
  /** It follows its primary. */
  isLinked: boolean;
  /** When it last did, since it started. */
  linkedTick: number | undefined;
}

/** What one keeps that has just begun. */
export const newNode = (id: string, name: string, keys: State['keys'] = {}): State => ({
  id,
  name,
  keys,
  of: null,
  follows: null,
  peers: {},
  forgotten: {},
  moving: {},
  claimed: Object.keys(keys).map(Number),
});

/** How often each counter was raised in a backup. */
const keptCount = 1000;

/** The keys that a member has of a backup of so many shards. */
export function keysOf(shards: number, share: Share | undefined): Record<number, number> {
  if (!share) return {};
  const own = shareOf(
    Array.from({ length: shards }, (_, shard) => shard),
    share,
  );
  const isOwn = (slot: number) => own.includes(Math.floor((slot * shards) / slotCount));
  return Object.fromEntries(probes.filter(isOwn).map((slot) => [slot, keptCount]));
}

/** The slots whose keys are looked at. */
const probes = Array.from({ length: 16 }, (_, index) => index * (slotCount / 16) + 7);

interface Seen {
  slots: ReturnType<typeof slotTable>;
  /** A node that runs. */
  byId(id: string | null | undefined): Node | undefined;
  nodes(): Node[];
  /** It began with a backup: what that had is there as soon as anybody is served. */
  isRestored: boolean;
}

/** Raises a counter in each of some slots, and knows how often it did. */
export function simulatedClient({ slots, byId, nodes, isRestored }: Seen) {
  const least = isRestored ? keptCount : 0;
  const written: Record<number, number> = {};

  /** Who answers for a key: its owner, or, where that has moved it on, the other end of its move. */
  function serving(slot: number): Node | undefined {
    const owner = byId(slots.ownerOf(slot));
    const to = owner?.state.moving[slot]?.to;
    if (!owner || to === undefined || owner.state.keys[slot] !== undefined) return owner;
    const target = byId(to);
    return target?.state.moving[slot]?.from === owner.state.id ? target : undefined;
  }

  const newest = (slot: number) => Math.max(0, ...nodes().map(({ state }) => state.keys[slot] ?? 0));

  return {
    write() {
      for (const slot of probes) {
        const node = serving(slot);
        if (!node) continue;
        const count = (node.state.keys[slot] ?? 0) + 1;
        // Where its key is at another end that nobody points to, the client waits.
        if (count < Math.min(written[slot] ?? 0, newest(slot))) continue;
        written[slot] = count;
        node.state.keys[slot] = count;
      }
    },
    /** Where who answers has less than was written and anybody still has. An open slot is whole when its move is done. */
    lostKeys: () =>
      probes.flatMap((slot) => {
        const has = serving(slot)?.state.keys[slot] ?? 0;
        const best = newest(slot);
        const isOpen = nodes().some(({ state }) => state.moving[slot] !== undefined);
        return !isOpen && has < Math.max(least, Math.min(written[slot] ?? 0, best))
          ? [`slot ${slot} has ${has} of ${best}`]
          : [];
      }),
  };
}
