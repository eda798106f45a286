import { Agent, type Dispatcher, ProxyAgent } from 'undici';
import { QuorateError } from '../errors/catalogue.ts';
import type { Credentials, CredentialsSource } from './credentials.ts';
import { type KubeconfigSource, kubeconfigCredentials } from './kubeconfig.ts';
import { serviceAccountCredentials } from './service-account.ts';

/** The server, credentials and connections for a request. */
export interface Access {
  server: string;
  headers: Record<string, string>;
  dispatcher: Dispatcher;
  /** For reads that are no watch. It has few connections, because a TLS handshake costs as much as dozens of requests. */
  reader: Dispatcher;
}

/** The connections and credentials of one Kubernetes cluster. */
export interface AccessSource {
  /** Fresh credentials: tokens and certificates are read again when they are due. */
  access(): Promise<Access>;
  /** Rereads the kubeconfig after a 401. */
  reload(): void;
  close(): Promise<void>;
}

/** Credentials are cached, because reading their files is much of a request's cost. */
const keptMs = 1000;

const keepAlive = {
  // Proxies often close idle connections after a minute.
  keepAliveTimeout: 30_000,
  // HTTP/1.1 gives each watch its own connection, so that a stuck one holds up nothing else.
  allowH2: false,
} as const;

/** TCP keepalive lets a watch detect a dead server about 10 s after this delay. */
const probing = { keepAliveInitialDelay: 15_000 };

/**
 * Uses the given kubeconfig, or else `KUBECONFIG`, `~/.kube/config` or the pod's service account. Throws CONFIG_INVALID
 * without any. Connections are pooled, unlike in the client library. A `token` replaces the credentials.
 */
export function openAccess(given: KubeconfigSource = {}, token?: string): AccessSource {
  let credentials = findCredentials(given);
  let connections: Connections | undefined;
  let pending: Promise<Access> | undefined;
  let last: { access: Access; untilMs: number } | undefined;

  async function renew(): Promise<Access> {
    const own = await credentials();
    const given = token === undefined ? own : asBearer(own, token);
    const before = connections;
    connections = connectionsFor(given, before);
    // Requests on the old connections finish by themselves.
    if (before && before !== connections)
      for (const old of [before.dispatcher, before.reader]) old.close().catch(() => {});
    const { dispatcher, reader } = connections;
    return { server: given.server, headers: given.headers, dispatcher, reader };
  }

  async function renewAndKeep(): Promise<Access> {
    const source = credentials;
    const access = await renew();
    // Do not cache credentials from before a reload: they may be the rejected ones.
    last = source === credentials ? { access, untilMs: performance.now() + keptMs } : undefined;
    return access;
  }

  return {
    access() {
      if (last !== undefined && performance.now() < last.untilMs) return Promise.resolve(last.access);
      // Concurrent requests share one run of the credential plugin.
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
      await Promise.all([connections?.dispatcher.destroy(), connections?.reader.destroy()]);
    },
  };
}

/** Omits the client certificate, which the API server would prefer to the token. */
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

interface Connections extends Pick<Access, 'dispatcher' | 'reader'> {
  material: string;
}

/** A write may wait for a webhook, so writes have no such limit. */
const readConnections = 32;

function connectionsFor(
  { server, proxyUrl, tls }: Credentials,
  current: Connections | undefined,
): Connections {
  const { ca, cert, key, rejectUnauthorized, servername } = tls;
  const material = [server, proxyUrl, ca, cert, key, rejectUnauthorized, servername].map(String).join('\n');
  if (current?.material === material) return current;
  if (proxyUrl?.startsWith('socks')) {
    throw new QuorateError('CONFIG_INVALID', 'kubeconfig: SOCKS proxies are not supported, HTTP proxies are');
  }
  const agent = (limit: { connections?: number } = {}): Dispatcher =>
    proxyUrl
      ? new ProxyAgent({ ...keepAlive, ...limit, uri: proxyUrl, requestTls: tls })
      : new Agent({ ...keepAlive, ...limit, connect: { ...tls, ...probing } });
  return { material, dispatcher: agent(), reader: agent({ connections: readConnections }) };
}
