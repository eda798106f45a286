import { RecentlyUsed } from '../client/expiring.ts';
import type { Rules } from '../rules.ts';
import type { Facts } from './facts.ts';

/** Any election or restart makes a member look cut off for a moment. */
const lastingMs = 5000;

/** By pod uid. A worker that has not looked for so long may have missed a recovery. */
const isolations = new RecentlyUsed<{ fromMs: number; toMs: number }>();
const gapMs = 15_000;

/** Times `Rules.isCutOff` over this process's observations. */
export function observeIsolation(
  { isCutOff }: Rules,
  { pods, members }: Facts,
  nowMs: number,
): Pick<Facts, 'isolated'> {
  const isolated = (pods.ok ? pods.value : []).flatMap((pod) => {
    const before = isolations.get(pod.uid);
    isolations.delete(pod.uid);
    if (!pod.ready || pod.deleting || !isCutOff?.(pod, members)) return [];
    const fromMs = before && nowMs - before.toMs < gapMs ? before.fromMs : nowMs;
    isolations.set(pod.uid, { fromMs, toMs: nowMs });
    return nowMs - fromMs >= lastingMs ? pod.name : [];
  });
  return isolated.length > 0 ? { isolated } : {};
}
