import { existsSync } from 'node:fs';
import type { RequestOptions } from 'node:https';
import { delimiter } from 'node:path';
import type { KubeConfig } from '@kubernetes/client-node';
import { messageOf, QuorateError } from '../errors/catalogue.ts';
import type { CredentialsSource } from './credentials.ts';
import { openLibrary } from './library.ts';

/** The client library's fallback without a kubeconfig. */
const nothingFound = 'http://localhost:8080';

/** A path list as in KUBECONFIG, or inline text. Defaults to kubectl's lookup. */
export interface KubeconfigSource {
  path?: string | undefined;
  text?: string | undefined;
}

/** The credentials of a kubeconfig. Throws CONFIG_INVALID. */
export function kubeconfigCredentials(given: KubeconfigSource): CredentialsSource {
  const config = loadKubeConfig(given);
  const server = serverOf(config);
  const proxyUrl = config.getCurrentCluster()?.proxyUrl;
  return async () => {
    const options: RequestOptions = {};
    await applyCredentials(config, options);
    const { ca, cert, key, rejectUnauthorized, servername } = options;
    const tls = Object.entries({ ca, cert, key, rejectUnauthorized, servername });
    return {
      server,
      proxyUrl,
      tls: Object.fromEntries(tls.filter(([, value]) => value !== undefined)),
      headers: headersOf(options),
    };
  };
}

/** The YAML of a kubeconfig as plain data; throws CONFIG_INVALID, and quotes nothing of it. */
export function parseKubeconfig(text: string): unknown {
  try {
    return openLibrary().parseYaml(text);
  } catch {
    // The parser's message quotes the text, which may hold the token.
    throw new QuorateError('CONFIG_INVALID', 'kubeconfig: it is not valid YAML');
  }
}

/** The current context's namespace. Throws CONFIG_INVALID. */
export function presentNamespace(): string {
  const config = loadKubeConfig({});
  return config.getContextObject(config.getCurrentContext())?.namespace || 'default';
}

export const contextNames = (): string[] => loadKubeConfig({}).contexts.map(({ name }) => name);

/** As kubectl merges them: of entries with one name the first counts, and so does the first current context. */
function loadFiles(config: KubeConfig, paths: string[]): void {
  const files = (paths.length > 1 ? paths.filter((path) => existsSync(path)) : paths).map((path) => {
    const file = new (openLibrary().KubeConfig)();
    file.loadFromFile(path);
    return file;
  });
  config.loadFromOptions({
    clusters: files.flatMap(({ clusters }) => clusters),
    users: files.flatMap(({ users }) => users),
    contexts: files.flatMap(({ contexts }) => contexts),
    currentContext: files.find(({ currentContext }) => currentContext)?.currentContext,
  });
}

function loadKubeConfig({
  text,
  path = text === undefined ? process.env['KUBECONFIG'] || undefined : undefined,
}: KubeconfigSource): KubeConfig {
  const config = new (openLibrary().KubeConfig)();
  try {
    if (text !== undefined) config.loadFromString(text);
    else if (path === undefined) config.loadFromDefault();
    else loadFiles(config, path.split(delimiter));
  } catch (error) {
    throw new QuorateError('CONFIG_INVALID', `kubeconfig ${path ?? ''}: ${messageOf(error)}`);
  }
  if (serverOf(config) === nothingFound) {
    throw new QuorateError(
      'CONFIG_INVALID',
      'no kubeconfig: set KUBECONFIG, create ~/.kube/config, or run in a pod with a service account',
    );
  }
  return config;
}

function serverOf(config: KubeConfig): string {
  const server = config.getCurrentCluster()?.server;
  if (server === undefined) {
    throw new QuorateError('CONFIG_INVALID', `kubeconfig: no cluster for context "${config.currentContext}"`);
  }
  return server.replace(/\/+$/, '');
}

async function applyCredentials(config: KubeConfig, options: RequestOptions): Promise<void> {
  try {
    await config.applyToHTTPSOptions(options);
  } catch (error) {
    // The parser's error quotes the credential plugin's output, which may hold the token.
    const reason = error instanceof SyntaxError ? 'its output is not JSON' : messageOf(error);
    throw new QuorateError('KUBE_UNREACHABLE', `no credentials: ${reason}`);
  }
}

function headersOf(options: RequestOptions): Record<string, string> {
  const headers: Record<string, string> = {};
  for (const [name, value] of Object.entries(options.headers ?? {})) headers[name] = String(value);
  if (typeof options.auth === 'string') {
    headers['Authorization'] = `Basic ${Buffer.from(options.auth).toString('base64')}`;
  }
  return headers;
}
