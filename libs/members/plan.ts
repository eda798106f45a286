import type { Blocked, ClusterStatus, Plan, Reason } from '../reconciler/contract.ts';
import { userBindingSteps } from './auth/user-bindings.ts';
import { archiverSteps } from './backup/archiving.ts';
import { finderSteps, initialData } from './backup/initial-data.ts';
import { nextBackupMs, withBackup } from './backup/schedule.ts';
import { invalidTimes, nextRestartMs } from './commands/restart.ts';
import { withStart } from './commands/start.ts';
import { stopped, stopRefused } from './commands/stop.ts';
import { switchoverRequest } from './commands/switchover.ts';
import type { Facts } from './facts/facts.ts';
import { withHold } from './maintenance/hold.ts';
import { pendingWork } from './maintenance/pending.ts';
import { ensureMetricsPassword } from './monitoring/login.ts';
import { type Replacements, type Replacing, replacementsIn } from './nodes/replace.ts';
import { drainable, enoughServe, type Survives } from './nodes/survival.ts';
import { annotateZones } from './nodes/zone.ts';
import { ensureInheritedMetadata } from './objects/inherited-metadata.ts';
import { ensureNetworkPolicy } from './objects/network-policy.ts';
import type { Rules } from './rules.ts';
import { sizeRefused } from './situations/bootstrap.ts';
import { recordWorkingConfig, tryConfig, withTrial } from './situations/config-rollback.ts';
import { goneDecision } from './situations/deletion.ts';
import { sharedFieldsRefused } from './situations/invalid-spec.ts';
import { withSource } from './source/plan.ts';
import { sourceSteps } from './source/pod.ts';
import { isOpen } from './state.ts';
import { inNamespace } from './status/advice.ts';
import { composeStatus } from './status/compose.ts';
import { type Cause, degraded } from './status/degraded.ts';
import { statusOf } from './status/status.ts';
import { deleteExpiredPvcs } from './storage/keep-until.ts';
import { withMigration } from './storage/migration.ts';
import { ensurePvcs, withState } from './storage/pvc-retention.ts';
import { unissuedCause } from './tls/certificates.ts';
import { type Choice, type Decided, type Situation, type World, worldOf } from './world.ts';

/** The operational logic of a database, which complements its `Rules`. */
export interface Operation<
  Spec,
  MemberStatus,
  Where extends World<Spec, MemberStatus> = World<Spec, MemberStatus>,
> extends Replacing<Where> {
  rules: Rules<Spec, MemberStatus>;
  /** Combines the members' answers into one view. If absent, situations read the individual answers. */
  see?(world: World<Spec, MemberStatus>): Where;
  /** The first situation that applies decides. The last must always apply. */
  runbook: Situation<Where>[];
  /** The default reports which members are available. */
  status?(world: Where, reason: Reason, decided: Decided): ClusterStatus;
  /** Problems that the database itself reports, most significant first. */
  causes?(world: Where): Cause[];
  /** By default, the cluster survives while `Rules.needed` members are available. */
  survives?: Survives<Where>;
}

/** How often an idle cluster's Secrets are reread. */
const secretsReadMs = 10_000;

/**
 * Pure. Unreadable objects and deletion are handled alike for all databases. Otherwise, the first matching situation
 * of the runbook decides.
 */
