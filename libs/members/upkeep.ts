import type { Step } from '../reconciler/contract.ts';
import { adoptionDueMs, adoptionSteps } from './adoption/objects.ts';
import type { Turn } from './arbiter/order.ts';
import { generatePasswords } from './auth/generated-password.ts';
import { ensurePasswordCopy } from './auth/password-copy.ts';
import { userBindingSteps } from './auth/user-bindings.ts';
import { archiverSteps } from './backup/archiving.ts';
import { giveWaySteps } from './backup/give-way.ts';
import { finderSteps } from './backup/initial-data.ts';
import { disconnectDueMs, disconnectSteps } from './departure/disconnect.ts';
import { interruptedSwitchoverSteps } from './departure/interrupted.ts';
import { sessionSteps } from './departure/sessions.ts';
import { driftSteps, revokedSessionSteps } from './drift/plan.ts';
import { labelDownloads } from './inert/egress.ts';
import { ensureMetricsPassword } from './monitoring/login.ts';
import { ensureEgressPolicy, ensureNetworkPolicy } from './network/policy.ts';
import { annotateZones } from './nodes/zone.ts';
import { ensureInheritedMetadata } from './objects/inherited-metadata.ts';
import { withState } from './objects/record-state.ts';
import { forgetSnapshots } from './objects/snapshot-source.ts';
import { mayRun } from './precedence/in-force.ts';
import { isIdle } from './precedence/runbook.ts';
import { recordWorking } from './rollout/trial.ts';
import { recordWorkingConfig } from './situations/config-rollback.ts';
import { sourceSteps } from './source/pod.ts';
import { isReopening } from './state/source.ts';
import { isOpen } from './state/stored.ts';
import { recordNeeds } from './storage/extra-volumes/needs.ts';
import { followDataPvcs, volumesDueMs } from './storage/extra-volumes/retention.ts';
import { followSpec } from './storage/growth.ts';
import { deleteExpiredPvcs } from './storage/keep-until.ts';
import { ensurePvcs } from './storage/pvc-retention.ts';
import { tenantSteps } from './tenants/plan.ts';
import { certificateSteps } from './tls/issuing.ts';
import type { Choice, World } from './world.ts';

/**
 * Surrounds the chosen steps with those that every cluster needs, whatever its situation. Pure.
 *
 * Steps run in order, and one that fails ends the reconcile, unless it is `independent`. So before the chosen steps comes what they
 * rely on, and what must happen even if they keep failing. What can wait comes after them.
 *
 * `seen` is the world from the spec as it is written. `world` is the one that the runbook has planned with: it has the engine's
 * view, and the last working config if the new one was refused.
 */

/** `dueMs`: the time until the next upkeep is due. */
export function withUpkeep<Where extends World>(
  seen: World,
  { world, operation, ruling, replacements }: Turn<Where>,
  choice: Choice,
): { steps: Step[]; dueMs?: number } {
  const { facts, notes, resource, nowMs } = seen;
  const { steps: chosen = [] } = choice[1];
  // The data that a restore replaced may be the last good copy until the cluster has formed again.
  const expired =
    isOpen(notes) && !resource.replacement && !resource.replaced?.isReturning
      ? deleteExpiredPvcs(facts, nowMs)
      : { steps: [], dueMs: Infinity };
  // A pause stops the upkeep, but an adoption's clients must not wait for its end, also not after a failed promotion
  // (`isReopening`).
  if (world.template.paused)
    return {
      ...expired,
      steps: [...adoptionSteps(seen), ...(isReopening(notes?.source) ? sourceSteps(seen) : []), ...chosen],
    };
  const isChosen = (...names: string[]): boolean => chosen.some(({ step }) => names.includes(step));
  // `recordNotes` writes the state to these PVCs as they were observed, so no earlier step may change them.
  const pvcsWithState = isChosen('recordNotes') ? withState(seen).map(({ name }) => name) : [];
  // No runbook ensures the objects of a cluster that is still forming, but its pods wait for their certificate.
  const isForming = notes?.formed === false && world.pods.length > 0;
  const tenants = tenantSteps(world, operation.access?.(world) ?? []);
  const sessions = sessionSteps(world, choice);
  // Logins and rights are revoked beside any repair. Not beside a disruptive step, but another plan follows that at once.
  const mayWithdraw =
    isOpen(notes) &&
    mayRun(world, 'repair') &&
    choice[1].class !== 'guard' &&
    !chosen.some(({ disruptive }) => disruptive);
  const steps = [
    ...interruptedSwitchoverSteps(seen, isIdle(choice)),
    ...disconnectSteps(world),
    // The runbook's steps may wait for the backup's lock.
    ...giveWaySteps(world),
    ...ensurePvcs(seen).filter(({ subject }) => !pvcsWithState.includes(subject ?? '')),
    ...archiverSteps(seen),
    ...adoptionSteps(seen),
    ...sourceSteps(seen),
    ...finderSteps(seen),
    ...annotateZones(seen),
    ...ensureMetricsPassword(seen),
    ...generatePasswords(seen),
    ...ensurePasswordCopy(seen),
    // A copy's first start waits for its policy. A repair does not.
    ...ensureEgressPolicy(seen, !isOpen(notes) && isChosen('createPod')),
    // Before the runbook's steps, which may keep failing for a member that cannot rejoin.
    ...sessions.steps,
    ...(mayWithdraw ? (operation.withdrawals?.(world) ?? []).filter(({ step }) => !isChosen(step)) : []),
    ...revokedSessionSteps(world),
    ...chosen,
    ...labelDownloads(seen),
    ...(isForming ? certificateSteps(world).filter(({ step }) => !isChosen(step)) : []),
    // A restore may need more room than the spec had.
    ...(isForming && resource.origin && !isChosen('growClaim', 'noteStorage') ? followSpec(world) : []),
    ...replacements.steps,
    ...driftSteps(world, choice),
    ...expired.steps,
    ...recordNeeds(seen),
    ...forgetSnapshots(seen),
    ...followDataPvcs(facts, nowMs, [...chosen, ...expired.steps], seen),
    ...userBindingSteps(world, isIdle(ruling.choice) || isChosen('changeAccess')),
    // These two annotate the resource. Before the chosen steps, that would fail the precondition of recording state.
    ...ensureNetworkPolicy(world),
    ...ensureInheritedMetadata(world),
  ];
  // The config counts as working only once the cluster needs nothing else.
  const proven = isIdle(choice) && steps.length === 0 ? recordWorkingConfig(world) : [];
  return {
    dueMs: Math.min(
      expired.dueMs,
      volumesDueMs(facts, nowMs),
      disconnectDueMs(world),
      adoptionDueMs(seen),
      sessions.dueMs,
      tenants.dueMs ?? Infinity,
    ),
    steps: [
      ...steps,
      ...proven,
      ...(isChosen('recordRollout', 'tryPod') || choice[1].class === 'guard' ? [] : recordWorking(world)),
      // Last, so that a failure in a tenant's namespace cannot hold up a step of the cluster.
      ...tenants.steps,
    ],
  };
}
