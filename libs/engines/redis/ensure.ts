import { ensureLabels, withEnsuredObjects } from '../../members/objects/ensure.ts';
import type { Situation } from '../../sdk/plan.ts';
import { amending } from '../../sdk/plan.ts';
import { userSteps } from './situations/users.ts';
import { certificateReloadSteps } from './tls.ts';
import type { Shard, World } from './topology.ts';

/**
 * The PDB's minAvailable: all but one if every shard has a promotable replica. A member without a pod counts as that
 * one.
 */
function minAvailable({ ring, pods, claims, template }: World): number {
  const isSpare = ({ replicas }: Shard) => replicas.some((node) => node.report?.isLinked);
  return (
    Math.max(pods.length, claims.length, template.members) -
    (ring.isWhole && ring.shards.length > 0 && ring.shards.every(isSpare) ? 1 : 0)
  );
}

/**
 * Adds the ACL users and label repair to every decision, because a node whose pod is not found looks unreachable.
 * After bootstrap, it
 * also ensures the Services, PDB and PVCs.
 */
export const withEnsured = <Where extends World>(situations: Situation<Where>[]): Situation<Where>[] =>
  amending(situations, (world, found) => {
    const ofUsers = userSteps(world);
    const decided = ofUsers.length > 0 ? { ...found, steps: [...ofUsers, ...(found.steps ?? [])] } : found;
    const { steps = [] } = decided;
    if (!world.notes?.formed) return { ...decided, steps: [...steps, ...ensureLabels(world)] };
    // A certificate reload neither waits for unavailable members nor delays other steps.
    const reading = steps.length === 0 ? certificateReloadSteps(world) : [];
    return withEnsuredObjects(
      world,
      reading.length > 0 ? { ...decided, steps: reading } : decided,
      minAvailable(world),
    );
  });
