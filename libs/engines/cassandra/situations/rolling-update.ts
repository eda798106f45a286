import { rollingUpdate as inOrder, type Situation } from '../../../sdk/plan.ts';
import type { Remaining } from '../steps/index.ts';
import type { World } from '../topology.ts';

/** The failure detector needs about 20 s. So the step that restarts a member first asks the others for a read from a peer. */
export const rollingUpdate: Situation<World> = {
  reason: inOrder.reason,
  decide(world) {
    const decided = inOrder.decide(world);
    if (!decided?.steps) return decided;
    const steps = decided.steps.map((step) => {
      if (!step.disruptive) return step;
      const others = world.ring.members.filter(({ name }) => name !== step.subject);
      const evidence: Remaining = { remaining: others.map(({ name, ip }) => ({ name, ip })) };
      return { ...step, args: { ...(step.args as object), ...evidence } };
    });
    return { ...decided, steps };
  },
};
