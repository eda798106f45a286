import { randomBytes } from 'node:crypto';
import { connect } from 'node:net';
import { until } from '../../support/wait.ts';
import { agentImage } from './agent.ts';
import { testNamespaceLabels } from './bench.ts';
import type { Kubectl } from './kubectl.ts';

const port = 6379;

/** The tests' clients need a route from this machine to pod IPs. */
export async function assertPodsReachable(kubectl: Kubectl): Promise<void> {
  const namespace = `e2e-reachable-${randomBytes(2).toString('hex')}`;
  const here = ['--namespace', namespace];
  const metadata = { name: namespace, labels: testNamespaceLabels() };
  await kubectl.feed('create', { apiVersion: 'v1', kind: 'Namespace', metadata });
  try {
    await kubectl.feed('create', serverPod, ...here);
    await kubectl.run('wait', '--for=condition=Ready', 'pod/server', '--timeout=120s', ...here);
    const pod = await kubectl.get('pod', 'server', ...here);
    const { podIP = '' } = (pod?.['status'] ?? {}) as { podIP?: string };
    await until('the pod answers', () => accepts(podIP), 5_000).catch((cause: unknown) => {
      throw new Error(
        `pods cannot be reached from here (${podIP}:${port}): run the tests on a node, or in a pod`,
        { cause },
      );
    });
  } finally {
    await kubectl.run('delete', 'namespace', namespace, '--wait=false');
  }
}

const serverPod = {
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'server' },
  spec: {
    terminationGracePeriodSeconds: 0,
    containers: [
      {
        name: 'server',
        image: agentImage,
        command: ['redis-server'],
        readinessProbe: { tcpSocket: { port }, periodSeconds: 1 },
      },
    ],
  },
};

function accepts(host: string): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect(port, host);
    const finish = (answer: boolean) => {
      socket.destroy();
      resolve(answer);
    };
    socket.setTimeout(1_000, () => finish(false));
    socket.once('connect', () => finish(true));
    // No route, or nothing listens yet. The caller retries.
    socket.once('error', () => finish(false));
  });
}
