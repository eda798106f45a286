import { setTimeout as sleep } from 'node:timers/promises';
import {
  type AccessChange,
  type ActContext,
  type ActionTable,
  changeAccess,
  expiring,
  messageOf,
  type Passwords,
  type StepOutcome,
  sharedSteps,
  takeConfig,
  versionKeyOf,
} from '../../../sdk/internal/engine.ts';
import { ownUser } from '../account.ts';
import type { Connect, RedisNode } from '../client/client.ts';
import type { Receiver } from '../client/move-keys.ts';
import { settingsOf, startOnly } from '../config.ts';
import { isRedisError, redisError } from '../errors.ts';
import { countOf, hasSlot, type NodeFact, type Range, shortId, slotsAtOnce } from '../facts.ts';
import { primarySteps } from '../primary/steps/index.ts';
import { redisRules } from '../rules.ts';
import { rightsIn } from '../users.ts';
import { receiverOf, replicatedWithinMs } from './receiver.ts';
import { tlsSteps } from './tls.ts';

/** Steps that act on Redis nodes. Each rechecks its preconditions before acting. */

export interface Meet {
  /** The node that runs CLUSTER MEET. */
  at: End;
  others: End[];
}

export interface AssignSlots {
  /** The slots must be unassigned. */
  primaries: { name: string; ip: string; id: string; slots: Range[] }[];
}

export interface Inherit {
  /** The primary that takes the slots. */
  ip: string;
  id: string;
  /** The permanently lost owner. */
  of: string;
}

export interface ClaimSlots {
  slots: Range[];
  /** Every node. One that is not asked may be the owner. */
  nodes: End[];
}

export interface Follow {
  ip: string;
  id: string;
  /** Its primary. */
  of: string;
}

export interface HandOver {
  /** The replica to promote. */
  ip: string;
  id: string;
}

export interface Forget {
  /** Its own address, if it still has a pod. */
  ip?: string;
  id: string;
  /** All nodes that may still know it. */
  ips: string[];
}

interface End {
  id: string;
  ip: string;
}

export interface MoveSlots {
  from: End;
  /** Candidate targets. The one that already has keys of the first slot is used, or else the first. */
  to: End[];
  slots: Range[];
  /** The other primaries, which are notified. */
  others: string[];
}

const timeoutMs = 3000;

/** Time limit for one migration step. It blocks all other work on the cluster, including recovery. */
const moveForMs = 3000;

/**
 * A replica holds one election in four node timeouts, also if it has won the last. A CLUSTER FAILOVER within that time only
 * pauses writes for 5 s.
 */
const switchoverEveryMs = 21_000;

