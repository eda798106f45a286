import { once } from 'node:events';
import { type AddressInfo, connect, createServer } from 'node:net';
import { pipeline } from 'node:stream/promises';
import { logTo } from '../show/log.ts';
import { forwardPort, type PodName } from './kubectl.ts';

/**
 * A local port that leads to a pod until the signal. kubectl ends when one of its connections is reset, so each connection gets a
 * port-forward of its own. One is kept ready.
 */
export async function openTunnel(pod: PodName, podPort: number, signal: AbortSignal): Promise<number> {
  function forward(): { port: Promise<number>; ended: AbortController } {
    const ended = new AbortController();
    const port = forwardPort(async () => pod, podPort, {
      log: logTo(() => undefined),
      signal: AbortSignal.any([signal, ended.signal]),
    });
    // Whoever uses it gets the error.
    port.catch(() => undefined);
    return { port, ended };
  }
  let ready = forward();
  await ready.port;
  const server = createServer({ noDelay: true }, (client) => {
    const { port, ended } = ready;
    ready = forward();
    client.on('error', () => undefined).once('close', () => ended.abort());
    port
      .then((local) => pipeline(client, connect({ host: '127.0.0.1', port: local, noDelay: true }), client))
      .catch(() => client.destroy());
  }).listen({ host: '127.0.0.1', port: 0, signal });
  await once(server, 'listening');
  return (server.address() as AddressInfo).port;
}
