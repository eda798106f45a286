import { counted } from '../../reconciler/counted.ts';
import { isTerminating } from '../facts/facts.ts';
import { servesIn } from '../health/serving.ts';
import { memberName } from '../names.ts';
import { balanceOf } from '../objects/groups.ts';
import { recordNumber, recordState } from '../objects/record-state.ts';
import { createMember } from '../provision/member.ts';
import { type StoredState, seedNumbers } from '../state/stored.ts';
import { deleteUnused } from '../steps/plan.ts';
import type { Decided, World } from '../world.ts';
import { highestNumber, memberNumbers, podOf, pvcOf, type Situation } from '../world.ts';
import { ensureServices } from './ensure-objects.ts';
import { correcting } from './ordered-set.ts';

/**
 * Situations for members that vote. Pure.
 *
 * - The initial members (`notes.seeds`) bootstrap together and only once, because empty members could outvote those with data.
 * - Later members join the formed cluster. The engine grants and removes their votes.
 * - A member that lost its disk has forgotten its votes, so it is replaced, and its ordinal is never reused. The engine's rules must
 *   leave out `isGapless`.
 *
 * A runbook lists these situations in file order, with `waiting`, `rollingUpdate` and `healthy` of ordered-set.ts between and after
 * them. The first that applies decides. A new pod's `start` is passed on to the engine's `rules.process`, and only that reads it. Here it
 * is a list of the ordinals that the member must find, unless `returningWith` is given another.
 */

/**
 * Creates all initial members at once, and records the cluster as `formed` when all serve. `foundersOf`: the initial members that
 * vote.
 */
export const bootstrappingWith = (foundersOf: (notes: StoredState) => number[]): Situation => ({
  reason: 'Forming',
  decide(world) {
    const { notes, pods } = world;
    if (!notes || notes.formed) return undefined;
    const seeds = seedNumbers(notes);
    const missing = seeds.filter((number) => !podOf(world, number));
    const serving = pods.filter((pod) => servesIn(world, pod)).length;
    if (missing.length > 0)
      return {
        message: `${missing.length} of ${notes.seeds} members have no pod yet`,
        steps: missing.flatMap((number) =>
          createMember(world, number, foundersOf(notes), 'an initial member of the cluster'),
        ),
      };
    if (serving < notes.seeds)
      return {
        message: `${serving} of ${notes.seeds} members are available`,
        steps: ensureServices(world, false),
        requeueAfterMs: 500,
      };
    const why = `bootstrap complete: ${counted(notes.seeds, 'member is', 'members are')} available`;
    return { message: why, steps: [recordState(world, { ...notes, formed: true }, why)] };
  },
});

export const bootstrapping: Situation = bootstrappingWith(seedNumbers);

/** Recreates missing pods on their PVCs. `startOf` also gets the ordinals of the other members. */
export const returningWith = <Where extends World>(
  startOf: (world: Where, others: number[], name: string) => unknown,
): Situation<Where> => ({
  reason: 'Returning',
  decide(world) {
    const numbers = memberNumbers(world);
    const missing = numbers.filter((number) => !podOf(world, number));
    if (missing.length === 0) return undefined;
    const why = 'recreated with the data on its PVC';
    return {
      message: `${counted(missing.length, 'member has', 'members have')} no pod: ${missing.length === 1 ? why : 'recreated with the data on their PVCs'}`,
      steps: missing.flatMap((number) =>
        createMember(
          world,
          number,
          startOf(
            world,
            numbers.filter((other) => other !== number),
            memberName(world.cluster.name, number),
          ),
          why,
        ),
      ),
    };
  },
});

export const returning: Situation = returningWith(memberNumbers);

/**
 * Gives a broken member the corrected spec, ahead of the rolling update, which would wait for that member for ever.
 * Only members whose pod is unready are updated: a ready one that does not serve may just be waiting for a peer. It waits while a ready
 * member is terminating.
 */
export const correctingDown: Situation = {
  reason: correcting.reason,
  decide(world) {
    const { pods } = world;
    if (pods.some((pod) => pod.ready && isTerminating(pod))) return undefined;
    // `correcting` sees only the unready pods, so that it picks no other.
    return correcting.decide({ ...world, pods: pods.filter(({ ready }) => !ready) });
  },
};

/** New pods use the old version until a member is available on the new one, which proves the image. */
export const versionProven: Situation = {
  reason: 'VersionProven',
  decide(world) {
    const { notes, pods, wantedVersion: version } = world;
    const proof = pods.find((pod) => pod.version === version && servesIn(world, pod));
    if (!notes || notes.version === version || !proof) return undefined;
    const why = `version ${version}: ${proof.name} runs it, so new pods use it too`;
    return { message: why, about: [proof.name], steps: [recordState(world, { ...notes, version }, why)] };
  },
};

/** Adds `count` members under new ordinals. */
export function addingMembers(world: World, count: number, start: unknown, why: string): Decided {
  const last = highestNumber(world);
  const created = Array.from({ length: count }, (_, index) =>
    createMember(world, last + 1 + index, start, why),
  );
  return {
    message: why,
    steps: [...recordNumber(world, last + count), ...created.flat()],
    requeueAfterMs: 500,
  };
}

/**
 * Adds one member. This situation does not check that the others serve, or that the previous one has joined. Any such wait comes
 * from the situations that the runbook lists above it, such as `waiting` of ordered-set.ts.
 */
export const scalingOut: Situation = {
  reason: 'Growing',
  decide(world) {
    const { members } = world.template;
    const numbers = memberNumbers(world);
    if (numbers.length >= members) return undefined;
    const next = highestNumber(world) + 1;
    const why = `${counted(numbers.length, 'member')}, ${members} wanted`;
    return {
      message: why,
      steps: [...recordNumber(world, next), ...createMember(world, next, [...numbers, next], why)],
    };
  },
};

/** A scale-out that found no room was reverted. The new member's PVC was never bound, so it has neither data nor a vote. */
export const scaleOutReverted: Situation = {
  reason: 'Leaving',
  decide(world) {
    const number = balanceOf(world).surplus.at(-1) ?? -1;
    const pod = podOf(world, number);
    const claim = pvcOf(world, number);
    if (pod?.nodeName !== null || claim?.phase !== 'Pending' || claim.deleting) return undefined;
    const why = 'it was never used, and is no longer wanted';
    return {
      message: `${pod.name}: ${why}`,
      steps: [deleteUnused('pod', pod, why), deleteUnused('claim', claim, why)],
      requeueAfterMs: 500,
    };
  },
};

/** @deprecated Use `bootstrapping`. */
export const forming = bootstrapping;

/** @deprecated Use `scalingOut`. */
export const growing = scalingOut;

/** @deprecated Use `bootstrappingWith`. */
export const formingWith = bootstrappingWith;
