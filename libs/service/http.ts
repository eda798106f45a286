import { rmSync, statSync } from 'node:fs';
import type { ServerResponse } from 'node:http';
import type { AddressInfo, ListenOptions } from 'node:net';
import type { Registry } from 'prom-client';
import { messageOf, QuorateError } from '../errors/catalogue.ts';
import type { Health } from './health.ts';

/**
 * Serves `/livez`, `/readyz` and `/metrics` on all addresses. `/livez` fails only if a restart would help, never
 * because a server is down. Returns the port, which is a free one for 0. Throws CONFIG_INVALID if it cannot bind.
 */
export async function serveHttp(port: number, health: Health, metrics: Registry): Promise<number> {
  return ((await listen({ port }, 'QUORATE_HTTP_PORT', health, metrics)) as AddressInfo).port;
}

/** The same on a Unix socket. It replaces one that a killed process has left. */
export async function serveHttpOnSocket(path: string, health: Health, metrics: Registry): Promise<void> {
  if (statSync(path, { throwIfNoEntry: false })?.isSocket()) rmSync(path);
  await listen({ path }, 'QUORATE_HTTP_SOCKET', health, metrics);
}

async function listen(
  place: ListenOptions,
  setting: string,
  health: Health,
  metrics: Registry,
): Promise<unknown> {
  const answers: Record<string, (response: ServerResponse) => void | Promise<void>> = {
    '/livez': (response) => verdict(response, health.stuck()),
    '/readyz': async (response) => verdict(response, await health.unready()),
    '/metrics': async (response) => {
      const text = await metrics.metrics();
      response.setHeader('content-type', metrics.contentType).end(text);
    },
  };
  // An `import` of it would load Node's own undici as well, 6 MiB.
  const server = process.getBuiltinModule('node:http').createServer((request, response) => {
    const answer = request.method === 'GET' ? answers[request.url ?? ''] : undefined;
    if (answer === undefined) response.writeHead(404).end();
    else Promise.resolve(answer(response)).catch((error) => verdict(response, [messageOf(error)]));
  });
  const { promise: listening, resolve, reject } = Promise.withResolvers<void>();
  server.once('error', (error) =>
    reject(new QuorateError('CONFIG_INVALID', `${setting}: ${messageOf(error)}`)),
  );
  server.listen(place, resolve);
  await listening;
  return server.address();
}

function verdict(response: ServerResponse, problems: string[]): void {
  response.writeHead(problems.length === 0 ? 200 : 503, { 'content-type': 'text/plain; charset=utf-8' });
  response.end(problems.length === 0 ? 'ok\n' : `${problems.join('\n')}\n`);
}
