import {
  addingMembers,
  type Cause,
  correctingDown,
  counted,
  deletePod,
  followRole,
  howToStartEmpty,
  labels,
  memberNumber,
  removeMember,
  roleCommands,
  type Situation,
  votersRecordedBy,
  whySurplus,
} from '../../../sdk/internal/plan.ts';
import { departure } from '../departure.ts';
import { maxVoters } from '../facts.ts';
import { giveVote, goOnAlone, join, leave, setPassword, stepUp } from '../steps/plan.ts';
import { hasData, isReachable, type Member, namesIn, unavailableIn, type World } from '../topology.ts';
import { labelsPrimary } from './primary-service.ts';

/**
 * Changes the membership of the replica set, one member at a time, and recovers a replica set that has no primary.
 *
 * - A new member gets a pod (`scalingOut`), joins as a non-voter (`joining`), and gets a vote once it has synced (`voting`).
 * - A member is removed if it is surplus (`leaving`), has lost its data (`memberGone`), or has fallen off the oplog, which makes it
 *   `stale` (`staleReplaced`). `scalingOut` replaces it under a new name.
 *
 * `world.set` is the newest replica set config that any member has, with its `voters` and its non-voters (`others`). A member
 * `isCurrent` if it lags the primary by seconds at most.
 *
 * Invariant: only a user can ask for a forced reconfig, because that can lose acknowledged writes. Every other change goes through
 * the primary.
 */

/** Records the voters in the stored state. A voter with a wiped volume has forgotten its votes, so it must not start. */
export const votersNoted = votersRecordedBy<World>(
  ({ primary, set }) => (primary ? set?.voters : undefined),
  'one of them comes back without its data',
);

/** The role label with which the user picks the member to force-reconfigure around. It is never one that Quorate sets. */
const survivorRoleOf = (world: World): string => (labelsPrimary(world) ? 'survivor' : 'primary');

/**
 * A majority of voters is permanently lost. Continuing would silently drop the writes that only they had, so the user
 * decides.
 */
export const majorityLost: Situation<World> = {
  reason: 'MajorityLost',
  decide(world) {
    const { set, members, primary } = world;
    const voters = set?.voters ?? [];
    // A member that has not joined has no data.
    const survivors = members.filter((member) => hasData(member) && member.report?.state !== 'new');
    const survivingVoters = survivors.filter(({ name }) => voters.includes(name));
    const isLost = set ? survivingVoters.length * 2 <= voters.length : survivors.length === 0;
    if (primary || !isLost) return undefined;
    const evidence = set
      ? `no majority: ${survivingVoters.length} of ${voters.length} voting members still have their data`
      : 'all members have lost their data';
    const chosen = survivorRoleOf(world);
    const member = survivors.filter(isReachable).find(({ pod }) => pod.role === chosen);
    if (member) {
      const why = `forcing a reconfig with ${member.name} as the only member, as its ${labels.role} label requests`;
      // The label is removed afterwards, so that it requests only this one reconfig.
      const steps = [goOnAlone(world, member, why), ...followRole(world, chosen, [])];
      return { message: why, steps, requeueAfterMs: 500 };
    }
    const goOn = `to continue with the data of one member: ${roleCommands(survivors.filter(isReachable), chosen)}`;
    return {
      message: evidence,
      isDataLost: true,
      about: voters,
      blocked: {
        rule: 'a forced reconfig can lose acknowledged writes, so it is never automatic',
        evidence,
        action: survivors.some(isReachable)
          ? `restore a backup; or, ${goOn}`
          : `restore a backup; or, for an empty replica set, ${howToStartEmpty(world)}`,
      },
      requeueAfterMs: 10_000,
    };
  },
};

/**
 * A member that cannot resolve its own host name at startup considers itself removed, which is the state `apart`, until a peer
 * contacts it. If that happens to all members, no peer ever does, so all are restarted.
 */
export const allApart: Situation<World> = {
  reason: 'AllApart',
  decide(world) {
    // A member that has never joined cannot contact the others.
    const joined = world.members.filter(isReachable).filter(({ report }) => report.state !== 'new');
    if (joined.length === 0 || joined.some(({ report }) => report.state !== 'apart')) return undefined;
    const why = 'restarting it, because no member could resolve its own host name at startup';
    const pods = joined.map(({ pod }) => pod).filter(({ deleting }) => !deleting);
    return {
      message: 'no member finds itself in the replica set config: restarting them',
      about: pods.map(({ name }) => name),
      steps: pods.map((pod) => deletePod(pod, `pod ${pod.name}: ${why}`)),
      requeueAfterMs: 500,
    };
  },
};

