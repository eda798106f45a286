import {
  amending,
  change,
  configReloaded,
  counted,
  deletions,
  departureOperation,
  finish,
  followRole,
  guard,
  idle,
  meanwhile,
  type PodFact,
  passwordChanging,
  planBy,
  planned,
  plannedUpdate,
  podFinished,
  repair,
  repairOrChange,
  repairOrRequest,
  roleServiceName,
  rollingUpdateBy,
  type Situation,
  type Step,
  switchoverBy,
} from '../../../sdk/internal/plan.ts';
import { withEnsured } from '../ensure.ts';
import type { RedisMemberStatus } from '../facts.ts';
import type { RedisSpec } from '../resource.ts';
import { redisRules } from '../rules.ts';
import { openingOfBoth } from '../runbook.ts';
import { hasReplicaService } from '../sentinel/spec.ts';
import { podsMissing } from '../situations/bootstrap.ts';
import { modeChangeRefused, withCurrentMode } from '../situations/kind.ts';
import { allLost } from '../situations/recovery.ts';
import { correcting, refused, stranded, unready, versionProven } from '../situations/rolling-update.ts';
import { scalingOut } from '../situations/shards.ts';
import { access } from '../situations/users.ts';
import { statusOf } from '../status.ts';
import { awaitingClients, tlsSwitchResumed, tlsSwitchStarted, withTls } from '../tls.ts';
import { departure } from './departure.ts';
import { bootstrapping, formed, leaderOutdated, primaryLost } from './situations/failover.ts';
import { alone, foreignReplicaCauses, joining, leaving, replicated } from './situations/replication.ts';
import { following } from './situations/source.ts';
import { primaryRole, replicaRole } from './steps/plan.ts';
import { connectedReplicas, groupOf, isActivePrimary, partition, type World } from './topology.ts';

/**
 * The runbook for single-primary mode. Redis holds no election here, so Quorate chooses the primary, attaches replicas and fails
 * over. A write acknowledged by a replica (`WAIT 1`) is never lost.
 *
 * The first situation that applies decides the reconcile. Each wrapper declares a class of work
 * (libs/members/precedence/table.ts). While a `guard` applies, no later situation runs. A `repair` restores the cluster, and
 * `finish` completes what has begun; both may overtake a `change` or `planned` work above them. `planned` work also waits for the
 * maintenance window.
 */

const healthy: Situation<World> = {
  reason: 'Healthy',
  decide: ({ primary, replicas }) => ({
    message: `${primary?.name} is primary, with ${counted(replicas.length, 'replica')}`,
    requeueAfterMs: 10_000,
  }),
};

/** With `spec.replicaService` off, removes the replica label from the primary, and deletes the replicas' Service. */
function withoutReplicaService(world: World, primary: PodFact): Step[] {
  const objects = world.services.filter(
    ({ name }) => name === roleServiceName(world.cluster.name, replicaRole),
  );
  return [
    ...followRole(world, replicaRole, [], [primary]),
    ...deletions({ type: 'service', objects }, 'spec.replicaService is off'),
  ];
}

/** Adds the role labels, which the Services select by, to every decision. So clients find a primary as soon as it is promoted. */
const withPrimaryLabel = (situations: Situation<World>[]): Situation<World>[] =>
  amending(situations, (world, decided) => {
    const { primary } = world;
    if (!world.notes?.formed || !isActivePrimary(primary)) return decided;
    const { pod } = primary;
    // Only connected replicas get the label. One that loses its primary keeps the label, and leaves the Service by being unready.
    const readers = hasReplicaService(world.spec)
      ? connectedReplicas(world).flatMap((each) => each.pod ?? [])
      : [];
    const steps = [
      ...followRole(world, primaryRole, [pod]),
      ...(hasReplicaService(world.spec) ? [] : withoutReplicaService(world, pod)),
      ...followRole(
        world,
        replicaRole,
        readers.filter((each) => each.role === undefined && !each.departure),
        world.pods,
      ),
    ];
    return steps.length === 0 ? decided : { ...decided, steps: [...steps, ...(decided.steps ?? [])] };
  });

/**
 * Failover comes before repairing members, because pod creation can be rejected for hours. Repairs still run while the
 * failover waits, because it may be waiting for one of those members.
 */
const failover = meanwhile<World>(primaryLost, podsMissing, correcting);

const runbook: Situation<World>[] = [
  ...openingOfBoth,
  ...withEnsured([
    finish(tlsSwitchResumed),
    repair(podFinished),
    guard(allLost),
    // While the cluster follows `spec.source`, one of these always decides.
    ...following,
    // The stored primary is corrected first, so that a completed switchover is not taken for a lost primary.
    repair(leaderOutdated),
    repair(failover),
  ]),
  ...withEnsured(
    withPrimaryLabel([
      repair(joining),
      // This starts the timer of a network partition, and must precede `alone`, which lets a primary write without replicas.
      repair(partition.recorded),
      repair(alone),
      repair(replicated),
      repair(podsMissing),
      repair(correcting),
      guard(bootstrapping),
      guard(formed),
      repairOrRequest(switchoverBy(departure)),
      finish(versionProven),
      repairOrChange(scalingOut),
      change(leaving),
      change(configReloaded),
      change(passwordChanging),
      repair(stranded),
      repair(unready),
      // Below `unready`, every server is available and every replica has synced.
      planned(tlsSwitchStarted),
      plannedUpdate(rollingUpdateBy(departure)),
      change(refused),
      change(modeChangeRefused),
      planned(awaitingClients),
      idle(healthy),
    ]),
  ),
];

export const plan = planBy<RedisSpec, RedisMemberStatus, World>({
  rules: redisRules,
  access,
  see: (world) => ({ ...withTls(withCurrentMode(world, 1)), ...groupOf(world) }),
  runbook,
  status: statusOf,
  causes: (world) => [...partition.causes(world), ...foreignReplicaCauses(world)],
  ...departureOperation(departure),
  surge: 'replace',
});
