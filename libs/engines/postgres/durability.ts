import { isStrict, type World } from '../../sdk/internal/plan.ts';

/**
 * Whether commits wait for a replica even while none streams. A cluster that grows from one member does so only once it has reached its
 * size: its writes would otherwise stop for as long as the first clone takes. Pure.
 */
export const requiresReplica = ({ spec, resource }: Pick<World, 'spec' | 'resource'>): boolean =>
  isStrict(spec) && resource.rollout?.members !== 1;
