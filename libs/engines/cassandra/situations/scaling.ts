import { isDeepStrictEqual } from 'node:util';
import {
  addingMembers,
  balanceOf,
  counted,
  deleteMember,
  deletePod,
  dueVersion,
  isDown,
  pvcOfPod,
  recordState,
  type Situation,
  waiting,
} from '../../../sdk/internal/plan.ts';
import { mayBeInRing } from '../facts.ts';
import type { Start } from '../rules.ts';
import type { State } from '../state.ts';
import type { CassandraActions } from '../steps/builder.ts';
import type { Left } from '../steps/index.ts';
import { hasData, isRackOverfull, numberIn, numbersIn, sentSoFar, type World } from '../topology.ts';
import { needsRepair } from './catch-up.ts';
import { cleanupDue } from './cleanups.ts';
import { command } from './command.ts';
import { repairing } from './repairs.ts';

/**
 * Adds members to the ring and decommissions them, one at a time. runbook.ts lists `scalingOut` and `leaving` after `waiting`, so
 * both start only while all members are available.
 *
 * A scale-in has three steps:
 * 1. `leaving` chooses the member, and stores its name in `notes.leaving`.
 * 2. `left` runs `nodetool decommission` on that member.
 * 3. `left` deletes the member's pod and PVC once no peer has it in the ring.
 */

/**
 * `--force` skips Cassandra's check of replication factors, which system keyspaces could fail. `leaving` checks the user
 * keyspaces.
 */
const decommission = 'decommission --force';

/**
 * Stores each member's host ID in `notes.places`, because a lost member cannot report its own. The same write schedules the
 * cleanup after a join, and clears `notes.leaving` once that member's pod and PVC are gone.
 */
export const ringNoted: Situation<World> = {
  reason: 'RingNoted',
  decide(world) {
    const { ring, notes } = world;
    if (!notes || ring.members.length === 0) return undefined;
    const { leaving: leaver, ...rest } = notes;
    const isInRing = (id: string) =>
      ring.members.some(({ report }) => report.id === id || id in report.peers);
    const kept = Object.entries(notes.places ?? {}).filter(
      ([name, { id }]) => isInRing(id) || hasData(world, name),
    );
    const places = {
      ...Object.fromEntries(kept),
      ...Object.fromEntries(
        ring.members.map((each) => [
          each.name,
          { id: each.report.id, ...(needsRepair(world, each) && { unrepaired: true as const }) },
        ]),
      ),
    };
    const isLeaving = leaver !== undefined && hasData(world, leaver);
    const updated: State = { ...rest, places, ...cleanupDue(world), ...(isLeaving && { leaving: leaver }) };
    if (ring.members.length > 1 || world.template.members === 1) delete updated.awaitsSecond;
    if (isDeepStrictEqual(updated, notes)) return undefined;
    const why = `recording the ring members: ${Object.keys(places).sort().join(', ')}`;
    return { message: why, steps: [recordState(world, updated, why)], requeueAfterMs: 100 };
  },
};

/**
 * Adds one member to the first rack that lacks one. It does not apply while versions are mixed, because streaming may fail across
 * versions.
 */
export const scalingOut: Situation<World> = {
  reason: 'Growing',
  decide(world) {
    const { template, pods } = world;
    const numbers = numbersIn(world);
    const { lacking } = balanceOf(world);
    if (lacking.length === 0 || pods.some(({ version }) => version !== dueVersion(world))) return undefined;
    const [rack] = lacking;
    const why = `${counted(numbers.length, 'member')}, ${template.members} wanted${rack ? `; rack ${rack} needs one more` : ''}`;
    return addingMembers(world, 1, { peers: numbers, replaces: '' } satisfies Start, why);
  },
};

/**
 * Reports the progress if the only unavailable member is one that streams its data. A joining member does not respond until it has
 * its data, so the progress comes from the senders.
 */
export const joining: Situation<World> = {
  reason: 'Joining',
  decide(world) {
    const [name, ...others] = waiting.decide(world)?.about ?? [];
    if (name === undefined || others.length > 0) return undefined;
    const pod = world.pods.find((each) => each.name === name);
    if (!pod || isDown(pod)) return undefined;
    const place = world.notes?.places?.[name];
    // A member with a stored host ID has joined before, unless it is still replacing a dead node.
    if (place && place.replaces === undefined) return undefined;
    const what = place ? 'streaming data to replace a lost member' : 'streaming data to join the ring';
    return { message: `${name}: ${what}${sentSoFar(world.ring)}`, about: [name], requeueAfterMs: 5000 };
  },
};

