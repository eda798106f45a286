import { execFile } from 'node:child_process';
import { writeFile } from 'node:fs/promises';
import { promisify } from 'node:util';
import { parse, stringify } from 'yaml';
import type { KubeObject } from '../../../libs/kube/object.ts';

const run = promisify(execFile);

/** kubectl, bound to one kubeconfig. */
export interface Kubectl {
  readonly kubeconfigPath: string;
  /** Returns stdout; on failure throws an error with `stderr`. */
  run(...args: string[]): Promise<string>;
  /** Passes the manifest to a verb that takes a file, e.g. `apply`. */
  feed(verb: string, manifest: object, ...args: string[]): Promise<string>;
  /** `undefined` if not found. */
  get(kind: string, name: string, ...args: string[]): Promise<KubeObject | undefined>;
  list(kind: string, ...args: string[]): Promise<KubeObject[]>;
}

export function createKubectl(program: string, kubeconfigPath: string): Kubectl {
  const start = (args: string[]) =>
    run(program, ['--kubeconfig', kubeconfigPath, ...args], {
      maxBuffer: 64 * 1024 * 1024,
      timeout: 120_000,
    });
  const runOnce = async (...args: string[]) => (await start(args)).stdout;
  return {
    kubeconfigPath,
    run: runOnce,
    async feed(verb, manifest, ...args) {
      const promise = start([verb, '-f', '-', ...args]);
      promise.child.stdin?.end(JSON.stringify(manifest));
      return (await promise).stdout;
    },
    async get(kind, name, ...args) {
      const text = await runOnce('get', kind, name, '--ignore-not-found', '-o', 'json', ...args);
      return text === '' ? undefined : (JSON.parse(text) as KubeObject);
    },
    async list(kind, ...args) {
      const text = await runOnce('get', kind, '-o', 'json', ...args);
      return (JSON.parse(text) as { items: KubeObject[] }).items;
    },
  };
}

/** Copies the current context of a kubeconfig, with the given default namespace. */
export async function copyKubeconfig(from: Kubectl, namespace: string, path: string): Promise<void> {
  const text = await from.run('config', 'view', '--raw', '--flatten', '--minify', '-o', 'yaml');
  const config = parse(text) as { contexts: { context: { namespace?: string } }[] };
  for (const { context } of config.contexts) context.namespace = namespace;
  await writeFile(path, stringify(config), { mode: 0o600 });
}
