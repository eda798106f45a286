import type { Step } from '../../reconciler/contract.ts';
import { counted } from '../../reconciler/counted.ts';
import { whyLeaving, whySwitchOver } from '../facts/nodes.ts';
import type { Operation } from '../operation.ts';
import { lossBy, type PodUpdate, pendingUpdateOf, resizing, updatePod } from '../rollout/update.ts';
import { deleteMember } from '../steps/plan.ts';
import { type Decided, numberIn, pvcOf, type Situation, type World } from '../world.ts';
import type { DepartureAdapter, Participant } from './adapter.ts';
import { switchoverSteps } from './services.ts';
import { type SuccessorChoice, successorOf } from './successor.ts';

/**
 * How a member leaves on purpose: for a rolling update, a drain, a requested switchover, a scale-in or a replacement.
 *
 * 1. Choose the member. In a rolling update the leader of a replica set goes last.
 * 2. If the member leads, choose a successor (successor.ts), and move the role, the poolers, the Service and the sessions to it
 *    (services.ts). That ends the reconcile. In the next one, the member is a follower.
 * 3. Release the member, so that no commit waits for it.
 * 4. Restart or delete its pod.
 *
 * The gate (gate/gate.ts) judges the steps of 2 to 4 when they are planned, and again when they run.
 *
 * Invariants: one member leaves at a time. A leader that has a candidate never stops as the leader. No member becomes the
 * leader on a cordoned node while another candidate is fit. Pure.
 */

/** How soon the next reconcile follows, if no event comes earlier. */
const requeueMs = { afterTransfer: 100, afterStop: 500, whileWaiting: 1000, whileBlocked: 10_000 };

/** Step 2. `undefined` if the member does not lead, or has no successor. */
export function switchOver<Where extends World, Member extends Participant>(
  world: Where,
  { leadership }: DepartureAdapter<Where, Member>,
  leader: Member,
  { because, ...choice }: { because: string } & SuccessorChoice<Member>,
): Decided | undefined {
  if (!leader.pod || !leadership?.leads(world, leader)) return undefined;
  const successor = successorOf(world, leadership, leader, choice);
  if (!successor?.member.pod) return undefined;
  const { name, pod } = successor.member;
  const why = `switchover from ${leader.name} to ${name}, because ${because}`;
  const about = [leader.name, name];
  if (successor.staleForMs > 0) {
    const message = `${why}; waiting until DNS caches have the new IP of ${name}`;
    return { message, about, requeueAfterMs: Math.max(requeueMs.whileWaiting, successor.staleForMs) };
  }
  const transfer = leadership.transfer(world, leader, successor.member, why);
  const steps = 'intent' in transfer ? transfer.intent : switchoverSteps(world, leader.pod, pod, transfer);
  return { message: why, about, steps, requeueAfterMs: requeueMs.afterTransfer };
}

/** Step 2 for a member that must stop. `undefined` once it may. */
function giveUpLead<Where extends World, Member extends Participant>(
  world: Where,
  adapter: DepartureAdapter<Where, Member>,
  member: Member,
  because: string,
): Decided | undefined {
  const { leadership } = adapter;
  if (!leadership?.leads(world, member)) return undefined;
  const switchover = switchOver(world, adapter, member, { because, mustLeave: true });
  return switchover ?? leadership.withoutCandidate?.(world, member);
}

/** Steps 2 to 4 for a pod that differs from the spec. */
export function updateMember<Where extends World, Member extends Participant>(
  world: Where,
  adapter: DepartureAdapter<Where, Member>,
  member: Member,
  update: PodUpdate,
): Decided | undefined {
  const { name, pod } = member;
  if (!pod) return undefined;
  const why = `${name}: updating, because ${update.because}`;
  const step = updatePod(world, pod, update, why);
  // A pod that is resized in place keeps running.
  if (update.by === 'resources') return { message: why, steps: [step], requeueAfterMs: requeueMs.afterStop };
  const asLeader = giveUpLead(world, adapter, member, update.because);
  if (asLeader) return asLeader;
  const loss = adapter.isCloned?.(world, member) ? undefined : lossBy(world, pod, update);
  if (!loss) return stop(world, adapter, member, why, [step]);
  const held = { message: loss.evidence, about: [name], requeueAfterMs: requeueMs.whileBlocked };
  // The later situations may yet copy its data to the other members. So the user is asked only once the cluster is idle.
  if (world.template.isThrowAway) return { ...held, blocked: loss, waitsFor: 'user' };
  return { ...held, blocked: { ...loss, action: adapter.howToKeepData?.(world) ?? loss.action } };
}

/** Steps 2 to 4 for a member that leaves for good. */
export function removeMember<Where extends World, Member extends Participant>(
  world: Where,
  adapter: DepartureAdapter<Where, Member>,
  member: Member,
  because: string,
): Decided {
  const { name, pod } = member;
  const why = `${name}: removing it, because ${because}`;
  const asLeader = giveUpLead(world, adapter, member, because);
  if (asLeader) return asLeader;
  const claim = pvcOf(world, numberIn(world, name));
  const steps = adapter.remove?.(world, member, why) ?? deleteMember({ pod, claim }, why);
  return stop(world, adapter, member, why, steps);
}

