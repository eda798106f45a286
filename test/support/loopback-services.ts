import { once } from 'node:events';
import { connect, createServer, type Socket } from 'node:net';
import { selects } from '../../libs/kube/label-selector.ts';
import type { MemoryKube } from '../../libs/kube/memory-kube.ts';
import { type KubeObject, resourceTypes } from '../../libs/kube/object.ts';
import { isReady } from '../../libs/members/testing/faults.ts';

/** Stands in for kube-proxy: each new connection goes to a pod that the Service selects now, and stays with that pod. */
export interface LoopbackServices extends Disposable {
  /** As the node agent does for a fenced member. */
  resetConnectionsTo(podIp: string): void;
}

interface ServiceSpec {
  selector?: Record<string, string>;
  publishNotReadyAddresses?: boolean;
  ports: { port: number }[];
}

/** `addresses`: the loopback address of each Service, which must exist. */
export async function serveOnLoopback(
  kube: MemoryKube,
  addresses: Record<string, string>,
): Promise<LoopbackServices> {
  const clients = new Map<Socket, string>();
  const ends = new DisposableStack();
  const specOf = (name: string): ServiceSpec =>
    kube.kept(resourceTypes.service).find(({ metadata }) => metadata.name === name)?.['spec'] as ServiceSpec;
  let turn = 0;

  function forward(client: Socket, name: string, port: number): void {
    const { selector = { none: 'none' }, publishNotReadyAddresses } = specOf(name);
    const isEndpoint = (pod: KubeObject): boolean =>
      selects({ matchLabels: selector }, pod.metadata.labels) &&
      (publishNotReadyAddresses === true || isReady(pod));
    const pods = kube.kept(resourceTypes.pod).filter(isEndpoint);
    const host: string | undefined = Object(pods[turn++ % pods.length]?.['status']).podIP;
    client.on('error', () => undefined);
    if (host === undefined) return void client.resetAndDestroy();
    const server = connect({ host, port, noDelay: true }).on('error', () => client.destroy());
    clients.set(client, host);
    client.on('close', () => {
      clients.delete(client);
      server.destroy();
    });
    client.pipe(server).pipe(client);
  }

  for (const [name, host] of Object.entries(addresses))
    for (const { port } of specOf(name).ports) {
      const server = createServer({ noDelay: true }, (client) => forward(client, name, port));
      await once(server.listen(port, host), 'listening');
      ends.defer(() => server.close());
    }
  return {
    resetConnectionsTo(podIp) {
      for (const [client, host] of clients) if (host === podIp) client.resetAndDestroy();
    },
    [Symbol.dispose]() {
      ends.dispose();
      for (const client of clients.keys()) client.destroy();
    },
  };
}
