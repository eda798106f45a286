import { isDeepStrictEqual } from 'node:util';
import {
  accessAt,
  allLost,
  amending,
  certificateFirst,
  change,
  correctingDown,
  counted,
  type Decided,
  departureOperation,
  evictionsWithoutDowntime,
  finish,
  followRole,
  guard,
  idle,
  logPvcOf,
  meanwhile,
  onlyIf,
  opening,
  type PodFact,
  partsOf,
  passwordChanging,
  passwordMissing,
  paused,
  planBy,
  planned,
  plannedUpdate,
  podRepairs,
  repair,
  repairOrChange,
  repairOrRequest,
  type Situation,
  type Step,
  switchoverBy,
  usersUpdated,
  versionProven,
  withdrawalsAt,
  withEnsuredObjects,
} from '../../sdk/internal/plan.ts';
import { configText, loweredLimits, walRetention } from './config.ts';
import { departure } from './departure.ts';
import { requiresReplica } from './durability.ts';
import { fencingStandbys, hasAllData, type PostgresStatus } from './facts.ts';
import { localeLine } from './locale.ts';
import { sortsDifferently } from './planned-losses.ts';
import { formedLine, loweringLine } from './pod/files.ts';
import { poolerCauses, withPooler } from './pooler/plan.ts';
import type { PostgresSpec } from './resource.ts';
import { postgresRules, roles } from './rules.ts';
import {
  bootstrapping,
  notBootstrapped,
  returning,
  scalingOut,
  settingsReloaded,
} from './situations/bootstrap.ts';
import {
  formerLeaving,
  resumingSubscriptions,
  unsubscribing,
  upgradeSwitchover,
} from './situations/cutover.ts';
import { rollingBack, versionRefused } from './situations/downgrade.ts';
import { failingOver, leaderOutdated, switchingOver } from './situations/failover.ts';
import { leaseSteps } from './situations/lease.ts';
import { limitsKept, limitsLowered, limitsRestored, wasRefusedEarlier } from './situations/limits.ts';
import { collationCauses, localeCorrected, localeRefused } from './situations/locale.ts';
import { accountMissing, deposed, joining, syncStandbysChanged, unready } from './situations/replication.ts';
import { rollingUpdate, scalingIn } from './situations/rolling-update.ts';
import { setups } from './situations/setup.ts';
import { primaryHeld, slotsAtStake, withDrainableReplica } from './situations/slot-guard.ts';
import { withSlots } from './situations/slots.ts';
import {
  demoting,
  demotingUnreachable,
  promotingStandby,
  resyncingFromSource,
  supersededCauses,
} from './situations/standby.ts';
import { upgradeSourceLines, upgradeTargetOutdated, upgrading } from './situations/upgrade.ts';
import { sourceLines } from './source/mode.ts';
import { statusOf } from './status.ts';
import type { PostgresActions } from './steps/builder.ts';
import { processOf } from './steps/plan.ts';
import { withTls } from './tls.ts';
import { awaitsReplica, isRunningPrimary, partition, serversOf, type World } from './topology.ts';

/**
 * The runbook for a PostgreSQL primary and its replicas. PostgreSQL has no election, so Quorate chooses the primary and records it
 * in the stored state as `notes.leader`. Invariant: no acknowledged write is lost (situations/failover.ts).
 *
 * The first situation that applies decides, even if it only waits. Its wrapper is its class (libs/members/precedence):
 * - `guard`: while it applies, nothing below it runs.
 * - `repair` mends a failure, and `finish` completes work that has begun. If one has a step to take, it overtakes a `change` or
 *   planned work above it.
 * - `change` carries out an edit. `planned` and `plannedUpdate` also wait for the maintenance window, unless the update is urgent.
 * The gate (libs/members/gate/gate.ts) then checks the steps that would disrupt a member.
 *
 * The comments in `runbook` say where the order matters.
 */

const healthy: Situation<World> = {
  reason: 'Healthy',
  decide: ({ primary, replicas }) => ({
    message: `${primary?.name} is primary, with ${counted(replicas.length, 'streaming replica')}`,
    requeueAfterMs: 10_000,
  }),
};

/** For the PDB. One member may be evicted if a replica could be promoted with all logical slots. A member without a pod is already down. */
const minAvailable = (world: World): number =>
  Math.max(world.servers.length, world.template.members) -
  (slotsAtStake(world).length > 0 ? 0 : evictionsWithoutDowntime(world));

/** Whether the primary is changing: by a promotion in this plan, by a switchover, or by the cutover of a major upgrade. */
function isPrimaryChanging({ notes }: World, decided: Decided): boolean {
  const isPromoting = decided.steps?.some(({ step }) => step === 'lead' || step === 'designate');
  const isSwitchingOver = notes?.leader?.heir !== undefined;
  const isCuttingOver = notes?.successor?.takingAtMs !== undefined;
  return isPromoting || isSwitchingOver || isCuttingOver;
}

