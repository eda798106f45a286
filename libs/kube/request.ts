import { addAbortSignal, type Readable } from 'node:stream';
import { QuorateError } from '../errors/catalogue.ts';
import type { AccessSource } from './access.ts';
import { type Exchange, forStream, forText, type Response, unlessAborted } from './exchange.ts';
import { failureOf, type Reply, unreachable } from './failure.ts';
import { createPause, type Pause, retryAfterSecondsOf } from './pause.ts';

/** One request to the API. */
export interface Asked {
  method: 'GET' | 'POST' | 'PATCH' | 'DELETE';
  path: string;
  query?: Record<string, string | number | boolean | string[]>;
  body?: unknown;
  contentType?: string;
  signal?: AbortSignal | undefined;
}

/**
 * Sends requests to one API server. During a Retry-After, a request waits up to half of its timeout, or else throws
 * KUBE_BUSY immediately.
 */
export interface Requests {
  /** Returns any response. Throws KUBE_UNREACHABLE without one. */
  ask(asked: Asked): Promise<Reply>;
  /** Streams a successful response. The timeout covers only its start. */
  stream(asked: Asked): Promise<Readable>;
  close(): Promise<void>;
}

export interface RequestsOptions {
  userAgent: string;
  /** Includes the wait for the rate limiter. */
  timeoutMs: number;
  /** The rate limiter. */
  turn?: ((signal: AbortSignal) => Promise<void>) | undefined;
}

/** An aborted request throws the signal's reason. */
export function openRequests(source: AccessSource, options: RequestsOptions): Requests {
  const { timeoutMs } = options;
  const pause = createPause();
  return {
    ask(asked) {
      return answered(asked, () =>
        within(timeoutMs, asked.signal, async (signal) =>
          readReply(asked, await dispatch(source, options, pause, asked, signal, forText)),
        ),
      );
    },
    stream(asked) {
      return answered(asked, () =>
        within(timeoutMs, asked.signal, async (signal) => {
          const response = await dispatch(source, options, pause, asked, signal, forStream);
          const { body } = response;
          if (typeof body === 'string') throw failureOf(readReply(asked, { ...response, body }));
          return asked.signal ? addAbortSignal(asked.signal, body) : body;
        }),
      );
    },
    close: () => source.close(),
  };
}

const nameOf = (asked: Asked): string => `${asked.method} ${asked.path}`;

function readReply(asked: Asked, response: Response<string>): Reply {
  const { statusCode: status, headers } = response;
  const body = parse(response.body, status);
  return { status, body, request: nameOf(asked), retryAfterSeconds: retryAfterSecondsOf(status, headers) };
}

/**
 * Avoids `AbortSignal.timeout` and `AbortSignal.any`. Their timers and weak references keep thousands of finished
 * requests alive into the old generation, where collection is expensive.
 */
async function within<Result>(
  timeoutMs: number,
  signal: AbortSignal | undefined,
  run: (signal: AbortSignal) => Promise<Result>,
): Promise<Result> {
  signal?.throwIfAborted();
  const limit = new AbortController();
  const tooLate = setTimeout(() => limit.abort(new Error(`no reply in ${timeoutMs} ms`)), timeoutMs);
  const onAbort = () => limit.abort(signal?.reason);
  signal?.addEventListener('abort', onAbort, { once: true });
  try {
    return await run(limit.signal);
  } finally {
    clearTimeout(tooLate);
    signal?.removeEventListener('abort', onAbort);
  }
}

/** Retries once with reloaded credentials after a 401. */
async function dispatch<Body>(
  source: AccessSource,
  { userAgent, turn, timeoutMs }: RequestsOptions,
  pause: Pause,
  asked: Asked,
  signal: AbortSignal,
  exchange: Exchange<Body>,
): Promise<Response<Body>> {
  const attempt = async () => {
    await turn?.(signal);
    await pause.end(nameOf(asked), timeoutMs / 2, signal);
    signal.throwIfAborted();
    const { server, headers, dispatcher, reader } = await unlessAborted(source.access(), signal);
    const { origin, pathname: path } = new URL(`${server}${asked.path}`);
    const request = {
      origin,
      path,
      method: asked.method,
      query: asked.query ?? {},
      headers: {
        ...headers,
        accept: 'application/json',
        'user-agent': userAgent,
        ...(asked.body === undefined ? {} : { 'content-type': asked.contentType ?? 'application/json' }),
      },
      body: asked.body === undefined ? null : JSON.stringify(asked.body),
      // The signal bounds the request; a watch has no bound on its length.
      headersTimeout: 0,
      bodyTimeout: 0,
    };
    const response = await exchange(
      asked.method === 'GET' && exchange === forText ? reader : dispatcher,
      request,
      signal,
    );
    const seconds = retryAfterSecondsOf(response.statusCode, response.headers);
    if (seconds !== undefined) pause.begin(seconds);
    return response;
  };
  const response = await attempt();
  if (response.statusCode !== 401) return response;
  source.reload();
  return attempt();
}

/** Maps errors to the catalogue, except the caller's abort. */
async function answered<Result>(asked: Asked, run: () => Promise<Result>): Promise<Result> {
  try {
    return await run();
  } catch (error) {
    asked.signal?.throwIfAborted();
    throw error instanceof QuorateError ? error : unreachable(nameOf(asked), error);
  }
}

/** A successful response that is not JSON was truncated. */
function parse(text: string, status: number): unknown {
  try {
    return JSON.parse(text);
  } catch (error) {
    if (status < 300) throw error;
    return text;
  }
}
