import type { Decided, Situation } from '../../../members/index.ts';
import { amountOf } from '../../../members/spec/quantity.ts';
import type { Step } from '../../../reconciler/contract.ts';
import { copiesElsewhere } from '../reassignment.ts';
import type { Limit, MovePartitions } from '../steps/index.ts';
import { brokersIn, type Overview, type Place, type World } from '../topology.ts';

/** Partitions that move from one member to another: some at a time, by Kafka itself, which goes on whatever becomes of us. */

const rateIn = ({ spec }: World): number => Math.ceil(amountOf(spec.moveRate) ?? 0);

const paused = (why: string): Decided & { isPaused: true } => ({
  message: `${why}; that is paused, since spec.moveRate is 0`,
  isPaused: true,
});

/** What waits for paused moves holds up nothing else. The runbook names the same situation again at its end, to tell of it. */
export const unlessPaused = ({ reason, decide }: Situation<World>): Situation<World> => ({
  reason,
  decide(world) {
    const decided = decide(world);
    return decided && 'isPaused' in decided ? undefined : decided;
  },
});

function movePartitions(world: World, { place }: Overview, members: number[], why: string): Step {
  const args: MovePartitions = { ...place, members, bytesPerSecond: rateIn(world) };
  return { step: 'movePartitions', why, args };
}

/** Moves all partitions to these members; `undefined` when they have them. */
export function emptying(
  world: World,
  overview: Overview,
  members: number[],
  why: string,
): Decided | undefined {
  const { copies, moving, mostCopies } = overview.partitions;
  const left = copiesElsewhere(copies, members);
  if (moving > 0)
    return {
      message: `${why}: ${moving} partitions are on their way, and ${left} copies are to follow`,
      requeueAfterMs: 1000,
    };
  if (left === 0) return undefined;
  if (mostCopies > members.length) {
    const evidence = `there are partitions with ${mostCopies} copies, and ${members.length} members for them`;
    return {
      message: `${why}: ${evidence}`,
      blocked: {
        rule: 'no member leaves whose copies of partitions nobody can take',
        evidence,
        action: `set spec.members to ${mostCopies} or more; or lower the number of copies by kafka-reassign-partitions.sh`,
      },
      requeueAfterMs: 10_000,
    };
  }
  const message = `${why}: ${left} copies of partitions move to other members`;
  if (rateIn(world) === 0) return paused(message);
  return { message, steps: [movePartitions(world, overview, members, message)], requeueAfterMs: 1000 };
}

/** Members that are gone with their disks: others get copies of what they had. */
export const restoringCopies: Situation<World> = {
  reason: 'RestoringCopies',
  decide(world) {
    const { overview } = world;
    const members = brokersIn(world);
    if (!overview || copiesElsewhere(overview.partitions.copies, members) === 0) return undefined;
    return emptying(world, overview, members, 'members are gone with their disks');
  },
};

/** Whoever came last has little. */
export const spreading: Situation<World> = {
  reason: 'Spreading',
  decide(world) {
    const { overview } = world;
    if (!overview) return undefined;
    const { uneven, partitions } = overview;
    if (partitions.moving > 0)
      return {
        message: `${partitions.moving} partitions are on their way${uneven > 0 ? `, and ${uneven} at least are to follow` : ''}`,
        requeueAfterMs: 1000,
      };
    if (uneven === 0 || rateIn(world) === 0) return undefined;
    const why = `${uneven} partitions move to members that have fewer than others`;
    const steps = [movePartitions(world, overview, brokersIn(world), why)];
    return { message: why, steps, requeueAfterMs: 1000 };
  },
};

/**
 * A limit of next to nothing would also hold back copies that have to catch up after a restart. So what is on its way stays where it
 * was, and begins again later.
 */
export const movesCancelled: Situation<World> = {
  reason: 'MovesCancelled',
  decide(world) {
    const { overview } = world;
    // Without a limit they are somebody else's.
    if (!overview || rateIn(world) > 0 || overview.rate === null || overview.partitions.moving === 0)
      return undefined;
    const why = `spec.moveRate is 0, so ${overview.partitions.moving} partitions stay where they were`;
    return { message: why, steps: [{ step: 'cancelMoves', why, args: overview.place }], requeueAfterMs: 200 };
  },
};

export const movesPaused: Situation<World> = {
  reason: 'MovesPaused',
  decide: ({ overview }) =>
    overview?.uneven
      ? paused(`${overview.uneven} partitions are to move to members that have fewer than others`)
      : undefined,
};

/** Partitions that get more writes than that never arrive, until a person allows them more. */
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
    const why = `partitions move with ${spec.moveRate} a second at most from now on`;
    const args: Limit = { ...overview.place, bytesPerSecond: rateIn(world) };
    return { message: why, steps: [{ step: 'limit', why, args }], requeueAfterMs: 200 };
  },
};

/** Nothing moves any more, and a member that returns is to catch up as fast as it can. */
export const throttleEnded: Situation<World> = {
  reason: 'ThrottleEnded',
  decide({ overview }) {
    if (!overview || overview.rate === null || overview.partitions.moving > 0) return undefined;
    const why = 'partitions have moved, so nothing limits what copies send and receive';
    const args: Place = overview.place;
    return { message: why, steps: [{ step: 'endThrottle', why, args }], requeueAfterMs: 200 };
  },
};
