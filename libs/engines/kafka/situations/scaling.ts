import { claimOf, isKept, memberHost, type PodFact, type Situation } from '../../../members/index.ts';
import { votersNotedBy } from '../../../members/situations/state.ts';
import { balanceOf, groupOf } from '../../../members/spec/groups.ts';
import { createMember, deleteClaim, deletePod, recordNumber } from '../../../members/steps/plan.ts';
import { highestNumber } from '../../../members/world.ts';
import type { Step } from '../../../reconciler/contract.ts';
import type { Voter } from '../client/client.ts';
import { groups } from '../resource.ts';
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
import { emptying } from './reassignment.ts';

/** Who is a member, and which controllers vote. One joins or leaves at a time. */

/**
 * More than five votes only make changes slower, and an even number survives no more losses than one vote less. But either of two
 * members may be lost for good, with what only a voter has.
 */
export const votersFor = (members: number): number =>
  members < 3 ? members : Math.min(5, members - 1 + (members % 2));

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
  return { step, subject: name, why, args };
}

/** What is decided next depends on what the leader says. */
export const electing: Situation<World> = {
  reason: 'Electing',
  decide(world) {
    const { overview } = world;
    if (!overview)
      return { message: 'waiting until a controller leads, and a broker answers', requeueAfterMs: 500 };
    const silent = brokersIn(world).filter((number) => !overview.brokers.includes(number));
    if (silent.length === 0) return undefined;
    const names = silent.map((number) => nameIn(world, number));
    return {
      message: `waiting until the leader hears ${names.join(', ')}`,
      about: names,
      requeueAfterMs: 500,
    };
  },
};

/** Without a majority nobody can say who votes, so it is noted while the leader can. */
export const votersNoted = votersNotedBy<World>((world) =>
  world.overview?.voters.map(({ number }) => nameIn(world, number)).sort(),
);

/** Its data is gone, and it never comes back under its name. */
export const voterGone: Situation<World> = {
  reason: 'VoterGone',
  decide(world) {
    const { overview } = world;
    const gone = overview?.voters
      .toSorted((a, b) => a.number - b.number)
      .find(({ number }) => !hasData(world, number));
    if (!overview || !gone) return undefined;
    const why = `${nameIn(world, gone.number)}: its data is gone, so it votes no more`;
    return {
      message: why,
      steps: [changeVoter(world, overview, 'removeVoter', gone, why)],
      requeueAfterMs: 500,
    };
  },
};

/** How many there are of the group of this member, in words. */
function countOf(world: World, group: string | undefined): string {
  const [count, wanted] =
    group === groups.controller
      ? [controllersIn(world).length, controllersWanted(world)]
      : [brokersIn(world).length, world.spec.members];
  return `${count} ${group ?? 'member'}s, ${wanted} wanted`;
}

export const growing: Situation<World> = {
  reason: 'Growing',
  decide(world) {
    const { lacking } = balanceOf(world);
    if (lacking.length === 0) return undefined;
    const next = highestNumber(world) + 1;
    const why = countOf(world, lacking[0]);
    return {
      message: why,
      steps: [...recordNumber(world, next), ...createMember(world, next, controllersIn(world), why)],
      requeueAfterMs: 500,
    };
  },
};

/** Controllers do not tell what has become of partitions. A new broker does. */
export const brokersGone: Situation<World> = {
  reason: 'BrokersGone',
  decide: (world) =>
    world.spec.controllers && brokersIn(world).length === 0 ? growing.decide(world) : undefined,
};

/** A controller begins without a vote, and gets one when it has all that the leader has. */
export const voting: Situation<World> = {
  reason: 'Voting',
  decide(world) {
    const { overview } = world;
    const numbers = controllersIn(world);
    if (!overview || overview.voters.length >= votersFor(Math.min(controllersWanted(world), numbers.length)))
      return undefined;
    const next = overview.observers
      .filter(({ number, isCurrent }) => isCurrent && numbers.includes(number))
      .sort((a, b) => a.number - b.number)[0];
    if (!next) return { message: 'waiting until another controller can vote', requeueAfterMs: 500 };
    const why = `${nameIn(world, next.number)}: it has caught up, so it votes`;
    return {
      message: why,
      steps: [changeVoter(world, overview, 'addVoter', next, why)],
      requeueAfterMs: 500,
    };
  },
};

/** The last one gives its partitions to the others, then its vote up, and then it goes with its volume. */
export const leaving: Situation<World> = {
  reason: 'Leaving',
  decide(world) {
    const { overview, pods, spec } = world;
    const last = balanceOf(world).surplus.at(-1);
    const pod = pods.find((each) => numberIn(world, each) === last);
    if (!overview || !pod || last === undefined) return undefined;
    const why = `${pod.name}: ${countOf(world, groupOf(world, last))}`;
    const others = brokersIn(world).filter((number) => number !== last);
    // Nothing moves to one that leaves next.
    const heirs = others.slice(0, Math.max(spec.members, overview.partitions.mostCopies));
    const emptied = brokersIn(world).includes(last) && emptying(world, overview, heirs, why);
    if (emptied) return emptied;
    const voter = overview.voters.find(({ number }) => number === last);
    if (voter)
      return {
        message: why,
        steps: [changeVoter(world, overview, 'removeVoter', voter, why)],
        requeueAfterMs: 500,
      };
    return { message: why, steps: dismiss(world, overview, pod, why), requeueAfterMs: 500 };
  },
};

/** Fewer members need fewer votes. Who leads keeps its own. */
export const voteTaken: Situation<World> = {
  reason: 'VoteTaken',
  decide(world) {
    const { overview, facts } = world;
    const wanted = controllersWanted(world);
    if (!overview || overview.voters.length <= votersFor(wanted)) return undefined;
    const leads = ({ number }: Voter) => {
      const said = facts.members[nameIn(world, number)];
      return said?.ok === true && said.value.role === 'leader';
    };
    const voter = overview.voters.filter((each) => !leads(each)).sort((a, b) => b.number - a.number)[0];
    if (!voter) return undefined;
    const why = `${nameIn(world, voter.number)}: votes no more, since ${wanted} members need ${votersFor(wanted)} votes`;
    return {
      message: why,
      steps: [changeVoter(world, overview, 'removeVoter', voter, why)],
      requeueAfterMs: 500,
    };
  },
};

/** Where it has a vote or a copy of anything by then, it stays. */
function dismiss(world: World, { place }: Overview, pod: PodFact, why: string): Step[] {
  const number = numberIn(world, pod);
  const evidence: Spared = { spared: { ...place, number, forGood: true } };
  const claim = claimOf(world, number);
  return [
    { ...deletePod(pod, why, evidence), disruptive: true },
    ...(isKept(claim) && claim ? [deleteClaim(claim, why, evidence)] : []),
  ];
}
