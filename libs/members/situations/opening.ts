import { stopped } from '../commands/stop.ts';
import { guard, repair } from '../precedence/classes.ts';
import { certificateExpired } from '../tls/expired.ts';
import type { Situation, World } from '../world.ts';
import { badName, dataFound, originDamaged, paused, predecessorLeft } from './bootstrap.ts';
import { imageCorrected, podFinished, pvcMissing, specCorrected, versionCorrected } from './pod-repair.ts';
import { replacing } from './restore-in-place.ts';
import { startingEmpty } from './start-empty.ts';
import { stateDamaged, stateLost, stateOutdated } from './state.ts';

/**
 * The situations with which a runbook begins, and the shared repairs of pods. Pure.
 *
 * The first situation that applies decides, so the order matters. A guard that applies stops the runbook (precedence/classes.ts). So
 * an engine's own situations can rely on a cluster that is not paused, stopped or being replaced by a restore.
 */

/** In the order of the runbook. Each is a guard, unless it has a class of its own. */
const shared = {
  // Whether Quorate may act at all, and whether objects of an earlier cluster are in the way.
  paused,
  badName,
  predecessorLeft,
  dataFound,
  // `spec.stopped`, a restore in place, and a throw-away cluster that has lost its data.
  stopped,
  replacing,
  startingEmpty,
  // Whether the stored state can be trusted.
  notesDamaged: stateDamaged,
  notesLost: stateLost,
  notesOutdated: stateOutdated(),
  originDamaged,
  certificateExpired: repair(certificateExpired),
};

type ByName<Where> = Partial<Record<keyof typeof shared, Situation<Where>>>;

/** The start of a runbook with stored state. An engine can put its own situation `instead` of one of these, or `after` it. */
export const opening = <Where extends World>(
  own: { instead?: ByName<Where>; after?: ByName<Where> } = {},
): Situation<Where>[] =>
  (Object.keys(shared) as (keyof typeof shared)[]).flatMap((name) =>
    [own.instead?.[name] ?? shared[name], own.after?.[name] ?? []]
      .flat()
      .map((each) => (each.class ? each : guard(each))),
  );

/**
 * The repairs of pods that cannot start, see pod-repair.ts. An engine whose members must not return without their data passes
 * `diskGone` in `own`. It then precedes `pvcMissing`, which would give such a member an empty PVC.
 */
export const podRepairs = <Where extends World>(...own: Situation<Where>[]): Situation<Where>[] =>
  [versionCorrected, imageCorrected, specCorrected, ...own, pvcMissing, podFinished].map(repair<Where>);
