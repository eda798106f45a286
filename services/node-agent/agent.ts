import { once } from 'node:events';
import { type AddressInfo, connect, createServer } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { messageOf, QuorateError } from '../../libs/errors/catalogue.ts';
import type { WatchableKube } from '../../libs/kube/client.ts';
import { type KubeObject, labels, resourceTypes } from '../../libs/kube/object.ts';
import { watchObjects } from '../../libs/kube/watch.ts';
import type { ProcessContext } from '../../libs/service/process.ts';
import { orderOf, toReset } from './fence.ts';
import { connectionsTo } from './sockets.ts';

export interface Agent extends ProcessContext {
  kube: WatchableKube;
  node: string;
  /** See `connectionsTo`. */
  folder: string;
}

/** A client may dial the member again, until its Service or its own list of members has changed. */
const sweepEveryMs = { first: 400, later: 2000 };
/** Some drivers probe the member for good, and each reset costs requests to the API server. */
const firstMs = 10_000;
const requestMs = 3000;

/** Resets a connection of its own. An agent that cannot must not look healthy until the first failover. */
async function checkKernel(folder: string): Promise<void> {
  const server = createServer((socket) => socket.on('error', () => undefined)).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  // No other socket has this address, in a pod that happens to use the same port.
  const localAddress = '127.81.85.79';
  const client = connect({ host: '127.0.0.1', port, localAddress }).on('error', () => undefined);
  try {
    await once(client, 'connect');
    const own = connectionsTo(new Set([port]), folder).find(({ from }) => from === localAddress);
    if (!own?.reset()) throw new Error('the kernel lists no such socket');
  } catch (error) {
    throw new QuorateError('NODE_UNSUPPORTED', `cannot reset a connection: ${messageOf(error)}`);
  } finally {
    client.destroy();
    server.close();
  }
}

async function sweep({ kube, node, folder, log }: Agent, pods: KubeObject[]): Promise<void> {
  const ports = new Set(pods.flatMap((pod) => orderOf(pod, Date.now())?.ports ?? []));
  const connections = connectionsTo(ports, folder);
  const site = { kube, node, signal: AbortSignal.timeout(requestMs) };
  await Promise.all(
    pods.map(async (pod) => {
      const reset = (await toReset(site, pod, connections)).filter((each) => each.reset());
      if (reset.length === 0) return;
      const member = `${pod.metadata.namespace}/${pod.metadata.name}`;
      const clients = [...new Set(reset.map(({ from }) => from))];
      log.info({ member, connections: reset.length, clients }, 'reset connections to a fenced member');
    }),
  );
}

/** Resets this node's connections to fenced members. It is in no packet's path, and leaves nothing behind in the kernel. */
export async function runAgent(agent: Agent): Promise<void> {
  const { kube, node, folder, log, signal } = agent;
  await checkKernel(folder);
  log.info({ node }, 'service started');

  const fenced = new Map<string | undefined, KubeObject>();
  const due = (): KubeObject[] => [...fenced.values()].filter((pod) => orderOf(pod, Date.now()));
  let [isSweeping, changedMs] = [false, 0];
  const pauseMs = (): number => sweepEveryMs[performance.now() - changedMs < firstMs ? 'first' : 'later'];
  async function keepSweeping(): Promise<void> {
    for (isSweeping = true; due().length > 0 && !signal.aborted; await sleep(pauseMs()))
      await sweep(agent, due()).catch((error) => log.warn({ reason: messageOf(error) }, 'sweep failed'));
    isSweeping = false;
  }

  const watched = { kube, type: resourceTypes.pod, labels: { [labels.fenced]: 'true' }, log, signal };
  for await (const change of watchObjects(watched)) {
    if (change.type === 'listing') fenced.clear();
    else if (change.type === 'listed') for (const pod of change.items) fenced.set(pod.metadata.uid, pod);
    else if (change.type === 'deleted') fenced.delete(change.object.metadata.uid);
    else fenced.set(change.object.metadata.uid, change.object);
    changedMs = performance.now();
    if (!isSweeping) void keepSweeping();
  }
}
