import type { Situation } from '../../members/index.ts';
import { mendLabels, withStanding } from '../../members/objects/ensure.ts';
import { readingSteps } from './tls.ts';
import type { Shard, World } from './topology.ts';

/** How many pods must stay ready: all but one, where each shard has a replica that could take over. A member without a pod is that one. */
function leastReady({ ring, pods, claims, template }: World): number {
  const isSpare = ({ replicas }: Shard) => replicas.some((node) => node.said?.isLinked);
  return (
    Math.max(pods.length, claims.length, template.members) -
    (ring.isWhole && ring.shards.length > 0 && ring.shards.every(isSpare) ? 1 : 0)
  );
}

/**
 * Whatever is decided, objects that lost their labels get them back: a node whose pod is not found looks like one that does not
 * answer. Once the cluster has formed, its services, budget and claims are kept as they should be, too.
 */
export const kept = <Where extends World>(situations: Situation<Where>[]): Situation<Where>[] =>
  situations.map(({ reason, decide }) => ({
    reason,
    decide(world) {
      const decided = decide(world);
      if (!decided) return undefined;
      const { steps = [] } = decided;
      if (!world.notes?.formed) return { ...decided, steps: [...steps, ...mendLabels(world)] };
      // A new certificate waits for no member that is away, and no other step waits for it.
      const reading = steps.length === 0 ? readingSteps(world) : [];
      return withStanding(
        world,
        reading.length > 0 ? { ...decided, steps: reading } : decided,
        leastReady(world),
      );
    },
  }));
