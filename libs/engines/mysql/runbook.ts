import {
  accessAt,
  allLost,
  amending,
  awaitingClients,
  certificateFirst,
  change,
  configCorrected,
  correctingDown,
  counted,
  departureOperation,
  ensuringObjects,
  finish,
  followRole,
  guard,
  idle,
  onlyIf,
  opening,
  type PodFact,
  passwordChanging,
  passwordMissing,
  planBy,
  planned,
  plannedUpdate,
  podRepairs,
  repair,
  repairOrChange,
  repairOrRequest,
  returning,
  rollingUpdateBy,
  runByAnother,
  type Situation,
  switchoverBy,
  usersUpdated,
  versionProven,
  withdrawalsAt,
  withoutUnusedTlsOption,
  withTlsMode,
} from '../../sdk/internal/plan.ts';
import { departure } from './departure.ts';
import type { MysqlStatus } from './facts.ts';
import type { MysqlSpec } from './resource.ts';
import { mysqlRules, roles } from './rules.ts';
import { applierDeadlocked } from './situations/applier-deadlock.ts';
import { bootstrapping, joining, notBootstrapped, scalingOut } from './situations/bootstrap.ts';
import {
  modeChanged,
  settingsApplied,
  settingsAwaited,
  settingsMissing,
  templateOf,
  withLines,
  withSettings,
} from './situations/config.ts';
import { groupLost, splitBrain } from './situations/recovery.ts';
import { scalingIn, unready, versionRefused } from './situations/rolling-update.ts';
import { setups } from './situations/setup.ts';
import {
  fenced,
  firstCopy,
  isClosed,
  isDiscarding,
  whileRotatable,
  whileWritable,
} from './situations/source.ts';
import { statusOf } from './status.ts';
import type { mysqlSteps } from './steps/index.ts';
import { bootstrapGroup, enableEvents, keepSessionHooks, processOf, recordGroup } from './steps/plan.ts';
import { groupOf, type Responding, type World } from './topology.ts';
import { versionToRun } from './upgrade-path.ts';

/**
 * The runbook for MySQL Group Replication. The group elects its own primary. Quorate bootstraps the group, joins members to it, and
 * moves the role labels by which the Services select pods.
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
  decide: ({ primary, group }) => ({
    message: `${primary?.name} is primary, and ${counted(group.length, 'member is', 'members are')} in the group`,
  }),
};

/**
 * The members that get the replica label. A former primary has its sessions ended, which would hit new readers too. So it waits for
 * the label, unless no other replica is there.
 */
function forReaders({ group, primary }: World): Responding[] {
  const replicas = group.filter((server) => server !== primary);
  // `pod.departure` records the role that a pod has lost.
  const settled = replicas.filter(({ pod }) => ![pod.role, pod.departure?.role].includes(roles.primary));
  return settled.length > 0 ? settled : replicas;
}

const podsOf = (servers: Responding[]): PodFact[] => servers.map(({ pod }) => pod);

/** Keeps the role labels, the recorded membership, scheduled events and session hooks current in each of these situations. */
const withRoleLabels = (situations: Situation<World>[]): Situation<World>[] =>
  amending(ensuringObjects(situations), (world, decided) => {
    const { primary, group } = world;
    if (!primary) return decided;
    // The stored state can be written only once per reconcile.
    const writesState = decided.steps?.some(({ step }) => step === 'recordNotes');
    const steps = [
      ...followRole(world, roles.primary, [primary.pod]),
      // A member outside the group has stale data, so it loses the replica label.
      ...followRole(world, roles.replica, podsOf(forReaders(world)), podsOf(group)),
      // A bootstrap was interrupted. With its flag still on, a rejoin would create a second group.
      ...(primary.report.isBeginning
        ? [
            bootstrapGroup(
              world,
              primary,
              [],
              'the group is bootstrapped; turning group_replication_bootstrap_group off',
            ),
          ]
        : []),
      ...(writesState ? [] : recordGroup(world)),
    ];
    // `isClosed`: the cluster follows `spec.source` or is read-only, so Quorate must not write to it.
    const all = [
      ...steps,
      ...(decided.steps ?? []),
      ...(isClosed(world) ? [] : enableEvents(world)),
      ...keepSessionHooks(world),
    ];
    return all.length > 0 ? { ...decided, steps: all } : decided;
  });

/** The server on which users and databases are changed. */
const usersAt = ({ primary }: World) =>
  primary && { name: primary.name, access: primary.report.access, place: processOf(primary) };

const usersChanged = usersUpdated<World, ReturnType<typeof mysqlSteps>>(usersAt);

/**
 * False if `correctingDown` is blocked while a member could join. A member is unready until it joins, so `correctingDown` applies to
 * it. If that update is blocked, it must not hide `joining`, which comes later in the runbook.
 */
const hidesNoJoin = (world: World): boolean =>
  !correctingDown.decide(world)?.blocked || !joining.decide(world);

const runbook: Situation<World>[] = [
  // The shared checks: whether the cluster may be reconciled, and whether its stored state can be trusted.
  ...opening({ after: { badName: runByAnother } }),
  guard(certificateFirst),
  guard(notBootstrapped),
  guard(passwordMissing),
  guard(settingsAwaited),
  ...podRepairs(configCorrected),
  guard(bootstrapping),
  ...withRoleLabels([
    guard(allLost),
    // Before `groupLost`, which would bootstrap a group on the member that is still empty.
    guard(firstCopy),
    repair(groupLost),
    guard(splitBrain),
    repair(returning),
    repairOrRequest(switchoverBy(departure)),
    repair(onlyIf(hidesNoJoin, withSettings(correctingDown))),
    finish(versionProven),
    repairOrChange(scalingOut),
    // Before `scalingIn`, so that a member with errant transactions fails to join, and is not deleted with them.
    repair(joining),
    repair(applierDeadlocked),
    change(scalingIn),
    change(whileWritable(usersChanged)),
    change(settingsApplied),
    change(whileRotatable(passwordChanging)),
    change(setups.situation),
    change(settingsMissing),
    // Nothing below runs until every member is ONLINE in the group.
    repair(unready),
    plannedUpdate(rollingUpdateBy(departure)),
    // After the rolling update, because a change of mode needs all members on the same version.
    whileWritable(planned(modeChanged)),
    change(versionRefused),
    change(awaitingClients),
    change(fenced),
    idle(healthy),
  ]),
];

const planWithLines = planBy<MysqlSpec, MysqlStatus, World>({
  rules: mysqlRules,
  access: setups.withSetups(accessAt(usersAt)),
  withdrawals: withdrawalsAt<World, ReturnType<typeof mysqlSteps>>((world) =>
    isClosed(world) ? undefined : usersAt(world),
  ),
  causes: setups.causes,
  // Builds the `World` of topology.ts, which all situations read.
  see(plain) {
    const world = withoutUnusedTlsOption(withTlsMode(plain));
    const { version, refusal } = versionToRun(world);
    return {
      ...world,
      ...groupOf(world),
      askedVersion: world.wantedVersion,
      wantedVersion: version,
      versionRefusal: refusal,
      // A new first copy of `spec.source` takes a single member, so the cluster is scaled in for it.
      template: { ...templateOf(world), ...(isDiscarding(plain) && { members: 1 }) },
    };
  },
  runbook,
  status: statusOf,
  ...departureOperation(departure),
  surge: 'replace',
});

/** Plans with the lines of the `my.cnf` ConfigMap as a part of the spec, see situations/config.ts. */
export const plan: typeof planWithLines = (spec, facts, nowMs, onTrace) =>
  planWithLines(spec && withLines(spec, facts), facts, nowMs, onTrace);