/**
 * Step 1. Picks the newest surplus member of its rack. The choice is stored first, because the decommission continues on the
 * member whatever later reconciles would choose.
 */
export const leaving: Situation<World> = {
  reason: 'Leaving',
  decide(world) {
    const { ring, template, notes } = world;
    const { surplus } = balanceOf(world);
    const last = ring.members.find(({ name }) => numberIn(world, name) === surplus.at(-1));
    const remaining = ring.members.length - 1;
    if (!notes || !last || remaining < template.members) return undefined;
    const why = `${last.name}: ${remaining + 1} members, ${template.members} wanted; decommissioning it`;
    // The user keyspace with the highest replication factor.
    const [most] = ring.members
      .flatMap(({ report }) => report.mostCopied ?? [])
      .sort((a, b) => b.copies - a.copies);
    if (!most || most.copies <= remaining) {
      const steps = [recordState(world, { ...notes, leaving: last.name }, why)];
      return { message: why, steps, requeueAfterMs: 100 };
    }
    const evidence = `keyspace ${most.keyspace} has replication factor ${most.copies}, but only ${counted(remaining, 'member')} would remain`;
    return {
      message: `${last.name}: ${evidence}`,
      blocked: {
        rule: 'a member is not decommissioned unless other members can take its replicas',
        evidence,
        action: `set spec.members to ${most.copies} or more; or lower the replication factor with ALTER KEYSPACE`,
      },
      // The scale-in can stay blocked for long, so scheduled repairs continue.
      steps: repairing.decide(world)?.steps ?? [],
      requeueAfterMs: 10_000,
    };
  },
};

/**
 * Steps 2 and 3. A decommissioned member stops responding, so its peers tell whether it has left. While it still responds and they
 * all list it, the decommission is cancelled if the spec needs the member again, or if a dead node must be replaced first.
 */
export const left: Situation<World> = {
  reason: 'Left',
  decide(world) {
    const { ring, notes, pods } = world;
    const pod = pods.find(({ name }) => name === notes?.leaving);
    const id = pod && notes?.places?.[pod.name]?.id;
    if (!pod || id === undefined) return undefined;
    const others = ring.members.filter(({ name }) => name !== pod.name);
    const isResponding = ring.members.length > others.length;
    // With this, the deletion asks the peers again when it runs, see steps/index.ts.
    const evidence = { id, others: others.map(({ ip }) => ip) };
    const hasDeadNode = ring.lost.length > 0;
    // Without a PVC the restart would drop data that the decommission is about to hand over.
    const isWanted = !isRackOverfull(world, pod.name) && !world.template.isThrowAway;
    if (
      notes &&
      isResponding &&
      (hasDeadNode || isWanted) &&
      others.every(({ report }) => id in report.peers)
    ) {
      const because = hasDeadNode ? 'another member has lost its data' : 'the spec needs it again';
      const why = `${pod.name}: cancelling the decommission, because ${because}`;
      // Only a restart aborts a decommission. With `stays`, the pod is deleted only if the member is still in the ring.
      const args: Left = { left: { ...evidence, stays: true } };
      const { leaving: _, ...rest } = notes;
      return {
        message: why,
        // The restart skips the gate. Waiting would let the decommission finish, or hold up the replacement of a lost member.
        acceptsDowntime: true,
        steps: [
          { ...deletePod<CassandraActions>(pod, why, args), disruptive: true },
          recordState(world, rest, `${why}; updating the stored state`),
        ],
        requeueAfterMs: 500,
      };
    }
    if (isResponding || others.length === 0 || others.some(({ report }) => mayBeInRing(id, report)))
      return command(pod, decommission, `${pod.name}: decommissioning${sentSoFar(ring)}`);
    const why = `${pod.name}: decommissioned`;
    const steps = deleteMember<CassandraActions>({ pod, claim: pvcOfPod(world, pod) }, why, {
      left: evidence,
    });
    return { message: why, steps, requeueAfterMs: 500 };
  },
};
