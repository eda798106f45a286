import { messageOf } from '../../../errors/catalogue.ts';
import type { Passwords } from '../../../members/auth/password.ts';
import { takeConfig } from '../../../members/steps/config.ts';
import { sharedSteps } from '../../../members/steps/table.ts';
import type { ActContext, StepAction, StepOutcome } from '../../../reconciler/contract.ts';
import { ownUser } from '../account.ts';
import type { Connect, RedisNode } from '../client/client.ts';
import { settingsOf, startOnly } from '../config.ts';
import { isRedisError } from '../errors.ts';
import { countOf, hasSlot, type Range, shortId } from '../facts.ts';
import { primarySteps } from '../primary/steps/index.ts';
import { redisRules } from '../rules.ts';
import { tlsSteps } from './tls.ts';

/** Steps on the nodes themselves. Each looks at them again before it does anything. */

export interface Meet {
  /** Who asks the others to join. */
  at: End;
  others: End[];
}

export interface AssignSlots {
  /** Each takes these slots, which nobody has. */
  primaries: { name: string; ip: string; id: string; slots: Range[] }[];
}

export interface Inherit {
  /** The primary that takes the slots. */
  ip: string;
  id: string;
  /** The one that had them, and never comes back. */
  of: string;
}

export interface Follow {
  ip: string;
  id: string;
  /** Its primary. */
  of: string;
}

export interface HandOver {
  /** The replica that takes over. */
  ip: string;
  id: string;
}

export interface Forget {
  id: string;
  /** All that may still know it. */
  ips: string[];
}

interface End {
  id: string;
  ip: string;
}

export interface MoveSlots {
  from: End;
  /** Who takes them. Of several, the one that has keys of the first slot already; else the first. */
  to: End[];
  slots: Range[];
  /** The other primaries, who are told. */
  others: string[];
}

/** What others must confirm right before a member is taken away: it has no slots, and no other copies what only it has. */
export interface Spared {
  spared: { id: string; ip: string | null; asked: string[] };
}

const timeoutMs = 3000;

/** For so long one step moves slots, in milliseconds: all else of the cluster waits for it, healing included. */
const moveForMs = 3000;

/** Most slots have few keys or none, so that a move is little but waiting for answers: so many wait together. */
const slotsAtOnce = 16;