export function redisSteps(
  connect: Connect,
  now: () => number,
  passwordsOf: (ip: string) => Passwords | undefined,
) {
  const switchovers = expiring<true>(switchoverEveryMs);

  async function at<Result>(
    ip: string,
    { signal }: ActContext,
    run: (node: RedisNode) => Promise<Result>,
  ): Promise<Result> {
    const node = connect(ip, { timeoutMs, signal });
    try {
      return await run(node);
    } finally {
      node.close();
    }
  }

  /**
   * A primary that has not heard of a replica's role denies its vote, and the replica asks again only after four node timeouts.
   * One that does not answer casts no vote anyway.
   */
  async function isKnownAsReplica(
    node: RedisNode,
    { id, of }: NodeFact,
    context: ActContext,
  ): Promise<boolean> {
    const voters = (await node.peers()).filter(({ isVoter }) => isVoter);
    const views = voters.map(({ ip }) => at(ip, context, (voter) => voter.peers()).catch(() => undefined));
    return (await Promise.all(views)).every(
      (peers) => !peers || peers.some((each) => each.id === id && each.of === of),
    );
  }

  async function holderOf([first]: Range[], ends: End[], context: ActContext): Promise<End> {
    const [one, ...rest] = ends;
    if (!one || !first) throw new Error('the migration has no target or no slots');
    if (rest.length === 0) return one;
    const counts = await Promise.all(
      ends.map(({ ip }) => at(ip, context, (node) => node.countKeys(first[0]))),
    );
    return ends[counts.findIndex((count) => count > 0)] ?? one;
  }

  /** For a primary that gets slots without a migration. No failure here may keep those slots down. */
  async function takeLibraries(node: RedisNode, context: ActContext): Promise<void> {
    const { slots, reaches } = await node.look();
    if (slots.length > 0) return;
    const donor = (await node.peers()).find(({ id, isVoter }) => isVoter && reaches.includes(shortId(id)));
    if (donor) await at(donor.ip, context, (from) => copyLibraries(from, node, true)).catch(() => undefined);
  }

  const shared = sharedSteps(redisRules);
  return {
    ...shared,
    ...primarySteps(at),

    takeConfig: takeConfig(async (ip, text, signal) => {
      const node = connect(ip, { timeoutMs, signal });
      const settings = [...settingsOf(text)].filter(([name]) => !startOnly.has(name));
      const passwords = passwordsOf(ip);
      try {
        await node.configure(new Map(settings));
        if (passwords) await node.authorize(passwords);
      } finally {
        node.close();
      }
    }),

    async changeAccess(args: { ip: string } & AccessChange, context): Promise<StepOutcome> {
      const passwords = passwordsOf(args.ip);
      return at(args.ip, context, ({ setUser, deleteUser, aclList }) => {
        const rightsOf = async (name: string) => rightsIn((await aclList?.()) ?? [], name);
        // Redis has no databases to create.
        const admin = {
          rightsOf,
          keepUser: setUser,
          endUser: deleteUser,
          keepDatabase: async () => undefined,
        };
        return changeAccess(admin, args, passwords ? versionKeyOf(passwords) : '', context);
      });
    },

    async restoreAccount({ ip }: { ip: string }, { signal }: ActContext): Promise<StepOutcome> {
      const passwords = passwordsOf(ip);
      if (!passwords) return { outcome: 'moved', detail: 'the password Secret is gone' };
      const node = connect(ip, { timeoutMs, signal, username: ownUser });
      await node.authorize(passwords).finally(() => node.close());
      return { outcome: 'done' };
    },

    ...tlsSteps(at),

    // A node of another cluster may have reused an address. Meeting it would merge the two clusters.
    async meet({ at: anchor, others }: Meet, context): Promise<StepOutcome> {
      const isThere = ({ ip, id }: End) =>
        at(ip, context, async (node) => (await node.look()).id === id).catch(() => false);
      const [isAnchor, ...found] = await Promise.all([anchor, ...others].map(isThere));
      const present = others.filter((_, index) => found[index]);
      if (!isAnchor || present.length === 0)
        return { outcome: 'moved', detail: 'the nodes are no longer at these addresses' };
      await at(anchor.ip, context, (node) => Promise.all(present.map(({ ip }) => node.meet(ip))));
      return { outcome: 'done' };
    },

    async assignSlots({ primaries }: AssignSlots, context): Promise<StepOutcome> {
      for (const { name, ip, id, slots } of primaries) {
        const outcome = await at(ip, context, async (node) => {
          const report = await node.look();
          if (report.id !== id || report.of !== null) return `the node ID or role of ${name} has changed`;
          const [[first] = []] = slots;
          // The assignment is atomic, so checking one slot is enough.
          if (first !== undefined && !hasSlot(report.slots, first)) await node.addSlots(slots);
          return undefined;
        });
        if (outcome !== undefined) return { outcome: 'moved', detail: outcome };
      }
      return { outcome: 'done' };
    },

    inherit: ({ ip, id, of }: Inherit, context): Promise<StepOutcome> =>
      at(ip, context, async (node) => {
        const report = await node.look();
        if (report.id !== id || report.of !== null || report.reaches.includes(shortId(of)))
          return {
            outcome: 'moved',
            detail: "the node is no longer a primary, or the slots' owner has returned",
          };
        const { slots = [] } = report.lost.find((lost) => lost.id === of) ?? {};
        if (slots.length === 0) return { outcome: 'nothing', detail: 'the slots are already reassigned' };
        await takeLibraries(node, context);
        await node.seizeSlots(slots);
        return { outcome: 'done' };
      }),

    /** Each slot goes to the primary that has its keys. */
    async claimSlots({ slots, nodes }: ClaimSlots, context): Promise<StepOutcome> {
      const ask = () => Promise.all(nodes.map(({ ip }) => at(ip, context, (node) => node.look())));
      // A new owner claims a slot before the old one lets go. One round can miss both, but two cannot.
      const reports = [...(await ask()), ...(await ask())];
      const free = [...slotsIn(slots)];
      const isSame = reports.every(({ id }, index) => id === nodes[index % nodes.length]?.id);
      if (!isSame || reports.some((report) => free.some((slot) => hasSlot(report.slots, slot))))
        return { outcome: 'moved', detail: 'a node has changed, or claims the slots' };
      const primaries = nodes.filter((_, index) => reports[index]?.of === null);
      for (const slot of free) {
        const counts = await Promise.all(
          primaries.map(({ ip }) => at(ip, context, (node) => node.countKeys(slot))),
        );
        const holders = primaries.filter((_, index) => counts[index] !== 0);
        if (holders.length > 1)
          throw redisError(
            'REDIS_REFUSED',
            `several primaries have keys of slot ${slot}: run redis-cli --cluster fix`,
          );
        const [owner = primaries[0]] = holders;
        if (owner)
          await at(owner.ip, context, async (node) => {
            await takeLibraries(node, context);
            await node.seizeSlots([[slot, slot]]);
          });
      }
      return { outcome: 'done' };
    },

    follow: ({ ip, id, of }: Follow, context): Promise<StepOutcome> =>
      at(ip, context, async (node) => {
        const report = await node.look();
        if (report.id !== id || countOf(report.slots) > 0)
          return { outcome: 'moved', detail: 'the node now owns slots' };
        if (report.of === of && report.isLinked)
          return { outcome: 'nothing', detail: 'already a replica of that primary' };
        if (!report.reaches.includes(shortId(of)))
          return { outcome: 'moved', detail: 'the node does not know that primary yet' };
        await node.replicate(of);
        return { outcome: 'done' };
      }),

    handOver: ({ ip, id }: HandOver, context): Promise<StepOutcome> =>
      at(ip, context, async (node) => {
        const report = await node.look();
        if (report.id !== id) return { outcome: 'moved', detail: 'the node ID has changed' };
        if (report.of === null) return { outcome: 'nothing', detail: 'already primary' };
        if (!report.isLinked) return { outcome: 'moved', detail: 'the replica has not synced yet' };
        if (!(await isKnownAsReplica(node, report, context)))
          return { outcome: 'nothing', detail: 'not every primary knows it as a replica yet' };
        if (switchovers.get(id, now()))
          return { outcome: 'nothing', detail: 'its last election is too recent' };
        await node.takeOver();
        // The simulator has no epochs, and so no elections.
        if (node.epochs) switchovers.set(id, true, now());
        return { outcome: 'done' };
      }),

    forceTakeover: ({ ip, id }: HandOver, context): Promise<StepOutcome> =>
      at(ip, context, async (node) => {
        const report = await node.look();
        if (report.id !== id || report.isLinked)
          return { outcome: 'moved', detail: 'the replica has changed' };
        if (report.of === null) return { outcome: 'nothing', detail: 'already primary' };
        await node.takeOver(true);
        return { outcome: 'done' };
      }),

    async forget({ id, ip, ips }: Forget, context): Promise<StepOutcome> {
      const own = ip && (await at(ip, context, (node) => node.look()).catch(() => undefined));
      if (own && own.id === id && countOf(own.slots) > 0)
        return { outcome: 'moved', detail: 'the node now owns slots' };
      // All nodes must forget it within a minute, or gossip adds it back.
      await Promise.all(ips.map((ip) => at(ip, context, (node) => node.forget(id))));
      return { outcome: 'done' };
    },

    async moveSlots({ from, to: candidates, slots, others }: MoveSlots, context): Promise<StepOutcome> {
      const { signal } = context;
      // A worker that stops still finishes its batch of keys, which would otherwise stay on both nodes.
      const { signal: never } = new AbortController();
      const open = (ip: string) => connect(ip, { timeoutMs: 10_000, signal: never });
      const replicas: RedisNode[] = [];
      const to = await holderOf(slots, candidates, context);
      const [source, target, ...bystanders] = [from.ip, to.ip, ...others].map(open);
      if (!source || !target) throw new Error('the migration has no source or no target');
      try {
        const [has, takes] = await Promise.all([source.look(), target.look()]);
        if (has.id !== from.id || takes.id !== to.id || takes.of !== null)
          return { outcome: 'moved', detail: 'the source or target node has changed' };
        // Announcing an owner that does not claim the slot would leave the nodes in permanent disagreement.
        const isTheirs = (slot: number) => hasSlot(has.slots, slot) || hasSlot(takes.slots, slot);
        const left = [...slotsIn(slots)];
        if (!left.every(isTheirs)) return { outcome: 'moved', detail: 'another node now owns the slots' };
        const rest = bystanders.filter((_, index) => others[index] !== to.ip);
        if (!(await areEpochsSettled([source, target, ...rest]))) {
          await sleep(200, undefined, { signal });
          return { outcome: 'moved', detail: 'the primaries are still resolving their config epochs' };
        }
        await copyLibraries(source, target, takes.slots.length === 0).catch((error: unknown) => {
          // An interrupted migration is finished in any case.
          if (has.moving.length + takes.moving.length === 0) throw error;
        });
        for (const { ip, of, hasFailed } of await target.peers())
          if (of === to.id && !hasFailed)
            replicas.push(connect(ip, { timeoutMs: replicatedWithinMs, signal: never }));
        const receiver = replicas.length > 0 ? receiverOf(target, replicas) : undefined;
        // A replica that is known to be behind must not cost the source a pause.
        await receiver?.awaitReplicas();
        const untilMs = now() + moveForMs;
        let moved = 0;
        while (left.length > 0 && (moved === 0 || now() < untilMs)) {
          const some = left.splice(0, slotsAtOnce);
          await migrate({ source, target, bystanders, receiver, signal }, some, from.id, to, has.slots);
          moved += some.length;
        }
        return { outcome: 'done', detail: `${moved} slots` };
      } catch (error) {
        // An address change or a failover. Both nodes still show the migration, so it is resumed later.
        if (isRedisError(error, 'REDIS_REFUSED') && !isNotTaken(error))
          return { outcome: 'moved', detail: (error as Error).message };
        throw error;
      } finally {
        for (const node of [source, target, ...bystanders, ...replicas]) node.close();
      }
    },
  } satisfies ActionTable;
}

