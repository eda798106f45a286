import { Readable } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { messageOf, QuorateError } from '../errors/catalogue.ts';
import { isOutage } from './errors.ts';

/** Timeouts and retries of single requests, for all object stores alike. */

/** A request that neither sends nor receives for this long is sent again. */
export const silenceMs = 10_000;

/** Each repetition may stay silent for longer: the store may be slow, or a proxy may have buffered the upload. */
const silenceFactors = [1, 3, 12];

const sliceBytes = 256 << 10;

export interface Attempt {
  signal: AbortSignal;
  /** The request's body. The connection takes it in slices, and each counts as progress. */
  paced(body: Buffer): Readable;
}

/** `work` must be safe to repeat. `extraMs` is for a request that the store needs time for. */
export type Send = <Answer>(
  signal: AbortSignal,
  work: (attempt: Attempt) => Promise<Answer>,
  extraMs?: number,
) => Promise<Answer>;

/** Requests wait up to `outageMs` for a store that has answered before. So a wrong endpoint still fails at once. */
export function sender(outageMs: number): Send {
  let [hasAnswered, loggedAtMs] = [false, 0];
  /** The longest silence of the latest requests that succeeded. */
  let usualMs = 0;
  return async (signal, work, extraMs = 0) => {
    const allowedMs = Math.max(silenceMs, 2 * usualMs) + extraMs;
    let [hangs, pauseMs] = [0, 250];
    let untilMs: number | undefined;
    for (;;) {
      const limitMs = allowedMs * (silenceFactors[hangs] ?? 1);
      const outcome = await attempt(signal, work, limitMs);
      if ('answer' in outcome) {
        [hasAnswered, usualMs] = [true, Math.max(outcome.silentMs - extraMs, 0.9 * usualMs)];
        return outcome.answer;
      }
      signal.throwIfAborted();
      const { error, hasHung } = outcome;
      if (!hasHung && !isOutage(error)) throw error;
      if (hasAnswered && outageMs > 0 && Date.now() - loggedAtMs > 60_000) {
        loggedAtMs = Date.now();
        console.error(`waiting for the backup storage: ${messageOf(error)}`);
      }
      untilMs ??= Date.now() + (hasAnswered ? outageMs : 0);
      if (hasHung && ++hangs < silenceFactors.length) continue;
      if (Date.now() >= untilMs) {
        hasAnswered = false;
        throw error;
      }
      await sleep(pauseMs, undefined, { signal });
      pauseMs = Math.min(2 * pauseMs, 4000);
    }
  };
}

export const silentFor = (ms: number): QuorateError =>
  new QuorateError('STORE_UNREACHABLE', `no response for ${Math.round(ms / 1000)} s`);

/** Also ends work that ignores its signal, such as an SDK that waits for a token. */
async function attempt<Answer>(
  given: AbortSignal,
  work: (attempt: Attempt) => Promise<Answer>,
  limitMs: number,
): Promise<{ answer: Answer; silentMs: number } | { error: unknown; hasHung: boolean }> {
  given.throwIfAborted();
  const ended = new AbortController();
  const { promise: aborted, reject } = Promise.withResolvers<never>();
  function abort(): void {
    reject(silentFor(limitMs));
    ended.abort();
  }
  let timer: NodeJS.Timeout | undefined = setTimeout(abort, limitMs);
  let [movedAtMs, silentMs] = [performance.now(), 0];
  function moved(): void {
    silentMs = Math.max(silentMs, performance.now() - movedAtMs);
    movedAtMs = performance.now();
    clearTimeout(timer);
    timer &&= setTimeout(abort, limitMs);
  }
  function* slices(body: Buffer): Generator<Buffer> {
    for (let at = 0; at < body.length; at += sliceBytes) {
      yield body.subarray(at, at + sliceBytes);
      moved();
    }
  }
  const paced = (body: Buffer) => Readable.from(slices(body), { objectMode: false });
  given.addEventListener('abort', abort);
  try {
    const answer = await Promise.race([aborted, work({ signal: ended.signal, paced })]);
    moved();
    return { answer, silentMs };
  } catch (error) {
    return { error, hasHung: ended.signal.aborted };
  } finally {
    clearTimeout(timer);
    timer = undefined;
    given.removeEventListener('abort', abort);
  }
}
