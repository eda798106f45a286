import type { Blocked, Situation, World } from '../../sdk/plan.ts';

/**
 * Keeps a single server from becoming a cluster, and the reverse. JetStream on one server has no meta group, and either conversion
 * would drop the existing streams. Pure.
 */

/** The key in the template's settings that marks the pod of a single server. */
export const singleSetting = 'spec.members';

/** This line precedes the start script of a single server. */
export const singleLine = 'IS_SINGLE=yes';

const leastInCluster = 3;

/** The member count at bootstrap (`seeds`) fixes the mode. The spec counts only until that is stored. */
const isSingle = ({ notes, spec }: World): boolean => (notes?.seeds || spec.members) === 1;

/** Overrides `spec.members` if it would change the mode. */
export function withCurrentMode<Where extends World>(world: Where): Where {
  const { rules, template, spec, claims, pods } = world;
  if (isSingle(world))
    return {
      ...world,
      rules: { ...rules, mostMembers: 1 },
      template: { ...template, members: 1, settings: { ...template.settings, [singleSetting]: 'single' } },
    };
  if (spec.members > 1) return world;
  // The spec asks a cluster for one member, so the cluster keeps its size.
  return {
    ...world,
    template: {
      ...template,
      members: Math.max(leastInCluster, (template.isThrowAway ? pods : claims).length),
    },
  };
}

/**
 * Reports the edit that `withCurrentMode` overrides. runbook.ts lists it last, so that the cluster is still operated in its
 * current mode.
 */
export const modeChangeRefused: Situation = {
  reason: 'MembersRefused',
  decide(world) {
    const { spec, template } = world;
    if (isSingle(world) === (spec.members === 1)) return undefined;
    const blocked: Blocked = {
      rule: 'a single server cannot be converted to or from a cluster: JetStream would drop its streams',
      evidence: `it runs as ${isSingle(world) ? 'a single server' : 'a cluster'}, but spec.members is ${spec.members}`,
      action: `set spec.members back to ${template.members}; to change the mode, restore a backup into a new resource`,
    };
    return { message: blocked.evidence, blocked, requeueAfterMs: 10_000 };
  },
};
