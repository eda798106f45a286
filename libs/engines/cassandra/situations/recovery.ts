import { servesIn } from '../../../members/facts/serving.ts';
import {
  correctingDown,
  memberName,
  type PodFact,
  recordNotes,
  type Situation,
} from '../../../members/index.ts';
import { balanceOf, joining } from '../../../members/spec/groups.ts';
import { minorOf } from '../../../members/spec/versions.ts';
import { createMember, deleteClaim, deletePod } from '../../../members/steps/plan.ts';
import { claimOfPod, highestNumber, wantedNames } from '../../../members/world.ts';
import type { Start } from '../rules.ts';
import {
  hasData,
  isRackOverfull,
  type Member,
  numberIn,
  numbersIn,
  sentSoFar,
  type World,
} from '../topology.ts';
import { command } from './command.ts';

/** Members that are away, and those whose data is gone. */

/** Members without data would begin a ring of their own; and whoever was joining finds nobody to join. */
export const allLost: Situation<World> = {
  reason: 'AllLost',
  decide(world) {
    const { ring, notes } = world;
    const places = Object.entries(notes?.places ?? {});
    // Whoever is to take the place of a lost member has nothing yet. Right after the cluster has begun, no place is noted.
    const joined = places.filter(([, { replaces }]) => replaces === undefined).map(([name]) => name);
    const names = places.length > 0 ? joined.sort() : wantedNames(world);
    if (ring.members.length > 0 || names.some((name) => hasData(world, name))) return undefined;
    const evidence = `no member that had data has a pod or a claim${joined.length > 0 ? `: ${joined.join(', ')}` : ''}`;
    return {
      message: evidence,
      blocked: {
        rule: 'no member begins where those that had the data are all gone: new ones would begin without it',
        evidence,
        action: 'bring the volumes back; or delete the resource, and create it again',
      },
      requeueAfterMs: 10_000,
    };
  },
};

/** It has its data, and its place. One that never joined goes on with that, and still takes the place that it was to take. */
export const returning: Situation<World> = {
  reason: 'Returning',
  decide(world) {
    const { notes, cluster } = world;
    const numbers = numbersIn(world);
    const missing = numbers.filter(
      (number) => !world.pods.some(({ name }) => numberIn(world, name) === number),
    );
    if (missing.length === 0) return undefined;
    const why = 'its claim keeps its data, so it returns';
    return {
      message: `${missing.length} members have no pod: ${why}`,
      steps: missing.flatMap((number) => {
        const { replaces = '' } = notes?.places?.[memberName(cluster.name, number)] ?? {};
        const peers = numbers.filter((other) => other !== number);
        const start: Start = { peers, replaces };
        return createMember(world, number, start, why);
      }),
    };
  },
};

/**
 * Nobody can join while a member is away, and this one never comes back. So whoever is joining makes room for its successor. So does one
 * that is not wanted any more: it may never find a node.
 */
export const joinerHeldUp: Situation<World> = {
  reason: 'JoinerHeldUp',
  decide(world) {
    const { ring, notes, pods } = world;
    const [lost] = ring.lost;
    const joiner = pods.find(
      ({ name, deleting }) =>
        !deleting && notes?.places?.[name] === undefined && !ring.members.some((each) => each.name === name),
    );
    if (!joiner || (!lost && !isRackOverfull(world, joiner.name))) return undefined;
    // It may have joined a moment ago, and have copies that nobody else has.
    const places = Object.values(notes?.places ?? {}).map(({ id }) => id);
    const known = ring.members.flatMap(({ said }) => Object.keys(said.peers));
    const isJoined = ({ said }: Member) => !places.includes(said.id);
    if (known.some((id) => !places.includes(id)) || ring.members.some(isJoined)) return undefined;
    const why = lost
      ? `${joiner.name}: it cannot join, because ${lost.name ?? lost.ip} has lost its data`
      : `${joiner.name}: has not joined, and is not wanted any more`;
    const claim = claimOfPod(world, joiner);
    return {
      message: why,
      steps: [deletePod(joiner, why), ...(claim && !claim.deleting ? [deleteClaim(claim, why)] : [])],
      requeueAfterMs: 500,
    };
  },
};

/** Members of different versions do not understand each other well enough to move data. A new one gets the version of before. */
const isMixed = ({ pods, template }: World): boolean =>
  pods.some(({ version }) => minorOf(version) !== minorOf(template.version));

/** For the same reason, nobody gets another version while one is joining: it could not join any more. */
export const correcting: Situation<World> = {
  reason: correctingDown.reason,
  decide(world) {
    const { pods, notes, template } = world;
    const hasJoined = ({ name }: PodFact) => {
      const place = notes?.places?.[name];
      return place !== undefined && place.replaces === undefined;
    };
    return correctingDown.decide(
      pods.every(hasJoined) ? world : { ...world, wantedVersion: template.version },
    );
  },
};

/** Its successor gets the same part of the data from those that have copies. It is in the same rack. */
export const placeTaken: Situation<World> = {
  reason: 'PlaceTaken',
  decide(world) {
    const { ring, notes, pods } = world;
    const { lacking } = balanceOf(world);
    const lost = ring.lost.find(({ rack }) => lacking.includes(rack));
    const numbers = numbersIn(world);
    if (!lost || !notes || isMixed(world)) return undefined;
    if (!pods.every((pod) => servesIn(world, pod))) return undefined;
    const next = highestNumber(world) + 1;
    const name = memberName(world.cluster.name, next);
    const who = lost.name ?? lost.ip;
    const why = `${name}: takes the place of ${who}, whose data is gone`;
    const places = { ...notes.places, [name]: { id: lost.id, replaces: lost.ip } };
    if (lost.name !== undefined) delete places[lost.name];
    const start: Start = { peers: numbers, replaces: lost.ip };
    return {
      message: why,
      steps: [
        recordNotes(world, { ...notes, lastNumber: next, places }, why),
        ...createMember(joining(world, lost.rack), next, start, why),
      ],
      requeueAfterMs: 500,
    };
  },
};

/** Nobody is wanted in its place, so the others take over its part of the data. */
export const placeGivenUp: Situation<World> = {
  reason: 'PlaceGivenUp',
  decide(world) {
    const [lost] = world.ring.lost;
    const [member] = world.ring.members;
    if (!lost || !member || isMixed(world)) return undefined;
    const why = `${lost.name ?? lost.ip}: its data is gone, and nobody is wanted in its place, so the others take over its part${sentSoFar(world.ring)}; if that lasts for hours, kubectl -n ${world.cluster.namespace} delete pod ${member.name}, and it begins anew`;
    return command(member.pod, `removenode ${lost.id}`, why);
  },
};