/**
 * New nodes start with equal config epochs, and the loser of each collision raises its own. If that is the source of a
 * migration, its gossip takes slots back that the target has just received, and then no node claims them.
 */
async function areEpochsSettled(primaries: RedisNode[]): Promise<boolean> {
  const answers = await Promise.all(primaries.map((node) => node.epochs?.().catch(() => undefined)));
  const known = answers.flatMap((answer) => answer ?? []);
  const areDistinct = new Set(known.map(({ own }) => own)).size === known.length;
  return areDistinct && new Set(known.map(({ current }) => current)).size <= 1;
}

/** Redis replicates functions only within a shard. A shard that serves keeps its own version of a library. */
async function copyLibraries(source: RedisNode, target: RedisNode, isNew: boolean): Promise<void> {
  const present = await target.libraries();
  for (const [name, code] of await source.libraries())
    if (isNew ? !present.get(name)?.equals(code) : !present.has(name)) await target.loadLibrary(code);
}

/** The target is out of memory, has a different password or refuses a library. The user needs to see this error. */
const isNotTaken = (error: unknown): boolean =>
  /target instance replied with error|FUNCTION (LIST|LOAD) on/i.test(messageOf(error));

interface Migration {
  source: RedisNode;
  target: RedisNode;
  bystanders: RedisNode[];
  /** Absent if the target has no replica. */
  receiver: Receiver | undefined;
  signal: AbortSignal;
}

