import {
  addingMembers,
  balanceOf,
  deleteMember,
  groupOf,
  memberHost,
  type PodFact,
  pvcOf,
  type Situation,
  type Step,
  votersRecordedBy,
} from '../../../sdk/internal/plan.ts';
import type { Voter } from '../client/client.ts';
import { groups } from '../resource.ts';
import { type KafkaActions, kafkaStep } from '../steps/builder.ts';
import type { ChangeVoter, Spared } from '../steps/index.ts';
import { listenersOf } from '../tls.ts';
import {
  brokersIn,
  controllersIn,
  hasData,
  nameIn,
  numberIn,
  type Overview,
  type World,
} from '../topology.ts';
import { draining } from './reassignment.ts';

/**
 * Adds and removes members, and the voters of the KRaft controller quorum, one at a time. ../runbook.ts lists these situations
 * after `waiting`, so all members that have a pod are available.
 *
 * - A scale-out creates a member (`scalingOut`). If the quorum needs another voter, a controller gets its vote later (`voting`).
 * - A scale-in moves a member's replicas away, removes its vote, and deletes it (`leaving`).
 * - A lost member loses its vote (`voterGone`), and `scalingOut` adds one with a new ID.
 *
 * `world.draining` names the member that a storage move removes next, and `world.surgeFor` the one for which it adds a member.
 */

/**
 * More than five voters only slow down changes, and an even number adds no fault tolerance. With two members both vote,
 * because either could be lost with data that only a voter has.
 */
export function votersFor(members: number): number {
  if (members < 3) return members;
  const largestOdd = members - 1 + (members % 2);
  return Math.min(5, largestOdd);
}

const controllersWanted = ({ spec }: World): number => spec.controllers?.members ?? spec.members;

export function changeVoter(
  world: World,
  { place }: Overview,
  step: 'addVoter' | 'removeVoter' | 'updateVoter',
  { number, directory }: Voter,
  why: string,
): Step {
  const name = nameIn(world, number);
  const { tls } = world.pods.find((pod) => pod.name === name) ?? {};
  const listeners = listenersOf(tls, memberHost(world.cluster, number));
  const args: ChangeVoter = { ...place, voter: { number, directory }, listeners };
  return kafkaStep(step, { subject: name, why, args });
}

/** Waits for an active controller, and for all brokers to register with it. All later situations of the runbook need its view. */
export const electing: Situation<World> = {
  reason: 'Electing',
  decide(world) {
    const { overview } = world;
    if (!overview)
      return { message: 'waiting for an active controller and a reachable broker', requeueAfterMs: 500 };
    const silent = brokersIn(world).filter((number) => !overview.brokers.includes(number));
    if (silent.length === 0) return undefined;
    const names = silent.map((number) => nameIn(world, number));
    return {
      message: `waiting for ${names.join(', ')} to register with the active controller`,
      about: names,
      requeueAfterMs: 500,
    };
  },
};

/** The voter set cannot be queried without a quorum, so it is stored in advance. */
export const votersNoted = votersRecordedBy<World>((world) =>
  world.overview?.voters.map(({ number }) => nameIn(world, number)).sort(),
);

/** Removes the vote of a member that has neither a pod nor a PVC. Such a member never returns under the same name. */
export const voterGone: Situation<World> = {
  reason: 'VoterGone',
  decide(world) {
    const { overview } = world;
    const gone = overview?.voters
      .toSorted((a, b) => a.number - b.number)
      .find(({ number }) => !hasData(world, number));
    if (!overview || !gone) return undefined;
    const why = `${nameIn(world, gone.number)}: its data is lost; removing it as a voter`;
    return {
      message: why,
      steps: [changeVoter(world, overview, 'removeVoter', gone, why)],
      requeueAfterMs: 500,
    };
  },
};

/** For messages, e.g. "2 brokers, 3 wanted". */
function countOf(world: World, group: string | undefined): string {
  const isOfControllers = group === groups.controller;
  const count = (isOfControllers ? controllersIn(world) : brokersIn(world)).length;
  const wanted = isOfControllers ? controllersWanted(world) : world.spec.members;
  return `${count} ${group ?? 'member'}s, ${wanted} wanted${world.surgeFor ? `, and one in place of ${world.surgeFor}` : ''}`;
}

