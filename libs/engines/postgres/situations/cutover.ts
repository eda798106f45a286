import {
  type Decided,
  deletePod,
  failoverSteps,
  keepPvc,
  recordState,
  reportOf,
  type Situation,
  type Step,
} from '../../../sdk/internal/plan.ts';
import { requiresReplica } from '../durability.ts';
import { hasAllData } from '../facts.ts';
import { postgresStep } from '../steps/builder.ts';
import type { FinalSync } from '../steps/index.ts';
import { leaderAt, processOf } from '../steps/plan.ts';
import { isResponding, isRunningPrimary, type Responding, type World } from '../topology.ts';
import { cutoverTimeoutsMs, type Upgrading, whyOutdated, withoutTarget } from './upgrade.ts';

/**
 * The cutover that ends a major upgrade. The upgrade target (`successor`) is a server on the new version that has copied the
 * primary's data. upgrade.ts starts the cutover by recording the time in `notes.successor.takingAtMs`.
 *
 * 1. Fence the old primary, and record the ID of its server process in `notes.successor.fenced` (`untilCompared`).
 * 2. Wait until the source pod (`<cluster>-source`) has compared both sides for the last time.
 * 3. Record the target as the primary, drop its subscription, and move the role label to it (`upgradeSwitchover`). If that plan is
 *    interrupted, `unsubscribing` drops the subscription.
 * 4. Stop the old members, and retain their PVCs for a rollback (`formerLeaving`).
 *
 * A failure or a timeout before step 3 gives the cutover up. `syncStandbysChanged` in replication.ts then lifts the fence.
 *
 * Invariant: the target becomes the primary only if it was found equal while the same process of the old primary stayed fenced.
 *
 * A server reports `uncopied` as long as it is an upgrade target, that is, until its subscription is dropped.
 */

const pollMs = 250;

/** The new primary is still subscribed to the old one. Clients must not connect until that ends. */
export const unsubscribing: Situation<World> = {
  reason: 'Upgrading',
  decide({ primary }) {
    if (!isRunningPrimary(primary) || primary.report.uncopied === undefined) return undefined;
    const why = `${primary.name} is primary; dropping the upgrade subscription`;
    const step = postgresStep('release', { subject: primary.name, why, args: processOf(primary) });
    return { message: why, steps: [step], requeueAfterMs: 50 };
  },
};

/**
 * Enables the users' subscriptions that a cutover has disabled: on the new primary, or on the old one if the cutover was given up.
 * If this step fails, the other steps of the plan still run.
 */
export function resumingSubscriptions({ primary, notes }: World): Step[] {
  if (!isRunningPrimary(primary) || !primary.report.hasPausedSubscriptions || !hasAllData(primary.report))
    return [];
  const isCuttingOver = notes?.successor?.takingAtMs !== undefined;
  const isSwitchingOver = notes?.leader?.heir !== undefined;
  if (isCuttingOver || isSwitchingOver) return [];
  const why = `${primary.name}: enabling the subscriptions that the cutover has disabled`;
  return [
    postgresStep('resumeSubscriptions', {
      subject: primary.name,
      why,
      args: processOf(primary),
      independent: true,
    }),
  ];
}

/**
 * Records that the cutover is given up, and lets the target follow the old primary again. A stalled reconcile that still tries to
 * promote the target fails on the changed state. With `backsOff`, upgrade.ts waits before the next attempt.
 */
function givingUp(
  world: World,
  notes: Upgrading,
  { backsOff, timedOut = false }: { backsOff: boolean; timedOut?: boolean },
): Decided {
  const { takingAtMs: _takingAtMs, fenced, ...target } = notes.successor;
  const why = `${notes.leader?.name} stays primary: cannot switch over to the upgrade target now`;
  const copy = target.copy && ({ ...target.copy, phase: 'Following', sinceMs: world.nowMs } as const);
  const successor = {
    ...target,
    ...(copy && { copy, timedOut }),
    // Only an attempt that has fenced the primary, or has timed out, counts towards the limit in upgrade.ts.
    ...((fenced || timedOut) && { attempts: (target.attempts ?? 0) + 1 }),
    ...(backsOff && { triedAtMs: world.nowMs }),
  };
  return { message: why, steps: [recordState(world, { ...notes, successor }, why)], requeueAfterMs: 100 };
}

