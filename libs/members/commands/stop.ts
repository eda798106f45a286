import type { ClusterStatus, Condition, Step } from '../../reconciler/contract.ts';
import { firstState, recordState } from '../objects/record-state.ts';
import { setRole } from '../objects/role-labels.ts';
import { isStopped, isStopping, withoutPvc } from '../precedence/in-force.ts';
import { deletions } from '../steps/deletions.ts';
import { certificateSteps } from '../tls/issuing.ts';
import type { Choice, Situation, World } from '../world.ts';

/**
 * `spec.stopped` deletes the members' pods, and no other object. All pods stop at once, so that no member fails over to another. The
 * stop is refused while a member would lose its data with its pod: `isStopped` in precedence/in-force.ts checks that. Pure.
 */

/**
 * Removes the role labels. Otherwise the primary's Service routes to its pod until that is gone, and a client that connects as the
 * pod vanishes waits for minutes.
 */
const leaveRoleServices = ({ pods }: World, why: string): Step[] =>
  pods
    .filter(({ role }) => role)
    .map((pod) => setRole(pod, null, `${why}, so it leaves the ${pod.role} Service`));

export const stopped: Situation = {
  reason: 'Stopped',
  decide(world) {
    if (!isStopped(world)) return undefined;
    const { pods, resource, rules } = world;
    // An ordered set of pods may have had no need of state so far.
    const notes = world.notes ?? (rules.isGapless && resource.rollout ? firstState(world, true) : undefined);
    const why = 'spec.stopped is true';
    const restore = resource.replacement ? '; a Restore replaces the data at the next start' : '';
    const about = pods.map(({ name }) => name);
    // `notes.stop` lets start.ts recognise the next start. If it has `startedAtMs`, it is left from an unfinished start.
    const isUnrecorded = notes?.formed && (!notes.stop || notes.stop.startedAtMs);
    const recordStop = isUnrecorded
      ? [recordState(world, { ...notes, stop: {} }, `${why}: recording the stop`)]
      : [];
    const stopPods = [
      ...leaveRoleServices(world, why),
      ...deletions({ type: 'pod', objects: pods }, `${why}; its PVC is retained`),
    ];
    return {
      message:
        pods.length > 0
          ? `${why}: waiting for ${about.join(', ')} to terminate`
          : `${why}: no member runs${restore}`,
      about,
      // The certificate is still renewed, so that the members do not start with an expired one.
      steps: [
        ...recordStop,
        ...stopPods,
        ...(notes?.formed && pods.length === 0 ? certificateSteps(world) : []),
      ],
    };
  },
};

/** Reports a stop that would lose data. arbiter/order.ts asks this only on an idle cluster, so repairs continue meanwhile. */
export function stopRefused(world: World, [, idle]: Choice): Choice | undefined {
  if (!isStopping(world) || isStopped(world)) return undefined;
  const about = withoutPvc(world);
  const evidence = `${about.join(', ')}: no PVC, or one that is being deleted`;
  const blocked = {
    rule: 'a cluster is not stopped if that would lose data',
    evidence,
    action: `remove spec.stopped; or give every member a PVC with ${world.template.paths.claim}`,
  };
  return ['StopRefused', { ...idle, message: evidence, about, blocked, requeueAfterMs: 10_000 }];
}

/** Rewrites the status of a stopped cluster. The engine would report an outage, and late backups are no fault either. */
export function stoppedStatus({ pods }: World, status: ClusterStatus, message: string): ClusterStatus {
  const { reason } = stopped;
  const falseWhileStopped = ['Available', 'Recovering', 'Scaling', 'Upgrading'];
  const conditions = status.conditions
    .filter(({ type }) => !['BackedUp', 'Repaired'].includes(type))
    .map((each): Condition => {
      if (each.type === 'BackedUpContinuously') return { ...each, status: 'Unknown', reason, message };
      return falseWhileStopped.includes(each.type) ? { ...each, status: 'False', reason, message } : each;
    });
  const stoppedCondition: Condition =
    pods.length > 0
      ? { type: 'Stopped', status: 'False', reason: 'Stopping', message }
      : { type: 'Stopped', status: 'True', reason, message };
  const { reason: _ofFailure, ...rest } = status;
  return { ...rest, phase: 'Stopped', conditions: [...conditions, stoppedCondition] };
}
