import { once } from 'node:events';
import { type AddressInfo, connect, createServer } from 'node:net';
import { pipeline } from 'node:stream/promises';

/**
 * A port on 127.0.0.1 that leads to NATS, and adds a login to each client's CONNECT. `kubectl port-forward` arrives on a pod's
 * loopback address, and other pods cannot. So the CLI of every release reads the history with its RBAC permission alone.
 */

export interface RelayOptions {
  /** 0 picks a free port. */
  port: number;
  /** One NATS server, without TLS. */
  url: string;
  user: string;
  password: string;
  /** Closes the port and its connections. */
  signal: AbortSignal;
}

/** NATS' own limit for a control line. */
const maxLineBytes = 4096;

/** Resolves with the port once it listens. */
export async function openRelay({ port, url, user, password, signal }: RelayOptions): Promise<number> {
  const { hostname, port: natsPort } = new URL(url);
  const server = createServer({ noDelay: true }, (client) => {
    const nats = connect({ host: hostname, port: Number(natsPort), noDelay: true });
    const loggedIn = (chunks: AsyncIterable<Buffer>): AsyncGenerator<Buffer> =>
      withLogin(chunks, user, password);
    // The client reports a failure, and connects again.
    pipeline(client, loggedIn, nats, client, { signal }).catch(() => {
      client.destroy();
      nats.destroy();
    });
  });
  await once(server.listen({ host: '127.0.0.1', port, signal }), 'listening');
  return (server.address() as AddressInfo).port;
}

/** Throws unless the first line is a CONNECT, so that a request in another protocol never reaches NATS. */
async function* withLogin(
  chunks: AsyncIterable<Buffer>,
  user: string,
  password: string,
): AsyncGenerator<Buffer> {
  let start = Buffer.alloc(0);
  let isLoggedIn = false;
  for await (const chunk of chunks) {
    if (isLoggedIn) {
      yield chunk;
      continue;
    }
    start = Buffer.concat([start, chunk]);
    const lineEnd = start.indexOf('\r\n');
    if (lineEnd === -1 && start.length <= maxLineBytes) continue;
    const options = /^CONNECT\s+(\{.*\})\s*$/i.exec(start.toString('utf8', 0, lineEnd))?.[1];
    if (options === undefined) throw new Error('the first line is not a CONNECT');
    yield Buffer.from(`CONNECT ${JSON.stringify({ ...JSON.parse(options), user, pass: password })}`);
    yield start.subarray(lineEnd);
    isLoggedIn = true;
  }
}