/** Steps 1 and 2. `undefined` once the primary is fenced, and the source pod has found both sides equal. */
function untilCompared(world: World, notes: Upgrading, primary: Responding): Decided | undefined {
  const { successor } = world;
  const { fenced, copy } = notes.successor;
  const { isDone, problems, isPending, comparedMs, trouble, activity } = reportOf(world);
  const isPgUpgrade = copy?.method === 'pg_upgrade';
  // The target does not answer while pg_upgrade runs, so only its pod counts here. The source pod reports other failures.
  const isTargetLost = !successor?.pod || successor.pod.deleting;
  // A restart admits clients again, so the primary may have taken writes since the fence.
  const hasRestarted = fenced && fenced !== primary.report.id;
  if (isTargetLost || hasRestarted) return givingUp(world, notes, { backsOff: isPgUpgrade });
  // The source pod has answered, but has not found the bulk of the data equal.
  const isUncompared = !isPending && !comparedMs;
  // A fence ends the clients' sessions, so an attempt that fails after it is not repeated at once.
  if (problems?.length || trouble || isUncompared)
    return givingUp(world, notes, { backsOff: fenced !== undefined });
  if (fenced) {
    if (isDone && successor.report) return undefined;
    const message = `${primary.name} is fenced: ${activity ?? 'waiting for the new member'}`;
    return { message, requeueAfterMs: pollMs };
  }
  const why = `${primary.name} stops serving, for the last comparison with ${successor.name}`;
  const steps = [
    postgresStep('closeToClients', {
      subject: primary.name,
      why,
      args: processOf(primary),
    }),
    recordState(world, { ...notes, successor: { ...notes.successor, fenced: primary.report.id } }, why),
  ];
  return { message: why, steps, requeueAfterMs: 50 };
}

/** Steps 1 to 3. */
export const upgradeSwitchover: Situation<World> = {
  reason: 'Upgrading',
  decide(world) {
    const { notes, primary, successor, servers, template, nowMs } = world;
    const noted = notes?.successor;
    if (noted?.takingAtMs === undefined || !notes?.leader) return undefined;
    const upgrading = { ...notes, successor: noted };
    const isLate = Math.abs(nowMs - noted.takingAtMs) > cutoverTimeoutsMs[noted.copy?.method ?? 'logical'];
    if (isLate) return givingUp(world, upgrading, { backsOff: true, timedOut: true });
    // A missed answer of the fenced primary is no reason to start over while a replica still streams.
    if (noted.fenced && !primary?.report && world.replicas.some(({ report }) => report?.isLinked))
      return { message: `waiting for ${notes.leader.name} to answer`, requeueAfterMs: pollMs };
    if (whyOutdated(world) || !isRunningPrimary(primary))
      return givingUp(world, upgrading, { backsOff: false });
    const unfinished = untilCompared(world, upgrading, primary);
    if (unfinished) return unfinished;
    if (!isResponding(successor) || successor.report.uncopied !== 0)
      return givingUp(world, upgrading, { backsOff: false });
    const why = `switchover from ${primary.name} to ${successor.name} on version ${noted.version}`;
    const args: FinalSync = { ...processOf(successor), primary: processOf(primary) };
    const { name, claim, timeline = 1 } = notes.leader;
    const { upgradingFrom: _from, ...rest } = withoutTarget(world);
    const after = {
      ...rest,
      version: noted.version,
      // The new primary's WAL does not continue the archived WAL.
      newLogAtMs: nowMs,
      leader: leaderAt(successor, 1),
      // What `formerLeaving` and a rollback (downgrade.ts) need to know of the old members.
      before: {
        members: servers.map(({ number }) => number),
        version: template.version,
        atMs: nowMs,
        leader: { name, claim, timeline },
      },
    };
    return {
      message: why,
      steps: failoverSteps(world, successor.pod, {
        // Until the switchover is recorded, the target finds the old primary through its role label.
        prepare: [
          // This step only checks that neither server has restarted, and that the old primary is still fenced.
          postgresStep('bringRest', { subject: successor.name, why, args }),
          recordState(world, after, why),
        ],
        steps: [postgresStep('release', { subject: successor.name, why, args: processOf(successor) })],
        // With `spec.durability: strict`, runbook.ts gives the role label later, once commits wait for a replica.
        isWithheld: requiresReplica(world),
      }),
      requeueAfterMs: 50,
    };
  },
};

/** Step 4. Deletes the pods of the old version, and then detaches their PVCs, which stay until the user deletes them. */
export const formerLeaving: Situation<World> = {
  reason: 'Upgrading',
  decide({ former, notes, primary }) {
    const { pods, claims } = former;
    // The old members hold the only complete copy until the new primary runs and has dropped its subscription.
    if (!isRunningPrimary(primary) || primary.report.uncopied !== undefined) return undefined;
    const why = `it has the data of version ${notes?.before?.version}`;
    const steps =
      pods.length > 0
        ? pods.filter(({ deleting }) => !deleting).map((pod) => deletePod(pod, `pod ${pod.name}: ${why}`))
        : claims.filter(({ deleting }) => !deleting).map((claim) => keepPvc(claim, null, why, true));
    if (steps.length === 0) return undefined;
    return {
      message: "stopping the old version's members and retaining their PVCs",
      steps,
      requeueAfterMs: 300,
    };
  },
};
