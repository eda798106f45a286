import {
  amountOfQuantity as amountOf,
  counted,
  type Decided,
  type Situation,
  type Step,
} from '../../../sdk/internal/plan.ts';
import { replicasElsewhere } from '../reassignment.ts';
import { kafkaStep } from '../steps/builder.ts';
import type { Limit, MovePartitions, SetReplicationFactor } from '../steps/index.ts';
import { replicasDiffer } from '../topics.ts';
import { type AdminEndpoints, brokersIn, type Overview, type World } from '../topology.ts';
import { internalTopicsIn, settingMinIsr } from './internal-topics.ts';

/**
 * Moves partition replicas between brokers: off a broker that leaves or is lost, onto a new one, and for another replication
 * factor. Reassignments run in batches, and Kafka completes a batch even if Quorate is down.
 *
 * `spec.moveRate` is the replication throttle, and 0 pauses all reassignment. In the cluster's `overview`, `rate` is the throttle
 * that the brokers have (`null` if none), `partitions.moving` counts the running reassignments, `partitions.copies` counts each
 * broker's replicas, and `place` has the addresses for admin requests.
 */

/** The throttle that the spec asks for, in bytes per second. */
const rateIn = ({ spec }: World): number => Math.ceil(amountOf(spec.moveRate) ?? 0);

const paused = (why: string): Decided & { isPaused: true } => ({
  message: `${why}; currently paused because spec.moveRate is 0`,
  isPaused: true,
});

/** A paused reassignment must not block other work. The runbook lists the situation again at its end, to report it. */
export const unlessPaused = ({ reason, decide }: Situation<World>): Situation<World> => ({
  reason,
  decide(world) {
    const decided = decide(world);
    return decided && 'isPaused' in decided ? undefined : decided;
  },
});

function movePartitions(world: World, { place }: Overview, members: number[], why: string): Step {
  const args: MovePartitions = { ...place, members, bytesPerSecond: rateIn(world) };
  return kafkaStep('movePartitions', { why, args });
}

function changingReplicationFactor(
  world: World,
  { place }: Overview,
  change: Pick<SetReplicationFactor, 'factors' | 'members' | 'only'>,
): Decided {
  const why = `changing the replication factor of ${change.factors
    .slice(0, 3)
    .map(([name, factor]) => `${name} to ${factor}`)
    .join(', ')}`;
  if (rateIn(world) === 0) return paused(why);
  const args: SetReplicationFactor = { ...place, ...change, bytesPerSecond: rateIn(world) };
  return { message: why, steps: [kafkaStep('setReplicationFactor', { why, args })], requeueAfterMs: 1000 };
}

/**
 * Lowers the replication factor of the internal topics to fit the remaining `members`. It applies only to a scale-in that no other
 * topic and no setting would block.
 */
function shrinkingInternalTopics(world: World, overview: Overview, members: number[]): Decided | undefined {
  const topics = internalTopicsIn(world).filter(({ mostCopies }) => mostCopies > members.length);
  const needed = Math.max(
    overview.internal?.mostOfOthers ?? 0,
    ...topics.map(({ wantedCopies }) => wantedCopies),
  );
  if (topics.length === 0 || needed > world.spec.members || members.length < world.spec.members)
    return undefined;
  const factors = topics.map(({ name }): [string, number] => [name, members.length]);
  // min.insync.replicas is lowered first, or the topics could refuse writes once they have fewer replicas.
  const tooStrict = topics.filter(({ minIsr, wantedMinIsr = minIsr }) => minIsr > wantedMinIsr);
  return (
    settingMinIsr(overview, tooStrict) ??
    changingReplicationFactor(world, overview, { factors, members, only: 'down' })
  );
}

/** Moves all replicas onto the brokers `members`, and so off all others. `undefined` once no other broker has a replica. */
export function draining(
  world: World,
  overview: Overview,
  members: number[],
  why: string,
): Decided | undefined {
  const { copies, moving, mostCopies } = overview.partitions;
  const left = replicasElsewhere(copies, members);
  if (moving > 0)
    return {
      message: `${why}: ${counted(moving, 'partition is', 'partitions are')} being reassigned, with ${counted(left, 'more replica')} pending`,
      requeueAfterMs: 1000,
    };
  if (left === 0) return undefined;
  if (mostCopies > members.length) {
    const shrinking = shrinkingInternalTopics(world, overview, members);
    if (shrinking) return shrinking;
    const evidence = `some partitions have replication factor ${mostCopies}, but only ${counted(members.length, 'broker')} can host them`;
    return {
      message: `${why}: ${evidence}`,
      blocked: {
        rule: 'a broker is not removed unless other brokers can take its replicas',
        evidence,
        action: `set spec.members to ${mostCopies} or more; or lower the replication factor with kafka-reassign-partitions.sh`,
      },
      requeueAfterMs: 10_000,
    };
  }
  const message = `${why}: reassigning ${left} partition replicas to other brokers`;
  if (rateIn(world) === 0) return paused(message);
  return { message, steps: [movePartitions(world, overview, members, message)], requeueAfterMs: 1000 };
}

/** Reassigns the replicas of permanently lost brokers. */
export const restoringCopies: Situation<World> = {
  reason: 'RestoringCopies',
  decide(world) {
    const { overview } = world;
    const members = brokersIn(world);
    if (!overview || replicasElsewhere(overview.partitions.copies, members) === 0) return undefined;
    return draining(world, overview, members, 'brokers were lost with their disks');
  },
};