/**
 * No member reports itself as primary. The members would hold an election after a timeout. If the former primary's pod is not ready
 * and a majority of the voters answers, Quorate skips that wait with `replSetStepUp`. That is safe: if the former primary is in fact
 * running, it merely steps down.
 */
export const electing: Situation<World> = {
  reason: 'Electing',
  decide(world) {
    const { primary, members, set, pods } = world;
    if (primary) return undefined;
    // The member that the others still regard as primary.
    const before = members.find(({ report }) => report?.primary)?.report?.primary ?? null;
    const about = members.map(({ name }) => name);
    // This situation hides all later ones, and the election may need a member that is down. So such pods are updated meanwhile.
    const { steps = [] } = correctingDown.decide(world) ?? {};
    const waits = { about, steps, requeueAfterMs: 500 };
    if (pods.some(({ name, ready }) => name === before && ready))
      return {
        ...waits,
        message: `${before} does not respond, but the other members still see it as primary`,
      };
    const voters = members.filter(isReachable).filter(({ name }) => set?.voters.includes(name));
    const candidates = voters.filter(({ report, pod }) => report.state === 'secondary' && !pod.deleting);
    if (candidates.length === 0 || !set || voters.length * 2 <= set.voters.length)
      return { ...waits, message: 'no primary: waiting for an election' };
    const why = `${before ?? 'no member'} is${before ? ' no longer' : ''} primary: stepping up a secondary that has all data`;
    return { ...waits, message: why, steps: [...steps, stepUp(before, candidates, why)] };
  },
};

/**
 * A member without its data has forgotten its votes, so it is replaced under a new name. This removes it from the replica set
 * config, and then deletes its pod.
 */
export const memberGone: Situation<World> = {
  reason: 'MemberGone',
  decide(world) {
    const { set, members, primary, cluster } = world;
    if (!primary) return undefined;
    const isThere = (name: string) => members.some((member) => member.name === name && hasData(member));
    // A user may have added other hosts to the replica set by hand. Those are left alone.
    const isOurs = (name: string) => memberNumber(cluster.name, name) !== undefined;
    const gone = namesIn(set).find((name) => isOurs(name) && !isThere(name));
    if (gone !== undefined) {
      const why = `${gone}: its data is lost; removing it from the replica set`;
      return { message: why, steps: [leave(world, primary, gone, why)], requeueAfterMs: 200 };
    }
    const pod = members.find((member) => !hasData(member) && member.pod?.deleting === false)?.pod;
    if (!pod) return undefined;
    const why = `pod ${pod.name}: its PVC is gone and will not be recreated`;
    return { message: why, steps: [deletePod(pod, why)], requeueAfterMs: 300 };
  },
};

const staleIn = ({ members }: World): Member[] => members.filter(({ report }) => report?.state === 'stale');

/**
 * A stale member that has no vote although one is free has never caught up. It has started from a VolumeSnapshot that is older than
 * the oplog, so it has nothing that the snapshot lacks.
 */
const isStaleNewcomer = ({ set }: World, { name }: Member): boolean =>
  set?.others.includes(name) === true && set.voters.length < maxVoters;

/**
 * The stale member that may be removed now. A newcomer may go at once. Any other may hold the only second copy of the data, so it
 * stays until two members are current, only stale members are unavailable, and no other pod is terminating.
 */
function replaceableIn(world: World): Member | undefined {
  const { members, pods } = world;
  const stale = staleIn(world);
  const newcomer = stale.find((each) => isStaleNewcomer(world, each));
  if (newcomer) return newcomer;
  const [member] = stale;
  if (members.filter(({ report }) => report?.isCurrent).length < 2) return undefined;
  if (unavailableIn(world).some((name) => !stale.some((each) => each.name === name))) return undefined;
  return pods.some((pod) => pod !== member?.pod && pod.deleting) ? undefined : member;
}

