import { QuorateError } from '../errors/catalogue.ts';
import { wait } from '../service/backoff.ts';

/** Caps Retry-After, which a misconfigured proxy may set to years. */
const longestMs = 60_000;

/** Holds back all requests to an API server during its Retry-After. */
export interface Pause {
  begin(seconds: number): void;
  /**
   * Resolves when the pause ends or the signal is aborted. Throws KUBE_BUSY immediately if more than `mostMs` remain.
   */
  end(request: string, maxMs: number, signal: AbortSignal): Promise<void>;
}

export function createPause(nowMs: () => number = () => performance.now()): Pause {
  let untilMs = Number.NEGATIVE_INFINITY;
  return {
    begin(seconds) {
      untilMs = Math.max(untilMs, nowMs() + Math.min(seconds * 1000, longestMs));
    },
    async end(request, maxMs, signal) {
      // Responses to earlier requests may extend it.
      for (let leftMs = untilMs - nowMs(); leftMs > 0 && !signal.aborted; leftMs = untilMs - nowMs()) {
        if (leftMs > maxMs) {
          const retryAfterSeconds = Math.ceil(leftMs / 1000);
          const detail = `${request}: not sent, because the API server asked to wait another ${retryAfterSeconds} s`;
          throw new QuorateError('KUBE_BUSY', detail, { request, retryAfterSeconds });
        }
        await wait(leftMs, signal);
      }
    },
  };
}

/** Kubernetes sends seconds. A date is ignored. */
export function retryAfterSecondsOf(
  status: number,
  headers: Record<string, string | string[] | undefined>,
): number | undefined {
  const report = headers['retry-after'];
  const isAsked = (status === 429 || status === 503) && typeof report === 'string' && /^\d+$/.test(report);
  return isAsked ? Number(report) : undefined;
}
