import { createInterface } from 'node:readline';
import type { Images } from '../toolchain/images.ts';
import type { ProcessDefinition } from './managed.ts';

/** The embedded Kubernetes-compatible API and node. Its port is fixed, so that a restart keeps its address. */
export function sandbox(place: {
  main: string;
  port: number;
  dir: string;
  logPath: string;
  environment: Record<string, string | undefined>;
  images: Images;
  onReady: (kubeconfigPath: string) => void;
}): ProcessDefinition {
  return {
    name: 'sandbox',
    command: [
      process.execPath,
      ...[place.main, '--dir', place.dir, '--port', String(place.port)],
      ...Object.entries(place.images).flatMap(([reference, { root, programs, folders = {}, user }]) => [
        ...['--image', `${reference}=${root}`],
        ...Object.values(programs).flatMap((file) => ['--program', `${reference}=${file}`]),
        ...Object.entries(folders).flatMap(([target, folder]) => [
          ...['--folder', `${reference}=${target}=${folder}`],
        ]),
        ...(user === undefined ? [] : ['--user', `${reference}=${user}`]),
      ]),
    ],
    environment: place.environment,
    logPath: place.logPath,
    ipc: true,
    readsStdout: true,
    async ready(child, ended) {
      if (child.stdout === null) throw new Error('the sandbox has no stdout');
      const lines = createInterface({ input: child.stdout });
      ended.addEventListener('abort', () => lines.close());
      for await (const line of lines) {
        const [, kubeconfigPath] = /^KUBECONFIG=(.+)$/.exec(line) ?? [];
        if (kubeconfigPath === undefined) continue;
        // Whatever else it may print must not fill the pipe.
        child.stdout.resume();
        place.onReady(kubeconfigPath);
        return;
      }
      throw new Error('the sandbox exited before it was ready');
    },
  };
}
