import {
  reaches as isConnected,
  Network,
  serverVersion,
  type WritingSimulator,
} from '../../../sdk/internal/engine.ts';
import type { Connect, RedisNode } from '../client/client.ts';
import { redisError } from '../errors.ts';
import { type LostNode, type NodeFact, type Range, type RedisMemberStatus, shortId } from '../facts.ts';
import { isSecure } from '../tls.ts';
import { isWithoutAof } from './cache.ts';
import { keysOf, type Node, newNode, type State, simulatedClient } from './keys.ts';
import { refusing } from './refusals.ts';
import { refuse, slotCommands } from './slot-commands.ts';
import { slotTable } from './slots.ts';
import { aclCommands, seedUsers } from './users.ts';

/**
 * Simulates a Redis Cluster: gossip, slot ownership, replication and keys. The keys are a few counters, one per slot,
 * that a client increments continuously. Connected replicas receive writes immediately.
 */

/** Failover delay: 8 s. */
const electionTicks = 16;
const forgetTicks = 120;
/** How long a disconnected replica stays eligible for failover: 60 s. */
const electableTicks = 120;

export interface RedisSimulator extends WritingSimulator<RedisMemberStatus> {
  connect: Connect;
  /** Reports lost writes, and slots assigned to a node that never claimed them or lacks their functions. */
  violations(): string[];
  /** The IDs of the primaries that own slots. */
  owners(): string[];
  isWhole(): boolean;
}

