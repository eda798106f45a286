import { passwordRestored } from '../auth/password-copy.ts';
import { copyCheck } from '../backup/copy-check.ts';
import { initialData } from '../backup/initial-data.ts';
import { starting } from '../commands/start.ts';
import { stopRefused } from '../commands/stop.ts';
import { switchoverRequest } from '../commands/switchover.ts';
import type { Replacements } from '../departure/replace.ts';
import { storageMove, storageMoveWithoutRoom } from '../departure/storage-move.ts';
import { gated } from '../gate/gate.ts';
import { survives } from '../health/model.ts';
import { awaitingItsWindow } from '../maintenance/pending.ts';
import type { Operation } from '../operation.ts';
import { mayRun } from '../precedence/in-force.ts';
import { awaitingUser, isIdle, type Ruling } from '../precedence/runbook.ts';
import type { WorkClass } from '../precedence/table.ts';
import { podSpecFailed, podSpecProving, podSpecRefused, podSpecTried } from '../rollout/trial.ts';
import { versionFailed } from '../rollout/version.ts';
import { rotation } from '../rotation/plan.ts';
import { settingsRefused, type Trial } from '../situations/config-rollback.ts';
import { lastCopyHeld } from '../situations/pod-repair.ts';
import { lossRecorded } from '../situations/start-empty.ts';
import { cutoverDue } from '../source/adoption-pause.ts';
import { replicationBroken, sourceCheck, sourceRequest } from '../source/plan.ts';
import { fencing } from '../storage/disk-faults/fence.ts';
import { awaitingDisks } from '../storage/disk-faults/status.ts';
import { volumeAwaited, volumeLost } from '../storage/extra-volumes/loss.ts';
import { type Choice, hasOwnSteps, type World } from '../world.ts';

/**
 * Chooses what one reconcile does: the decision of the engine's runbook, or work that all engines share. Pure.
 *
 * `arbitrate` lists the candidates in order of priority, and the first that applies decides:
 *
 * 1. Record a failed edit, or accept or end a user's request. Each is one write.
 * 2. Run the repairs that are the same for all engines.
 * 3. Prepare the initial data of a new cluster.
 * 4. Follow the runbook, unless it is idle.
 * 5. On an idle cluster, do the shared work that can wait, such as a storage move.
 * 6. If nothing is left to do, report what is refused or waits.
 *
 * Each candidate has a class of work. precedence/table.ts says which classes may run while the cluster is paused, stopped, being
 * restored or outside its maintenance window, and `mayRun` looks that up.
 *
 * Invariant: a shared candidate passes the gate (gate/gate.ts) here. The runbook's decision has passed it in precedence/runbook.ts.
 */

/** The inputs of one arbitration. plan.ts gathers them. */
export interface Turn<Where extends World> {
  world: Where;
  operation: Operation<Where['spec'], Where['facts']['members'][string], Where>;
  /** What the engine's runbook would do. */
  ruling: Ruling;
  /** What departure/replace.ts would do about members that must be replaced. */
  replacements: Replacements;
  /** Whether an edit of `spec.config` has failed, see situations/config-rollback.ts. */
  config: Trial<Where>;
  /** For a trace, it gets the shared candidates that the gate refuses. */
  refused?: Choice[] | undefined;
}

export function arbitrate<Where extends World>({
  world,
  operation,
  ruling,
  replacements,
  config,
  refused = [],
}: Turn<Where>): Choice {
  const { choice: ofRunbook } = ruling;
  const isRunbookGuarding = ofRunbook[1].class === 'guard';
  const mayRepair = mayRun(world, 'repair');
  /** Gives a candidate its class, and passes it through the gate. A refused candidate does not apply, but is kept for the report. */
  function as(workClass: WorkClass, candidate: Choice | false | undefined): Choice | undefined {
    if (!candidate) return undefined;
    const [reason, decided] = candidate;
    const judged = gated(world, [reason, { ...decided, class: workClass }]);
    if (!judged[1].isRefused) return judged;
    refused.push(judged);
    return undefined;
  }
  return (
    // 1. Failed edits, and requests.
    as('repair', config.decided && ['SettingsChanged', config.decided]) ??
    as('repair', mayRepair && podSpecFailed(world)) ??
    as('request', switchoverRequest(world, ofRunbook, operation)) ??
    as('request', sourceRequest(world)) ??
    // 2. Shared repairs.
    as('repair', mayRepair && lossRecorded(world, ofRunbook)) ??
    as('repair', !world.template.paused && passwordRestored(world)) ??
    as('repair', mayRepair && fencing(world, operation.survives ?? survives)) ??
    as('repair', mayRepair && versionFailed(world)) ??
    as('repair', mayRepair && !isRunbookGuarding && (volumeAwaited(world) ?? volumeLost(world))) ??
    as('repair', replacements.decided && ['MemberReplaced', replacements.decided]) ??
    budgetSpent(refused, ofRunbook) ??
    as('repair', awaitingDisks(world, ofRunbook)) ??
    as('finish', mayRun(world, 'finish') && storageMoveWithoutRoom(world, ofRunbook)) ??
    // 3. A new cluster's data.
    as('guard', initialData(world, ofRunbook)) ??
    as('guard', sourceCheck(world, ofRunbook)) ??
    // 4. The runbook's decision, which the next four candidates may amend or replace. For example, the deletion of a pod for a new
    //    spec is replaced by a dry run at first.
    podSpecTried(world, ofRunbook) ??
    starting(world, ofRunbook) ??
    lastCopyHeld(world, ofRunbook) ??
    as('planned', cutoverDue(world, ofRunbook)) ??
    (isIdle(ofRunbook) ? undefined : ofRunbook) ??
    // 5. From here on, the runbook is idle.
    as('finish', copyCheck(world, ofRunbook)) ??
    as('request', mayRun(world, 'request') && rotation(world, ofRunbook)) ??
    as('planned', podSpecProving(world, ofRunbook)) ??
    as('planned', mayRun(world, 'planned') && storageMove(world, ofRunbook, operation)) ??
    // 6. Reports.
    (refused[0] && insteadOf(ofRunbook, refused[0])) ??
    as('repair', replicationBroken(world, ofRunbook)) ??
    as('request', stopRefused(world, ofRunbook)) ??
    as('change', settingsRefused(config, ofRunbook)) ??
    as('planned', podSpecRefused(world, ofRunbook)) ??
    awaitingUser(ruling) ??
    as('planned', awaitingItsWindow(world, ruling)) ??
    ofRunbook
  );
}

/** Reports a refusal in place of the runbook's decision, and keeps that decision's upkeep, such as Services and role labels. */
const insteadOf = ([, decided]: Choice, [reason, refusal]: Choice): Choice => [
  reason,
  decided.withUpkeep?.(refusal) ?? refusal,
];

/**
 * Reports a shared repair that the gate has blocked, because it was repeated too often (gate/budget.ts). The runbook goes first if
 * it has steps to take, or is blocked itself.
 */
function budgetSpent(refused: Choice[], ofRunbook: Choice): Choice | undefined {
  const spent = refused.find(([, { blocked }]) => blocked);
  const [, decided] = ofRunbook;
  return spent && !hasOwnSteps(decided) && !decided.blocked ? insteadOf(ofRunbook, spent) : undefined;
}
