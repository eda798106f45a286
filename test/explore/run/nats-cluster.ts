import { values } from '../../../deploy/chart/values.ts';
import type { Kubectl } from '../../e2e/bench/kubectl.ts';

/** `--nats-cluster`: three NATS servers that Quorate uses in place of its own. */

const [namespace, name] = ['quorate-e2e-bus', 'bus'];
const host = `${name}.${namespace}.svc`;
const labels = { app: name };
const numbers = [0, 1, 2];

export const natsClusterValues = [`nats.url=nats://${host}:4222`];

/** Returns the URL by which this machine reaches them. */
export async function startNatsCluster(kubectl: Kubectl): Promise<string> {
  const { repository, tag } = values.parse({}).nats.image;
  const routes = numbers.map((number) => `nats://${name}-${number}.${host}:6222`).join();
  const container = {
    name: 'nats',
    image: `${repository}:${tag}`,
    command: [
      ...['nats-server', '--jetstream', '--store_dir=/data', '--server_name=$(NAME)'],
      ...[`--cluster_name=${name}`, '--cluster=nats://0.0.0.0:6222', `--routes=${routes}`],
    ],
    env: [{ name: 'NAME', valueFrom: { fieldRef: { fieldPath: 'metadata.name' } } }],
    volumeMounts: [{ name: 'data', mountPath: '/data' }],
  };
  const metadata = { namespace, name };
  const objects = [
    { apiVersion: 'v1', kind: 'Namespace', metadata: { name: namespace } },
    {
      apiVersion: 'v1',
      kind: 'Service',
      metadata,
      spec: { clusterIP: 'None', publishNotReadyAddresses: true, selector: labels, ports: [{ port: 4222 }] },
    },
    {
      apiVersion: 'apps/v1',
      kind: 'StatefulSet',
      metadata,
      spec: {
        serviceName: name,
        replicas: numbers.length,
        podManagementPolicy: 'Parallel',
        selector: { matchLabels: labels },
        template: {
          metadata: { labels },
          spec: { containers: [container], volumes: [{ name: 'data', emptyDir: {} }] },
        },
      },
    },
  ];
  for (const object of objects) await kubectl.feed('apply', object);
  await kubectl.run('rollout', 'status', `statefulset/${name}`, '--namespace', namespace, '--timeout=3m');
  const pods = await kubectl.list('pods', '--namespace', namespace);
  return pods.map((pod) => `nats://${Object(pod['status']).podIP}:4222`).join();
}