/** Steps 3 and 4. */
function stop<Where extends World, Member extends Participant>(
  world: Where,
  adapter: DepartureAdapter<Where, Member>,
  member: Member,
  why: string,
  stopping: Step[],
): Decided {
  const release = adapter.release?.(world, member, why) ?? [];
  return { message: why, steps: [...release, ...stopping], requeueAfterMs: requeueMs.afterStop };
}

/** Step 3 for a member that is replaced, see departure/replace.ts. A member that does not run needs none. */
function releaseSteps<Where extends World, Member extends Participant>(
  world: Where,
  adapter: DepartureAdapter<Where, Member>,
  name: string,
  why: string,
): Step[] {
  const member = adapter
    .replicaSets(world)
    .flat()
    .find((each) => each.name === name && each.pod?.ready);
  return (member && adapter.release?.(world, member, why)) ?? [];
}

/**
 * Step 1 of a rolling update: the next member that is outdated. A replica set that is partly updated is finished before the next
 * begins, because an older version may be unable to sync from a newer one. A member whose update is blocked holds up no other.
 */
export function updateNext<Where extends World, Member extends Participant>(
  world: Where,
  adapter: DepartureAdapter<Where, Member>,
): Decided | undefined {
  const updateOf = ({ pod }: Member): PodUpdate | undefined =>
    pod && pendingUpdateOf(world, pod, adapter.versionFor?.(world, pod));
  const leads = (member: Member): number => Number(adapter.leadership?.leads(world, member) ?? false);
  const isBegun = (set: Member[]): number => Number(set.some((member) => !updateOf(member)));
  const members = adapter
    .replicaSets(world)
    .toSorted((a, b) => isBegun(b) - isBegun(a))
    .flatMap((set) => set.toSorted((a, b) => leads(a) - leads(b)));
  // Outside the maintenance window, an urgent update must not restart other members for their settings.
  const isOnlyUpdates = world.isHeld && members.some(updateOf);

  function decide(member: Member): Decided | undefined {
    const update = updateOf(member);
    if (update) return updateMember(world, adapter, member, update);
    const restart = isOnlyUpdates ? undefined : adapter.pendingRestart?.(member);
    if (!restart) return undefined;
    const why = `${member.name}: restarting, because ${restart.because}`;
    const asLeader = giveUpLead(world, adapter, member, restart.because);
    return asLeader ?? stop(world, adapter, member, why, [restart.stepFor(why)]);
  }

  let firstBlocked: Decided | undefined;
  for (const member of members) {
    const decided = decide(member);
    if (decided && !decided.blocked) return decided;
    firstBlocked ??= decided;
  }
  return firstBlocked;
}

/** Pods that can be resized in place go first, since that takes no member down. */
export const rollingUpdateBy = <Where extends World, Member extends Participant>(
  adapter: DepartureAdapter<Where, Member>,
): Situation<Where> => ({
  reason: 'Rolling',
  decide: (world) => resizing(world) ?? updateNext(world, adapter),
});

/** A leader whose node is cordoned, that is being replaced, or in whose place a user has asked for another. */
export const switchoverBy = <Where extends World, Member extends Participant>(
  adapter: DepartureAdapter<Where, Member>,
): Situation<Where> => ({
  reason: 'Switchover',
  decide(world) {
    const { leadership } = adapter;
    const due = adapter
      .replicaSets(world)
      .flat()
      .flatMap((member) => {
        if (!member.pod || !leadership?.leads(world, member)) return [];
        const { preStopSeconds } = leadership;
        const because =
          preStopSeconds === undefined
            ? !member.pod.deleting && whyLeaving(world, member.pod)
            : whySwitchOver(world, member.pod, preStopSeconds);
        if (!because || leadership.isPostponed?.(world, member)) return [];
        return switchOver(world, adapter, member, { because, mustLeave: false }) ?? [];
      });
    // One that waits for DNS holds up no other replica set.
    return due.find(({ steps }) => steps) ?? due[0];
  },
});

/** The part of an engine's `Operation` that follows from its adapter. */
export function departureOperation<Where extends World, Member extends Participant>(
  adapter: DepartureAdapter<Where, Member>,
): Pick<
  Operation<Where['spec'], unknown, Where>,
  'whyIrreplaceable' | 'release' | 'isSwitchingOver' | 'whyNoSwitchover'
> {
  const { whyIrreplaceable, leadership } = adapter;
  const switchover = switchoverBy(adapter);
  return {
    ...(whyIrreplaceable && { whyIrreplaceable }),
    release: (world, name, why) => releaseSteps(world, adapter, name, why),
    isSwitchingOver: (world, name) => switchover.decide(world)?.about?.[0] === name,
    whyNoSwitchover: (world) => (switchover.decide(world) ? undefined : leadership?.whyNoSwitchover?.(world)),
  };
}

/** Why a scale-in removes a member. `noun` is the engine's word for one. */
export const whySurplus = ({ template }: World, present: number, noun = 'member'): string =>
  `there are ${counted(present, noun)}, and ${counted(template.members, 'is', 'are')} wanted`;
