import { once } from 'node:events';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { describeError } from '../../../../libs/errors/catalogue.ts';
import { apiVersionOf, type KubeObject, labels, resourceTypes } from '../../../../libs/kube/object.ts';
import { hostnameLabel } from '../../../../libs/members/provision/affinity.ts';
import { createStore } from '../../../../libs/sandbox/memory.ts';
import { startApi } from '../../../../libs/sandbox/server.ts';
import { createLog } from '../../../../libs/service/log.ts';
import { clusterType, copyTo, type Original, originalOf } from './copy.ts';
import { type Place, Servers } from './servers.ts';
import { type Call, onLines, type Reply, sendLine } from './wire.ts';

/** A Kubernetes with thousands of PostgreSQL clusters of three members, in this process: the sandbox's API, and simulated nodes. */

export const memberDelayMs = 2;
export const versions = { before: '17.11', after: '17.12' };

const nodeCount = 10;
const perNamespace = 20;

/** The first cluster's primary is alone on this node. */
export const loneNode = 'node-lone';
/** It has a tenth of all primaries, and a tenth of all replicas. */
export const crowdedNode = 'node-5';

/** The names of the first are in no other text, so that a copy can replace them. */
const placeOf = (index: number): Place => ({
  namespace: index === 0 ? 'first-team' : `team-${Math.floor(index / perNamespace)}`,
  name: index === 0 ? 'first-db' : `db${index}x`,
  nodeOf: (number) => (index === 0 && number === 1 ? loneNode : `node-${(index + number - 1) % nodeCount}`),
  network: `10.${index >> 8}.${index & 255}`,
});

export type Fleet = Awaited<ReturnType<typeof startFleet>>;

