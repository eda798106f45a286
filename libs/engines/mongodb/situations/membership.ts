import { labels } from '../../../kube/object.ts';
import { correctingDown, memberNumber, type Situation, takeRole } from '../../../members/index.ts';
import { votersNotedBy } from '../../../members/situations/state.ts';
import { createMember, deletePod, recordNumber } from '../../../members/steps/plan.ts';
import { highestNumber } from '../../../members/world.ts';
import { mostVoters } from '../facts.ts';
import { giveVote, goOnAlone, handOver, join, leave, remove, setPassword, stepUp } from '../steps/plan.ts';
import { hasData, isLiving, type Member, namesIn, silentIn, type World } from '../topology.ts';

/** Who belongs to the replica set. One joins or leaves at a time. */

/** A member whose volume was emptied has forgotten for what it voted, so it does not begin with that. */
export const votersNoted = votersNotedBy<World>(
  ({ primary, set }) => (primary ? set?.voters : undefined),
  'one of them comes back without its data',
);

/** The word of a person, on a pod: it goes on with what it has, and the others join it. */
const chosen = 'primary';

/**
 * Most of those that vote are gone for good. What only they had is lost, and whoever would go on alone would say that it is not. So a
 * person decides.
 */
export const majorityLost: Situation<World> = {
  reason: 'MajorityLost',
  decide(world) {
    const { set, members, primary } = world;
    const voters = set?.voters ?? [];
    // Who has yet to join has nothing.
    const left = members.filter((member) => hasData(member) && member.said?.state !== 'new');
    const voting = left.filter(({ name }) => voters.includes(name));
    const isLost = set ? voting.length * 2 <= voters.length : left.length === 0;
    if (primary || !isLost) return undefined;
    const evidence = set
      ? `${voting.length} of ${voters.length} members that vote still have their data: no majority`
      : 'the data of all its members is gone';
    const member = left.filter(isLiving).find(({ pod }) => pod.role === chosen);
    if (member) {
      const why = `${member.name} goes on with what it has: its label ${labels.role} says so`;
      const steps = [goOnAlone(world, member, why), ...takeRole(world, chosen)];
      return { message: why, steps, requeueAfterMs: 500 };
    }
    const goOn = `to go on with what one of them has: kubectl label pod NAME ${labels.role}=${chosen}`;
    return {
      message: evidence,
      about: voters,
      blocked: {
        rule: 'members that may lack confirmed writes go on without the others only when a person says so',
        evidence,
        action: left.some(isLiving)
          ? `restore a backup; or, ${goOn}`
          : 'restore a backup; or delete the resource and create it again for an empty replica set',
      },
      requeueAfterMs: 10_000,
    };
  },
};

/**
 * Where DNS does not know a member's own host when it starts, the member takes itself for none of the replica set, until another one
 * comes to it. Where all do, none comes.
 */
export const allApart: Situation<World> = {
  reason: 'AllApart',
  decide(world) {
    // Who has yet to join has nothing to tell them.
    const known = world.members.filter(isLiving).filter(({ said }) => said.state !== 'new');
    if (known.length === 0 || known.some(({ said }) => said.state !== 'apart')) return undefined;
    const why = 'it did not find its own host when it started, and no other member does, so it starts again';
    const pods = known.map(({ pod }) => pod).filter(({ deleting }) => !deleting);
    return {
      message: 'no member knows any more that it is one: they start again',
      about: pods.map(({ name }) => name),
      steps: pods.map((pod) => deletePod(pod, `pod ${pod.name}: ${why}`)),
      requeueAfterMs: 500,
    };
  },
};

/**
 * They elect one by themselves, when they have not heard of the last one for a while. Where Kubernetes says that its process has ended,
 * there is nothing to wait for. If it leads nevertheless, it only hands over.
 */
export const electing: Situation<World> = {
  reason: 'Electing',
  decide(world) {
    const { primary, members, set, pods } = world;
    if (primary) return undefined;
    const before = members.find(({ said }) => said?.primary)?.said?.primary ?? null;
    const about = members.map(({ name }) => name);
    const { steps = [] } = correctingDown.decide(world) ?? {};
    const waits = { about, steps, requeueAfterMs: 500 };
    if (pods.some(({ name, ready }) => name === before && ready))
      return { ...waits, message: `${before} leads by the word of the others, and does not answer` };
    const voters = members.filter(isLiving).filter(({ name }) => set?.voters.includes(name));
    const able = voters.filter(({ said, pod }) => said.state === 'secondary' && !pod.deleting);
    if (able.length === 0 || !set || voters.length * 2 <= set.voters.length)
      return { ...waits, message: 'no member leads: waiting until they elect one' };
    const why = `${before ?? 'nobody'} leads${before ? ' no more' : ''}: one that has all data takes over`;
    return { ...waits, message: why, steps: [...steps, stepUp(before, able, why)] };
  },
};