export const planBy =
  <Spec, MemberStatus, Where extends World<Spec, MemberStatus> = World<Spec, MemberStatus>>(
    operation: Operation<Spec, MemberStatus, Where>,
  ) =>
  (spec: Spec | undefined, facts: Facts<MemberStatus>, nowMs: number): Plan => {
    const unread = [
      facts.pods,
      facts.claims,
      facts.services,
      facts.budgets,
      ...(facts.password ? [facts.password] : []),
      ...(facts.users ? [facts.users] : []),
      ...(facts.binding ? [facts.binding] : []),
      ...(facts.log ? [facts.log] : []),
      ...(facts.source ? [facts.source] : []),
      ...(facts.certificates ? [facts.certificates] : []),
    ].filter((answer) => !answer.ok);
    if (unread.length > 0) return unreadable(unread);
    if (facts.resource === null || facts.resource.deleting) {
      return complete('Deleted', goneDecision(facts, nowMs), undefined);
    }
    // A cluster is deleted because its resource is, never because its spec is missing.
    if (spec === undefined) throw new Error('the resource exists, but there is no spec to plan for');
    const { rules, see, status = statusOf, causes, survives = enoughServe } = operation;
    const { resource } = facts;
    const seen = withHold(worldOf(rules, spec, facts, resource, nowMs));
    const tooSmall = sizeRefused(seen);
    if (tooSmall) return complete('InvalidSpec', tooSmall, undefined);
    const understand = (plain: World<Spec, MemberStatus>): Where => (see ? see(plain) : (plain as Where));
    const trial = tryConfig(understand(seen), (other) =>
      understand(withHold(worldOf(rules, other, facts, resource, nowMs))),
    );
    const world = { ...trial.world, drainable: drainable(trial.world, survives) };
    const conflict = sharedFieldsRefused(world);
    if (conflict) return complete('InvalidSpec', conflict, undefined);
    const replaced = replacementsIn(world, operation);
    const held: Choice = trial.decided
      ? ['SettingsChanged', trial.decided]
      : withTrial(trial, choose(operation, world, replaced));
    const pending = pendingWork(world, held, () =>
      withTrial(trial, choose(operation, understand(worldOf(rules, world.spec, facts, resource, nowMs)))),
    );
    const [reason, found] = pending.choice;
    const decided = withBackup(world, found);
    const { condition, requeueAfterMs = Number.POSITIVE_INFINITY } = degraded(world, [
      ...(causes?.(world) ?? []),
      ...replaced.causes,
      ...invalidTimes(world),
    ]);
    // The data that a restore replaced may be the last good copy until the cluster has formed again.
    const isFormed = isOpen(seen.notes) && !facts.resource.replacement;
    const aside = isFormed ? deleteExpiredPvcs(facts, nowMs) : { steps: [], dueMs: Number.POSITIVE_INFINITY };
    // Neither user Secrets nor a pending certificate trigger an event.
    const isRead = world.template.users?.length || unissuedCause(world);
    const secretsDueMs = isRead ? secretsReadMs : Number.POSITIVE_INFINITY;
    const soon = Math.min(
      ...[decided.requeueAfterMs ?? Number.POSITIVE_INFINITY, requeueAfterMs, aside.dueMs, secretsDueMs],
      replaced.dueMs,
    );
    const { steps: own = [] } = decided;
    // State is written to the PVCs as they were observed, so no earlier step may change them.
    const isNoting = own.some(({ step }) => step === 'recordNotes');
    const noted = isNoting ? withState(seen).map(({ name }) => name) : [];
    const ofPvcs = ensurePvcs(seen).filter(({ subject }) => !noted.includes(subject ?? ''));
    const steps = world.template.paused
      ? own
      : [
          ...ofPvcs,
          ...archiverSteps(seen),
          ...sourceSteps(seen),
          ...finderSteps(seen),
          ...annotateZones(seen),
          ...ensureMetricsPassword(seen),
          ...own,
          ...replaced.steps,
          ...aside.steps,
          ...userBindingSteps(world, held[0]),
          // They annotate the resource, which would fail the precondition of recording state.
          ...ensureNetworkPolicy(world),
          ...ensureInheritedMetadata(world),
        ];
    const isProven = reason === 'Healthy' && steps.length === 0 && !world.template.paused;
    const blocked = decided.blocked && {
      ...decided.blocked,
      action: inNamespace(decided.blocked.action, facts.namespace),
    };
    const due = {
      ...decided,
      ...(blocked && { blocked }),
      steps: isProven ? recordWorkingConfig(world) : steps,
      ...(Number.isFinite(soon) && { requeueAfterMs: soon }),
    };
    const dueAtMs = Math.min(
      ...[nextBackupMs(world), nextRestartMs(world), pending.dueAtMs, decided.dueAtMs].map(
        (dueMs) => dueMs ?? Number.POSITIVE_INFINITY,
      ),
    );
    const shown = composeStatus(
      { ...operation, survives },
      {
        ...{ seen, world, choice: [reason, decided], report: status(world, reason, decided) },
        ...{ degraded: condition, maintenance: pending.conditions, refusedConfig: trial.blocked },
      },
    );
    return { ...complete(reason, due, shown), ...(Number.isFinite(dueAtMs) && { dueAtMs }) };
  };

/** The runbook's decision, unless something that all engines share overrides it. */
function choose<Spec, MemberStatus, Where extends World<Spec, MemberStatus>>(
  operation: Operation<Spec, MemberStatus, Where>,
  world: Where,
  { decided: replacement }: Replacements = replacementsIn(world, operation),
): Choice {
  const { runbook, status = statusOf } = operation;
  if (replacement) return ['MemberReplaced', replacement];
  // Every kind has `spec.stopped`, also one whose runbook does not start with `opening`.
  const stops = runbook.some(({ reason }) => reason === stopped.reason);
  const found = withMigration(world, operation, (where) =>
    classify(stops ? runbook : [stopped, ...runbook], where),
  );
  const initial = initialData(world, found);
  if (initial) return initial;
  const [reason, decided] = withSource(
    world,
    withStart(world, found, () => status(world, ...found)),
  );
  const refusal = reason === 'Healthy' && stopRefused.decide(world);
  return (
    switchoverRequest(world, decided) ??
    (refusal ? [stopRefused.reason, { ...decided, ...refusal }] : [reason, decided])
  );
}

function classify<Where>(runbook: Situation<Where>[], world: Where): Choice {
  for (const { reason, decide } of runbook) {
    const decided = decide(world);
    if (decided) return [reason, decided];
  }
  throw new Error('the last situation of a runbook must always apply');
}

/** Remedies, by error code. */
const lastingCauses: Record<string, string> = {
  KUBE_FORBIDDEN: "grant the worker the RBAC permissions in this version's chart",
  FORMAT_NEWER: 'upgrade Quorate to the version that wrote it, or a later one',
};

function unreadable(unread: { code?: string; error: string }[]): Plan {
  const textOf = (answers: { error: string }[]) => answers.map(({ error }) => error).join('; ');
  // Any other cause is transient, and cannot be reported meanwhile.
  const lasting = unread.filter(({ code = '' }) => code in lastingCauses);
  const blocked: Blocked = {
    rule: 'a cluster is changed only if all its objects can be read',
    evidence: textOf(lasting),
    action: lastingCauses[lasting[0]?.code ?? ''] ?? '',
  };
  return {
    reason: 'Unreadable',
    message: `could not read: ${textOf(unread)}`,
    steps: [],
    status: undefined,
    requeueAfterMs: 1000,
    ...(lasting.length > 0 && { blocked }),
  };
}

function complete(reason: Reason, decided: Decided, status: Plan['status']): Plan {
  const { message, about, steps = [], requeueAfterMs, blocked } = decided;
  return {
    reason,
    message,
    ...(about && { about }),
    steps,
    status,
    ...(requeueAfterMs !== undefined && { requeueAfterMs }),
    ...(blocked && { blocked }),
  };
}
