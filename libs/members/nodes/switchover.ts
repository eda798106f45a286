import type { PodFact } from '../facts/facts.ts';
import { pendingUpdateOf } from '../situations/rolling-update.ts';
import type { World } from '../world.ts';
import { staying } from './state.ts';

/**
 * The members that a leaving primary may switch over to. An updated primary waits until its target is updated too.
 * Otherwise the rolling update would switch back, and neither would ever end. Pure.
 */
export function switchoverTargets<Member extends { pod: PodFact | undefined }>(
  world: World,
  primary: PodFact | undefined,
  members: Member[],
): Member[] {
  const isUpdated = (pod: PodFact | undefined) => pod && !pendingUpdateOf(world, pod);
  const canWait = !world.notes?.switchover && !primary?.deleting;
  const targets = staying(world, members);
  return canWait && isUpdated(primary) ? targets.filter(({ pod }) => isUpdated(pod)) : targets;
}
