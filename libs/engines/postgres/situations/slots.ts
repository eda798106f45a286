import { isDeepStrictEqual } from 'node:util';
import { type Condition, counted, type Decided, type Step } from '../../../sdk/internal/plan.ts';
import { memberSlotName, noSlotSync, type SlotSync } from '../slots.ts';
import { postgresStep } from '../steps/builder.ts';
import { processOf } from '../steps/plan.ts';
import {
  isResponding,
  isRunningPrimary,
  type Responding,
  streamingReplicas,
  type World,
} from '../topology.ts';
import { walRetentionSteps } from './wal-retention.ts';

/**
 * Lets the users' logical replication slots survive a failover (PostgreSQL 17, "Logical Replication Failover"). Pure.
 *
 * While the primary has a logical slot with `failover`:
 * 1. The primary keeps a physical slot for each streaming replica, and lists those in `synchronized_standby_slots`.
 * 2. Each such replica streams from its physical slot, and syncs the logical slots.
 * 3. A replica drops the slots that are left from its time as a primary.
 *
 * Only a streaming replica has a physical slot. So a replica that is down neither fills the primary's volume with WAL nor holds up
 * logical consumers.
 */

const syncOf = ({ report }: Responding): SlotSync => report.slotSync ?? noSlotSync;

/** The fields of a step on this server. If the step fails, the other steps of the plan still run. */
const stepOn = <Args>(server: Responding, why: string, args: Args) => ({
  subject: server.name,
  why: `${server.name}: ${why}`,
  args: { ...processOf(server), ...args },
  independent: true as const,
});

/**
 * Adds the steps for slots and for WAL retention to any decision that disrupts no member. They cannot wait for their own turn in the
 * runbook, because a replica whose slot is gone cannot stream.
 */
export function withSlots(world: World, decided: Decided): Decided {
  const { steps = [], requeueAfterMs = 1000 } = decided;
  if (steps.some(({ disruptive }) => disruptive)) return decided;
  const forSlots = slotSteps(world);
  const forRetention = walRetentionSteps(world);
  if (forSlots.length + forRetention.length === 0) return decided;
  return {
    ...decided,
    steps: [...forSlots, ...steps, ...forRetention],
    requeueAfterMs: Math.min(requeueAfterMs, 1000),
  };
}

function slotSteps(world: World): Step[] {
  const { primary } = world;
  if (!isRunningPrimary(primary)) return [];
  const { own: failoverSlots, physical, awaited: synchronizedStandbySlots } = syncOf(primary);
  // Only the slot sync worker can drop a synced slot, so it keeps running until the replica has none left.
  const syncing = streamingReplicas(world).filter(
    (each) => failoverSlots.length + syncOf(each).synced.length > 0,
  );
  const names = syncing.map(({ number }) => memberSlotName(number)).sort();
  const isUpToDate = isDeepStrictEqual(physical, names) && isDeepStrictEqual(synchronizedStandbySlots, names);
  const ofPrimary = `ensuring physical slots for the ${counted(names.length, 'replica that syncs', 'replicas that sync')} its logical slots`;
  return [
    ...(isUpToDate ? [] : [postgresStep('keepMemberSlots', stepOn(primary, ofPrimary, { names }))]),
    ...world.replicas
      .filter(isResponding)
      .filter(({ report }) => !report.isPrimary)
      .flatMap((replica) => replicaSteps(replica, syncing.includes(replica))),
  ];
}

/** Steps 2 and 3. */
function replicaSteps(replica: Responding, isSyncing: boolean): Step[] {
  const { own, physical, streamsFrom } = syncOf(replica);
  // The value for `primary_slot_name`, in which the empty string means no slot.
  const slot = isSyncing ? memberSlotName(replica.number) : '';
  if (streamsFrom !== slot) {
    const why = isSyncing ? 'syncing logical slots from the primary' : 'streaming without a slot';
    return [postgresStep('streamFrom', stepOn(replica, why, { slot }))];
  }
  // A replica should have neither logical slots of its own, which are not synced copies, nor physical slots for other members.
  const names = [...own, ...physical];
  return names.length > 0
    ? [postgresStep('dropSlots', stepOn(replica, `dropping the stale slots ${names.join(', ')}`, { names }))]
    : [];
}

/** The condition `SlotsSurviveFailover`: whether every streaming replica has a copy of each of the users' logical slots. */
export function slotsSurvive(world: World): Condition[] {
  const { primary, template } = world;
  const slots = primary?.report?.slots;
  if (!primary || !slots || template.members < 2) return [];
  const type = 'SlotsSurviveFailover';
  const replicas = streamingReplicas(world);
  const isSynced = (slot: string) =>
    replicas.length > 0 && replicas.every((each) => syncOf(each).synced.includes(slot));
  const unsynced = slots.filter((slot) => !isSynced(slot));
  if (unsynced.length === 0) {
    const message = `all streaming replicas have ${slots.join(', ')}`;
    return [{ type, status: 'True', reason: 'SlotsSynced', message }];
  }
  const haveFailoverOption = unsynced.every((slot) => primary.report?.slotSync?.own.includes(slot));
  const advice = haveFailoverOption
    ? 'Replicas sync a slot once its consumer has caught up'
    : 'With PostgreSQL 17 or later, create them with failover => true';
  const message = `only ${primary.name} has the logical replication slots ${unsynced.join(', ')}. A failover loses them, and their consumers must start over. Planned work on the primary waits for them. ${advice}`;
  return [{ type, status: 'False', reason: 'LogicalSlots', message }];
}
