import { isStopped } from '../commands/stop.ts';
import type { World } from '../world.ts';
import { type InForce, obstacleTo, type Work } from './table.ts';

/** The obstacles that the resource itself puts in force. Pure. */
export const inForce = (world: World): InForce => ({
  paused: world.template.paused,
  stopped: isStopped(world),
  restore: world.resource.replacement ?? world.resource.replaced?.isReturning,
  window: world.isHeld,
});

export const mayRun = (world: World, work: Work): boolean => obstacleTo(work, inForce(world)) === undefined;

/** Why such a request is refused now, if it is. */
export function refusalOf(world: World, work: Work): string | undefined {
  const found = obstacleTo(work, inForce(world));
  return found?.isRefused ? found.cause : undefined;
}
