import { labels } from '../../../kube/object.ts';
import {
  correctingDown,
  type Decided,
  type PodFact,
  returning,
  type Situation,
} from '../../../members/index.ts';
import type { Blocked } from '../../../reconciler/blocked.ts';
import { includes } from '../gtids.ts';
import { roles } from '../rules.ts';
import { beginGroup, leaveGroup } from '../steps/plan.ts';
import {
  isExpected,
  isGrouped,
  isLiving,
  type Living,
  namesOf,
  type Server,
  type World,
} from '../topology.ts';

/**
 * No group takes writes any more: all its members were down at once, or more than half of them. Those that are started again do not
 * find back to a group that has lost its majority. So whoever is left in it leaves, and when everybody is known to be in no group,
 * the one that has the data of all others begins it again. The others join it.
 */
export const groupLost: Situation<World> = {
  reason: 'GroupLost',
  decide(world) {
    const { notes, servers } = world;
    const living = servers.filter(isLiving);
    if (!notes?.formed || living.some(isGrouped)) return undefined;
    const silent = servers.filter((server) => !isLiving(server) && isExpected(server));
    if (silent.length > 0) return awaited(world, silent);
    const busy = living.filter(({ said }) => said.isBusy);
    if (busy.length > 0) return { message: `waiting for ${namesOf(busy)}`, about: [], requeueAfterMs: 500 };
    const left = living.filter(({ said }) => said.state !== 'offline');
    if (left.length > 0) return dissolved(living, left);
    return begunAgain(world, living);
  },
};

/** Both may have confirmed writes. Quorate never begins a second group, so a person has, and knows which one is to stay. */
export const groupsApart: Situation<World> = {
  reason: 'GroupsApart',
  decide({ group }) {
    const lists = ({ said }: Living, { name }: Living) => said.group.some((peer) => peer.name === name);
    const apart = (one: Living) => group.find((other) => !lists(one, other) && !lists(other, one));
    const one = group.find(apart);
    const other = one && apart(one);
    if (!other) return undefined;
    const evidence = `${one.name} and ${other.name} are in groups of their own, and both may take writes`;
    return {
      message: evidence,
      about: [one.name, other.name],
      blocked: {
        rule: 'no group ends by itself that may have confirmed writes',
        evidence,
        action: `compare their gtid_executed, save what only one of them has, and end its group there: STOP GROUP_REPLICATION`,
      },
      requeueAfterMs: 5000,
    };
  },
};

/** For so long a member may be kept from starting until a person is told, in milliseconds. */
const patienceMs = 30_000;

/** Any of these may be in a group of its own, or have writes that no other has. */
function awaited(world: World, silent: Server[]): Decided {
  const { steps = [] } = returning.decide(world) ?? correctingDown.decide(world) ?? {};
  const message = `no majority of the group answers: waiting for ${namesOf(silent)}`;
  const isStuck = ({ hindrance }: PodFact) =>
    hindrance?.runsSinceMs === null && world.nowMs - hindrance.sinceMs > patienceMs;
  const stuck = silent.filter(({ pod }) => pod && (isStuck(pod) || isNodeLost(world, pod)));
  const blocked: Blocked = {
    rule: 'a group begins again only when all that have its data are known to be in none',
    evidence: `${namesOf(stuck)} cannot start or be reached`,
    action: `bring it back; or, if its data is lost for good, delete its claim and its pod: kubectl delete pvc,pod ${stuck[0]?.name}`,
  };
  return {
    message,
    about: silent.map(({ name }) => name),
    steps,
    requeueAfterMs: 1000,
    ...(stuck.length > 0 && steps.length === 0 && { blocked }),
  };
}

function isNodeLost({ facts }: World, { nodeName }: PodFact): boolean {
  const node = facts.nodes[nodeName ?? ''];
  return node?.ok === true && node.value?.ready !== true;
}

/** Only where one that they miss is out of the group for certain, or none of them has all data. Else they may hear each other again in a moment. */
function dissolved(living: Living[], left: Living[]): Decided {
  const isOut = (name: string) => !left.some((server) => server.name === name);
  const missing = left.flatMap(({ said }) => said.group.filter(({ isHeard }) => !isHeard));
  const isWithoutData = left.every(({ said }) => said.state === 'recovering');
  if (!isWithoutData && !missing.some(({ name }) => isOut(name)))
    return { message: `${namesOf(left)} do not hear each other`, about: [], requeueAfterMs: 1000 };
  const why = `${namesOf(left)}: the majority of the group is lost, and all ${living.length} members are known: it ends`;
  return {
    message: why,
    steps: left.map((server) => leaveGroup(server, true, why)),
    requeueAfterMs: 500,
  };
}

function begunAgain(world: World, living: Living[]): Decided | undefined {
  const { notes } = world;
  const { leader } = notes ?? {};
  const noted = { ...leader?.followers, ...(leader && { [leader.name]: leader.claim }) };
  // Whoever has never been in the group has nothing, or only old data.
  const isCurrent = ({ name, claim, pod }: Living) =>
    noted[name] === (claim?.uid ?? '') || pod.role === roles.primary;
  const best = living.find(({ said }) =>
    living.every((other) => includes(said.has ?? '', other.said.has ?? '')),
  );
  if (best && living.some(isCurrent)) {
    const why = `${best.name} begins the group again: it has all that the others have`;
    const others = living.filter((server) => server !== best);
    return { message: why, steps: [beginGroup(world, best, others, why)], requeueAfterMs: 200 };
  }
  const names = namesOf(living);
  const blocked: Blocked = best
    ? {
        rule: 'a cluster never goes on with old data by itself',
        evidence: `${names}: nobody knows them to have had all data when the group was lost`,
        action: `restore a backup; or go on with what ${best.name} has: kubectl label pod ${best.name} ${labels.role}=${roles.primary} --overwrite`,
      }
    : {
        rule: 'no transaction is given up by itself',
        evidence: `${names}: none has the transactions of all others`,
        action:
          'compare their gtid_executed, and save what you need. Then delete the claim and the pod of each that is to be given up',
      };
  return { message: blocked.evidence, about: [], blocked, requeueAfterMs: 5000 };
}
