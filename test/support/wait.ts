import { setTimeout as sleep } from 'node:timers/promises';

/**
 * Polls until the condition gives a truthy answer, and returns that. Fails after `limitMs`, which is only there
 * to end a broken test and may be generous: machines that run tests are slow at times.
 */
export async function until<Answer>(
  what: string,
  condition: () => Answer | Promise<Answer>,
  limitMs = 60_000,
): Promise<Exclude<NonNullable<Answer>, false>> {
  const startMs = performance.now();
  for (;;) {
    const answer = await condition();
    if (answer) return answer as Exclude<NonNullable<Answer>, false>;
    const waitedMs = performance.now() - startMs;
    if (waitedMs > limitMs) throw new Error(`did not happen within ${limitMs} ms: ${what}`);
    // Polling costs CPU, so back off.
    await sleep(Math.min(10 + waitedMs / 20, 100));
  }
}
