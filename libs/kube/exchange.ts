import type { Readable } from 'node:stream';
import type { Dispatcher } from 'undici';
import { QuorateError } from '../errors/catalogue.ts';

/** One HTTP request. An abort rejects immediately with the signal's reason, also while connecting. */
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

/** Ten objects of the largest size that an API server stores by default. */
const maxBodyMib = 16;

/** Reads the whole body, or throws ANSWER_TOO_LARGE, without the stream and the error object that undici's `request` allocates. */
export const forText: Exchange<string> = async (dispatcher, request, signal) => {
  signal.throwIfAborted();
  const { promise, resolve, reject } = Promise.withResolvers<Response<string>>();
  const blocks: Buffer[] = [];
  let bytes = 0;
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
      onResponseData(controller, block) {
        blocks.push(block);
        bytes += block.length;
        if (bytes <= maxBodyMib * 1024 * 1024) return;
        const detail = `${request.method} ${request.path} has exceeded the limit of ${maxBodyMib} MiB for the Kubernetes API`;
        controller.abort(new QuorateError('ANSWER_TOO_LARGE', detail));
      },
      onResponseEnd: () => resolve({ ...head, body: Buffer.concat(blocks).toString() }),
      onResponseError: (_controller, error) => reject(error),
    });
    return await promise;
  } finally {
    signal.removeEventListener('abort', onAbort);
  }
};

/** Streams a successful response, and reads any other in full. */
export const forStream: Exchange<Readable | string> = async (dispatcher, request, signal) => {
  const { statusCode, headers, body } = await unlessAborted(
    dispatcher.request({ ...request, signal }),
    signal,
  );
  return { statusCode, headers, body: statusCode < 300 ? body : await body.text() };
};

/** Rejects with the signal's reason if that is aborted first. */
export async function unlessAborted<Result>(promise: Promise<Result>, signal: AbortSignal): Promise<Result> {
  const aborted = Promise.withResolvers<never>();
  const onAbort = () => aborted.reject(signal.reason);
  signal.addEventListener('abort', onAbort, { once: true });
  if (signal.aborted) onAbort();
  try {
    // The race also handles a later rejection of the promise.
    return await Promise.race([aborted.promise, promise]);
  } finally {
    signal.removeEventListener('abort', onAbort);
  }
}