/** Moves the role labels, by which the Services select pods, and enables the subscriptions that a cutover has disabled. */
function roleSteps(world: World, isChanging: boolean): Step[] {
  const { primary, replicas, pods, former } = world;
  // `uncopied` marks a former upgrade target that is still subscribed to the old primary. No client may reach it yet.
  if (!isRunningPrimary(primary) || primary.report.uncopied !== undefined) return [];
  // With `spec.durability: strict`, clients must not reach a primary whose commits wait for no replica.
  const isTooEarly = requiresReplica(world) && primary.report.confirming.count === 0;
  // While the primary changes, its label may have been removed on purpose, so it is not put back.
  const getsPrimaryLabel = isChanging || isTooEarly ? [] : [primary.pod];
  // A pod from before a major upgrade may still have the primary's label, and must lose it too.
  const withFormerPods = { ...world, pods: [...pods, ...former.pods] };
  // Only a streaming replica gets the replica label. One that has lost its primary is unready, and keeps the label.
  const streamingPods = replicas.flatMap(({ pod, report }) => (pod && report?.isLinked ? pod : []));
  // A replica that sorts text differently would answer queries wrongly.
  const misreading = replicas.filter((replica) => sortsDifferently(world, replica));
  const readable = (some: PodFact[]): PodFact[] =>
    some.filter((pod) => !misreading.some(({ name }) => name === pod.name));
  return [
    ...followRole(withFormerPods, roles.primary, getsPrimaryLabel, [primary.pod]),
    ...followRole(world, roles.replica, readable(streamingPods), readable(pods)),
    ...resumingSubscriptions(world),
  ];
}

/** Adds upkeep to whatever these situations decide: the lease, role labels, subscriptions, replication slots, Services and the PDB. */
const withRoleLabels = (situations: Situation<World>[]): Situation<World>[] =>
  amending(situations, (world, decided) => {
    const isChanging = isPrimaryChanging(world, decided);
    const steps = [...(isChanging ? [] : leaseSteps(world)), ...roleSteps(world, isChanging)];
    const labelled = steps.length > 0 ? { ...decided, steps: [...steps, ...(decided.steps ?? [])] } : decided;
    return withEnsuredObjects(
      withDrainableReplica(world),
      isChanging ? labelled : withSlots(world, labelled),
      minAvailable(world),
    );
  });

/**
 * Switchover and failover. They come before the recreation of missing pods, because a pod can be rejected for hours. But a failover
 * may be waiting for a member that is down. So while it has no step of its own, `meanwhile` recreates or corrects pods.
 */
const promoting = [switchingOver, failingOver].map((first) =>
  meanwhile<World>(first, returning, settingsReloaded, correctingDown),
);

/** The server on which users and databases are changed. A standby has none, because all its members are in recovery. */
const usersAt = ({ primary }: World) =>
  isRunningPrimary(primary) && !primary.report.standby
    ? { name: primary.name, access: primary.report.access, place: processOf(primary) }
    : undefined;

const usersChanged = usersUpdated<World, PostgresActions>(usersAt);

/** Whether a write on the primary would commit now: it is not fenced, waits for no replica, and is not being switched over. */
function commits(world: World): boolean {
  const report = world.primary?.report;
  return (
    report !== undefined &&
    hasAllData(report) &&
    !report.isAwaited &&
    !awaitsReplica(world) &&
    world.notes?.leader?.heir === undefined
  );
}

/** Pausing during an upgrade's switchover would leave writes blocked, so the switchover finishes first. */
const pausedAfterSwitchover: Situation<World> = {
  reason: paused.reason,
  decide(world) {
    const pause = paused.decide(world);
    if (!pause) return undefined;
    const { primary } = world;
    const isFenced =
      isRunningPrimary(primary) && isDeepStrictEqual(primary.report.confirming, fencingStandbys);
    // After a cutover that was given up, the fence must be lifted too.
    const unfencing = isFenced ? syncStandbysChanged.decide(world) : undefined;
    return unsubscribing.decide(world) ?? upgradeSwitchover.decide(world) ?? unfencing ?? pause;
  },
};

