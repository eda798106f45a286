import { recordState, type Situation } from '../../../sdk/plan.ts';
import type { State } from '../state.ts';
import { zookeeperStep } from '../steps/builder.ts';
import type { ProtectRoot } from '../steps/index.ts';
import type { World } from '../topology.ts';

/**
 * The AdminServer knows no SASL. It sends a snapshot to anybody who has all permissions on `/`, which by default is
 * everybody. This follows the rolling restart, because a member without SASL rejects an ACL of that scheme.
 */
export const rootUnprotected: Situation<World> = {
  reason: 'AuthenticationChanging',
  decide(world) {
    const { notes, template, voting } = world;
    const isAsked = template.password?.members === true;
    const [ip] = voting?.ips ?? [];
    if (!notes || ip === undefined || isAsked === (notes.protectsRoot === true)) return undefined;
    const why = isAsked
      ? 'moving the admin permission on / from everybody to the user app, so that snapshots need a password'
      : 'returning the admin permission on / to everybody, because spec.password was removed';
    const { protectsRoot: _, ...rest } = notes;
    const args: ProtectRoot = { ip, isProtected: isAsked };
    const changed: State = isAsked ? { ...rest, protectsRoot: true } : rest;
    return {
      message: why,
      steps: [zookeeperStep('protectRoot', { why, args }), recordState(world, changed, why)],
    };
  },
};
