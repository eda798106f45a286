import http from 'node:http';

const hasProxy = (): boolean => Object.keys(process.env).some((name) => /^https?_proxy$/i.test(name));

/** Makes `fetch` follow HTTP_PROXY, HTTPS_PROXY and NO_PROXY. Members are always reached directly. */
export function followProxy(): void {
  if (!hasProxy()) return;
  const { no_proxy: lowerCase, NO_PROXY: exempt, ...env } = process.env;
  http.setGlobalProxyFromEnv({ ...env, NO_PROXY: [lowerCase ?? exempt, '.svc'].filter(Boolean).join() });
}

/**
 * An agent for a cloud's SDK, which follows the proxy variables of `env`. The SDKs' own proxy agents return the socket before
 * the TLS handshake completes, and Node then fails the request with "socket hang up" if the server has already answered.
 */
export const proxyAwareAgent = (Kind: typeof http.Agent, env: NodeJS.ProcessEnv = process.env): http.Agent =>
  new Kind({ keepAlive: true, ...(hasProxy() && { proxyEnv: env }) });
