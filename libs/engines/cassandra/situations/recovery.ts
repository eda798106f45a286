import {
  balanceOf,
  correctingDown,
  createMember,
  deletePod,
  deletePvc,
  highestNumber,
  howToStartEmpty,
  joining,
  memberName,
  minorOf,
  type PodFact,
  pvcOfPod,
  recordState,
  returningWith,
  type Situation,
  servesIn,
  wantedNames,
} from '../../../sdk/internal/plan.ts';
import type { Start } from '../rules.ts';
import { hasData, isRackOverfull, type Member, numbersIn, sentSoFar, type World } from '../topology.ts';
import { command } from './command.ts';

/**
 * Recovers from the loss of members. A member that still has its PVC gets a new pod. One that has lost its data stays in the ring
 * as a dead node (`ring.lost`), until a new member replaces it or `nodetool removenode` removes it.
 *
 * `notes.places` stores each member's host ID by member name. While a replacement is still streaming, its entry has `replaces`,
 * the address of the dead node.
 */

/** Blocks once all members with data are lost. Empty members would start a new ring, and a joining member has no ring to join. */
export const allLost: Situation<World> = {
  reason: 'AllLost',
  decide(world) {
    const { ring, notes } = world;
    const places = Object.entries(notes?.places ?? {});
    // A pending replacement has no data yet. Right after bootstrap, no host IDs are stored.
    const joined = places.filter(([, { replaces }]) => replaces === undefined).map(([name]) => name);
    const names = places.length > 0 ? joined.sort() : wantedNames(world);
    if (ring.members.length > 0 || names.some((name) => hasData(world, name))) return undefined;
    const evidence = `no member that had data has a pod or a PVC${joined.length > 0 ? `: ${joined.join(', ')}` : ''}`;
    return {
      message: evidence,
      isDataLost: true,
      blocked: {
        rule: 'no member is created after all members with data are lost: the cluster would start empty',
        evidence,
        action: `restore the volumes or a backup; or ${howToStartEmpty(world)}`,
      },
      requeueAfterMs: 10_000,
    };
  },
};

/**
 * Recreates missing pods on their PVCs. A member that had not joined resumes its bootstrap or replacement. An empty `replaces`
 * means that the member replaces no dead node.
 */
export const returning = returningWith<World>(
  ({ notes }, peers, name): Start => ({ peers, replaces: notes?.places?.[name]?.replaces ?? '' }),
);

/**
 * Deletes a member that has not joined the ring yet, in two cases. Cassandra lets no member join while another is dead, so the
 * dead node's replacement must go first. And a joining member that is surplus may never be scheduled.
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
    // A host ID that is not stored yet may be the joiner's. It would then have just joined, and may hold the only replica of some data.
    const storedIds = Object.values(notes?.places ?? {}).map(({ id }) => id);
    const peerIds = ring.members.flatMap(({ report }) => Object.keys(report.peers));
    const hasNewId = ({ report }: Member) => !storedIds.includes(report.id);
    if (peerIds.some((id) => !storedIds.includes(id)) || ring.members.some(hasNewId)) return undefined;
    const why = lost
      ? `${joiner.name}: cannot join, because ${lost.name ?? lost.ip} has lost its data`
      : `${joiner.name}: has not joined, and is no longer needed`;
    const claim = pvcOfPod(world, joiner);
    return {
      message: why,
      steps: [deletePod(joiner, why), ...(claim && !claim.deleting ? [deletePvc(claim, why)] : [])],
      requeueAfterMs: 500,
    };
  },
};

/** Whether a pod runs another minor version than a new member would get. Streaming does not work across versions. */
const isMixed = ({ pods, template }: World): boolean =>
  pods.some(({ version }) => minorOf(version) !== minorOf(template.version));

/**
 * Applies the current spec to members that are down. While a member is joining, the spec's version is replaced by the recorded
 * one, so that no member changes its version during the streaming.
 */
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

/** Replaces a dead node in the same rack. The replacement streams the same ranges from the other replicas. */
export const replacingDeadNode: Situation<World> = {
  reason: 'PlaceTaken',
  decide(world) {
    const { ring, notes, pods } = world;
    // The racks that have fewer members than the spec asks for.
    const { lacking } = balanceOf(world);
    const lost = ring.lost.find(({ rack }) => lacking.includes(rack));
    const numbers = numbersIn(world);
    if (!lost || !notes || isMixed(world)) return undefined;
    if (!pods.every((pod) => servesIn(world, pod))) return undefined;
    const next = highestNumber(world) + 1;
    const name = memberName(world.cluster.name, next);
    const who = lost.name ?? lost.ip;
    const why = `${name}: replacing ${who}, whose data is lost`;
    // The replacement takes over the dead node's entry. The entry is stored before the pod exists.
    const places = { ...notes.places, [name]: { id: lost.id, replaces: lost.ip } };
    if (lost.name !== undefined) delete places[lost.name];
    const start: Start = { peers: numbers, replaces: lost.ip };
    return {
      message: why,
      steps: [
        recordState(world, { ...notes, lastNumber: next, places }, why),
        ...createMember(joining(world, lost.rack), next, start, why),
      ],
      requeueAfterMs: 500,
    };
  },
};

/** How often a pod is recreated for another IP address. Some network plugins give it the same address every time. */
const maxReaddressed = 3;

/**
 * Recreates the pod of a replacement that has got the dead node's own IP address, as happens after a Kubernetes node has rebooted.
 * At that address the replacement gets no writes while it streams, and if it fails once, the other members may never gossip with
 * it again. The start script waits for this deletion.
 */
export const addressReused: Situation<World> = {
  reason: 'PlaceTaken',
  decide(world) {
    const { pods, notes } = world;
    const pod = pods.find(({ name, ip, deleting }) => !deleting && ip === notes?.places?.[name]?.replaces);
    const place = pod && notes?.places?.[pod.name];
    const readdressed = (place?.readdressed ?? 0) + 1;
    if (!pod || !notes || !place || readdressed > maxReaddressed) return undefined;
    const why = `${pod.name}: recreating its pod, because it has the address of the member that it replaces`;
    const places = { ...notes.places, [pod.name]: { ...place, readdressed } };
    return {
      message: why,
      steps: [recordState(world, { ...notes, places }, why), deletePod(pod, why)],
      requeueAfterMs: 500,
    };
  },
};

/** Removes a dead node that needs no replacement. runbook.ts lists `replacingDeadNode` first, which takes those that need one. */
export const removingDeadNode: Situation<World> = {
  reason: 'PlaceGivenUp',
  decide(world) {
    const [lost] = world.ring.lost;
    const [member] = world.ring.members;
    if (!lost || !member || isMixed(world)) return undefined;
    const why = `${lost.name ?? lost.ip}: its data is lost and no replacement is needed; running nodetool removenode${sentSoFar(world.ring)}; if it hangs for hours, restart it: kubectl -n ${world.cluster.namespace} delete pod ${member.name}`;
    return command(member.pod, `removenode ${lost.id}`, why);
  },
};
