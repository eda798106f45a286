import type { Blocked, Plan, Reason } from '../reconciler/contract.ts';
import type { OnTrace } from '../reconciler/trace.ts';
import { inNamespace } from './advice.ts';
import { arbitrate, type Turn } from './arbiter/order.ts';
import { operationsOf, sharedWaiting } from './arbiter/status.ts';
import { type Asked, traceOf } from './arbiter/trace.ts';
import { withBackup } from './backup/schedule.ts';
import { worldOf } from './build-world.ts';
import { stopped } from './commands/stop.ts';
import { withoutFormerRoles } from './departure/interrupted.ts';
import { replacementsIn } from './departure/replace.ts';
import { withOutgoing } from './departure/storage-move.ts';
import type { Facts } from './facts/facts.ts';
import { earliest } from './feature.ts';
import { allFeatures, featuresWith } from './features.ts';
import { gated } from './gate/gate.ts';
import { survives as setsSurvive } from './health/model.ts';
import { unlessOnlySlow } from './health/slow-poll.ts';
import { dueVersion, withWindow } from './maintenance/hold.ts';
import { maintenancePending } from './maintenance/pending.ts';
import { unansweredMajority } from './nodes/partition.ts';
import { drainable } from './nodes/survival.ts';
import type { Operation } from './operation.ts';
import { guard } from './precedence/classes.ts';
import { consult, declaresClasses, type Ruling } from './precedence/runbook.ts';
import { withRollout } from './rollout/rollout.ts';
import { sizeRefused } from './situations/bootstrap.ts';
import { tryConfig } from './situations/config-rollback.ts';
import { goneDecision } from './situations/deletion.ts';
import { sharedFieldsRefused } from './situations/invalid-spec.ts';
import { withFailedRestore } from './situations/restore-failed.ts';
import { composeStatus } from './status/compose.ts';
import { degraded } from './status/degraded.ts';
import { statusOf } from './status/status.ts';
import { recordDisks, withDisks } from './storage/disk-faults/track.ts';
import { withVolumeDeletions } from './storage/extra-volumes/retention.ts';
import { withSurge } from './storage/surge.ts';
import { goneSteps } from './tenants/plan.ts';
import { withUpkeep } from './upkeep.ts';
import type { Decided, World } from './world.ts';

export type { Operation };

/**
 * The plan of one reconcile, for any database. Pure.
 *
 * 1. If an object of the cluster could not be read, change nothing.
 * 2. If the resource is deleted, delete or retain its objects.
 * 3. Build the world. While an edit of the config or of the pods is failing, it is built from the last spec that worked.
 * 4. Ask the engine's runbook what it would do (precedence/runbook.ts).
 * 5. Weigh that against the repairs and requests that all engines share (arbiter/order.ts).
 * 6. Add the upkeep (upkeep.ts), the deadlines and the status (features.ts, status/compose.ts).
 *
 * Invariant: one situation decides, and names the plan's reason. Every disruptive step of it has passed the gate.
 */
