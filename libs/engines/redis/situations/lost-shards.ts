import { acceptLossAnnotation, type Blocked, recordState } from '../../../sdk/internal/plan.ts';
import { countOf, shortId, slotCount } from '../facts.ts';
import { inherit } from '../steps/plan.ts';
import {
  canReturn,
  isCache,
  isReachable,
  namesOf,
  type ReachableNode,
  type RedisSituation,
  type Shard,
  shardsWithoutPrimary,
  type World,
} from '../topology.ts';

/**
 * Recovery from the permanent loss of whole shards. Once the user accepts the loss, the cluster continues without their keys.
 *
 * 1. `shardsDown` in recovery.ts blocks with `lostRule`, which names the loss by the node IDs of the lost primaries.
 * 2. The user puts that name into an annotation (`resource.acceptedLoss`).
 * 3. `lossAccepted` gives each lost shard's slots to another primary.
 * 4. `lossSettled` removes the annotation.
 */

/** Shards with no pod and no PVC, not even a terminating one. */
export const lostShards = ({ ring }: World): Shard[] =>
  shardsWithoutPrimary(ring).filter(({ primary, replicas }) =>
    [primary, ...replicas].every((node) => !canReturn(node) && !node.claim?.deleting),
  );

/**
 * Whether the user has accepted the loss of this shard. It matches by node ID, which is never reused, while a new member may have
 * the same name. A cache accepts every loss.
 */
export const isAccepted =
  ({ resource, spec }: World) =>
  ({ primary }: Shard): boolean =>
    isCache(spec) || resource.acceptedLoss?.split(',').includes(shortId(primary.id)) === true;

/**
 * Another primary takes the lost shard's slots immediately, to restore service. Normal rebalancing later moves slots to
 * new shards. This needs no majority, because there may be none.
 */
export const lossAccepted: RedisSituation = {
  reason: 'LossAccepted',
  decide(world) {
    const { ring, notes } = world;
    const lost = lostShards(world).find(isAccepted(world))?.primary;
    const living = ring.nodes.filter(isReachable);
    // A node that has just joined, or cannot reach all peers, may have a stale slot map.
    const isInformed = ({ id: own, report }: ReachableNode) =>
      report.lost.some(({ id, slots }) => id === lost?.id && slots.length > 0) &&
      living.every(({ id }) => id === own || report.reaches.includes(shortId(id)));
    const [candidate] = living
      .filter(isInformed)
      .filter(({ of, pod }) => of === null && !pod.deleting)
      // The primary with the most Search indexes is preferred, because a new node has none. Then the one with the fewest slots.
      .sort(
        (a, b) =>
          (b.report.indexes?.length ?? 0) - (a.report.indexes?.length ?? 0) ||
          countOf(a.slots) - countOf(b.slots),
      );
    if (!notes?.formed || !lost || !candidate) return undefined;
    const why = `${candidate.name}: taking the ${countOf(lost.slots)} slots of ${lost.name}; ${isCache(world.spec) ? 'their keys are lost' : 'the loss of their keys was accepted'}`;
    return { message: why, about: [lost.name], steps: [inherit(candidate, lost, why)], requeueAfterMs: 200 };
  },
};

/**
 * Removes the annotation, so that a later loss must be accepted again. ../runbook.ts lists it after `shardsDown`, so the recovery
 * is complete, or the members have returned.
 */
export const lossSettled: RedisSituation = {
  reason: 'LossSettled',
  decide(world) {
    const { notes, resource } = world;
    if (!notes?.formed || resource.acceptedLoss === undefined) return undefined;
    const why = `no slots are lost any more; removing the annotation ${acceptLossAnnotation}`;
    const steps = [recordState(world, notes, why, { [acceptLossAnnotation]: null })];
    return { message: why, steps, requeueAfterMs: 100 };
  },
};

export function lostRule({ rules, cluster, ring }: World, lost: Shard[]): Blocked {
  const nodes = lost.map(({ primary, replicas }) => namesOf([primary, ...replicas])).join('; ');
  const slots = countOf(lost.flatMap(({ primary }) => primary.slots));
  const loss = lost.map(({ primary }) => shortId(primary.id)).join();
  const { namespace, name } = cluster;
  return {
    rule: 'slots whose keys are lost are not reassigned until the loss is accepted',
    evidence: `${lost.length} of ${ring.shards.length} shards (${nodes}) have no pod or PVC left; they held the keys of ${slots} of ${slotCount} slots; clients get errors for ${ring.isWhole ? 'these' : 'all'} keys`,
    action: [
      'restore a backup, with a Restore that has spec.cluster.replace',
      'or restore one PVC per shard, with its original name, labels, annotations and ownerReferences',
      `or accept that these keys are lost: quorate recover ${rules.name}/${namespace}/${name}`,
      `or kubectl annotate ${rules.resource.singular} ${name} -n ${namespace} --overwrite ${acceptLossAnnotation}=${loss}`,
    ].join('; '),
    loss,
  };
}