export const scalingOut: Situation<World> = {
  reason: 'Growing',
  decide(world) {
    const { lacking } = balanceOf(world);
    if (lacking.length === 0) return undefined;
    const why = countOf(world, lacking[0]);
    return addingMembers(world, 1, controllersIn(world), why);
  },
};

/** Adds a member if only dedicated controllers are left. They do not report partition state, so `electing` would wait forever. */
export const brokersGone: Situation<World> = {
  reason: 'BrokersGone',
  decide: (world) =>
    world.spec.controllers && brokersIn(world).length === 0 ? scalingOut.decide(world) : undefined,
};

/** A controller joins as an observer, and becomes a voter once it has caught up. */
export const voting: Situation<World> = {
  reason: 'Voting',
  decide(world) {
    const { overview } = world;
    // The vote of a member that is drained does not count, so that its replacement becomes a voter before it leaves.
    const stays = (number: number) => nameIn(world, number) !== world.draining;
    const numbers = controllersIn(world).filter(stays);
    const needed = votersFor(Math.min(controllersWanted(world), numbers.length));
    if (!overview || overview.voters.filter(({ number }) => stays(number)).length >= needed) return undefined;
    const next = overview.observers
      .filter(({ number, isCurrent }) => isCurrent && numbers.includes(number))
      .sort((a, b) => a.number - b.number)[0];
    if (!next)
      return {
        message: 'waiting for another controller to catch up and become a voter',
        requeueAfterMs: 500,
      };
    const why = `${nameIn(world, next.number)}: caught up; adding it as a voter`;
    return {
      message: why,
      steps: [changeVoter(world, overview, 'addVoter', next, why)],
      requeueAfterMs: 500,
    };
  },
};

/** Drains the surplus member, removes it as a voter, then deletes its pod and PVC. */
export const leaving: Situation<World> = {
  reason: 'Leaving',
  decide(world) {
    const { overview, pods, spec } = world;
    const last = balanceOf(world).surplus.at(-1);
    const pod = pods.find((each) => numberIn(world, each) === last);
    if (!overview || !pod || last === undefined) return undefined;
    const why = `${pod.name}: ${countOf(world, groupOf(world, last))}`;
    const others = brokersIn(world).filter((number) => number !== last);
    // Do not move replicas to a broker that is removed next.
    const candidates = others.slice(0, Math.max(spec.members, overview.partitions.mostCopies));
    const stillDraining = brokersIn(world).includes(last) && draining(world, overview, candidates, why);
    if (stillDraining) return stillDraining;
    const voter = overview.voters.find(({ number }) => number === last);
    if (voter)
      return {
        message: why,
        steps: [changeVoter(world, overview, 'removeVoter', voter, why)],
        requeueAfterMs: 500,
      };
    return { message: why, steps: deletionSteps(world, overview, pod, why), requeueAfterMs: 500 };
  },
};

/** Removes surplus voters, but never the active controller. */
export const voteTaken: Situation<World> = {
  reason: 'VoteTaken',
  decide(world) {
    const { overview, facts } = world;
    const wanted = controllersWanted(world);
    if (!overview || overview.voters.length <= votersFor(wanted)) return undefined;
    // A scale-in that waits for its window may remove the active controller. The others must keep their votes for that.
    if (controllersIn(world).length > wanted) return undefined;
    const leads = ({ number }: Voter) => {
      const answer = facts.members[nameIn(world, number)];
      return answer?.ok === true && answer.value.role === 'leader';
    };
    const voter = overview.voters.filter((each) => !leads(each)).sort((a, b) => b.number - a.number)[0];
    if (!voter) return undefined;
    const why = `${nameIn(world, voter.number)}: removing it as a voter, because ${wanted} members need ${votersFor(wanted)} voters`;
    return {
      message: why,
      steps: [changeVoter(world, overview, 'removeVoter', voter, why)],
      requeueAfterMs: 500,
    };
  },
};

/** Deletes the member's pod and PVC. With `spared`, the steps recheck that the member is not a voter and has no replicas. */
function deletionSteps(world: World, { place }: Overview, pod: PodFact, why: string): Step[] {
  const number = numberIn(world, pod);
  const evidence: Spared = { spared: { ...place, number } };
  return deleteMember<KafkaActions>({ pod, claim: pvcOf(world, number) }, why, evidence);
}
