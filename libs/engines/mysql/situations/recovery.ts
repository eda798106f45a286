import {
  type Blocked,
  correctingDown,
  type Decided,
  dataUidOf,
  labels,
  type PodFact,
  returning,
  type Situation,
} from '../../../sdk/internal/plan.ts';
import { includes } from '../gtids.ts';
import { roles } from '../rules.ts';
import { bootstrapGroup, leaveGroup } from '../steps/plan.ts';
import {
  isExpected,
  isGrouped,
  isResponding,
  namesOf,
  type Responding,
  type Server,
  type World,
} from '../topology.ts';

/**
 * Recovery from a full outage or a lost majority. Restarted members cannot rejoin a group without a majority, so the group is
 * dissolved and bootstrapped again.
 *
 * 1. Wait until every member that has a pod or data answers (`awaited`), and none is in the middle of joining or leaving.
 * 2. Make the members that are still in the old group leave it (`dissolved`).
 * 3. Bootstrap a new group on the member whose GTID set contains all the others (`rebootstrapped`).
 * 4. The others join it, see `joining` in bootstrap.ts.
 *
 * Invariant: a group is bootstrapped only while every member with data is known to be outside any group, so there are never two.
 * The step checks that again when it runs (../steps/index.ts).
 */

/** Steps 1 to 3. They apply while no member that answers is in a group that accepts writes, or is about to. */
export const groupLost: Situation<World> = {
  reason: 'GroupLost',
  decide(world) {
    const { notes, servers } = world;
    const living = servers.filter(isResponding);
    if (!notes?.formed || living.some(isGrouped)) return undefined;
    const silent = servers.filter((server) => !isResponding(server) && isExpected(server));
    if (silent.length > 0) return awaited(world, silent);
    const busy = living.filter(({ report }) => report.isBusy);
    if (busy.length > 0) return { message: `waiting for ${namesOf(busy)}`, about: [], requeueAfterMs: 500 };
    // The members that have not left the old group yet.
    const left = living.filter(({ report }) => report.state !== 'offline');
    if (left.length > 0) return dissolved(living, left);
    return rebootstrapped(world, living);
  },
};

/**
 * Split brain: both groups may have acknowledged writes. Quorate never bootstraps a second group, so a user did, and
 * must choose.
 */
export const splitBrain: Situation<World> = {
  reason: 'GroupsApart',
  decide({ group }) {
    const hasInView = ({ report }: Responding, { name }: Responding) =>
      report.group.some((peer) => peer.name === name);
    // Two members are in separate groups if neither has the other in its view.
    const strangerTo = (one: Responding) =>
      group.find((other) => !hasInView(one, other) && !hasInView(other, one));
    const one = group.find(strangerTo);
    const other = one && strangerTo(one);
    if (!other) return undefined;
    const evidence = `split brain: ${one.name} and ${other.name} are in separate groups, and both may accept writes`;
    return {
      message: evidence,
      about: [one.name, other.name],
      blocked: {
        rule: 'a group that may have acknowledged writes is never stopped automatically',
        evidence,
        action:
          'compare their gtid_executed, save the transactions unique to the group that you discard, and run STOP GROUP_REPLICATION there',
      },
      requeueAfterMs: 5000,
    };
  },
};

/** How long a member may fail to start before the cluster is reported as blocked. */
const timeoutMs = 30_000;

