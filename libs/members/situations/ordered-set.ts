import { isBeforeChange, isKept, type PodFact } from '../facts/facts.ts';
import { servesIn } from '../facts/serving.ts';
import { memberName, memberNumber } from '../names.ts';
import { leads } from '../nodes/state.ts';
import { createMember, deletePod } from '../steps/plan.ts';
import {
  claimOf,
  type Decided,
  podOf,
  type Situation,
  type World,
  wantedNames,
  wantedNumbers,
} from '../world.ts';
import { lossBy, renew, renewalOf } from './rolling-update.ts';

/**
 * Members that are operated as those of a StatefulSet are. They start in order, stop in reverse, and are brought to a
 * changed spec one after another, from the last to the first. A claim stays when its pod goes, so that a member that comes
 * back has its data.
 *
 * A runbook lists them in the order of this file. What an engine knows better it puts before them.
 */

const numberIn = ({ cluster }: World, { name }: PodFact): number => memberNumber(cluster.name, name) ?? 0;

const lastFirst =
  (world: World) =>
  (a: PodFact, b: PodFact): number =>
    numberIn(world, b) - numberIn(world, a);

export const starting: Situation = {
  reason: 'Starting',
  decide(world) {
    const { cluster } = world;
    const numbers = wantedNumbers(world);
    const isNext = (number: number) =>
      numbers.filter((other) => other < number).every((other) => podOf(world, other)?.ready);
    // The order is for those that begin. One that has its data returns at once: others may wait for it to serve again.
    const returns = (number: number) => isKept(claimOf(world, number));
    const missing = numbers
      .filter((number) => !podOf(world, number))
      .find((number) => returns(number) || isNext(number));
    if (missing === undefined) return undefined;
    const name = memberName(cluster.name, missing);
    const place = `member ${numbers.indexOf(missing) + 1} of ${numbers.length}`;
    const why = returns(missing)
      ? 'its claim keeps its data, so it returns'
      : `${place}, and all before it are ready`;
    return { message: `${name} is started: ${why}`, steps: createMember(world, missing, undefined, why) };
  },
};

/** The wanted members that have a pod. */
const presentOf = (world: World): PodFact[] =>
  world.pods.filter(({ name }) => wantedNames(world).includes(name));

/** Those of them that do not serve, by name. */
const silentOf = (world: World): string[] =>
  presentOf(world)
    .filter((pod) => !servesIn(world, pod))
    .map(({ name }) => name);

export const stopping: Situation = {
  reason: 'Stopping',
  decide(world) {
    const { pods, template } = world;
    const wanted = wantedNames(world);
    const last = pods.filter(({ name }) => !wanted.includes(name)).sort(lastFirst(world))[0];
    if (!last || (servesIn(world, last) && silentOf(world).length > 0)) return undefined;
    // One at a time: a surplus member may still be ending for another reason, such as a changed image.
    const ending = pods.find((pod) => pod.deleting || (pod !== last && isChanging(pod)));
    if (ending && (ending === last || servesIn(world, last)))
      return { message: `${ending.name} is ending`, about: [ending.name] };
    const why = `pod ${last.name}: ${pods.length} members, ${template.members} wanted; its claim keeps its data`;
    return { message: why, steps: [{ ...deletePod(last, why), disruptive: true }] };
  },
};

/** Its container is about to end for the last change. Where that is taken back before, it never ends, and is waited for forever. */
const isChanging = (pod: PodFact): boolean => isBeforeChange(pod) && pod.trouble === null;

/** Brings the last of these pods that is not as the spec asks for to the spec of now; whoever leads, after all others. */
function renewed(world: World, pods: PodFact[]): Decided | undefined {
  const ordered = pods
    .filter((pod) => !pod.deleting && !isChanging(pod))
    .sort((a, b) => Number(leads(world, a)) - Number(leads(world, b)) || lastFirst(world)(a, b));
  let held: Decided | undefined;
  for (const pod of ordered) {
    const renewal = renewalOf(world, pod);
    if (!renewal) continue;
    const blocked = lossBy(world, pod, renewal);
    const why = `pod ${pod.name}: updated, because ${renewal.because}`;
    if (!blocked) return { message: why, steps: [renew(world, pod, renewal, why)] };
    held ??= { message: blocked.evidence, about: [pod.name], blocked, requeueAfterMs: 10_000 };
  }
  return held;
}

/** A member that does not serve as it is must not hold up its own correction. */
export const correcting: Situation = {
  reason: 'Correcting',
  decide: (world) =>
    renewed(
      world,
      world.pods.filter((pod) => !servesIn(world, pod)),
    ),
};

export const waiting: Situation = {
  reason: 'MembersNotReady',
  decide(world) {
    const { members } = world.template;
    const silent = silentOf(world);
    if (silent.length === 0) return undefined;
    const ready = `${presentOf(world).length - silent.length} of ${members} members are ready`;
    // What Kubernetes tells wakes a pass; what only the member itself tells does not.
    const isOnlySaid = world.pods.some((pod) => silent.includes(pod.name) && pod.ready && !pod.deleting);
    return {
      message: `${ready}; waiting for ${silent.join(', ')}`,
      about: silent,
      ...(isOnlySaid && { requeueAfterMs: 1000 }),
    };
  },
};

export const renewing: Situation = { reason: 'Renewing', decide: (world) => renewed(world, world.pods) };

export const well: Situation = {
  reason: 'Healthy',
  decide: ({ pods }) => ({ message: `all well: ${pods.length} members are ready` }),
};