export const planBy =
  <Spec, MemberStatus, Where extends World<Spec, MemberStatus> = World<Spec, MemberStatus>>(
    operation: Operation<Spec, MemberStatus, Where>,
  ) =>
  (spec: Spec | undefined, facts: Facts<MemberStatus>, nowMs: number, onTrace?: OnTrace): Plan => {
    const unread = unreadFacts(facts);
    if (unread.length > 0) return unreadable(unread);
    const { resource } = facts;
    if (resource === null || resource.deleting) return deleted(facts, nowMs);
    // A cluster is deleted because its resource is, never because its spec is missing.
    if (spec === undefined) throw new Error('the resource exists, but there is no spec to plan for');

    const { rules, runbook, see, whyIrreplaceable, survives = setsSurvive } = operation;
    const sharedWorldFor = (given: unknown): World<Spec, MemberStatus> => {
      const observed = withoutFormerRoles(worldOf(rules, given as Spec, facts, resource, nowMs));
      const plain = withSurge(withDisks(withWindow(observed)));
      // 0.2.0 promised its engines that an upgrade which waits is not wanted yet.
      return declaresClasses(runbook) ? plain : { ...plain, wantedVersion: dueVersion(plain) };
    };
    const withEnginesView = (plain: World<Spec, MemberStatus>): Where =>
      see ? see(plain) : (plain as Where);
    const worldFor = (given: unknown): Where => withEnginesView(sharedWorldFor(given));
    const seen = sharedWorldFor(spec);
    const tooSmall = sizeRefused(seen);
    if (tooSmall) return complete('InvalidSpec', tooSmall, undefined);
    const config = tryConfig(withEnginesView(seen), worldFor);
    const world = {
      ...withRollout(config.world, worldFor),
      drainable: drainable(config.world, survives),
      isReplaceable: (name: string) =>
        whyIrreplaceable !== undefined && !whyIrreplaceable(config.world, name),
      whyIrreplaceable: (name: string) =>
        config.world.pods.length === 1 ? 'it is the only member' : whyIrreplaceable?.(config.world, name),
    };
    const conflict = sharedFieldsRefused(world);
    if (conflict) return complete('InvalidSpec', conflict, undefined);

    // Every kind has `spec.stopped`, also one whose runbook does not start with `opening`.
    const hasStop = runbook.some(({ reason }) => reason === stopped.reason);
    const situations = hasStop ? runbook : [guard(stopped), ...runbook];
    const asked: Asked<Where> | undefined = onTrace && { answers: new Map(), refused: [] };
    const { choice, waiting } = consult(situations, withOutgoing(world, operation), gated, asked?.answers);
    const traced = (ruling: Ruling, plan: Plan): Plan => {
      if (asked) onTrace?.(traceOf(world, situations, asked, ruling, plan));
      return plan;
    };
    const [reason, decided] = choice;
    // The edit is refused like an invalid spec, so the last accepted spec is reconciled instead.
    if (decided.refusesSpec && resource.rollout)
      return traced({ choice, waiting }, complete(reason, decided, undefined));
    const ruling = { choice, waiting: [...waiting, ...sharedWaiting(world, operation, choice)] };
    const plan = planOf(
      { ...seen, ...(world.rollout && { rollout: world.rollout }) },
      {
        world,
        operation,
        ruling,
        config,
        replacements: replacementsIn(world, operation),
        refused: asked?.refused,
      },
    );
    return traced(ruling, plan);
  };

function unreadFacts(facts: Facts): { code?: string; error: string }[] {
  const ofFeatures = allFeatures.flatMap((feature) => feature.requiredFacts?.(facts) ?? []);
  const required = [facts.pods, facts.claims, facts.services, facts.budgets, ...ofFeatures];
  return required.flatMap((answer) => (answer && !answer.ok ? answer : []));
}

function deleted(facts: Facts, nowMs: number): Plan {
  const { steps: own = [], ...decided } = goneDecision(facts, nowMs);
  const steps = [...withVolumeDeletions(facts, own), ...goneSteps(facts, nowMs)];
  return complete('Deleted', { ...decided, steps }, undefined);
}

/** Steps 5 and 6. `seen` is the world before the engine's `see`. */
function planOf<Where extends World>(seen: World, turn: Turn<Where>): Plan {
  const { world, operation, ruling, replacements, config } = turn;
  const { status = statusOf, survives = setsSurvive } = operation;
  const choice = withFailedRestore(world, arbitrate(turn));
  const [reason, chosen] = choice;
  const decided = withBackup(world, chosen);

  const upkeep = withUpkeep(seen, turn, [reason, decided]);
  // The record of the disks comes first, because a step on a member whose disk hangs fails, and ends the reconcile.
  const steps = [...recordDisks(world), ...withVolumeDeletions(world.facts, upkeep.steps)];

  const features = featuresWith({
    causes: () => [...(operation.causes?.(world) ?? []), ...replacements.causes],
    requeueAfterMs: () => earliest([decided.requeueAfterMs, upkeep.dueMs, replacements.dueMs]),
    dueAtMs: () => decided.dueAtMs,
  });
  const causes = features.flatMap((feature) => feature.causes?.(world) ?? []);
  const problems = degraded(world, causes);
  const waitsMs = features.map((feature) => feature.requeueAfterMs?.(world));
  const requeueAfterMs = earliest([problems.requeueAfterMs, ...waitsMs]);
  const dueAtMs = earliest(features.map((feature) => feature.dueAtMs?.(world)));

  const shown = composeStatus(
    { ...operation, survives },
    {
      seen,
      world,
      choice: [reason, decided],
      report: status(world, reason, decided),
      degraded: problems.condition,
      maintenance: maintenancePending(world, { ...ruling, choice }),
      featureConditions: features.flatMap((feature) => feature.conditions?.(world, seen) ?? []),
      operations: operationsOf(choice, ruling.waiting),
      refusedConfig: config.blocked,
    },
  );
  const { blocked } = decided;
  return unlessOnlySlow(world, decided, {
    ...complete(reason, { ...decided, steps }, shown),
    ...(blocked && { blocked: { ...blocked, action: inNamespace(blocked.action, world.cluster.namespace) } }),
    ...(requeueAfterMs !== undefined && { requeueAfterMs }),
    ...(dueAtMs !== undefined && { dueAtMs }),
    ...unansweredMajority(world),
  });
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
