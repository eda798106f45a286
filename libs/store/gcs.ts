import { Readable } from 'node:stream';
import { ReadableStream } from 'node:stream/web';
import {
  GoogleAuth,
  type GoogleAuthOptions,
  type gaxios,
  type JWTInput,
  OAuth2Client,
} from 'google-auth-library';
import { QuorateError } from '../errors/catalogue.ts';
import { chunksOf } from './chunks.ts';
import type { StoreDestination } from './destination.ts';
import type { Send } from './requests.ts';
import { entryOf } from './secret.ts';
import { type Backend, checkRange, prefixOf, rangeFrom } from './store.ts';

/** A multiple of 256 KiB, which Google asks for. */
const chunkBytes = 8 << 20;
const scopes = ['https://www.googleapis.com/auth/devstorage.read_write'];

/**
 * Tokens are requested with Node's `fetch`, which follows the proxy. See `proxyAwareAgent` for the fault of the bundled agent.
 * The library ignores this for the token exchange of an `external_account`, which it retries.
 */
const authOptions: GoogleAuthOptions = {
  scopes,
  clientOptions: { transporterOptions: { fetchImplementation: fetch } },
};

interface Bucket {
  lifecycle?: { rule?: { action?: { type: string }; condition?: { isLive?: boolean } }[] };
  retentionPolicy?: object;
}

type Request = gaxios.GaxiosOptions & { signal: AbortSignal; body?: Buffer };

interface Page {
  items?: { name: string }[];
  prefixes?: string[];
  nextPageToken?: string;
}

/**
 * Uses the JSON API directly. Google's client (9.0) hangs if the server disappears during an upload, and stops retrying
 * after a few minutes.
 */
export function openGcs(
  { bucket, endpoint = 'https://storage.googleapis.com', secret }: NonNullable<StoreDestination['gcs']>,
  entries: Record<string, string>,
  send: Send,
): Backend {
  const client = secret === undefined ? new GoogleAuth(authOptions) : clientWith(entries);
  const objects = `/storage/v1/b/${encodeURIComponent(bucket)}/o`;
  const urlOf = (name: string) => `${endpoint}${objects}/${encodeURIComponent(name)}`;
  const request = <Answer>({ body, ...options }: Request) =>
    send(options.signal, ({ signal, paced }) =>
      client.request<Answer>({
        ...options,
        signal,
        ...(body && { headers: { ...options.headers, 'content-length': String(body.length) } }),
        // The bundled fetch crashes the process if it is aborted before it starts.
        fetchImplementation: (url, init) =>
          fetch(
            url,
            body?.length
              ? ({ ...init, body: ReadableStream.from(paced(body)), duplex: 'half' } as RequestInit)
              : init,
          ),
        // All these requests are safe to repeat.
        retryConfig: { retry: 3, noResponseRetries: 3, httpMethodsToRetry: ['GET', 'POST', 'PUT', 'DELETE'] },
      }),
    );

  /** Uploads a chunk at offset `start`. `size` is the total, once known. */
  async function upload(url: string, start: number, chunk: Buffer, size: number | '*', signal: AbortSignal) {
    for (let sent = 0; ;) {
      const body = chunk.subarray(sent);
      const range = body.length === 0 ? '*' : `${start + sent}-${start + chunk.length - 1}`;
      const { status, headers } = await request({
        url,
        method: 'PUT',
        body,
        signal,
        headers: { 'content-range': `bytes ${range}/${size}` },
        validateStatus: (status) => [200, 201, 308, 404, 410].includes(status),
      });
      // Google asks to begin the upload again (Cloud Storage, "Resumable uploads").
      if (status === 404 || status === 410)
        throw new QuorateError('STORE_UNREACHABLE', `the upload session has expired (${status})`);
      if (status !== 308) return;
      // The server may have stored only part of the chunk.
      const kept = Number(/-(\d+)$/.exec(headers.get('range') ?? '')?.[1] ?? -1) + 1 - start;
      if (kept === chunk.length && size === '*') return;
      if (kept <= sent) throw new Error('the upload makes no progress');
      sent = kept;
    }
  }

  return {
    async write(name, source, signal) {
      const begin = (uploadType: string) => ({
        url: `${endpoint}/upload${objects}`,
        params: { uploadType, name },
        method: 'POST',
        signal,
      });
      let url: string | undefined;
      let start = 0;
      for await (const { chunk, isLast } of chunksOf(source, () => chunkBytes)) {
        if (isLast && start === 0 && chunk.length > 0)
          return void (await request({
            ...begin('media'),
            headers: { 'content-type': 'application/octet-stream' },
            body: chunk,
          }));
        url ??= (await request(begin('resumable'))).headers.get('location') ?? '';
        // The object appears only with the last chunk.
        await upload(url, start, chunk, isLast ? start + chunk.length : '*', signal);
        start += chunk.length;
      }
    },
    async read(name, signal, offset = 0) {
      const range = rangeFrom(offset);
      const { data, headers } = await request<ReadableStream>({
        url: urlOf(name),
        params: { alt: 'media' },
        headers: range ? { range } : {},
        responseType: 'stream',
        signal,
      });
      checkRange(offset, headers.get('content-range'));
      return Readable.fromWeb(data);
    },
    async *scan(folder, signal, { isShallow, pageSize: maxResults = 1000 } = {}) {
      let pageToken: string | undefined;
      do {
        const params = {
          prefix: prefixOf(folder),
          maxResults,
          fields: 'items(name),prefixes,nextPageToken',
          ...(isShallow && { delimiter: '/' }),
          ...(pageToken && { pageToken }),
        };
        const { data } = await request<Page>({
          url: endpoint + objects,
          params,
          signal,
        });
        yield [...(data.items ?? []).map(({ name }) => name), ...(data.prefixes ?? [])];
        pageToken = data.nextPageToken;
      } while (pageToken);
    },
    async mayExpire(_name, signal) {
      const { status, data } = await request<Bucket>({
        url: `${endpoint}/storage/v1/b/${encodeURIComponent(bucket)}`,
        signal,
        validateStatus: (status) => status < 500,
      });
      if (status !== 200 || data.retentionPolicy) return true;
      return (data.lifecycle?.rule ?? []).some(
        ({ action, condition }) => action?.type === 'Delete' && condition?.isLive !== false,
      );
    },
    async delete(name, signal) {
      await request({
        url: urlOf(name),
        method: 'DELETE',
        signal,
        validateStatus: (status) => (status >= 200 && status < 300) || status === 404,
      });
    },
  };
}

/** Validates first, because errors from Google's client and the JSON parser quote the credentials. */
function clientWith(entries: Record<string, string>): GoogleAuth | OAuth2Client {
  const token = entries['access-token']?.trim();
  if (token === undefined) return new GoogleAuth({ ...authOptions, credentials: credentialsIn(entries) });
  if (!/^[\x21-\x7e]+$/.test(token)) throw unfit('access-token', 'one line without spaces');
  const client = new OAuth2Client();
  client.setCredentials({ access_token: token });
  return client;
}

function credentialsIn(entries: Record<string, string>): JWTInput {
  const text = entryOf(entries, 'credentials.json');
  try {
    return JSON.parse(text) as JWTInput;
  } catch {
    throw unfit('credentials.json', 'JSON');
  }
}

const unfit = (name: string, wanted: string): QuorateError =>
  new QuorateError('CONFIG_INVALID', `${name} in the Secret of the backup storage is not ${wanted}`);
