import {
  acceptLossAnnotation,
  type DepartureAdapter,
  isCordoned,
  type Leadership,
  staying,
  survives,
  type WhyIrreplaceable,
} from '../../sdk/internal/plan.ts';
import { accepting, losslessCandidates, slotsLostBy, sortsDifferently } from './planned-losses.ts';
import { preStopSeconds } from './pod/probes.ts';
import { heldBySlots } from './situations/slot-guard.ts';
import { recordPrimary, releaseStandby, restart } from './steps/plan.ts';
import {
  isResponding,
  isRunningPrimary,
  type Server,
  streamingReplicas,
  type World,
  withMostSlots,
} from './topology.ts';

/**
 * What is particular to PostgreSQL when a member leaves, for a rolling update, a switchover, a scale-in or a replacement. The
 * procedure itself is libs/members/departure/procedure.ts, which calls these hooks in this order:
 *
 * 1. `replicaSets` lists the members, and the procedure picks the one that must leave.
 * 2. If that is the primary, the procedure picks one of the `candidates`, and `transfer` records it. The next reconcile promotes it.
 * 3. Once the member is a replica, `release` takes it out of the synchronous standbys. Then its pod stops.
 *
 * Pure.
 */

/** Why this member must not be replaced now. A replica may be, because it has nothing that a working primary lacks. */
const whyIrreplaceable: WhyIrreplaceable<World> = ({ primary, notes }, name) => {
  if (primary?.name === name) return 'it is the primary';
  if (!isRunningPrimary(primary) || primary.pod.deleting) return 'no primary is available';
  const isSwitchingOver = notes?.leader?.heir !== undefined;
  const isUpgradeCuttingOver = notes?.successor?.takingAtMs !== undefined;
  return isSwitchingOver || isUpgradeCuttingOver ? 'a switchover is in progress' : undefined;
};

/** A new primary makes a major upgrade copy everything again, so only a primary that cannot stay is switched over. */
function isKeptForUpgrade(world: World, { pod }: Server): boolean {
  const mustGo = pod !== undefined && (pod.deleting || isCordoned(world, pod));
  const hasUpgradeTarget = world.notes?.successor !== undefined;
  return hasUpgradeTarget && !mustGo;
}

/** Why a requested switchover would lose a logical slot, or promote an image that sorts text differently. */
function whyLossy(world: World): string | undefined {
  const target = world.replicas.find(({ name }) => name === world.notes?.switchover?.to);
  if (!target?.report) return undefined;
  if (sortsDifferently(world, target)) return `the image of ${target.name} has another libc or ICU`;
  const lost = slotsLostBy(world, target);
  return lost.length === 0
    ? undefined
    : `${target.name} has not synced the logical replication slots ${lost.join(', ')}, so their consumers would have to start over. Wait for the condition SlotsSurviveFailover; or drop the slots; or set the annotation ${acceptLossAnnotation}=${accepting(world, lost)}`;
}

/** A terminating primary cannot stay, so it takes any replica if none is without a loss. */
function candidates(world: World): Server[] {
  if (!isRunningPrimary(world.primary)) return [];
  const lossless = losslessCandidates(world);
  const hasChoice = !world.primary.pod.deleting || staying(world, lossless).length > 0;
  return hasChoice ? lossless : streamingReplicas(world);
}

const leadership: Leadership<World, Server> = {
  leads: ({ primary }, server) => server === primary,
  candidates,
  withoutCandidate: heldBySlots,
  // A replica that has synced the logical replication slots is preferred, so that their consumers can go on.
  bestOf: withMostSlots,
  // This only records the target. Writes go on until `switchingOver` in situations/failover.ts finds that record, and promotes it.
  transfer(world, _from, to, why) {
    const leader = world.notes?.leader;
    return { intent: leader ? recordPrimary(world, { ...leader, heir: to.name }, why) : [] };
  },
  // A switchover that can wait, as for a cordoned node, does so during a major upgrade, and while no replica could take over safely.
  isPostponed: (world, primary) => isKeptForUpgrade(world, primary) || !survives(world, [primary.name]),
  preStopSeconds,
  whyNoSwitchover: (world) =>
    world.notes?.successor
      ? 'a major upgrade is in progress'
      : (whyLossy(world) ?? 'the target does not stream from the primary, or no replica is synchronous'),
};

export const departure: DepartureAdapter<World, Server> = {
  replicaSets: ({ primary, replicas, notes }) =>
    primary && notes?.leader ? [[...replicas, primary].filter(isResponding)] : [],
  leadership,
  release: (world, server) => (server === world.primary ? [] : releaseStandby(world, server)),
  // Some settings need a restart of the server after their reload, although the pod is up to date.
  pendingRestart(server) {
    if (!isResponding(server) || server.report.restartFor.length === 0) return undefined;
    const because = `${server.report.restartFor.join(', ')} changed`;
    return { because, stepFor: (why) => restart(server, why) };
  },
  // A replica whose PVC is being deleted may be restarted, because it is then cloned from the primary. The primary may not.
  isCloned: ({ primary }, server) => server !== primary,
  howToKeepData: ({ template }) =>
    `set spec.members to ${template.members + 1}: a new member clones the primary and is promoted. Set it back once the cluster is healthy`,
  whyIrreplaceable,
};
