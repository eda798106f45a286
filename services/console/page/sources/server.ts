import { QuorateError } from '../../../../libs/errors/catalogue.ts';
import type {
  Action,
  Address,
  AllowedActions,
  ClustersLine,
  Editable,
  IncidentsLine,
  MemberLog,
  Planned,
  Preview,
  RecordsLine,
  Refusal,
} from '../../model/answers.ts';
import type { Source } from './source.ts';

/** The client of the console's API. Errors are rethrown as QuorateError. */

const tokenName = 'quorate-token';

/** Unlike a cookie, session storage stays in this tab and is never sent automatically. */
export const signIn = (token: string): void => sessionStorage.setItem(tokenName, token);

async function post(name: string, body: object, signal: AbortSignal | null): Promise<Response> {
  const token = sessionStorage.getItem(tokenName);
  // Without a token, a proxy in front of the console may add one.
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

const lost = (cause?: unknown) => new QuorateError('CONSOLE_UNREACHABLE', 'the data may be stale', {}, cause);

/** The server sends a heartbeat every ten seconds. A longer silence means a lost connection. */
const silenceMs = 30_000;

/** Yields the lines of a stream in batches. */
async function* lines<Line>(name: string, body: object, signal: AbortSignal): AsyncGenerator<Line[]> {
  const response = await post(name, body, signal);
  const reader = response.body?.pipeThrough(new TextDecoderStream()).getReader();
  for (let rest = ''; reader;) {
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
  async *incidents(signal) {
    for await (const some of lines<IncidentsLine>('incidents', {}, signal)) yield* some;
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

export const readLog = async (
  address: Address,
  asked: { member: string; previous: boolean },
  signal: AbortSignal,
): Promise<MemberLog> => (await post('logs', { ...address, ...asked }, signal)).json();

export const readActions = async (address: Address, signal: AbortSignal): Promise<AllowedActions> =>
  (await post('actions', address, signal)).json();

export interface AskedAction {
  action: Action;
  member?: string | undefined;
}

export const previewAction = async (
  address: Address,
  asked: AskedAction,
  signal: AbortSignal,
): Promise<Preview> => (await post('preview', { ...address, ...asked }, signal)).json();

export async function takeAction(address: Address, asked: AskedAction, digest: string): Promise<void> {
  await post('act', { ...address, ...asked, digest }, null);
}
