import { recordNotes } from '../../../members/index.ts';
import { acceptLossAnnotation, type Blocked } from '../../../reconciler/blocked.ts';
import { countOf, shortId, slotCount } from '../facts.ts';
import { inherit } from '../steps/plan.ts';
import {
  hasReturned,
  isLiving,
  type LivingNode,
  namesOf,
  type RedisSituation,
  type Shard,
  shardsWithoutPrimary,
  type World,
} from '../topology.ts';

/** Shards that are lost for good with all their copies: a person accepts that, and the cluster goes on without their keys. */

/** Shards of which nothing is left: no pod, and no claim, not even one that is being deleted. */
export const lostShards = ({ ring }: World): Shard[] =>
  shardsWithoutPrimary(ring).filter(({ primary, replicas }) =>
    [primary, ...replicas].every((node) => !hasReturned(node) && !node.claim?.deleting),
  );

/** By its id, which no other node ever gets: somebody of the same name may have begun anew. */
export const isAccepted =
  ({ resource }: World) =>
  ({ primary }: Shard): boolean =>
    resource.acceptedLoss?.split(',').includes(shortId(primary.id)) === true;

/**
 * A person has accepted that the keys of a shard are lost. Another primary takes its slots at once, so that clients are served
 * again; new shards get their share of them later, as always. That asks no majority, since there may be none.
 */
export const lossAccepted: RedisSituation = {
  reason: 'LossAccepted',
  decide(world) {
    const { ring, notes } = world;
    const lost = lostShards(world).find(isAccepted(world))?.primary;
    const living = ring.nodes.filter(isLiving);
    // Who has just joined, or does not reach all others, may not know by now whose each slot is.
    const isInformed = ({ id: own, said }: LivingNode) =>
      said.lost.some(({ id, slots }) => id === lost?.id && slots.length > 0) &&
      living.every(({ id }) => id === own || said.reaches.includes(shortId(id)));
    const [heir] = living
      .filter(isInformed)
      .filter(({ of, pod }) => of === null && !pod.deleting)
      .sort((a, b) => countOf(a.slots) - countOf(b.slots));
    if (!notes?.formed || !lost || !heir) return undefined;
    const why = `${heir.name}: takes the ${countOf(lost.slots)} slots of ${lost.name}, whose keys are lost: a person has accepted that`;
    return { message: why, about: [lost.name], steps: [inherit(heir, lost, why)], requeueAfterMs: 200 };
  },
};

/** What was accepted is done, or its members are back. If they are lost again, a person is asked again. */
export const lossSettled: RedisSituation = {
  reason: 'LossSettled',
  decide(world) {
    const { notes, resource } = world;
    if (!notes?.formed || resource.acceptedLoss === undefined) return undefined;
    const why = `no slots are lost any more, so the annotation ${acceptLossAnnotation} goes`;
    const steps = [recordNotes(world, notes, why, { [acceptLossAnnotation]: null })];
    return { message: why, steps, requeueAfterMs: 100 };
  },
};

/** Why it does not go on, and how a person lets it. */
export function lostRule({ rules, cluster, ring }: World, lost: Shard[]): Blocked {
  const nodes = lost.map(({ primary, replicas }) => namesOf([primary, ...replicas])).join('; ');
  const slots = countOf(lost.flatMap(({ primary }) => primary.slots));
  const loss = lost.map(({ primary }) => shortId(primary.id)).join();
  const { namespace, name } = cluster;
  return {
    rule: 'slots whose keys are lost are given to nobody before a person says so',
    evidence: `no pod and no claim is left of ${lost.length} of ${ring.shards.length} shards (${nodes}), which had the keys of ${slots} of ${slotCount} slots; clients get errors for ${ring.isWhole ? 'these' : 'all'} keys`,
    action: [
      'restore a backup, with a Restore that has spec.cluster.replace',
      'or restore a claim of each, with its name, labels and annotations of before',
      `or accept that these keys are lost: quorate recover ${rules.name}/${namespace}/${name}`,
      `or kubectl annotate ${rules.resource.singular} ${name} -n ${namespace} --overwrite ${acceptLossAnnotation}=${loss}`,
    ].join('; '),
    loss,
  };
}