export async function startFleet(directory: string) {
  const store = createStore();
  const clusters: Servers[] = [];
  const byName = new Map<string, Servers>();
  const byNetwork = new Map<string, Servers>();
  /** Clusters that may differ from the original. */
  const touched = new Set<Servers>();
  let original: Original | undefined;
  let onChange = (_servers: Servers): void => undefined;
  let onQuery = (_servers: Servers): void => undefined;
  let refusedLogins = 0;

  function keep(index: number, servers: Servers): void {
    clusters[index] = servers;
    byName.set(servers.place.name, servers);
    byNetwork.set(servers.place.network, servers);
  }

  function placeWithNamespace(index: number): Place {
    const place = placeOf(index);
    const namespace = { apiVersion: 'v1', kind: 'Namespace', metadata: { name: place.namespace } };
    if (!store.get(resourceTypes.namespace, undefined, place.namespace))
      store.create(resourceTypes.namespace, { ...namespace, status: { phase: 'Active' } });
    return place;
  }

  for (const name of [loneNode, ...Array.from({ length: nodeCount }, (_, index) => `node-${index}`)]) {
    const ready = { type: 'Ready', status: 'True', reason: 'KubeletReady', message: '' };
    store.create(resourceTypes.node, {
      apiVersion: 'v1',
      kind: 'Node',
      metadata: { name, labels: { [hostnameLabel]: name } },
      spec: {},
      status: { conditions: [{ ...ready, lastTransitionTime: new Date().toISOString() }] },
    });
  }

  store.watch(({ type, resource, object: { metadata } }) => {
    const servers = byName.get(metadata.labels?.[labels.cluster] ?? '');
    if (resource.kind === resourceTypes.claim.kind && type === 'ADDED' && servers)
      store.update(resource, metadata.namespace, metadata.name, (claim) => ({
        ...claim,
        status: { phase: 'Bound' },
      }));
    if (resource.kind !== resourceTypes.pod.kind || !servers) return;
    touched.add(servers);
    servers.changed();
    onChange(servers);
  });

  async function answer({ id, ip, password, method, args }: Call): Promise<Reply | undefined> {
    const servers = byNetwork.get(ip.slice(0, ip.lastIndexOf('.')));
    if (!servers || servers.isSilent(ip)) return undefined;
    if (password === undefined) {
      refusedLogins++;
      return { id, error: { code: 'POSTGRES_LOGIN_REFUSED', detail: ip } };
    }
    if (method === 'look' && ip.endsWith('.1')) onQuery(servers);
    try {
      const server = servers.simulator.connect(ip, { timeoutMs: 0, signal });
      return { id, value: await Object(server)[method](...args) };
    } catch (error) {
      return { id, error: { code: Object(describeError(error)).code, detail: ip } };
    } finally {
      if (method !== 'look') {
        touched.add(servers);
        servers.changed();
        onChange(servers);
      }
    }
  }
  const { signal } = new AbortController();
  async function replyTo(socket: Socket, call: Call): Promise<void> {
    const reply = await answer(call);
    if (reply) setTimeout(sendLine, memberDelayMs, socket, reply);
  }
  const serve = (socket: Socket): void => onLines<Call>(socket, (call) => void replyTo(socket, call));
  const members = createServer({ noDelay: true }, serve).listen(0, '127.0.0.1');
  await once(members, 'listening');

  const unsupported = (): never => {
    throw new Error('no process runs in a simulated pod');
  };
  const api = await startApi({
    store,
    directory,
    runtime: { logs: unsupported, exec: unsupported },
    node: { die: unsupported, revive: unsupported, emptyClaim: unsupported },
    allocateClusterIp: () => '10.255.0.1',
    log: createLog('fleet'),
  });

  const resourceOf = ({ place }: Servers): KubeObject | undefined =>
    store.get(clusterType, place.namespace, place.name);

  return {
    store,
    clusters,
    resourceOf,
    kubeconfigPath: api.kubeconfigPath,
    membersPort: (members.address() as AddressInfo).port,
    refusedLogins: (): number => refusedLogins,

    /** Its resource, for Quorate to create the cluster. */
    first(): KubeObject {
      const place = placeWithNamespace(0);
      keep(0, new Servers(store, place));
      const { namespace, name } = place;
      const spec = { members: 3, version: versions.before };
      return {
        apiVersion: apiVersionOf(clusterType),
        kind: clusterType.kind,
        metadata: { namespace, name },
        spec,
      };
    },

    /** Adds copies of the first cluster, which must be ready. */
    growTo(count: number): void {
      original ??= originalOf(store, clusters[0] as Servers);
      for (let index = clusters.length; index < count; index++)
        keep(index, copyTo(store, original, placeWithNamespace(index)));
      touched.clear();
    },

    /** Undoes all faults and edits. */
    reset(): void {
      for (const servers of [...touched]) {
        servers.stop();
        byName.delete(servers.place.name);
        keep(clusters.indexOf(servers), copyTo(store, original as Original, servers.place));
      }
      touched.clear();
    },

    /** Returns the clusters whose primary was there. Kubernetes would notice the loss only after 50 s. */
    loseNode: (node: string): Servers[] =>
      clusters.filter((servers) => {
        const lost = servers.lose(node);
        if (lost.length > 0) touched.add(servers);
        return lost.includes('primary');
      }),

    edit(servers: Servers, spec: object): void {
      touched.add(servers);
      store.update(clusterType, servers.place.namespace, servers.place.name, (resource) => ({
        ...resource,
        spec: { ...(resource['spec'] as object), ...spec },
      }));
    },

    /** The listener replaces the last one. It is called whenever a step has changed a server or a pod. */
    onChange(listener: (servers: Servers) => void): void {
      onChange = listener;
    },

    /** The same for each query of a cluster's first member. */
    onQuery(listener: (servers: Servers) => void): void {
      onQuery = listener;
    },

    async [Symbol.asyncDispose](): Promise<void> {
      for (const servers of clusters) servers.stop();
      members.close();
      await api.close();
    },
  };
}
