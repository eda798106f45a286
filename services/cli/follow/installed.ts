import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { promisify } from 'node:util';
import { isError, messageOf, QuorateError } from '../../../libs/errors/catalogue.ts';
import type { Kube } from '../../../libs/kube/kube.ts';
import { type KubeObject, resourceTypes } from '../../../libs/kube/object.ts';
import { wait } from '../../../libs/service/backoff.ts';
import type { Log } from '../../../libs/service/log.ts';
import { createTurns } from '../../../libs/service/turns.ts';
import type { Foreseen } from '../foresee/foresee.ts';
import type { Manifest } from '../foresee/manifest.ts';

/** A Quorate that its chart has installed, as it is reached from outside: by kubectl, with the rights of the kubeconfig. */
export interface Installed {
  /** The settings of its worker that are no secrets. */
  settings: Record<string, string | undefined>;
  /** Leads a port of this machine to its own NATS until the signal is aborted, and returns the URL; `undefined` where it has none. */
  forwardNats(log: Log, signal: AbortSignal): Promise<string | undefined>;
  /**
   * Runs `quorate plan` in the pod of a worker, where members can be reached. One runs at a time, because it takes of that
   * container's memory. One whose signal is aborted before its turn is skipped.
   */
  foresee(manifest: Manifest, signal: AbortSignal): Promise<Foreseen>;
}

interface Container {
  name: string;
  env?: { name: string; value?: string }[];
  ports?: { containerPort: number }[];
}

const natsPort = 4222;
const kubectl = process.env['KUBECTL'] || 'kubectl';

/**
 * `undefined` where there is none in that namespace, or no right to look for it. No other namespace is searched: anybody can
 * give a pod Quorate's label, and would be sent edits with their secrets.
 */
export async function findInstalled(
  kube: Kube,
  kubeconfigPath: string,
  namespace: string,
): Promise<Installed | undefined> {
  const find = async (isIt: (container: Container) => boolean) => {
    const labels = { 'app.kubernetes.io/name': 'quorate' };
    const { items } = await kube.list(resourceTypes.pod, { labels, namespace });
    return items.filter(isRunning).flatMap(({ metadata: { name }, spec }) => {
      const container = (spec as { containers: Container[] }).containers.find(isIt);
      return container
        ? [{ container, pod: ['--kubeconfig', kubeconfigPath, '--namespace', namespace, name] }]
        : [];
    })[0];
  };
  // Of all containers, those of workers alone are told where Redis is.
  const isWorker = ({ env = [] }: Container) => env.some(({ name }) => name === 'REDIS_URL');
  const hasNats = ({ ports = [] }: Container) =>
    ports.some(({ containerPort }) => containerPort === natsPort);
  const first = await find(isWorker).catch((error) => {
    if (!isError(error, 'KUBE_FORBIDDEN')) throw error;
  });
  if (!first) return undefined;
  const inTurn = createTurns(1);
  return {
    settings: Object.fromEntries((first.container.env ?? []).map(({ name, value }) => [name, value])),
    async forwardNats(log, signal) {
      if (!(await find(hasNats))) return undefined;
      const port = await freePort();
      const keep = async () => {
        // kubectl ends with the pod, and the next pod may have another name.
        for (let said = ''; !signal.aborted; await wait(1000, signal)) {
          try {
            const nats = await find(hasNats);
            if (nats)
              await promisify(execFile)(kubectl, ['port-forward', ...nats.pod, `${port}:${natsPort}`], {
                signal,
              });
          } catch (error) {
            const reason = messageOf(error).trim();
            if (!signal.aborted && reason !== said) log.warn({ reason }, 'kubectl has no way to NATS');
            said = reason;
          }
        }
      };
      void keep();
      return `nats://127.0.0.1:${port}`;
    },
    // One that has begun is not ended: without its kubectl it would go on in the pod, beside the next.
    foresee: ({ key, object }, signal) =>
      inTurn(async () => {
        const worker = (await find(isWorker)) ?? first;
        const plan = ['quorate', 'plan', '--json', '--namespace', key.namespace, '--file', '-'];
        const running = promisify(execFile)(
          kubectl,
          ['exec', '--stdin', '--container', worker.container.name, ...worker.pod, '--', ...plan],
          { timeout: 120_000, maxBuffer: 2 ** 24 },
        );
        // Where kubectl ends without reading, its exit code tells why.
        running.child.stdin?.on('error', () => {}).end(JSON.stringify(object));
        try {
          return (JSON.parse((await running).stdout) as [Foreseen])[0];
        } catch (error) {
          const { stderr } = error as { stderr?: string };
          throw new QuorateError('PLAN_UNFORESEEN', stderr?.split('\n')[0] || messageOf(error));
        }
      }, signal),
  };
}

const isRunning = ({ metadata, status }: KubeObject): boolean =>
  metadata.deletionTimestamp === undefined && (status as { phase?: string } | undefined)?.phase === 'Running';

async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  await once(server.close(), 'close');
  return port;
}
