import { Cluster, Redis } from 'ioredis';
import type { Access, Binding } from '../../driver.ts';
import { atMember, loginOf } from './login.ts';
import { briefly, onClose, timeoutMs } from './scope.ts';
import { type Setting, settingsWithout } from './settings.ts';

const omitted = [
  /^(bind|bind-source-addr|requirepass|masterauth|primaryauth|replicaof|slaveof)$/,
  /-announce-(ip|hostname|human-nodename)$/,
  /-pass$/,
  /^min-(replicas|slaves)-to-write$/,
];

function optionsOf(binding: Binding) {
  const { auth, tls } = loginOf(binding);
  return {
    ...auth,
    ...(tls && { tls }),
    connectTimeout: timeoutMs,
    commandTimeout: timeoutMs,
    disconnectTimeout: 0,
    maxRetriesPerRequest: 0,
    autoResendUnfulfilledCommands: false,
  };
}

async function connected<T extends Redis | Cluster>(client: T): Promise<T> {
  // `connect` says only that the connection is closed.
  let cause: unknown;
  client.on('error', (error: Error & { lastNodeError?: Error }) => {
    cause ??= error.lastNodeError ?? error;
  });
  onClose(() => client.disconnect());
  await client.connect().catch((error) => Promise.reject(cause ?? error));
  return client;
}

export function openServer(binding: Binding): Promise<Redis> {
  const { host, port } = loginOf(binding);
  return connected(
    new Redis({ host, port, ...optionsOf(binding), lazyConnect: true, retryStrategy: () => null }),
  );
}

export function openCluster(binding: Binding): Promise<Cluster> {
  const { host, port } = loginOf(binding);
  return connected(
    new Cluster([{ host, port }], {
      redisOptions: optionsOf(binding),
      // The certificate covers the name, not the address.
      dnsLookup: (name, resolved) => resolved(null, name),
      lazyConnect: true,
      clusterRetryStrategy: () => null,
      slotsRefreshTimeout: timeoutMs,
      retryDelayOnFailover: 0,
      maxRedirections: 3,
    }),
  );
}

export async function entriesOf(client: Redis | Cluster, keys: string[]): Promise<[string, string][]> {
  const values = keys.length > 0 ? await client.mget(keys) : [];
  return keys.flatMap((key, index) => (values[index] ? [[key, values[index]]] : []));
}

export const command =
  (name: string, ...args: string[]) =>
  (access: Access) =>
    briefly(async () => {
      await (await openServer(atMember(access))).call(name, ...args);
    });

export const settings = (access: Access) =>
  briefly(async () => {
    const flat = (await (await openServer(atMember(access))).config('GET', '*')) as string[];
    const pairs = flat.flatMap((name, index): Setting[] => (index % 2 ? [] : [[name, flat[index + 1]]]));
    return settingsWithout(omitted, pairs);
  });
