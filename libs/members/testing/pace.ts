import { type SimulatedNode, tickMs } from '../simulator/node.ts';

/** A plan, as it is made or as it is recorded. */
interface Planned {
  reason: string;
  steps: unknown[];
  requeueAfterMs?: number | undefined;
}

/** After this many reconciles with one reason and no step, the cluster is taken to wait for the clock. */
const stillReconciles = 4;

/** The most time that passes between two reconciles of such a cluster. */
const longestPauseMs = 5000;

/**
 * A grace period of two minutes is 240 ticks, and a reconcile costs far more than a tick. So a test that waits calls the returned
 * function after each reconcile. While the cluster only waits, the function lets the simulator run on alone, but never past the
 * time at which the plan asks to be made again.
 */
export function pacer(node: SimulatedNode): (plan: Planned) => void {
  let [still, lastReason] = [0, ''];
  return ({ reason, steps, requeueAfterMs = Infinity }) => {
    still = steps.length === 0 && reason === lastReason ? still + 1 : 0;
    lastReason = reason;
    if (still < stillReconciles) return;
    // The next reconcile begins with a tick of its own.
    const ticks = Math.floor(Math.min(requeueAfterMs, longestPauseMs) / tickMs) - 1;
    for (let count = 0; count < ticks; count++) node.tick();
  };
}