/** Removes a stale member. Its replacement does an initial sync, see libs/members/backup/snapshots/replica.ts. */
export const staleReplaced: Situation<World> = {
  reason: 'MemberStale',
  decide(world) {
    const member = replaceableIn(world);
    if (!world.primary || !member) return undefined;
    return removeMember(world, departure, member, cannotCatchUp);
  },
};

const cannotCatchUp = 'it has fallen off the oplog';

export const staleCauses = (world: World): Cause[] =>
  staleIn(world).map(({ name }) => ({
    reason: 'MemberStale',
    object: name,
    problem: `${cannotCatchUp}, and needs an initial sync`,
    action: 'nothing, unless another member is down: Quorate replaces it once the others are healthy',
    sinceMs: 0,
  }));

/**
 * Scale-in removes one member at a time, and only while all others are available. Members outside the replica set config go first,
 * then those that are not current, then the newest. If that is the primary, `removeMember` switches over first.
 */
export const leaving: Situation<World> = {
  reason: 'Leaving',
  decide(world) {
    const { set, members, primary, template, pods } = world;
    if (!primary || members.length <= template.members) return undefined;
    const isIn = ({ name }: Member) => namesIn(set).includes(name);
    const isCurrent = ({ report }: Member) => report?.isCurrent === true;
    const [member] = members.toSorted(
      (a, b) =>
        Number(isIn(a)) - Number(isIn(b)) ||
        Number(isCurrent(a)) - Number(isCurrent(b)) ||
        b.number - a.number,
    );
    if (!member) return undefined;
    const isAnotherUnavailable = unavailableIn(world).some((name) => name !== member.name);
    const isAnotherTerminating = pods.some((pod) => pod !== member.pod && pod.deleting);
    if (isAnotherUnavailable || isAnotherTerminating) return undefined;
    return removeMember(world, departure, member, whySurplus(world, members.length));
  },
};

/**
 * Starts all missing members at once. Adds an extra one if a member is stale and fewer than two are current, because `replaceableIn`
 * keeps the stale member until there are two.
 */
export const scalingOut: Situation<World> = {
  reason: 'Growing',
  decide(world) {
    const { members, template } = world;
    const needsExtra =
      members.some(({ report }) => report?.state === 'stale') &&
      members.filter(({ report }) => report?.isCurrent).length < 2;
    const missing = template.members + (needsExtra ? 1 : 0) - members.length;
    if (missing <= 0) return undefined;
    const why = `${counted(members.length, 'member')}, ${template.members} wanted`;
    return addingMembers(world, missing, undefined, why);
  },
};

/** Adds the next member as a non-voter, once the existing ones have synced. */
export const joining: Situation<World> = {
  reason: 'Joining',
  decide(world) {
    const { set, members, primary } = world;
    if (!primary || !set) return undefined;
    const isIn = ({ name }: Member) => namesIn(set).includes(name);
    // A stale member never catches up, so it is not waited for.
    const isDone = ({ report }: Member) => report?.isCurrent || report?.state === 'stale';
    if (members.some((member) => isIn(member) && !isDone(member))) return undefined;
    const next = members.filter(isReachable).find((member) => !isIn(member) && !member.pod.deleting);
    if (!next) return undefined;
    const why = `${next.name}: joining the replica set for an initial sync`;
    return { message: why, steps: [join(world, primary, next, why)], requeueAfterMs: 300 };
  },
};

/**
 * A synced member gets a vote as soon as one is free. MongoDB can withhold the vote itself, but not in 4.4, and it does
 * not report for which member.
 */
export const voting: Situation<World> = {
  reason: 'Voting',
  decide(world) {
    const { set, members, primary } = world;
    if (!primary || !set || set.voters.length >= maxVoters) return undefined;
    const next = members
      .filter(isReachable)
      .find(({ name, report, pod }) => set.others.includes(name) && report.isCurrent && !pod.deleting);
    if (!next) return undefined;
    const why = `${next.name}: synced; making it a voting member`;
    return { message: why, steps: [giveVote(world, primary, next, why)], requeueAfterMs: 200 };
  },
};

/** Keeps the password and the roles of the application's user up to date on the primary. */
export const passwordSet: Situation<World> = {
  reason: 'PasswordSet',
  decide(world) {
    const steps = world.primary ? setPassword(world, world.primary) : [];
    return steps[0] && { message: steps[0].why, steps, requeueAfterMs: 200 };
  },
};