/**
 * Follows the Redis Cluster specification, "Live resharding": the target learns first that it owns a slot. Resumes
 * after an interruption at any point. `owned` are the source's slots.
 */
async function migrate(
  { source, target, bystanders, receiver, signal }: Migration,
  slots: number[],
  from: string,
  to: End,
  owned: Range[],
): Promise<void> {
  // A slot that fails stays open, and holds up no other. No command may outlive the step.
  const errors: unknown[] = [];
  const attempt = (run: () => Promise<unknown>): Promise<unknown> =>
    run().catch((error) => errors.push(error));
  async function handOver(slot: number): Promise<void> {
    if (hasSlot(owned, slot)) await target.giveSlot(slot, to.id);
    // The source keeps its migration state even if it already knows the new owner.
    await source.giveSlot(slot, to.id).catch((error: unknown) => {
      // A source that lost its last slot may already be a replica, and learns the owner that way.
      if (!isRedisError(error, 'REDIS_REFUSED')) throw error;
    });
    await Promise.all(bystanders.map((node) => node.giveSlot(slot, to.id).catch(() => undefined)));
  }
  const empty: number[] = [];
  const filled: number[] = [];
  async function open(slot: number): Promise<void> {
    await target.openSlot(slot, { from });
    await source.openSlot(slot, { to: to.id });
    ((await source.countKeys(slot)) > 0 ? filled : empty).push(slot);
  }

  signal.throwIfAborted();
  await Promise.all(
    slots.map((slot) => (hasSlot(owned, slot) ? attempt(() => open(slot)) : empty.push(slot))),
  );
  // One slot at a time, because a batch pauses all writes on the source.
  await attempt(async () => {
    for (const slot of filled) {
      while ((await source.moveKeys(slot, to.ip, 100, receiver)) > 0) signal.throwIfAborted();
      empty.push(slot);
    }
  });
  await Promise.all(empty.map((slot) => attempt(() => handOver(slot))));
  if (errors.length > 0) throw errors[0];
}

function* slotsIn(ranges: Range[]): Generator<number> {
  for (const [first, last] of ranges) for (let slot = first; slot <= last; slot++) yield slot;
}
