import type { Condition, Reason } from '../../reconciler/contract.ts';
import { awaitingWindow } from '../../reconciler/maintenance.ts';
import { isoSeconds } from '../backup/time-name.ts';
import { isSameRelease } from '../spec/versions.ts';
import type { Choice, World } from '../world.ts';
import { windowOf } from './hold.ts';

/** Reports what waits for a maintenance window: whatever the runbook would decide differently if one were open. Pure. */

export interface Pending {
  /** The choice to report. Its steps are those of `held`. */
  choice: Choice;
  conditions: Condition[];
  /** When the window opens or closes. */
  dueAtMs?: number | undefined;
}

/** `held` is the choice for `world`. `unheld` gives the one in an open window. */
export function pendingWork(world: World, held: Choice, unheld: () => Choice): Pending {
  const window = windowOf(world);
  if (!window) return { choice: held, conditions: [] };
  const { isOpen, untilMs } = window;
  const report = (status: Condition['status'], reason: Reason, message: string, choice = held): Pending => ({
    choice,
    conditions: [{ type: 'MaintenancePending', status, reason, message }],
    dueAtMs: untilMs,
  });
  const time = untilMs === undefined ? undefined : isoSeconds(untilMs);
  if (isOpen) return report('False', 'WindowOpen', `the maintenance window is open until ${time}`);
  const next = time ? `the next maintenance window opens at ${time}` : 'no maintenance window is scheduled';
  const [[reason, decided], [otherReason, other]] = [held, world.isHeld ? unheld() : held];
  const isHealthy = reason === 'Healthy';
  const { rules, cluster, spec, wantedVersion } = world;
  const { version } = rules.template(spec);
  const isUpgrade = world.isHeld && !isSameRelease(version, wantedVersion);
  if (!isUpgrade && reason === otherReason && decided.message === other.message)
    return isHealthy
      ? report('False', 'NothingPending', `nothing waits; ${next}`)
      : report('Unknown', 'OtherWorkFirst', `unknown until ${reason} has ended; ${next}`);
  // A refusal is reported now, and not in the middle of the night.
  if (other.blocked && isHealthy) {
    const choice: Choice = [otherReason, { ...decided, message: other.message, blocked: other.blocked }];
    return report('False', 'NothingPending', `nothing waits, because the change is blocked; ${next}`, choice);
  }
  const what = isUpgrade ? `the upgrade from ${wantedVersion} to ${version}` : other.message;
  const now = `quorate maintenance ${rules.name}/${cluster.namespace}/${cluster.name}`;
  const message = `waiting: ${what}. ${next.replace(/^./, (first) => first.toUpperCase())}. To start now: ${now}`;
  return report(
    'True',
    awaitingWindow,
    message,
    isHealthy ? [awaitingWindow, { ...decided, message }] : held,
  );
}

/** The advice of SpecApplied would promise a rolling update that does not start. */
export const withPending = (condition: Condition, [pending]: Condition[]): Condition =>
  condition.type === 'SpecApplied' && pending?.status === 'True'
    ? { ...pending, type: condition.type, status: 'False' }
    : condition;
