/**
 * The kubelet's restart back-off (immediate at first, then 10 s doubling to 5 minutes, reset after running for twice
 * the maximum), scaled to a tenth to keep the sandbox quick.
 */
export const restartBackoff = { firstMs: 1_000, longestMs: 30_000 };

export class Backoff {
  #nextMs = 0;

  /** The delay before the next start, given how long the last run lasted. */
  next(ranMs: number): number {
    if (ranMs >= 2 * restartBackoff.longestMs) this.#nextMs = 0;
    const pauseMs = this.#nextMs;
    this.#nextMs = Math.min(restartBackoff.longestMs, Math.max(restartBackoff.firstMs, pauseMs * 2));
    return pauseMs;
  }
}
