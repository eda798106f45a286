import type { KubeObject } from '../../../libs/kube/object.ts';
import { entriesOf } from '../../../libs/members/objects/secret.ts';
import type { Kubectl } from './kubectl.ts';
import { type Operator, parseLog, type Service, type ServiceLine } from './operator.ts';
import { dumpRedis } from './redis-dump.ts';

const selectorOf = (component: string) =>
  `app.kubernetes.io/name=quorate,app.kubernetes.io/component=${component}`;

/** Quorate as the chart has installed it in a namespace, with its bundled Redis. Its NATS is bundled too, unless there is a `natsUrl`. */
export async function clusterOperator(
  kubectl: Kubectl,
  namespace: string,
  natsUrl?: string,
): Promise<Operator> {
  const here = ['--namespace', namespace];

  // With `size: small` one pod is all three services.
  const [small] = await kubectl.list('statefulsets', ...here, '-l', selectorOf('operator'));

  const podsOf = async (service: Service): Promise<KubeObject[]> => {
    const pods = await kubectl.list('pods', ...here, '-l', selectorOf(small ? 'operator' : service));
    return pods.filter((pod) => pod.metadata.deletionTimestamp === undefined && isRunning(pod));
  };

  const serviceUrl = async (server: 'nats' | 'redis') => {
    const [service] = await kubectl.list('services', ...here, '-l', selectorOf(server));
    const { clusterIP, ports } = (service?.['spec'] ?? {}) as {
      clusterIP: string;
      ports: { port: number }[];
    };
    const [secret] = await kubectl.list('secrets', ...here, '-l', selectorOf(server));
    const user = server === 'nats' ? 'quorate' : '';
    const login = secret ? `${user}:${entriesOf(secret)['password']}@` : '';
    return `${server}://${login}${clusterIP.includes(':') ? `[${clusterIP}]` : clusterIP}:${ports[0]?.port}`;
  };

  /** `undefined` if the pod is gone. */
  async function logOf(pod: KubeObject): Promise<string | undefined> {
    try {
      return await kubectl.run('logs', ...here, pod.metadata.name, '--tail=-1');
    } catch (error) {
      if (/NotFound/.test((error as { stderr?: string }).stderr ?? '')) return undefined;
      throw error;
    }
  }

  return {
    natsUrl: natsUrl ?? (await serviceUrl('nats')),
    async dumpRedis() {
      if (!small) return dumpRedis(await serviceUrl('redis'));
      // No other pod may connect to it. Its append-only files have every write.
      const container = [`statefulset/${small.metadata.name}`, '--container', 'redis'];
      return kubectl.run('exec', ...here, ...container, '--', 'sh', '-c', 'cat /data/appendonlydir/*');
    },
    async metricsUrls(service) {
      return (await podsOf(service)).map(
        (pod) => `http://${(pod['status'] as PodStatus).podIP}:8080/metrics`,
      );
    },
    async logs(service) {
      const logs = new Map<string, ServiceLine[]>();
      for (const pod of await podsOf(service)) {
        const text = await logOf(pod);
        if (text !== undefined) logs.set(pod.metadata.name, parseLog(text));
      }
      return logs;
    },
  };
}

interface PodStatus {
  podIP?: string;
  containerStatuses?: { state?: { running?: object } }[];
}

const isRunning = (pod: KubeObject): boolean =>
  (pod['status'] as PodStatus | undefined)?.containerStatuses?.[0]?.state?.running !== undefined;
