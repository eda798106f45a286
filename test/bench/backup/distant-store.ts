import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { pipeline } from 'node:stream/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import { folderStore } from '../../../libs/store/folder.ts';

/**
 * As much of S3 as a backup uses, on a directory, with a delay before each response. It checks nothing: a real server's
 * hashing would take the cores, and so hide the latency.
 */
export async function distantStore(dir: string, latencyMs: number) {
  const files = folderStore(dir);
  const { signal } = new AbortController();
  let requests = 0;
  let outage: { atRequest: number; ms: number } | undefined;
  let backAtMs = 0;
  async function listing(query: URLSearchParams): Promise<string> {
    const pages = files.scan(
      `${query.get('prefix')}*`,
      signal,
      query.has('delimiter') ? { isShallow: true } : {},
    );
    const entries = (await Array.fromAsync(pages))
      .flat()
      .sort()
      .map((name) =>
        name.endsWith('/')
          ? `<CommonPrefixes><Prefix>${name}</Prefix></CommonPrefixes>`
          : `<Contents><Key>${name}</Key></Contents>`,
      );
    return `<Result>${entries.join('')}</Result>`;
  }
  async function serve(request: IncomingMessage, reply: ServerResponse): Promise<unknown> {
    const { pathname, searchParams } = new URL(request.url ?? '', 'http://store');
    const name = decodeURIComponent(pathname.split('/').slice(2).join('/'));
    if (request.method === 'PUT') await files.write(name, request, signal);
    if (request.method === 'DELETE') await files.delete(name, signal);
    if (latencyMs > 0) await sleep(latencyMs);
    if (request.method !== 'GET') return reply.end();
    if (name === '') return reply.end(await listing(searchParams));
    const content = await files.read(name, signal).catch(() => undefined);
    return content
      ? pipeline(content, reply)
      : reply.writeHead(404).end('<Error><Code>NoSuchKey</Code></Error>');
  }
  const server = createServer(async (request, reply) => {
    if (Date.now() < backAtMs) return void reply.destroy();
    if (++requests === outage?.atRequest) backAtMs = Date.now() + outage.ms;
    await serve(request, reply).catch(() => reply.destroy());
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return {
    endpoint: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    /** Counts the requests of this work. During `away`, each new request is cut. */
    async counting<Result>(work: () => Promise<Result>, away?: typeof outage) {
      [requests, outage] = [0, away];
      return { ...(await work()), requests };
    },
    stop: () => server.close().closeAllConnections(),
  };
}