/** Its data is gone, so it has forgotten how it voted. It never returns under its name: another one takes its place. */
export const memberGone: Situation<World> = {
  reason: 'MemberGone',
  decide(world) {
    const { set, members, primary, cluster } = world;
    if (!primary) return undefined;
    const isThere = (name: string) => members.some((member) => member.name === name && hasData(member));
    // Others may have been added by hand.
    const isOurs = (name: string) => memberNumber(cluster.name, name) !== undefined;
    const gone = namesIn(set).find((name) => isOurs(name) && !isThere(name));
    if (gone !== undefined) {
      const why = `${gone}: its data is gone, so it is no member any more`;
      return { message: why, steps: [leave(world, primary, gone, why)], requeueAfterMs: 200 };
    }
    const pod = members.find((member) => !hasData(member) && member.pod?.deleting === false)?.pod;
    if (!pod) return undefined;
    const why = `pod ${pod.name}: its claim is gone, and it gets no other one`;
    return { message: why, steps: [deletePod(pod, why)], requeueAfterMs: 300 };
  },
};

/** Another member takes its place, as soon as two have all data and no other one is missed. */
export const staleReplaced: Situation<World> = {
  reason: 'MemberStale',
  decide(world) {
    const { members, primary, pods } = world;
    const [member, ...more] = members.filter(({ said }) => said?.state === 'stale');
    if (!primary || !member || members.filter(({ said }) => said?.isCurrent).length < 2) return undefined;
    const others = silentIn(world).filter((name) => ![member, ...more].some((each) => each.name === name));
    if (others.length > 0 || pods.some((pod) => pod !== member.pod && pod.deleting)) return undefined;
    const why = `${member.name}: ${cannotCatchUp}, so another one takes its place`;
    return { message: why, steps: remove(world, primary, member, why), requeueAfterMs: 500 };
  },
};

const cannotCatchUp = 'the others do not have all writes any more that it has missed';

/** Whoever is surplus and does not serve goes first, and then who came last. */
export const leaving: Situation<World> = {
  reason: 'Leaving',
  decide(world) {
    const { set, members, primary, template, pods } = world;
    if (!primary || members.length <= template.members) return undefined;
    const isIn = ({ name }: Member) => namesIn(set).includes(name);
    const serves = ({ said }: Member) => said?.isCurrent === true;
    const [member] = members.toSorted(
      (a, b) =>
        Number(isIn(a)) - Number(isIn(b)) || Number(serves(a)) - Number(serves(b)) || b.number - a.number,
    );
    const others = silentIn(world).filter((name) => name !== member?.name);
    if (!member || others.length > 0 || pods.some((pod) => pod !== member.pod && pod.deleting))
      return undefined;
    const { name } = member;
    const why = `${name}: ${members.length} members, ${template.members} wanted`;
    if (member === primary)
      return {
        message: why,
        steps: [handOver(primary, `${name} hands over, and leaves`)],
        requeueAfterMs: 500,
      };
    return { message: why, steps: remove(world, primary, member, why), requeueAfterMs: 500 };
  },
};

/** All that are missing are started at once; and one more, where only one has all data, and another one never gets it. */
export const growing: Situation<World> = {
  reason: 'Growing',
  decide(world) {
    const { members, template } = world;
    const isAlone =
      members.some(({ said }) => said?.state === 'stale') &&
      members.filter(({ said }) => said?.isCurrent).length < 2;
    const missing = template.members + Number(isAlone) - members.length;
    if (missing <= 0) return undefined;
    const last = highestNumber(world);
    const why = `${members.length} members, ${template.members} wanted`;
    return {
      message: why,
      steps: [
        ...recordNumber(world, last + missing),
        ...Array.from({ length: missing }, (_, index) => last + 1 + index).flatMap((number) =>
          createMember(world, number, undefined, why),
        ),
      ],
      requeueAfterMs: 500,
    };
  },
};

/** When all that are members have their data, the next one joins, without a vote. */
export const joining: Situation<World> = {
  reason: 'Joining',
  decide(world) {
    const { set, members, primary } = world;
    if (!primary || !set) return undefined;
    const isIn = ({ name }: Member) => namesIn(set).includes(name);
    const isDone = ({ said }: Member) => said?.isCurrent || said?.state === 'stale';
    if (members.some((member) => isIn(member) && !isDone(member))) return undefined;
    const next = members.filter(isLiving).find((member) => !isIn(member) && !member.pod.deleting);
    if (!next) return undefined;
    const why = `${next.name}: joins, and gets the data of the others`;
    return { message: why, steps: [join(world, primary, next, why)], requeueAfterMs: 300 };
  },
};

/**
 * Whoever has joined votes as soon as it has its data; of more than can vote, one takes the place of one that has left. MongoDB could
 * hold a vote back by itself, but not in 4.4, and it would not tell whose.
 */
export const voting: Situation<World> = {
  reason: 'Voting',
  decide(world) {
    const { set, members, primary } = world;
    if (!primary || !set || set.voters.length >= mostVoters) return undefined;
    const next = members
      .filter(isLiving)
      .find(({ name, said, pod }) => set.others.includes(name) && said.isCurrent && !pod.deleting);
    if (!next) return undefined;
    const why = `${next.name}: has the data, and votes from now on`;
    return { message: why, steps: [giveVote(world, primary, next, why)], requeueAfterMs: 200 };
  },
};

export const passwordSet: Situation<World> = {
  reason: 'PasswordSet',
  decide(world) {
    const steps = world.primary ? setPassword(world, world.primary) : [];
    return steps[0] && { message: steps[0].why, steps, requeueAfterMs: 200 };
  },
};
