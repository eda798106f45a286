import { once } from 'node:events';
import { type AddressInfo, connect, createServer } from 'node:net';
import { pipeline } from 'node:stream';

export interface LaggingService {
  port: number;
  /** How long a sync takes. */
  lagMs: number;
  close(): void;
}

/**
 * A Service on loopback, as kube-proxy keeps it: it syncs at most once a second, and leaves open connections alone. The
 * sandbox's own Services follow a label at once.
 */
export async function laggingService(
  endpoint: () => string | undefined,
  port: number,
): Promise<LaggingService> {
  let synced = { host: endpoint(), atMs: 0 };
  let inForce = synced.host;
  const server = createServer({ noDelay: true }, (client) => {
    if (inForce === undefined) client.destroy();
    else pipeline(client, connect({ host: inForce, port, noDelay: true }), client, () => client.destroy());
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const syncs = setInterval(() => {
    const host = endpoint();
    if (host === synced.host || Date.now() - synced.atMs < 1000) return;
    synced = { host, atMs: Date.now() };
    setTimeout(() => {
      inForce = host;
    }, service.lagMs);
  }, 5);
  const service: LaggingService = {
    port: (server.address() as AddressInfo).port,
    lagMs: 50,
    close() {
      clearInterval(syncs);
      server.close();
    },
  };
  return service;
}
