import { QuorateError } from '../../../../libs/errors/catalogue.ts';
import type { Address, ClustersLine, Editable, Planned, RecordsLine, Refusal } from '../../model/answers.ts';
import type { Source } from './source.ts';

/** The server that the page came from. All throws a QuorateError with what it has said. */

const tokenName = 'quorate-token';

/** It stays with this tab, and is sent to nobody unasked as a cookie would be. */
export const signIn = (token: string): void => sessionStorage.setItem(tokenName, token);

async function post(name: string, body: object, signal: AbortSignal | null): Promise<Response> {
  const token = sessionStorage.getItem(tokenName);
  // Without a token of its own, a proxy before the console may add one.
  const headers = { 'content-type': 'application/json', ...(token && { authorization: `Bearer ${token}` }) };
  const response = await fetch(`api/${name}`, {
    method: 'POST',
    headers,
    body: JSON.stringify(body),
    signal,
  }).catch((error) => {
    throw signal?.aborted ? error : lost(error);
  });
  if (response.ok) return response;
  const { code, message, help } = (await response
    .json()
    .catch((error) => Promise.reject(lost(error)))) as Refusal;
  const error = new QuorateError(code, '', {}, undefined, {
    message,
    help,
    retryable: response.status >= 500,
  });
  throw Object.assign(error, { message });
}

const lost = (cause?: unknown) =>
  new QuorateError('CONSOLE_UNREACHABLE', 'what is shown may be old', {}, cause);

/** The server says something every ten seconds. One that has not for so long is lost, in milliseconds. */
const silenceMs = 30_000;

/** The lines of a stream, as many at once as have come. */
async function* lines<Line>(name: string, body: object, signal: AbortSignal): AsyncGenerator<Line[]> {
  const response = await post(name, body, signal);
  const reader = response.body?.pipeThrough(new TextDecoderStream()).getReader();
  for (let rest = ''; reader; ) {
    const silence = setTimeout(() => void reader.cancel(), silenceMs);
    const { value } = await reader
      .read()
      .catch((error) => Promise.reject(lost(error)))
      .finally(() => clearTimeout(silence));
    if (value === undefined) break;
    const texts = (rest + value).split('\n');
    rest = texts.pop() ?? '';
    yield texts.map((text) => JSON.parse(text) as Line);
  }
  throw lost();
}

export const server: Source = {
  file: undefined,
  async *clusters(signal) {
    for await (const some of lines<ClustersLine>('clusters', {}, signal)) yield* some;
  },
  async *records(address, signal) {
    let isWhole = false;
    for await (const some of lines<RecordsLine>('records', address, signal)) {
      isWhole ||= some.some((line) => 'isWhole' in line);
      yield { entries: some.flatMap((line) => ('isWhole' in line ? [] : [line])), isWhole };
    }
  },
};

export const readResource = async (address: Address, signal: AbortSignal): Promise<Editable> =>
  (await post('resource', address, signal)).json();

export const plan = async (address: Address, text: string, signal: AbortSignal): Promise<Planned> =>
  (await post('plan', { ...address, text }, signal)).json();

export async function apply(address: Address, text: string, digest: string): Promise<void> {
  await post('apply', { ...address, text, digest }, null);
}
