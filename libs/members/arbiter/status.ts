import type { Blocked, Reason } from '../../reconciler/contract.ts';
import type { OperationStatus } from '../../reconciler/operations.ts';
import type { Replacing } from '../departure/replace.ts';
import { migrationOf } from '../departure/storage-move.ts';
import { heldUpgrade } from '../maintenance/pending.ts';
import { inForce } from '../precedence/in-force.ts';
import { isIdle } from '../precedence/runbook.ts';
import { obstacleTo, type WorkClass } from '../precedence/table.ts';
import { updateOf } from '../rollout/update.ts';
import type { Choice, World } from '../world.ts';

/** Builds `status.operations`: the work that is in progress, and the work that waits, with what it waits for. Pure. */

/**
 * The shared work that is due but must wait: a requested switchover, an upgrade, a rolling update or a storage move. The obstacle is
 * a state of the resource, such as a closed maintenance window, or `current`, the runbook's decision. See precedence/table.ts.
 */
export function sharedWaiting<Where extends World>(
  world: Where,
  operation: Replacing<Where>,
  current: Choice,
): Choice[] {
  const obstacles = { ...inForce(world), [current[1].class ?? 'idle']: true };
  const about = world.pods.map(({ name }) => name);
  /** One entry if an obstacle holds up this class of work, and otherwise none. */
  const ifWaiting = (reason: Reason, workClass: WorkClass, message: string, blocked?: Blocked): Choice[] => {
    if (workClass === 'guard' || workClass === 'idle') return [];
    const waitsFor = obstacleTo(workClass, obstacles)?.obstacle;
    if (!waitsFor) return [];
    return [[reason, { class: workClass, message, about, waitsFor, ...(blocked && { blocked }) }]];
  };
  // Planned work yields to every obstacle. If it may run, nothing waits.
  if (!obstacleTo('planned', obstacles)) return [];
  const upgrade = heldUpgrade(world);
  const migration = migrationOf(world, operation);
  const switchover = world.notes?.switchover;
  return [
    ...(switchover ? ifWaiting('SwitchoverRequested', 'request', `switchover to ${switchover.to}`) : []),
    ...(upgrade ? ifWaiting('Upgrading', 'planned', upgrade) : []),
    ...world.pods.flatMap((pod) => {
      const update = !pod.deleting && updateOf(world, pod, pod.version);
      return update
        ? ifWaiting('Rolling', update.class ?? 'planned', `a rolling update, because ${update.because}`)
        : [];
    }),
    ...(world.rollout?.outdated.length && world.rollout.trial.refusal === undefined
      ? ifWaiting(
          'Rolling',
          'planned',
          `a rolling update of ${world.rollout.outdated.join(', ')} to the edited spec`,
        )
      : []),
    ...(migration?.next || migration?.blocked
      ? ifWaiting(migration.reason, 'planned', migration.message, migration.blocked)
      : []),
  ];
}

/**
 * One entry for each reason, the current work first. The entries have no messages: those change with every step, and each change
 * would be a write of the status.
 */
export function operationsOf(choice: Choice, waiting: Choice[]): OperationStatus[] {
  const isListed = !isIdle(choice) && choice[1].waitsFor !== 'window';
  const all = [...(isListed ? [choice] : []), ...waiting].map(([reason, decided]): OperationStatus => {
    // Blocked work waits for the user, unless it is a repair.
    const waitsFor = decided.blocked && decided.class !== 'repair' ? 'user' : decided.waitsFor;
    return { reason, class: decided.class ?? 'repair', ...(waitsFor && { waitsFor }) };
  });
  return all.filter(({ reason }, index) => all.findIndex((each) => each.reason === reason) === index);
}
