import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { mkdir } from 'node:fs/promises';
import type { AddressInfo } from 'node:net';
import type { Duplex } from 'node:stream';
import { createLocalServer } from '../certificates/ca.ts';
import type { KubeObject } from '../kube/object.ts';
import type { Log } from '../service/log.ts';
import { builtinResources } from './api/builtins.ts';
import { createHistory } from './api/history.ts';
import { writeKubeconfig } from './api/kubeconfig.ts';
import { createOpenApiV2 } from './api/openapi-v2.ts';
import { createRegistry } from './api/registry.ts';
import { createApiServer } from './api/server.ts';
import { createTraffic } from './api/traffic.ts';
import { startControllers } from './controllers/start.ts';
import { createFaults } from './faults.ts';
import type { NodeFaults } from './node-faults.ts';
import type { Runtime } from './runtime.ts';
import type { Store } from './store.ts';

/** How many changes a watch may lag before it must list again. */
const historyCapacity = 5000;

export interface SandboxApi {
  url: string;
  kubeconfigPath: string;
  close(): Promise<void>;
}

/**
 * Starts the sandbox's API on 127.0.0.1 with its controllers, and writes `<directory>/kubeconfig` (mode 0600) with a
 * new CA and token. `port` 0, the default, picks a free one.
 */
export async function startApi(options: {
  store: Store;
  directory: string;
  port?: number;
  runtime: Runtime;
  node: NodeFaults;
  allocateClusterIp: (service: KubeObject) => string;
  log: Log;
}): Promise<SandboxApi> {
  const { store, log, runtime, node } = options;
  const now = () => new Date();
  const registry = createRegistry(store, builtinResources(options.allocateClusterIp));
  const history = createHistory(store, historyCapacity);
  const controllers = startControllers(store, registry, now);
  const certificate = await createLocalServer(now());
  const token = randomBytes(24).toString('base64url');
  const openApiV2 = createOpenApiV2(registry);
  const context = {
    store,
    registry,
    openApiV2,
    history,
    faults: createFaults(),
    traffic: createTraffic(),
    runtime,
    node,
    log,
    now,
  };
  const server = createApiServer(context, certificate, token);
  // Includes handshaking and upgraded sockets, which the server does not track.
  const sockets = new Set<Duplex>();
  server.on('connection', (socket) => {
    sockets.add(socket);
    socket.on('close', () => sockets.delete(socket));
  });
  server.listen(options.port ?? 0, '127.0.0.1');
  await once(server, 'listening');
  const url = `https://127.0.0.1:${(server.address() as AddressInfo).port}`;
  await mkdir(options.directory, { recursive: true });
  const access = { url, token, authority: certificate.authority };
  const kubeconfigPath = await writeKubeconfig(options.directory, access);
  return {
    url,
    kubeconfigPath,
    close: async () => {
      controllers.close();
      history.close();
      registry.close();
      const closed = once(server, 'close');
      server.close();
      for (const socket of sockets) socket.destroy();
      await closed;
    },
  };
}
