import http from 'node:http';

export const hasProxy = (): boolean => Object.keys(process.env).some((name) => /^https?_proxy$/i.test(name));

/** Makes `fetch` follow HTTP_PROXY, HTTPS_PROXY and NO_PROXY. Members are always reached directly. */
export function followProxy(): void {
  if (!hasProxy()) return;
  const { no_proxy: lowerCase, NO_PROXY: exempt, ...env } = process.env;
  http.setGlobalProxyFromEnv({ ...env, NO_PROXY: [lowerCase ?? exempt, '.svc'].filter(Boolean).join() });
}