/** Step 1. An unresponsive member may be in its own group, or have writes that no other member has. */
function awaited(world: World, silent: Server[]): Decided {
  // `groupLost` hides the later situations of the runbook, so missing pods are recreated and broken ones updated here.
  const { steps = [] } = returning.decide(world) ?? correctingDown.decide(world) ?? {};
  const message = `the group has no reachable majority: waiting for ${namesOf(silent)}`;
  const isStuck = ({ hindrance }: PodFact) =>
    hindrance?.runsSinceMs === null && world.nowMs - hindrance.sinceMs > timeoutMs;
  const stuck = silent.filter(({ pod }) => pod && (isStuck(pod) || isNodeLost(world, pod)));
  const blocked: Blocked = {
    rule: 'the group is bootstrapped again only when every member with data is known to be outside any group',
    evidence: `${namesOf(stuck)} cannot start or be reached`,
    action: `bring the member back; or, if its data is permanently lost, delete its PVC and pod: kubectl delete pvc,pod ${stuck[0]?.name}`,
  };
  return {
    message,
    about: silent.map(({ name }) => name),
    steps,
    requeueAfterMs: 1000,
    ...(stuck.length > 0 && steps.length === 0 && { blocked }),
  };
}

/** The pod's node is NotReady, or has been deleted. */
function isNodeLost({ facts }: World, { nodeName }: PodFact): boolean {
  const node = facts.nodes[nodeName ?? ''];
  return node?.ok === true && node.value?.ready !== true;
}

/**
 * Step 2. `left` are the members that are still in the old group. They leave it only if a peer that they cannot reach is no longer
 * among them, or if all of them are RECOVERING. Otherwise they are only partitioned, and the partition may heal.
 */
function dissolved(living: Responding[], left: Responding[]): Decided {
  const isOut = (name: string) => !left.some((server) => server.name === name);
  const missing = left.flatMap(({ report }) => report.group.filter(({ isHeard }) => !isHeard));
  const areAllRecovering = left.every(({ report }) => report.state === 'recovering');
  if (!areAllRecovering && !missing.some(({ name }) => isOut(name)))
    return { message: `${namesOf(left)} cannot reach each other`, about: [], requeueAfterMs: 1000 };
  const why = `${namesOf(left)}: leaving the group, which has lost its majority; all ${living.length} members are accounted for`;
  return {
    message: why,
    steps: left.map((server) => leaveGroup(server, true, why)),
    requeueAfterMs: 500,
  };
}

/** Step 3. All members are offline, and report their GTID sets as `has`. */
function rebootstrapped(world: World, living: Responding[]): Decided | undefined {
  const { notes } = world;
  const { leader } = notes ?? {};
  // The uid of the PVC of each member that was last recorded as up to date, see `recordGroup` in ../steps/plan.ts.
  const recordedPvcs = { ...leader?.followers, ...(leader && { [leader.name]: leader.claim }) };
  // Any other member has stale data or none. The primary's label counts too: with it, a user accepts a member's data.
  const isCurrent = ({ name, claim, pod }: Responding) =>
    recordedPvcs[name] === (dataUidOf({ claim, pod }) ?? '') || pod.role === roles.primary;
  const best = living.find(({ report }) =>
    living.every((other) => includes(report.has ?? '', other.report.has ?? '')),
  );
  // `best` has the transactions of all others, so it is up to date if any of them is.
  if (best && living.some(isCurrent)) {
    const why = `bootstrapping the group again on ${best.name}, which has every transaction of the other members`;
    const others = living.filter((server) => server !== best);
    return { message: why, steps: [bootstrapGroup(world, best, others, why)], requeueAfterMs: 200 };
  }
  const names = namesOf(living);
  const blocked: Blocked = best
    ? {
        rule: 'a cluster never resumes from stale data automatically',
        evidence: `${names}: not known to have been up to date when the group was lost`,
        action: `restore a backup; or continue with the data of ${best.name}: kubectl label pod ${best.name} ${labels.role}=${roles.primary} --overwrite`,
      }
    : {
        rule: 'transactions are never discarded automatically',
        evidence: `${names}: the GTID sets have diverged, and none contains all the others`,
        action:
          'compare their gtid_executed, and save what you need. Then delete the PVC and pod of each member to discard',
      };
  return {
    message: blocked.evidence,
    about: [],
    blocked,
    isDataLost: Boolean(best && leader),
    requeueAfterMs: 5000,
  };
}
