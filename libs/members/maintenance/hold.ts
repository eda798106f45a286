import { isSameRelease } from '../spec/versions.ts';
import { isOpen } from '../state.ts';
import type { Situation, World } from '../world.ts';
import { type Window, windowAt } from './windows.ts';

/**
 * Outside the maintenance windows, planned disruptions are hidden from the runbook: `wantedVersion` is the running one,
 * `pendingUpdateOf` reports no restart for a ready member, and `planned` situations do not apply. So the runbook heals
 * as it always does. Pure.
 */

/** `undefined` without `spec.maintenance`. */
export const windowOf = ({ shared, resource, nowMs }: World): Window | undefined =>
  shared?.maintenance && windowAt(shared.maintenance, nowMs, resource.commands?.maintenanceUntilMs);

/** `undefined` during an upgrade, which goes on: members must not run different versions for days. */
function runningVersion({ pods, rules, template }: World): string | undefined {
  const versions = pods.flatMap(({ version }) => version || []);
  // An ordered set records no version.
  const running = rules.isGapless ? versions[0] : template.version;
  return running !== undefined && versions.every((each) => isSameRelease(each, running))
    ? running
    : undefined;
}

/** Correcting the version disrupts nothing then. */
const lacksImage = ({ pods }: World): boolean =>
  pods.length > 0 && pods.every(({ hindrance }) => hindrance?.reason === 'ImagePull');

export function withHold<Spec, MemberStatus>(world: World<Spec, MemberStatus>): World<Spec, MemberStatus> {
  const hasClients = world.notes ? isOpen(world.notes) : world.rules.isGapless;
  if (!hasClients || windowOf(world)?.isOpen !== false) return world;
  const wantedVersion = (!lacksImage(world) && runningVersion(world)) || world.wantedVersion;
  return { ...world, isHeld: true, wantedVersion };
}

/** A situation that waits for a maintenance window. Those after it in the runbook must not rely on it. */
export const planned = <Where extends World>({ reason, decide }: Situation<Where>): Situation<Where> => ({
  reason,
  decide: (world) => (world.isHeld ? undefined : decide(world)),
});