/** `backupShards`: the number of shards in the backup to restore from, if any. */
export function redisSimulator(backupShards = 0): RedisSimulator {
  const nodes = new Network<Node>();
  const slots = slotTable();
  const missedTicks = new Map<string, number>();
  /** Maps a former primary to its replacement. */
  const successors = new Map<string, string>();
  /** The stale status of nodes that have not yet learned of a change. */
  const outdated = new Map<string, Partial<NodeFact>>();
  const violations: string[] = [];
  /** The last known state of each node, including those that are gone. */
  const known = new Map<string, State>();
  let given = 0;
  let ticks = 0;
  let takeovers = 0;

  /** Skips the IDs of observed nodes. */
  function nextId(): string {
    const id = `id${String(++given).padStart(8, '0')}`;
    return known.has(id) ? nextId() : id;
  }

  const { up } = nodes;
  const byId = (id: string | null | undefined, side = up()) => side.find(({ state }) => state.id === id);
  const reaches = (one: Node, other: Node) =>
    isConnected(one.process, other.process) &&
    one.state.peers[other.state.id]?.ip === other.process.ip &&
    one.isSecure === other.isSecure;
  const majorOf = ({ process }: Node) => Number.parseInt(serverVersion(process), 10) || 0;
  /** For loops over all nodes. */
  const upById = () => new Map(up().map((node) => [node.state.id, node]));
  const ownersOn = (side: Node[]) => side.filter(({ state }) => slots.byOwner().has(state.id)).length;
  const isWhole = (side = nodes.bestSide(ownersOn)) =>
    slots.isFull() && ownersOn(side) === slots.owners().length;

  const client = simulatedClient({
    slots,
    byId,
    nodes: nodes.all,
    isRestored: backupShards > 0,
  });

  function introduce(one: Node, other: Node): void {
    const { state, process } = other;
    if ((one.state.forgotten[state.id] ?? 0) > ticks) return;
    // Only direct contact updates the primary's address. Gossip does not.
    if (one.state.of === state.id && one.state.peers[state.id]?.ip !== process.ip)
      one.state.follows = process.ip;
    one.state.peers[state.id] = { ip: process.ip, name: state.name };
  }

  /**
   * On joining, a node keeps the slots of its restored keys. If a peer knows another owner, the node drops those keys.
   */
  function settleClaims(node: Node): void {
    const { state } = node;
    const isKnown = (id: string) => nodes.all().some((each) => each !== node && id in each.state.peers);
    for (const slot of state.claimed.splice(0)) {
      const owner = slots.ownerOf(slot);
      if (owner !== undefined && (byId(owner) || isKnown(owner))) delete state.keys[slot];
      else slots.give(slot, slot, state.id);
    }
  }

  function gossip(): void {
    const living = upById();
    const ids = [...new Set([...living.keys(), ...up().flatMap(({ state }) => Object.keys(state.peers))])];
    for (const one of living.values()) {
      const { peers, forgotten } = one.state;
      const lacks = (id: string, third = living.get(id)) => (third ? !reaches(one, third) : !peers[id]);
      let wanted = ids.filter((id) => id !== one.state.id && (forgotten[id] ?? 0) <= ticks);
      for (const other of living.values()) {
        if (one === other || !(reaches(one, other) || reaches(other, one))) continue;
        introduce(one, other);
        introduce(other, one);
        wanted = wanted.filter((id) => lacks(id));
        for (const id of wanted) {
          const [peer, third] = [other.state.peers[id], living.get(id)];
          // For an unreachable node, it adopts the address from a peer that reaches it.
          if (peer && (!peers[id] || (third && reaches(other, third)))) peers[id] = { ...peer };
        }
      }
    }
  }

  function elect(): void {
    const primaries = slots.owners();
    const side = nodes.bestSide(ownersOn);
    for (const node of side) node.staleSlots = undefined;
    for (const id of primaries) missedTicks.set(id, byId(id, side) ? 0 : (missedTicks.get(id) ?? 0) + 1);
    if (ownersOn(side) * 2 <= primaries.length) return;
    for (const id of primaries.filter((each) => (missedTicks.get(each) ?? 0) >= electionTicks)) {
      const [candidate] = side
        .filter((node) => node.state.of === id && isElectable(node))
        .sort((a, b) => sumOf(b) - sumOf(a));
      if (candidate) promote(candidate, id);
    }
  }

  const isElectable = ({ linkedTick }: Node) =>
    linkedTick !== undefined && ticks - linkedTick < electableTicks;

  const sumOf = ({ state }: Node) => Object.values(state.keys).reduce((sum, count) => sum + count, 0);

  function promote(candidate: Node, before: string): void {
    for (const node of up())
      if (!isConnected(node.process, candidate.process)) node.staleSlots ??= slots.byOwner();
    for (const [first, last] of slots.of(before)) slots.give(first, last, candidate.state.id);
    candidate.state.of = null;
    successors.set(before, candidate.state.id);
    successors.delete(candidate.state.id);
    for (const { state } of nodes.all()) {
      if (state === candidate.state || state.of !== before) continue;
      // A replica has no migrating slots, and the new primary never knew of them.
      Object.assign(state, { of: candidate.state.id, follows: candidate.process.ip, moving: {} });
    }
  }

  /** Mirrors pod/cache.sh. */
  function restartEmpty(state: State): void {
    state.keys = {};
    const [candidate] = up().filter((node) => node.state.of === state.id && node.linkedTick !== undefined);
    if (candidate && state.of === null) promote(candidate, state.id);
  }

  /** A former primary returns without slots, and then replicates from its replacement. */
  function follow(): void {
    for (const { state, process } of up()) {
      const candidate = byId(successors.get(state.id), nodes.from({ process }));
      if (!candidate || candidate.state.of !== null) continue;
      Object.assign(state, { of: candidate.state.id, follows: candidate.process.ip, moving: {} });
      successors.delete(state.id);
    }
  }

  /** An older version can replicate from a newer one until it needs a full sync. */
  const mayCopy = (replica: Node, primary: Node) => majorOf(replica) >= majorOf(primary);

  function replicate(): void {
    if (isWhole()) client.write();
    for (const node of up()) {
      const primary = byId(node.state.of);
      if (node.state.of === null) continue;
      node.isLinked =
        primary !== undefined &&
        node.state.follows === primary.process.ip &&
        reaches(node, primary) &&
        (node.isLinked || mayCopy(node, primary));
      if (!node.isLinked || !primary) continue;
      node.state.keys = { ...primary.state.keys };
      node.state.library = primary.state.library;
      node.linkedTick = ticks;
    }
  }

  function factOf(node: Node): NodeFact {
    const { state, process } = node;
    const living = upById();
    const slotsOf = (id: string) => structuredClone((node.staleSlots ?? slots.byOwner()).get(id) ?? []);
    const peers = Object.entries(state.peers).sort(([a], [b]) => (a < b ? -1 : 1));
    const isReached = ([id]: [string, unknown]) => {
      const other = living.get(id);
      return other !== undefined && reaches(node, other);
    };
    return {
      id: state.id,
      version: serverVersion(process),
      isWhole: isWhole(nodes.from(node)),
      ...(node.isSecure && { isSecure: true as const }),
      of: state.of,
      isLinked: node.isLinked,
      isElectable: isElectable(node),
      follows: state.follows,
      slots: [
        ...(state.of === null ? slotsOf(state.id) : []),
        ...state.claimed.map((slot): Range => [slot, slot]),
      ],
      moving: Object.entries(state.moving).map(([slot, end]) => ({ slot: Number(slot), ...end })),
      reaches: peers.filter(isReached).map(([id]) => shortId(id)),
      lost: peers
        .filter((peer) => !isReached(peer))
        .map(([id, { ip, name }]): LostNode => {
          const of = known.get(id)?.of ?? null;
          const isFailed = (missedTicks.get(id) ?? electionTicks) >= electionTicks;
          return { id, name, ip, isFailed, of, slots: of === null ? slotsOf(id) : [] };
        }),
      ...outdated.get(state.id),
    };
  }

  const connect: Connect = (ip): RedisNode => {
    const found = async (): Promise<Node> => {
      const node = nodes.at(ip);
      if (!node) throw redisError('REDIS_UNREACHABLE', ip);
      return node;
    };
    return {
      ...refusing(
        ...(['REPLICAOF not allowed in cluster mode', 'lead', 'copy', 'needCopies'] as const),
        'handOver',
      ),
      ...aclCommands(found, factOf),
      async meet(address) {
        const node = await found();
        const other = nodes.from(node).find(({ process }) => process.ip === address);
        if (!other || other.isSecure !== node.isSecure) return;
        delete node.state.forgotten[other.state.id];
        delete other.state.forgotten[node.state.id];
        introduce(node, other);
        introduce(other, node);
        for (const each of [node, other]) settleClaims(each);
      },
      async forget(id) {
        const { state } = await found();
        if (state.of === id) throw refuse("Can't forget my master!");
        for (const [slot, { from, to }] of Object.entries(state.moving))
          if (from === id || to === id) delete state.moving[Number(slot)];
        delete state.peers[id];
        state.forgotten[id] = ticks + forgetTicks;
      },
      async replicate(id) {
        const node = await found();
        const { state } = node;
        // A primary that lost its slots becomes a replica of its replacement as soon as it learns of that.
        follow();
        const isEmpty = slots.of(state.id).length === 0 && Object.keys(state.keys).length === 0;
        if (state.of === null && !isEmpty) throw refuse('to set a master the node must be empty');
        Object.assign(node, { isLinked: false, linkedTick: undefined });
        Object.assign(state, { of: id, follows: state.peers[id]?.ip, keys: {}, moving: {} });
      },
      // Connected replicas get each write at once, so all offsets are equal.
      position: async () => ({ history: (await found()).state.of ?? (await found()).state.id, offset: 0 }),
      async peers() {
        await found();
        return up().map(({ state: { id, of }, process: { ip } }) => ({ id, ip, of, isVoter: of === null }));
      },
      async takeOver(isForced) {
        const node = await found();
        if (isForced) return promote(node, node.state.of ?? '');
        const before = byId(node.state.of, nodes.from(node));
        if (!before) throw refuse('its master is down');
        // At the next poll, only one of the two knows of the failover.
        const unaware = ++takeovers % 2 ? before : node;
        const { of, slots: own, isLinked, follows } = factOf(unaware);
        outdated.set(unaware.state.id, { of, slots: own, isLinked, follows });
        promote(node, before.state.id);
        // The old primary is nearly current and needs no full sync.
        Object.assign(before, { isLinked: true, linkedTick: ticks });
      },
      ...slotCommands({ slots, found, known, up: () => nodes.from(nodes.at(ip)), violations }),
      configure: async () => void (await found()),
      authorize: async () => void (await found()),
      secure: async (isSecured) => void Object.assign(await found(), { isSecure: isSecured }),
      close: () => undefined,
    };
  };

  return {
    connect,
    owners: slots.owners,
    isWhole,
    violations: () => [...violations, ...(isWhole() ? client.lostKeys() : [])],
    start(process) {
      const { disk, name } = process;
      if (disk['node'] && !disk['isObserved'] && isWithoutAof(process)) restartEmpty(disk['node'] as State);
      disk['node'] ??= newNode(nextId(), name, keysOf(backupShards, process.share));
      const state = disk['node'] as State;
      state.follows = state.peers[state.of ?? '']?.ip ?? null;
      known.set(state.id, state);
      const node: Node = {
        process,
        state,
        isSecure: isSecure(process.tls),
        isLinked: false,
        linkedTick: undefined,
      };
      nodes.add(node);
      if (disk['isObserved'] === undefined) return undefined;
      // It is already running, and reachable by all its peers.
      delete disk['isObserved'];
      seedUsers(node, disk['users']);
      Object.assign(node, { isLinked: true, linkedTick: ticks });
      for (const other of nodes.all()) {
        if (other === node || !(other.state.id in state.peers)) continue;
        introduce(node, other);
        introduce(other, node);
      }
      return undefined;
    },
    diskOf(name, answers) {
      const report = answers[name];
      if (!report?.ok) return undefined;
      const { id, of, slots: own, lost, moving, users } = report.value;
      for (const [first, last] of own) slots.give(first, last, id);
      const others = Object.entries(answers).flatMap(([other, answer]) =>
        answer.ok ? [[answer.value.id, other]] : [],
      );
      const missed = lost.map((node) => [node.id, node.name]);
      const peers = Object.fromEntries(
        [...others, ...missed].map(([peer = '', other]) => [peer, { ip: '', name: other ?? '' }]),
      );
      const node: State = { ...newNode(id, name), of, peers };
      for (const { slot, ...end } of moving) node.moving[slot] = end;
      known.set(id, node);
      return { node, isObserved: true, users };
    },
    isReady: (process) => isWhole(nodes.from({ process })),
    commits: (counts) => isWhole(nodes.bestSide(ownersOn).filter(({ process }) => counts(process))),
    tick(running) {
      ticks += 1;
      outdated.clear();
      nodes.keep(running);
      gossip();
      elect();
      follow();
      replicate();
    },
  };
}
