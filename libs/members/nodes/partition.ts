import type { PodFact } from '../facts/facts.ts';
import { nodeOf } from '../facts/nodes.ts';
import { lacksRoom } from '../facts/volume-use.ts';
import type { Cause } from '../feature.ts';
import { answers } from '../health/serving.ts';
import { addressOf } from '../names.ts';
import { recordState } from '../objects/record-state.ts';
import { diskFaultOf } from '../state/disks.ts';
import { type Situation, type World, wantedNames } from '../world.ts';

/**
 * Tells a network partition from the failure of all replicas, for databases whose primary Quorate chooses. Pure.
 *
 * In both cases the primary has no replica connected. If the replicas are down, it may go on alone. If a majority of the members
 * still runs, the network is partitioned, and that majority wins:
 *
 * 1. Record in `notes.leader.cutOffAtMs` since when a majority answers Quorate without being connected to the primary.
 * 2. Once the replicas have had time to reconnect, `isLost` tells the engine to fail over.
 * 3. Meanwhile `causes` tells the engine that the primary must not acknowledge writes alone.
 *
 * The engine's runbook acts on these answers. This file only records the time.
 */

/** Whether the primary responds and requires a replica for its writes, but none is connected to it. */
export type IsAlone<Where> = (world: Where) => boolean;

/** Replicas reconnect within this time after a pause or a restart of their primary. */
const reconnectMs = 5000;
/** If no failover has followed by then, none can help: replication is broken for another cause, such as a DNS outage. */
const failoverTimeoutMs = 60_000;

/** The replicas that have streamed since they started, and have no fault of their own. */
const soundReplicas = (world: World): PodFact[] =>
  world.pods.filter(
    ({ name, deleting, ready, unreadySinceMs }) =>
      name !== world.notes?.leader?.name &&
      !deleting &&
      (ready || unreadySinceMs !== undefined) &&
      !diskFaultOf(world, name) &&
      !lacksRoom(world, name),
  );

const responding = (world: World): PodFact[] =>
  soundReplicas(world).filter(({ name }) => world.facts.members[name]?.ok);

/**
 * The replicas that time out on a ready node. They may be running, with Quorate on the primary's side of the partition: a server
 * that is down would refuse the connection instead.
 */
const unreachable = (world: World): PodFact[] =>
  soundReplicas(world).filter(
    (pod) =>
      nodeOf(world, pod)?.ready &&
      /time ?out|timed ?out|E(HOST|NET)UNREACH/i.test(world.facts.members[pod.name]?.error ?? ''),
  );

const isMajority = (world: World, pods: PodFact[]): boolean => pods.length * 2 > wantedNames(world).length;

/**
 * For every database: the addresses of the members that do not answer, if they are a majority and seem to run. Quorate may be on the
 * minority side itself, and the worker checks that with these addresses.
 */
export function unansweredMajority(world: World): { unanswered?: string[] } {
  if (world.rules.isNeverDialled) return {};
  const [port] = Object.values(world.template.ports);
  const silent = world.pods.filter(
    (pod) =>
      pod.ip !== null &&
      !pod.deleting &&
      (pod.ready || pod.unreadySinceMs !== undefined) &&
      nodeOf(world, pod)?.ready &&
      !answers(world, pod),
  );
  if (port === undefined || silent.length < 2 || !isMajority(world, silent)) return {};
  return { unanswered: silent.slice(0, 9).map(({ ip }) => addressOf(ip ?? '', port)) };
}

const cutOffForMs = ({ notes, nowMs }: World): number => nowMs - (notes?.leader?.cutOffAtMs ?? nowMs);

export interface Partition<Where> {
  /** Starts and stops the timer. List it before the situation that lets a primary go on alone. */
  recorded: Situation<Where>;
  /** The primary must be failed over. */
  isLost(world: Where): boolean;
  /** Why the primary must not acknowledge writes alone. Empty if it may. */
  causes(world: Where): Cause[];
}

export function partitionBy<Where extends World>(isAlone: IsAlone<Where>): Partition<Where> {
  const isOutvoted = (world: Where): boolean => isAlone(world) && isMajority(world, responding(world));
  return {
    recorded: {
      reason: 'PrimaryCutOff',
      decide(world) {
        const { notes, nowMs } = world;
        if (!notes?.leader || !notes.formed) return undefined;
        const { cutOffAtMs, ...rest } = notes.leader;
        const isCutOff = isOutvoted(world);
        // The stored state is up to date.
        if (isCutOff === (cutOffAtMs !== undefined)) return undefined;
        const why = `primary ${rest.name} is ${isCutOff ? '' : 'no longer '}cut off from a majority of running members`;
        const leader = isCutOff ? { ...rest, cutOffAtMs: nowMs } : rest;
        return { message: why, steps: [recordState(world, { ...notes, leader }, why)], requeueAfterMs: 100 };
      },
    },
    isLost: (world) => cutOffForMs(world) >= reconnectMs && isOutvoted(world),
    causes(world) {
      const leader = world.notes?.leader;
      const runningApart = isAlone(world) ? [...responding(world), ...unreachable(world)] : [];
      if (!leader || !isMajority(world, runningApart) || cutOffForMs(world) >= failoverTimeoutMs) return [];
      const names = runningApart.map(({ name }) => name).sort();
      return [
        {
          reason: 'PrimaryCutOff',
          object: leader.name,
          problem: `it acknowledges no writes, because ${names.join(', ')} are running and not connected to it`,
          action: `repair the network between their nodes; or, to go on with one copy: kubectl delete pod ${names.join(' ')}`,
          sinceMs:
            leader.cutOffAtMs ??
            Math.max(...runningApart.map(({ unreadySinceMs = world.nowMs }) => unreadySinceMs)),
        },
      ];
    },
  };
}