const runbook: Situation<World>[] = [
  // The shared checks: whether the cluster may be reconciled, and whether its stored state can be trusted.
  ...opening({ instead: { paused: pausedAfterSwitchover }, after: { replacing: rollingBack } }),
  guard(certificateFirst),
  guard(notBootstrapped),
  guard(passwordMissing),
  ...podRepairs(),
  repair(localeCorrected),
  guard(bootstrapping),
  ...withRoleLabels([
    guard(allLost),
    // The cutover of a major upgrade refuses clients while it lasts, so it comes first.
    finish(unsubscribing),
    finish(formerLeaving),
    finish(upgradeSwitchover),
    // Before a failover: correct the recorded primary, keep a standby read-only, and wait for a primary that is only resyncing.
    repair(leaderOutdated),
    repair(demotingUnreachable),
    repair(resyncingFromSource),
    ...promoting.map(repair),
    // Before `joining`, which makes replicas log in with Quorate's role.
    repair(accountMissing),
    finish(demoting),
    repair(deposed),
    repair(joining),
    // Before `syncStandbysChanged`, which could let a primary that is cut off commit alone.
    repair(partition.recorded),
    repair(syncStandbysChanged),
    finish(promotingStandby),
    repairOrRequest(switchoverBy(departure)),
    repair(returning),
    repair(correctingDown),
    finish(versionProven),
    repairOrChange(scalingOut),
    change(scalingIn),
    change(settingsReloaded),
    change(limitsRestored),
    // These write to the database, and would hang while commits wait for a replica.
    ...[passwordChanging, usersChanged, setups.situation].map((each) =>
      change(onlyIf<World>((world) => !awaitsReplica(world), each)),
    ),
    change(upgradeTargetOutdated),
    // Nothing below runs until every pod is ready and every replica streams.
    repair(unready),
    // Before the rolling update, which would restart members for a limit that was raised and has been reverted since.
    planned(limitsLowered),
    plannedUpdate(rollingUpdate),
    planned(upgrading),
    // These only report an edit that is refused. They come last, so that the cluster is still operated.
    change(versionRefused),
    change(limitsKept),
    change(localeRefused),
    change(primaryHeld),
    idle(healthy),
  ]),
];

/** Config lines that add to or override spec.config. The last line for a setting wins. */
function withOwnLines(world: Omit<World, 'keptLimits'>): Pick<World, 'template' | 'keptLimits'> {
  const { template, notes, pods, claims, servers, primary } = world;
  const { config } = template;
  if (!config) return { template, keptLimits: [] };
  // Limits such as `max_connections` are lowered on the primary first, see situations/limits.ts.
  const runningConfigs = pods.map((pod) => pod.config ?? '');
  const keptLimits =
    servers.length > 1 ? loweredLimits(config.text, runningConfigs, primary?.report?.limits) : [];
  // The sizes of the volumes that hold the WAL: as the spec asks for, and as they exist.
  const walVolumeSizes = [
    (template.volumes?.[0] ?? template).claim?.resources?.requests?.storage,
    ...claims.map((claim) => logPvcOf(world.facts, claim).size),
  ].filter((size) => typeof size === 'string');
  const overrides = [
    ...(notes?.formed ? [formedLine] : []),
    ...(!notes?.formed && world.spec.locale ? [localeLine(world.spec.locale)] : []),
    ...(keptLimits.length > 0 && !wasRefusedEarlier({ pods, keptLimits }) ? [loweringLine] : []),
    ...keptLimits,
    ...upgradeSourceLines(world, walVolumeSizes),
    ...sourceLines(world),
  ].map((line) => `${line}\n`);
  // WAL archiving can stall, so the members retain more WAL. This line comes first, so that spec.config can override it.
  const retention = template.backup?.continuous ? configText(walRetention(walVolumeSizes)) : '';
  return {
    template: { ...template, config: { ...config, text: [retention, config.text, ...overrides].join('') } },
    keptLimits,
  };
}

export const plan = planBy<PostgresSpec, PostgresStatus, World>({
  rules: postgresRules,
  access: setups.withSetups(accessAt(usersAt)),
  withdrawals: withdrawalsAt<World, PostgresActions>((world) =>
    commits(world) ? usersAt(world) : undefined,
  ),
  // Builds the `World` of topology.ts, which all situations read.
  see(seen) {
    const world = withTls(seen);
    const { wantedVersion, template } = world;
    const hasNoData =
      world.notes?.formed === false && world.pods.every((pod) => pod.hindrance?.hasWrongVersion);
    // A rolling update cannot change the major version, unless no data exists yet. That is left to situations/upgrade.ts.
    const isReadable =
      (hasNoData && world.pods.length > 0) ||
      partsOf(wantedVersion).major === partsOf(template.version).major;
    const found = {
      ...world,
      ...serversOf(world),
      askedVersion: wantedVersion,
      wantedVersion: isReadable ? wantedVersion : template.version,
    };
    return { ...found, ...withOwnLines(found) };
  },
  runbook: withPooler(runbook),
  status: statusOf,
  causes: (world) => [
    ...partition.causes(world),
    ...supersededCauses(world),
    ...setups.causes(world),
    ...poolerCauses(world),
    ...collationCauses(world),
  ],
  ...departureOperation(departure),
  surge: 'replace',
});
