import { lastedMs } from '../../reconciler/timers.ts';
import type { Facts } from '../facts/facts.ts';
import type { Rules } from '../rules.ts';

/** Times `Rules.isCutOff`, until the member is fenced. Outside a reconcile, it has only just begun. */
export function observeIsolation(
  { isCutOff }: Rules,
  { pods, members }: Facts,
  nowMs: number,
): Pick<Facts, 'isolatedSinceMs'> {
  const found = (pods.ok ? pods.value : []).flatMap((pod) => {
    if (!pod.ready || pod.deleting || pod.isFenced || !isCutOff?.(pod, members)) return [];
    return [[pod.name, nowMs - lastedMs(`isolation of ${pod.uid}`, 0)] as const];
  });
  return found.length > 0 ? { isolatedSinceMs: Object.fromEntries(found) } : {};
}
