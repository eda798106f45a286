import { Agent, type Dispatcher, ProxyAgent } from 'undici';
import { QuorateError } from '../errors/catalogue.ts';
import type { Credentials, CredentialsSource } from './credentials.ts';
import { type KubeconfigSource, kubeconfigCredentials } from './kubeconfig.ts';
import { serviceAccountCredentials } from './service-account.ts';

/** How to send one request: where, as whom, over which connections. */
export interface Access {
  server: string;
  headers: Record<string, string>;
  dispatcher: Dispatcher;
}

/** The connections of one kube and the credentials for them, as a kubeconfig (or the pod's own account) says. */
export interface AccessSource {
  /** Fresh credentials: tokens and certificates are read again when they are due. */
  access(): Promise<Access>;
  /** Reads the kubeconfig again, after the API did not accept the credentials. */
  reload(): void;
  close(): Promise<void>;
}

/** For so long credentials are used as they were read: to read their files for every request is a large part of its cost. */
const keptMs = 1000;

const keepAlive = {
  // The API server keeps idle connections for minutes; proxies before it often for one.
  keepAliveTimeout: 30_000,
  // HTTP/1.1 gives each watch its own connection, so that a stuck one holds up nothing else.
  allowH2: false,
} as const;

/** The kernel asks the other end of a quiet connection, and gives it up 10 s later: a watch learns so of a server that is gone. */
const probing = { keepAliveInitialDelay: 15_000 };

/**
 * Reads the kubeconfig given, or else what kubectl would: `KUBECONFIG`, `~/.kube/config`, the pod's own service
 * account. Throws CONFIG_INVALID where there is nothing usable. Connections are kept and shared: the client
 * library itself would open a new one for every request. With a `token`, that takes the place of the credentials.
 */
export function openAccess(given: KubeconfigSource = {}, token?: string): AccessSource {
  let credentials = findCredentials(given);
  let connections: Connections | undefined;
  let pending: Promise<Access> | undefined;
  let last: { access: Access; untilMs: number } | undefined;

  async function renew(): Promise<Access> {
    const own = await credentials();
    const given = token === undefined ? own : asBearer(own, token);
    const { dispatcher, material } = connectionsFor(given, connections);
    if (connections !== undefined && connections.dispatcher !== dispatcher) {
      // Requests under way on the old connections end by themselves, so nobody waits for this or minds its end.
      connections.dispatcher.close().catch(() => {});
    }
    connections = { material, dispatcher };
    return { server: given.server, headers: given.headers, dispatcher };
  }

  async function renewAndKeep(): Promise<Access> {
    const source = credentials;
    const access = await renew();
    // What was read before a reload may be what the API has refused.
    last = source === credentials ? { access, untilMs: performance.now() + keptMs } : undefined;
    return access;
  }

  return {
    access() {
      if (last !== undefined && performance.now() < last.untilMs) return Promise.resolve(last.access);
      // One at a time: many requests at the start must not run as many credential plugins.
      pending ??= renewAndKeep().finally(() => {
        pending = undefined;
      });
      return pending;
    },
    reload() {
      last = undefined;
      credentials = findCredentials(given);
    },
    async close() {
      await connections?.dispatcher.destroy();
    },
  };
}

/** Without our certificate, which an API server would take before any token. */
function asBearer(
  { tls: { cert: _cert, key: _key, ...tls }, ...way }: Credentials,
  token: string,
): Credentials {
  return { ...way, tls, headers: { Authorization: `Bearer ${token}` } };
}

function findCredentials(given: KubeconfigSource): CredentialsSource {
  const isGiven = given.path !== undefined || given.text !== undefined;
  return (isGiven ? undefined : serviceAccountCredentials()) ?? kubeconfigCredentials(given);
}

/** Connections, and what they were made with. */
interface Connections {
  material: string;
  dispatcher: Dispatcher;
}

function connectionsFor(
  { server, proxyUrl, tls }: Credentials,
  current: Connections | undefined,
): Connections {
  const { ca, cert, key, rejectUnauthorized, servername } = tls;
  const material = [server, proxyUrl, ca, cert, key, rejectUnauthorized, servername].map(String).join('\n');
  if (current?.material === material) return current;
  if (!proxyUrl)
    return { material, dispatcher: new Agent({ ...keepAlive, connect: { ...tls, ...probing } }) };
  if (proxyUrl.startsWith('socks')) {
    throw new QuorateError('CONFIG_INVALID', 'kubeconfig: SOCKS proxies are not supported, HTTP proxies are');
  }
  return { material, dispatcher: new ProxyAgent({ ...keepAlive, uri: proxyUrl, requestTls: tls }) };
}
