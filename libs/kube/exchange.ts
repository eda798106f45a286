import type { Readable } from 'node:stream';
import type { Dispatcher } from 'undici';

/** One request over HTTP, and its response. It ends at once with the reason of the signal, also while it has no connection yet. */
export type Exchange<Body> = (
  dispatcher: Dispatcher,
  request: Dispatcher.DispatchOptions,
  signal: AbortSignal,
) => Promise<Response<Body>>;

export interface Response<Body> {
  statusCode: number;
  headers: Record<string, string | string[] | undefined>;
  body: Body;
}

/** Reads the whole body. undici's `request` would make a stream for it, and an error with its stack at the end of that. */
export const forText: Exchange<string> = async (dispatcher, request, signal) => {
  signal.throwIfAborted();
  const { promise, resolve, reject } = Promise.withResolvers<Response<string>>();
  const blocks: Buffer[] = [];
  let head = { statusCode: 0, headers: {} };
  let running: Dispatcher.DispatchController | undefined;
  const onAbort = () => {
    reject(signal.reason);
    running?.abort(signal.reason);
  };
  signal.addEventListener('abort', onAbort);
  try {
    dispatcher.dispatch(request, {
      onRequestStart(controller) {
        running = controller;
        if (signal.aborted) onAbort();
      },
      onResponseStart(_controller, statusCode, headers) {
        head = { statusCode, headers };
      },
      onResponseData: (_controller, block) => void blocks.push(block),
      onResponseEnd: () => resolve({ ...head, body: Buffer.concat(blocks).toString() }),
      onResponseError: (_controller, error) => reject(error),
    });
    return await promise;
  } finally {
    signal.removeEventListener('abort', onAbort);
  }
};

/** The body of a response of success as it comes; that of any other is read. */
export const forStream: Exchange<Readable | string> = async (dispatcher, request, signal) => {
  const { statusCode, headers, body } = await unlessAborted(
    dispatcher.request({ ...request, signal }),
    signal,
  );
  return { statusCode, headers, body: statusCode < 300 ? body : await body.text() };
};

/** `promise`, or the signal's reason where that comes first. */
export async function unlessAborted<Result>(promise: Promise<Result>, signal: AbortSignal): Promise<Result> {
  signal.throwIfAborted();
  const aborted = Promise.withResolvers<never>();
  const onAbort = () => aborted.reject(signal.reason);
  signal.addEventListener('abort', onAbort, { once: true });
  try {
    return await Promise.race([promise, aborted.promise]);
  } finally {
    signal.removeEventListener('abort', onAbort);
  }
}
