import {
  badName,
  claimMissing,
  correcting,
  dataFound,
  type Facts,
  imageCorrected,
  noting,
  originDamaged,
  paused,
  planBy,
  podFinished,
  predecessorLeft,
  renewing,
  type Situation,
  specCorrected,
  standing,
  starting,
  stopping,
  waiting,
  well,
} from '../../members/index.ts';
import { owned } from '../../members/world.ts';
import { claimsInTheWay } from './backup/restore.ts';
import type { AppSaid } from './facts.ts';
import type { AppSpec } from './resource.ts';
import { appRules } from './rules.ts';
import { askedFirst, notAsked, staying, takenAway, type World } from './situations/leave.ts';

/** Roles can change at any time and only the members know, so they are polled. */
const askRolesMs = 30_000;

const wellForNow: Situation<World> = {
  reason: well.reason,
  decide(world) {
    const decided = well.decide(world);
    return decided && { ...decided, ...(world.spec.role && { requeueAfterMs: askRolesMs }) };
  },
};

const planAs = (ordered: (situations: Situation<World>[]) => Situation<World>[]) =>
  planBy<AppSpec, AppSaid>({
    rules: appRules,
    // An App has no separate upgrade decision: the spec's image overrides the stored version.
    see: (world) => ({ ...world, template: { ...world.template, version: world.wantedVersion } }),
    runbook: [
      paused,
      badName,
      predecessorLeft,
      claimsInTheWay,
      dataFound,
      originDamaged,
      noting,
      ...standing([imageCorrected, specCorrected, claimMissing, podFinished]),
      ...standing(ordered([starting, stopping, correcting, waiting, renewing, wellForNow])),
    ],
    causes: (world) => [...notAsked(world), ...staying(world)],
  });

/** Operates the pods like a StatefulSet. The first matching situation wins. */
export const plan = planAs(askedFirst);

const planWithoutAsking = planAs((situations) => situations);

/** The next member to stop, in which `spec.leave` must run. */
export function leaverOf(spec: AppSpec, facts: Facts<AppSaid>): string | undefined {
  if (!facts.resource) return undefined;
  // The result does not depend on the time.
  const { steps } = planWithoutAsking(spec, facts, 0);
  return takenAway({ pods: owned(facts.pods, facts.resource.uid) }, steps);
}
