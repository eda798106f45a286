import { isDeepStrictEqual } from 'node:util';
import { counted } from '../../reconciler/counted.ts';
import { firstState, recordState } from '../objects/record-state.ts';
import { stateOn } from '../storage/pvc-retention.ts';
import { podOf, type Situation, wantedNumbers } from '../world.ts';

/**
 * An ordered set has persisted state only if its engine declares some, or for backups: when they were due, and whether
 * new members are still restored from one. They are until all wanted members are ready.
 */
export const recordingState: Situation = {
  reason: 'Noting',
  decide(world) {
    const { resource, notes, template, cluster, claims, pods } = world;
    if (notes ? notes.formed : !resource.origin && !template.backup && !world.rules.state) return undefined;
    // Lost state must never cause a member to restore the backup again.
    const hasFormed = !notes && (stateOn(cluster.name, claims)?.formed ?? claims.length + pods.length > 0);
    const formed =
      !resource.origin || hasFormed || wantedNumbers(world).every((number) => podOf(world, number)?.ready);
    const wanted = firstState(world, formed);
    if (isDeepStrictEqual(notes, wanted)) return undefined;
    const why = formed
      ? 'its members have their data, and can be backed up'
      : `restoring ${counted(template.members, 'member')} from the backup`;
    return { message: why, steps: [recordState(world, wanted, why)], requeueAfterMs: 100 };
  },
};
