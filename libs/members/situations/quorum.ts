import { isEnding } from '../facts/facts.ts';
import { servesIn } from '../facts/serving.ts';
import { mendServices } from '../objects/ensure.ts';
import { type Notes, seedNumbers } from '../state.ts';
import { createMember, recordNotes, recordNumber } from '../steps/plan.ts';
import { highestNumber, memberNumbers, podOf, type Situation } from '../world.ts';
import { correcting } from './ordered-set.ts';

/**
 * Members that vote. They begin together, once: members that knew nothing could outvote those that have the data. So it is
 * recorded that they have formed a cluster, and who comes later joins them. A member that lost its disk has forgotten its
 * votes, so it never comes back: another one takes its place, and no number is used twice (leave out `isGapless`).
 *
 * A runbook lists them in the order of this file, and `waiting`, `renewing` and `well` of order.ts between and after them.
 * How a member gets its vote and loses it is for the engine to say. The `start` of a member are the numbers of all that it is
 * to find, its own included.
 */

/** `foundersOf`: those of the seeds that vote. */
export const formingWith = (foundersOf: (notes: Notes) => number[]): Situation => ({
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
          createMember(world, number, foundersOf(notes), 'the cluster begins with it'),
        ),
      };
    if (serving < notes.seeds)
      return {
        message: `${serving} of ${notes.seeds} members serve`,
        steps: mendServices(world, false),
        requeueAfterMs: 500,
      };
    const why = `the cluster has formed: all ${notes.seeds} members serve`;
    return { message: why, steps: [recordNotes(world, { ...notes, formed: true }, why)] };
  },
});

export const forming: Situation = formingWith(seedNumbers);

export const returning: Situation = {
  reason: 'Returning',
  decide(world) {
    const numbers = memberNumbers(world);
    const missing = numbers.filter((number) => !podOf(world, number));
    if (missing.length === 0) return undefined;
    const why = 'its claim keeps its data, so it returns';
    return {
      message: `${missing.length} members have no pod: ${why}`,
      steps: missing.flatMap((number) => createMember(world, number, numbers, why)),
    };
  },
};

/** Only who is down: one that runs may not serve because it misses another one. And nobody while another one ends. */
export const correctingDown: Situation = {
  reason: correcting.reason,
  decide(world) {
    const { pods } = world;
    if (pods.some((pod) => pod.ready && isEnding(pod))) return undefined;
    return correcting.decide({ ...world, pods: pods.filter(({ ready }) => !ready) });
  },
};

/** Pods are made with the version of before until a member serves with the wanted one: then its image is proven. */
export const versionProven: Situation = {
  reason: 'VersionProven',
  decide(world) {
    const { notes, pods, wantedVersion: version } = world;
    const proof = pods.find((pod) => pod.version === version && servesIn(world, pod));
    if (!notes || notes.version === version || !proof) return undefined;
    const why = `version ${version}: ${proof.name} runs it, so pods made from now on run it, too`;
    return { message: why, about: [proof.name], steps: [recordNotes(world, { ...notes, version }, why)] };
  },
};

/** One joins at a time, when all others serve. */
export const growing: Situation = {
  reason: 'Growing',
  decide(world) {
    const { members } = world.template;
    const numbers = memberNumbers(world);
    if (numbers.length >= members) return undefined;
    const next = highestNumber(world) + 1;
    const why = `${numbers.length} members, ${members} wanted`;
    return {
      message: why,
      steps: [...recordNumber(world, next), ...createMember(world, next, [...numbers, next], why)],
    };
  },
};
