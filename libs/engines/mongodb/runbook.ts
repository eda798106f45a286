import {
  accessAt,
  certificateFirst,
  change,
  configCorrected,
  configReloaded,
  correctingDown,
  counted,
  departureOperation,
  ensuringObjects,
  finish,
  guard,
  idle,
  imageCorrected,
  isFollowing,
  ofPrimary,
  opening,
  passwordChanging,
  passwordMissing,
  planBy,
  plannedUpdate,
  podFinished,
  pvcMissing,
  repair,
  repairOrChange,
  repairOrRequest,
  returning,
  rollingUpdateBy,
  type Situation,
  specCorrected,
  stateOutdated,
  statusOf,
  switchoverBy,
  usersUpdated,
  versionCorrected,
  versionProven,
  waiting,
  withdrawalsAt,
  withVoterConfig,
} from '../../sdk/internal/plan.ts';
import { departure } from './departure.ts';
import type { MongodbMemberStatus } from './facts.ts';
import type { MongodbSpec } from './resource.ts';
import { mongodbRules } from './rules.ts';
import { bootstrapping, notBootstrapped } from './situations/bootstrap.ts';
import { advertising } from './situations/horizons.ts';
import {
  allApart,
  electing,
  joining,
  leaving,
  majorityLost,
  memberGone,
  passwordSet,
  scalingOut,
  staleCauses,
  staleReplaced,
  votersNoted,
  voting,
} from './situations/membership.ts';
import { withPrimaryLabel } from './situations/primary-service.ts';
import { featuresBetween, featuresChanged, versionRefused } from './situations/rolling-update.ts';
import type { MongodbActions } from './steps/builder.ts';
import { endpointOf, releaseBackupLock } from './steps/plan.ts';
import { withTls } from './tls.ts';
import { isReachable, namesIn, see, type World } from './topology.ts';

/**
 * The runbook for a MongoDB replica set. The members elect the primary, and Quorate manages membership. A majority-acknowledged
 * write is never lost, and majority is the default write concern.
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
  decide: ({ primary, members }) => ({
    message: `${primary?.name} is the primary of ${counted(members.length, 'member')}`,
    requeueAfterMs: 10_000,
  }),
};

/**
 * Recreates a missing PVC only during the bootstrap. A member that has been in use never gets an empty volume under the same name:
 * `memberGone` removes it instead.
 */
const pvcOfNewcomerMissing: Situation<World> = {
  reason: pvcMissing.reason,
  decide: (world) => (world.notes?.formed ? undefined : pvcMissing.decide(world)),
};

/**
 * Lets a changed spec.version correct the bootstrap, but only once a pod has run or has failed to pull its image. The first member
 * may have written data in a deleted pod, and an older version could not read it. So its next pod keeps the previous version until
 * then.
 */
const versionOfFirstCorrected: Situation<World> = {
  reason: versionCorrected.reason,
  decide: (world) =>
    world.pods.some(({ hasRun, hindrance }) => hasRun || hindrance?.reason === 'ImagePull')
      ? versionCorrected.decide(world)
      : undefined,
};

/** A locked member cannot vote or replicate, so this comes before everything that needs a majority. */
const lockAbandoned: Situation<World> = {
  reason: 'BackupLockAbandoned',
  decide({ members }) {
    const member = members.filter(isReachable).find(({ report }) => report.backupLock === 'abandoned');
    if (!member) return undefined;
    const why = `${member.name}: unlocking it, because the pod of its physical backup is gone`;
    return { message: why, steps: [releaseBackupLock(member, why)], requeueAfterMs: 500 };
  },
};

/**
 * The member on which users and databases are changed. There is none during an adoption, whose copy replaces all users. Until its
 * promotion the cluster has no user of Quorate's, so no client can log in and write.
 */
function usersAt({ primary, notes }: World) {
  if (isFollowing(notes?.source)) return undefined;
  const { access } = primary?.report ?? {};
  return primary && access && { name: primary.name, access, place: endpointOf(primary) };
}

const usersChanged = usersUpdated<World, MongodbActions>(usersAt);

const runbook: Situation<World>[] = [
  // The shared checks: whether the cluster may be reconciled, and whether its stored state can be trusted.
  ...opening({
    instead: {
      // A replica set of several members has been bootstrapped, whatever the stored state says.
      notesOutdated: stateOutdated<World>(({ set }) =>
        namesIn(set).length > 1 ? `its members are ${namesIn(set).join(', ')}` : undefined,
      ),
    },
  }),
  guard(certificateFirst),
  guard(notBootstrapped),
  guard(passwordMissing),
  repair(versionOfFirstCorrected),
  repair(imageCorrected),
  repair(specCorrected),
  repair(configCorrected),
  repair(pvcOfNewcomerMissing),
  repair(podFinished),
  repair(allApart),
  guard(bootstrapping),
  ...ensuringObjects(
    withPrimaryLabel([
      repair(returning),
      repair(lockAbandoned),
      guard(majorityLost),
      // This applies whenever there is no primary, and so holds up the situations below.
      repair(electing),
      repair(memberGone),
      repair(passwordSet),
      repair(correctingDown),
      finish(versionProven),
      finish(votersNoted),
      repairOrRequest(switchoverBy(departure)),
      finish(voting),
      repair(staleReplaced),
      change(leaving),
      repairOrChange(scalingOut),
      change(joining),
      change(advertising),
      // Nothing below runs until every member is available. The membership changes come before, because a new member is unavailable
      // until it has joined and synced.
      repair(waiting),
      change(configReloaded),
      change(passwordChanging),
      change(usersChanged),
      plannedUpdate(rollingUpdateBy(departure)),
      // After the rolling update, because a new feature compatibility version (FCV) needs the new binaries on all members.
      change(featuresBetween),
      change(featuresChanged),
      change(versionRefused),
      idle(healthy),
    ]),
  ),
];

export const plan = planBy<MongodbSpec, MongodbMemberStatus, World>({
  rules: mongodbRules,
  access: accessAt(usersAt),
  withdrawals: withdrawalsAt<World, MongodbActions>(usersAt),
  // Adds the TLS mode and the recorded voters to the members' template, and then builds the `World` of topology.ts.
  see: (world) => see(withVoterConfig(withTls(world))),
  runbook,
  status: (world, reason, decided) =>
    statusOf(world, reason, decided, {
      ...ofPrimary(world, world.askedVersion, isFollowing(world.notes?.source)),
      present: world.members.filter(({ name }) => namesIn(world.set).includes(name)).length,
    }),
  causes: staleCauses,
  ...departureOperation(departure),
  surge: 'replace',
});
