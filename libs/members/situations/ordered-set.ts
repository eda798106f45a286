import { counted } from '../../reconciler/counted.ts';
import { updateNext } from '../departure/procedure.ts';
import { isBeforeChange, isKept, type PodFact } from '../facts/facts.ts';
import { leads } from '../facts/nodes.ts';
import { servesIn } from '../health/serving.ts';
import { memberName, memberNumber } from '../names.ts';
import { createMember } from '../provision/member.ts';
import { deletePod } from '../steps/plan.ts';
import {
  type Decided,
  podOf,
  pvcOf,
  type Situation,
  type World,
  wantedNames,
  wantedNumbers,
} from '../world.ts';

/**
 * Situations for members that are managed like a StatefulSet's: they start in order, stop in reverse, and are updated one at a time
 * from last to first. A PVC outlives its pod. Pure.
 *
 * A runbook lists these situations in file order, after its own more specific ones. The first that applies decides, so
 * `rollingUpdate` and `healthy` check no readiness themselves: they rely on `waiting` above them.
 */

const numberIn = ({ cluster }: World, { name }: PodFact): number => memberNumber(cluster.name, name) ?? 0;

const lastFirst =
  (world: World) =>
  (a: PodFact, b: PodFact): number =>
    numberIn(world, b) - numberIn(world, a);

/** Creates one missing pod. */
export const starting: Situation = {
  reason: 'Starting',
  decide(world) {
    const { cluster } = world;
    const numbers = wantedNumbers(world);
    const next = numbers.find((number) => !podOf(world, number)?.ready);
    // Ordering applies only to new members. One with data restarts immediately, because others may depend on it.
    const returns = (number: number) => isKept(pvcOf(world, number));
    const missing = numbers
      .filter((number) => !podOf(world, number))
      .find((number) => returns(number) || number === next);
    if (missing === undefined) return undefined;
    const name = memberName(cluster.name, missing);
    const position = `member ${numbers.indexOf(missing) + 1} of ${numbers.length}`;
    const why = returns(missing)
      ? 'recreated with the data on its PVC'
      : `${position}, and all before it are ready`;
    return { message: `starting ${name}: ${why}`, steps: createMember(world, missing, undefined, why) };
  },
};

/** The wanted members that have a pod. */
function presentOf(world: World): PodFact[] {
  const wanted = new Set(wantedNames(world));
  return world.pods.filter(({ name }) => wanted.has(name));
}

/** The names of the wanted members that have a pod, and do not serve. */
const unavailableOf = (world: World): string[] =>
  presentOf(world)
    .filter((pod) => !servesIn(world, pod))
    .map(({ name }) => name);

/** Scale-in: deletes the surplus pod with the highest ordinal. One that serves stays while a wanted member does not. */
export const stopping: Situation = {
  reason: 'Stopping',
  decide(world) {
    const { pods, template } = world;
    const wanted = wantedNames(world);
    const last = pods.filter(({ name }) => !wanted.includes(name)).sort(lastFirst(world))[0];
    if (!last || (servesIn(world, last) && unavailableOf(world).length > 0)) return undefined;
    // One at a time. A surplus member may still be terminating for another reason, such as an image change.
    const ending = pods.find((pod) => pod.deleting || (pod !== last && isChanging(pod)));
    if (ending && (ending === last || servesIn(world, last)))
      return { message: `${ending.name} is terminating`, about: [ending.name] };
    const why = `pod ${last.name}: ${counted(pods.length, 'member')}, ${template.members} wanted; its PVC is retained`;
    return {
      message: why,
      steps: [{ ...deletePod(last, why), disruptive: true }],
      acceptsDowntime: wanted.length === 0,
    };
  },
};

/**
 * The pod's image was changed, and its container is about to stop for that. Reverting the change first would mean waiting forever
 * for the restart.
 */
const isChanging = (pod: PodFact): boolean => isBeforeChange(pod) && pod.trouble === null;

/** Updates the last outdated pod among `pods`. A member that reports itself as leader goes after all others. */
function updateOneOf(world: World, pods: PodFact[]): Decided | undefined {
  const members = pods
    .filter((pod) => !pod.deleting && !isChanging(pod))
    .sort((a, b) => Number(leads(world, a)) - Number(leads(world, b)) || lastFirst(world)(a, b))
    .map((pod) => ({ name: pod.name, pod }));
  return updateNext(world, { replicaSets: () => [members] });
}

/** Updates the members that do not serve. It precedes `waiting`, so that an unavailable member does not block its own correction. */
export const correcting: Situation = {
  reason: 'Correcting',
  decide: (world) =>
    updateOneOf(
      world,
      world.pods.filter((pod) => !servesIn(world, pod)),
    ),
};

export const waiting: Situation = {
  reason: 'MembersNotReady',
  decide(world) {
    const { members } = world.template;
    const unavailable = unavailableOf(world);
    if (unavailable.length === 0) return undefined;
    const ready = `${presentOf(world).length - unavailable.length} of ${members} members are ready`;
    // Kubernetes changes trigger a reconcile. Changes that only the member reports do not.
    const isStatusOnly = world.pods.some(
      (pod) => unavailable.includes(pod.name) && pod.ready && !pod.deleting,
    );
    return {
      message: `${ready}; waiting for ${unavailable.join(', ')}`,
      about: unavailable,
      ...(isStatusOnly && { requeueAfterMs: 1000 }),
    };
  },
};

export const rollingUpdate: Situation = {
  reason: 'Renewing',
  decide: (world) => updateOneOf(world, world.pods),
};

export const healthy: Situation = {
  reason: 'Healthy',
  decide: ({ pods }) => ({ message: `${counted(pods.length, 'member is', 'members are')} ready` }),
};

/** @deprecated Use `rollingUpdate`. */
export const renewing = rollingUpdate;

/** @deprecated Use `healthy`. */
export const well = healthy;
