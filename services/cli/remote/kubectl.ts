import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { text } from 'node:stream/consumers';
import { promisify } from 'node:util';
import { messageOf, QuorateError } from '../../../libs/errors/catalogue.ts';
import { wait } from '../../../libs/service/backoff.ts';
import type { Log } from '../../../libs/service/log.ts';
import { attach } from './attach.ts';

/** Runs kubectl, with the kubeconfig of this process. */

export interface PodName {
  namespace: string;
  name: string;
}

let found: Promise<string> | undefined;

/** The user's own, or the one that the package brings. The image has no toolchain, and needs no kubectl. */
function kubectl(): Promise<string> {
  found ??= import('../toolchain/ensure.ts').then(async ({ ensurePrograms }) => {
    const paths = await ensurePrograms(['kubectl'], console.error, { install: false });
    return paths.kubectl ?? 'kubectl';
  });
  return found;
}

/** Runs kubectl on this terminal, and returns its exit code. */
export const attachKubectl = async (args: string[]): Promise<number> => attach(await kubectl(), args);

/** Returns what kubectl printed. Rejects with an error that has its `stderr`. */
export const runKubectl = async (args: string[]): Promise<string> =>
  (await promisify(execFile)(await kubectl(), args, { timeout: 30_000, maxBuffer: 2 ** 26 })).stdout;

/** Returns what the command printed. Rejects with an error that has its `stderr`. */
export async function execIn(
  pod: PodName,
  container: string,
  command: string[],
  input: string,
): Promise<string> {
  const args = [
    'exec',
    '--stdin',
    '--container',
    container,
    '--namespace',
    pod.namespace,
    pod.name,
    '--',
    ...command,
  ];
  const running = promisify(execFile)(await kubectl(), args, { timeout: 120_000, maxBuffer: 2 ** 24 });
  // If kubectl exits without reading, its exit code has the reason.
  running.child.stdin?.on('error', () => {}).end(input);
  return (await running).stdout;
}

/**
 * Forwards a local port to a pod until the signal is aborted, and resolves with that port once it listens. kubectl ends with the pod, so
 * `findPod` is asked again then. Rejects with BUS_UNREACHABLE if the first attempt fails.
 */
export async function forwardPort(
  findPod: () => Promise<PodName | undefined>,
  podPort: number,
  { log, signal }: { log: Log; signal: AbortSignal },
): Promise<number> {
  const port = await freePort();
  const listening = Promise.withResolvers<number>();
  let hasListened = false;
  const forwardOnce = async (): Promise<string> => {
    const pod = await findPod();
    if (!pod) return 'its pod is not running';
    const args = [
      'port-forward',
      '--address=127.0.0.1',
      '--namespace',
      pod.namespace,
      pod.name,
      `${port}:${podPort}`,
    ];
    const child = spawn(await kubectl(), args, { signal, stdio: ['ignore', 'pipe', 'pipe'] });
    child.stdout.on('data', () => {
      hasListened = true;
      listening.resolve(port);
    });
    const [report] = await Promise.all([text(child.stderr), once(child, 'exit')]);
    return report.trim();
  };
  const keep = async (): Promise<void> => {
    for (let last = ''; !signal.aborted; await wait(1000, signal)) {
      const reason = await forwardOnce().catch(messageOf);
      if (!hasListened)
        return listening.reject(new QuorateError('BUS_UNREACHABLE', `kubectl port-forward: ${reason}`));
      if (!signal.aborted && reason !== last) log.warn({ reason }, 'the port-forward ended');
      last = reason;
    }
  };
  void keep();
  return listening.promise;
}

async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  await once(server.close(), 'close');
  return port;
}
