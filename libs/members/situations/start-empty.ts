import type { Condition } from '../../reconciler/contract.ts';
import { archiverOf } from '../backup/archiving.ts';
import { originAnnotation } from '../backup/origin.ts';
import { recordState } from '../objects/record-state.ts';
import type { Choice, Situation, World } from '../world.ts';
import { ensureServices } from './ensure-objects.ts';
import { stopAll, unbootstrapped } from './restore-in-place.ts';

/**
 * A throw-away cluster that has lost its data starts again empty, where any other is blocked. Pure.
 *
 * 1. The runbook decides that the data is lost for good (`isDataLost`). That is recorded, so that an interruption cannot undo it.
 * 2. Close the client Service, and delete the PDBs and the remaining pods.
 * 3. Reset the stored state. The runbook then bootstraps the cluster, with new ordinals.
 */

const reason = 'StartingEmpty';

/** Step 1. */
export function lossRecorded(world: World, [, decided]: Choice): Choice | undefined {
  const { template, notes, nowMs } = world;
  if (!template.isThrowAway || !decided.isDataLost || !notes) return undefined;
  const dataLoss = { atMs: nowMs, evidence: decided.message, isPending: true as const };
  const why = `${decided.message}. spec.persistence is false, so the cluster starts again empty`;
  return [
    reason,
    { message: why, steps: [recordState(world, { ...notes, dataLoss }, why)], requeueAfterMs: 100 },
  ];
}

/** Steps 2 and 3. */
export const startingEmpty: Situation = {
  reason,
  decide(world) {
    const { notes, pods, budgets, template, nowMs } = world;
    if (!template.isThrowAway || !notes?.dataLoss?.isPending) return undefined;
    const { isPending: _isPending, ...dataLoss } = notes.dataLoss;
    const why = 'the data is lost, and the cluster starts again empty';
    if (pods.length + budgets.length > 0)
      return {
        message: `${why}: deleting what is left of it`,
        about: pods.map(({ name }) => name),
        steps: stopAll(world, why),
        requeueAfterMs: 1000,
      };
    // The archiver would mistake the new members' log for the old one. It is deleted once the cluster is no longer `formed`.
    const archiver = archiverOf(world);
    const reset = {
      ...unbootstrapped(world),
      dataLoss: archiver ? notes.dataLoss : dataLoss,
      newLogAtMs: nowMs,
    };
    if (archiver && !notes.formed)
      return { message: `${why}: waiting for pod ${archiver.name} to terminate`, requeueAfterMs: 1000 };
    // The backup that it once began with is not restored again: it may be long gone.
    const steps = [
      ...ensureServices(world, false),
      recordState(world, reset, why, { [originAnnotation]: null }),
    ];
    return { message: why, steps, requeueAfterMs: 100 };
  },
};

/** Reports the last such loss for as long as the cluster exists, because its clients may not have noticed. */
export function dataLostCondition({ notes }: World): Condition[] {
  if (!notes?.dataLoss) return [];
  const { atMs, evidence } = notes.dataLoss;
  const message = `at ${new Date(atMs).toISOString()} the cluster lost its data, and started again empty: ${evidence}`;
  return [{ type: 'DataLost', status: 'True', reason, message }];
}
