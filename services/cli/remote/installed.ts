import { engines } from '../../../libs/engines/index.ts';
import {
  catalogue,
  type ErrorCode,
  isError,
  messageOf,
  QuorateError,
} from '../../../libs/errors/catalogue.ts';
import type { EditForecast } from '../../../libs/inspect/forecast/forecast.ts';
import type { Manifest } from '../../../libs/inspect/forecast/manifest.ts';
import { type ClusterKey, formatKey } from '../../../libs/kube/key.ts';
import type { ReadableKube } from '../../../libs/kube/kube.ts';
import { type KubeObject, resourceTypes } from '../../../libs/kube/object.ts';
import { createLimiter } from '../../../libs/service/limiter.ts';
import type { Log } from '../../../libs/service/log.ts';
import { execIn, forwardPort } from './kubectl.ts';
import { findLease, isHeldBy } from './leader.ts';

/** A Helm release of Quorate, reached with the permissions of the kubeconfig. */
export interface Installed {
  namespace: string;
  /** The worker's settings, without secrets. */
  settings: Record<string, string | undefined>;
  /** The URL of a port-forward to its bundled NATS, which lasts until the signal is aborted; `undefined` if it has none. */
  forwardNats(log: Log, signal: AbortSignal): Promise<string | undefined>;
  /**
   * Runs `quorate plan` for an edit or a deletion in a worker's pod, which can reach the members. Calls are serialized,
   * because they use that container's memory. An aborted call that has not started is skipped. Throws KUBE_FORBIDDEN
   * without the permission `pods/exec`.
   */
  forecastEdit(asked: Manifest | ClusterKey, signal: AbortSignal): Promise<EditForecast>;
}

interface Container {
  name: string;
  env?: { name: string; value?: string }[];
  ports?: { containerPort: number }[];
}

/** Of the bundled NATS, or of a worker's relay if that NATS requires a login. */
const natsPort = 4222;

const unlessForbidden = (error: unknown): undefined => {
  if (!isError(error, 'KUBE_FORBIDDEN')) throw error;
  return undefined;
};

/**
 * The namespace of the Helm release that owns the CRDs. Namespaces are not searched for Quorate's label: any tenant can put that on a
 * pod, and would be sent edits with their secrets. Only an administrator can annotate a CRD.
 */
export async function releaseNamespace(kube: ReadableKube, signal?: AbortSignal): Promise<string> {
  const name = engines.map(({ resource }) => `${resource.plural}.${resource.group}`)[0] ?? '';
  const crd = await kube
    .get(resourceTypes.customResourceDefinition, undefined, name, signal)
    .catch(unlessForbidden);
  return crd?.metadata.annotations?.['meta.helm.sh/release-namespace'] ?? 'quorate';
}

/** `undefined` if there is none, or RBAC forbids the search. `signal` covers only the search. */
export async function findInstalled(
  kube: ReadableKube,
  given?: string,
  signal?: AbortSignal,
): Promise<Installed | undefined> {
  const namespace = given ?? (await releaseNamespace(kube, signal));
  const find = async (isIt: (container: Container) => boolean, inTime?: AbortSignal) => {
    const labels = { 'app.kubernetes.io/name': 'quorate' };
    const { items } = await kube.list(resourceTypes.pod, {
      labels,
      namespace,
      ...(inTime && { signal: inTime }),
    });
    const lease = await findLease(kube, namespace, inTime);
    // An idle standby has no history, and a pod on a lost node still counts as running.
    const isStandby = ({ metadata }: KubeObject) =>
      metadata.labels?.['app.kubernetes.io/component'] === 'standby';
    const active = items.filter((pod) => isStandby(pod) && isHeldBy(lease, pod.metadata.name));
    const running = (active.length > 0 ? active : items.filter((pod) => !isStandby(pod))).filter(isRunning);
    return [...running.filter(isReady), ...running.filter((pod) => !isReady(pod))].flatMap(
      ({ metadata: { name }, spec }) => {
        const container = (spec as { containers: Container[] }).containers.find(isIt);
        return container ? [{ container, pod: { namespace, name } }] : [];
      },
    )[0];
  };
  // Only workers have REDIS_URL.
  const isWorker = ({ env = [] }: Container) => env.some(({ name }) => name === 'REDIS_URL');
  const hasNats = ({ ports = [] }: Container) =>
    ports.some(({ containerPort }) => containerPort === natsPort);
  const first = await find(isWorker, signal).catch(unlessForbidden);
  if (!first) return undefined;
  const inTurn = createLimiter(1);
  return {
    namespace,
    settings: Object.fromEntries((first.container.env ?? []).map(({ name, value }) => [name, value])),
    async forwardNats(log, lasting) {
      if (!(await find(hasNats))) return undefined;
      const findPod = async () => (await find(hasNats))?.pod;
      return `nats://127.0.0.1:${await forwardPort(findPod, natsPort, { log, signal: lasting })}`;
    },
    // A started forecast is not aborted: it would continue in the pod, beside the next one.
    forecastEdit: (asked, wanted) =>
      inTurn(async () => {
        const { pod, container } = (await find(isWorker)) ?? first;
        const [args, input] =
          'object' in asked
            ? [['--namespace', asked.key.namespace, '--file', '-'], JSON.stringify(listOf(asked))]
            : [['--delete', formatKey(asked)], ''];
        try {
          return (
            JSON.parse(await execIn(pod, container.name, ['quorate', 'plan', '--json', ...args], input)) as [
              EditForecast,
            ]
          )[0];
        } catch (error) {
          throw remoteError(error);
        }
      }, wanted),
  };
}

const listOf = ({ object, related = [], companions = [] }: Manifest): object => ({
  kind: 'List',
  items: [object, ...related, ...companions],
});

const isRunning = ({ metadata, status }: KubeObject): boolean =>
  metadata.deletionTimestamp === undefined && (status as { phase?: string } | undefined)?.phase === 'Running';

/** Kubernetes marks the pods of a lost node as not ready. */
function isReady({ status }: KubeObject): boolean {
  const { conditions = [] } = status as { conditions?: { type: string; status: string }[] };
  return conditions.some((condition) => condition.type === 'Ready' && condition.status === 'True');
}

/**
 * The CLI in the pod prints an error's message and then its advice. So the error is found in the catalogue, and keeps its code. Notices
 * and warnings may come before it.
 */
export function remoteError(error: unknown): QuorateError {
  const { stderr = '' } = error as { stderr?: string };
  const lines = stderr.split('\n').filter((line) => line !== '');
  const text =
    lines.find((line) => line.startsWith('quorate: ')) ??
    // What kubectl itself says is the last line, such as the exit code of a process that was killed.
    lines.at(-1) ??
    messageOf(error);
  for (const [code, { message }] of Object.entries(catalogue)) {
    const start = `quorate: ${message}: `;
    if (text.startsWith(start)) return new QuorateError(code as ErrorCode, text.slice(start.length));
  }
  return new QuorateError(/forbidden.*pods\/exec/i.test(stderr) ? 'KUBE_FORBIDDEN' : 'PLAN_UNFORESEEN', text);
}