export function redisSteps(
  connect: Connect,
  now: () => number,
  passwordsOf: (ip: string) => Passwords | undefined,
): Record<string, StepAction> {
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

  const withEvidence =
    (action: StepAction): StepAction =>
    async (args: Partial<Spared>, context) => {
      const { spared, ...rest } = args;
      const obstacle = spared && (await whyNotSpared(spared, context));
      return obstacle === undefined ? action(rest, context) : { outcome: 'moved', detail: obstacle };
    };

  /** Why a member may not go now, by what the others say. */
  async function whyNotSpared(
    { id, ip, asked }: Spared['spared'],
    context: ActContext,
  ): Promise<string | undefined> {
    const own = ip === null ? undefined : await at(ip, context, (node) => node.look()).catch(() => undefined);
    if (own && own.id === id && countOf(own.slots) > 0) return 'it has slots by now';
    for (const each of asked) {
      const said = await at(each, context, (node) => node.look()).catch(() => undefined);
      if (!said) return `${each} does not answer`;
      if (!said.isWhole) return 'not all slots are served';
    }
    return undefined;
  }

  async function holderOf([first]: Range[], ends: End[], context: ActContext): Promise<End> {
    const [one, ...rest] = ends;
    if (!one || !first) throw new Error('there is nobody to take slots, or there are none');
    if (rest.length === 0) return one;
    const counts = await Promise.all(
      ends.map(({ ip }) => at(ip, context, (node) => node.countKeys(first[0]))),
    );
    return ends[counts.findIndex((count) => count > 0)] ?? one;
  }

  const shared = sharedSteps(redisRules);
  return {
    ...shared,
    ...primarySteps(at),
    setImage: withEvidence(shared['setImage'] as StepAction),
    resizePod: withEvidence(shared['resizePod'] as StepAction),
    deletePod: withEvidence(shared['deletePod'] as StepAction),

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

    async restoreAccount({ ip }: { ip: string }, { signal }: ActContext): Promise<StepOutcome> {
      const passwords = passwordsOf(ip);
      if (!passwords) return { outcome: 'moved', detail: 'its Secret is gone' };
      const node = connect(ip, { timeoutMs, signal, username: ownUser });
      await node.authorize(passwords).finally(() => node.close());
      return { outcome: 'done' };
    },

    ...tlsSteps(at),

    // An address may have gone to a node of another cluster meanwhile, and whoever meets that makes one cluster of the two.
    async meet({ at: anchor, others }: Meet, context): Promise<StepOutcome> {
      const isThere = ({ ip, id }: End) =>
        at(ip, context, async (node) => (await node.look()).id === id).catch(() => false);
      const [isAnchor, ...found] = await Promise.all([anchor, ...others].map(isThere));
      const present = others.filter((_, index) => found[index]);
      if (!isAnchor || present.length === 0)
        return { outcome: 'moved', detail: 'other nodes are at these addresses by now, or none' };
      await at(anchor.ip, context, (node) => Promise.all(present.map(({ ip }) => node.meet(ip))));
      return { outcome: 'done' };
    },

    async assignSlots({ primaries }: AssignSlots, context): Promise<StepOutcome> {
      for (const { name, ip, id, slots } of primaries) {
        const outcome = await at(ip, context, async (node) => {
          const said = await node.look();
          if (said.id !== id || said.of !== null) return `${name} is another node by now`;
          const [[first] = []] = slots;
          // It has taken all of them, or none.
          if (first !== undefined && !hasSlot(said.slots, first)) await node.addSlots(slots);
          return undefined;
        });
        if (outcome !== undefined) return { outcome: 'moved', detail: outcome };
      }
      return { outcome: 'done' };
    },

    inherit: ({ ip, id, of }: Inherit, context): Promise<StepOutcome> =>
      at(ip, context, async (node) => {
        const said = await node.look();
        if (said.id !== id || said.of !== null || said.reaches.includes(shortId(of)))
          return { outcome: 'moved', detail: 'it is no primary any more, or who had the slots is back' };
        const { slots = [] } = said.lost.find((lost) => lost.id === of) ?? {};
        if (slots.length === 0) return { outcome: 'nothing', detail: 'the slots are of others by now' };
        await node.seizeSlots(slots);
        return { outcome: 'done' };
      }),

    follow: ({ ip, id, of }: Follow, context): Promise<StepOutcome> =>
      at(ip, context, async (node) => {
        const said = await node.look();
        if (said.id !== id || countOf(said.slots) > 0)
          return { outcome: 'moved', detail: 'it has slots by now' };
        if (said.of === of && said.isLinked)
          return { outcome: 'nothing', detail: 'it is its replica already' };
        if (!said.reaches.includes(shortId(of)))
          return { outcome: 'moved', detail: 'it does not know it yet' };
        await node.replicate(of);
        return { outcome: 'done' };
      }),

    handOver: ({ ip, id }: HandOver, context): Promise<StepOutcome> =>
      at(ip, context, async (node) => {
        const said = await node.look();
        if (said.id !== id) return { outcome: 'moved', detail: 'it is another node by now' };
        if (said.of === null) return { outcome: 'nothing', detail: 'it is the primary already' };
        if (!said.isLinked) return { outcome: 'moved', detail: 'it has not all data yet' };
        await node.takeOver();
        return { outcome: 'done' };
      }),

    forget: withEvidence(async ({ id, ips }: Forget, context): Promise<StepOutcome> => {
      // All within a minute, or the others tell of it again.
      await Promise.all(ips.map((ip) => at(ip, context, (node) => node.forget(id))));
      return { outcome: 'done' };
    }),

    async moveSlots({ from, to: heirs, slots, others }: MoveSlots, context): Promise<StepOutcome> {
      const { signal } = context;
      const open = (ip: string) => connect(ip, { timeoutMs: 10_000, signal });
      const to = await holderOf(slots, heirs, context);
      const [source, target, ...told] = [from.ip, to.ip, ...others].map(open);
      if (!source || !target) throw new Error('there is no source or no target');
      try {
        const [has, takes] = await Promise.all([source.look(), target.look()]);
        if (has.id !== from.id || takes.id !== to.id || takes.of !== null)
          return { outcome: 'moved', detail: 'the nodes are others by now' };
        // To tell the others that a slot is of somebody who does not know it would set them at odds for good.
        const isTheirs = (slot: number) => hasSlot(has.slots, slot) || hasSlot(takes.slots, slot);
        const left = [...slotsIn(slots)];
        if (!left.every(isTheirs))
          return { outcome: 'moved', detail: 'the slots are of somebody else by now' };
        const untilMs = now() + moveForMs;
        let moved = 0;
        while (left.length > 0 && (moved === 0 || now() < untilMs)) {
          const some = left.splice(0, slotsAtOnce);
          const moves = some.map((slot) => moveSlot({ source, target, told }, slot, from.id, to, has.slots));
          // All of them end before the step does, also where one fails.
          const failed = (await Promise.allSettled(moves)).find(({ status }) => status === 'rejected');
          if (failed) throw (failed as PromiseRejectedResult).reason;
          moved += some.length;
        }
        return { outcome: 'done', detail: `${moved} slots` };
      } catch (error) {
        // An address that changed, or a failover: what was begun shows at both ends, and is gone on with.
        if (isRedisError(error, 'REDIS_REFUSED') && !isNotTaken(error))
          return { outcome: 'moved', detail: (error as Error).message };
        throw error;
      } finally {
        for (const node of [source, target, ...told]) node.close();
      }
    },
  };
}

/** The target has no room for keys, or wants another password: it tells why, and a person has to know. */
const isNotTaken = (error: unknown): boolean => /target instance replied with error/i.test(messageOf(error));

/**
 * Redis' own order (Redis Cluster specification, "Live resharding"): the target knows first that the slot is its. Wherever
 * this was cut off before, it is gone on with from there. `owned` are the slots of the source.
 */
async function moveSlot(
  { source, target, told }: { source: RedisNode; target: RedisNode; told: RedisNode[] },
  slot: number,
  from: string,
  to: End,
  owned: Range[],
): Promise<void> {
  if (hasSlot(owned, slot)) {
    await target.openSlot(slot, { from });
    await source.openSlot(slot, { to: to.id });
    while ((await source.moveKeys(slot, to.ip, 100)) > 0);
    await target.giveSlot(slot, to.id);
  }
  // It may have heard by then whose the slot is, and still keeps it open.
  await source.giveSlot(slot, to.id).catch((error: unknown) => {
    // One whose last slot has gone may be a replica by then, and hears of it as such.
    if (!isRedisError(error, 'REDIS_REFUSED')) throw error;
  });
  await Promise.all(told.map((node) => node.giveSlot(slot, to.id).catch(() => undefined)));
}

function* slotsIn(ranges: Range[]): Generator<number> {
  for (const [first, last] of ranges) for (let slot = first; slot <= last; slot++) yield slot;
}