/** Rebalances, because a new broker starts with no replicas. */
export const spreading: Situation<World> = {
  reason: 'Spreading',
  decide(world) {
    const { overview } = world;
    if (!overview) return undefined;
    const { uneven, partitions } = overview;
    if (partitions.moving > 0)
      return {
        message: `${counted(partitions.moving, 'partition is', 'partitions are')} being reassigned${uneven > 0 ? `, with at least ${uneven} more pending` : ''}`,
        requeueAfterMs: 1000,
      };
    if (uneven === 0 || rateIn(world) === 0) return undefined;
    const why = `rebalancing: reassigning ${counted(uneven, 'partition')} to brokers with fewer replicas`;
    const steps = [movePartitions(world, overview, brokersIn(world), why)];
    return { message: why, steps, requeueAfterMs: 1000 };
  },
};

/**
 * Applies the replication factor of `spec.topics` and of Topic resources, if there are enough brokers for it. ../runbook.ts lists
 * it after `spreading`, which waits for running reassignments.
 */
export const replicationFactorChanged: Situation<World> = {
  reason: 'ReplicationFactorChanged',
  decide(world) {
    const { overview, spec, facts } = world;
    const { topics, topicsDue = [] } = facts;
    const members = brokersIn(world);
    const factors = [...(spec.topics ?? []), ...topicsDue]
      .filter((each) => topics?.ok && replicasDiffer(each, topics.value))
      .map(({ name, replicationFactor = 1 }): [string, number] => [name, replicationFactor])
      .filter(([, factor]) => factor <= members.length);
    if (!overview || factors.length === 0) return undefined;
    return changingReplicationFactor(world, overview, { factors, members });
  },
};

/**
 * Raises the replication factor of the internal topics after a scale-out. Their min.insync.replicas is raised only once the new
 * replicas are in sync, because the topics would refuse writes until then.
 */
export const internalTopicsGrowing: Situation<World> = {
  reason: 'ReplicationFactorChanged',
  decide(world) {
    const { overview, spec } = world;
    const members = brokersIn(world);
    if (
      !overview ||
      overview.partitions.moving > 0 ||
      !members.every((each) => overview.brokers.includes(each))
    )
      return undefined;
    const topics = internalTopicsIn(world);
    const factors = topics.flatMap(({ name, fewestCopies, wantedCopies }): [string, number][] => {
      const factor = Math.min(wantedCopies, spec.members, members.length);
      return fewestCopies < factor ? [[name, factor]] : [];
    });
    if (factors.length > 0)
      return changingReplicationFactor(world, overview, { factors, members, only: 'up' });
    return settingMinIsr(
      overview,
      topics.filter(
        ({ minIsr, fewestInSync, wantedMinIsr = 0 }) => minIsr < wantedMinIsr && wantedMinIsr <= fewestInSync,
      ),
    );
  },
};

/**
 * A near-zero throttle would also stall replicas that catch up after a restart. So a pause cancels running
 * reassignments, and they start again later.
 */
export const movesCancelled: Situation<World> = {
  reason: 'MovesCancelled',
  decide(world) {
    const { overview } = world;
    // An unthrottled reassignment was not started by Quorate.
    if (!overview || rateIn(world) > 0 || overview.rate === null || overview.partitions.moving === 0)
      return undefined;
    const why = `spec.moveRate is 0: cancelling the reassignment of ${counted(overview.partitions.moving, 'partition')}`;
    return {
      message: why,
      steps: [kafkaStep('cancelMoves', { why, args: overview.place })],
      requeueAfterMs: 200,
    };
  },
};

/** Reports the rebalancing that `spreading` skips while `spec.moveRate` is 0. */
export const movesPaused: Situation<World> = {
  reason: 'MovesPaused',
  decide: ({ overview }) =>
    overview?.uneven
      ? paused(
          `${counted(overview.uneven, 'partition needs', 'partitions need')} reassignment to brokers with fewer replicas`,
        )
      : undefined,
};

/**
 * Applies a new `spec.moveRate` to the running reassignments. If writes outpace the throttle, they finish only after the user
 * raises it.
 */
export const rateChanged: Situation<World> = {
  reason: 'RateChanged',
  decide(world) {
    const { overview, spec } = world;
    if (
      !overview ||
      overview.rate === null ||
      overview.rate === rateIn(world) ||
      overview.partitions.moving === 0
    )
      return undefined;
    const why = `setting the reassignment throttle to ${spec.moveRate} per second`;
    const args: Limit = { ...overview.place, bytesPerSecond: rateIn(world) };
    return { message: why, steps: [kafkaStep('limit', { why, args })], requeueAfterMs: 200 };
  },
};

/** Removes the throttle after the last reassignment, because it would slow down a broker that catches up after a restart. */
export const throttleEnded: Situation<World> = {
  reason: 'ThrottleEnded',
  decide({ overview }) {
    if (!overview || overview.rate === null || overview.partitions.moving > 0) return undefined;
    const why = 'reassignment has finished: removing the replication throttle';
    const args: AdminEndpoints = overview.place;
    return { message: why, steps: [kafkaStep('endThrottle', { why, args })], requeueAfterMs: 200 };
  },
};
