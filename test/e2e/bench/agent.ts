import type { KubeObject } from '../../../libs/kube/object.ts';
import type { Kubectl } from './kubectl.ts';
import { containerIdOf, type Node } from './node.ts';

/** An image that tests need in any case, and that has a shell, `grep` and `nsenter`. */
export const agentImage = 'docker.io/library/redis:8.0.2';

/**
 * Node access on any Kubernetes that admits privileged pods. An agent pod, started on demand per node in the
 * kubeconfig's namespace, sees the processes of all containers there.
 */
export function agentNode(kubectl: Kubectl): Node {
  const agents = new Map<string, Promise<string>>();

  async function agentOn(nodeName: string): Promise<string> {
    const name = `agent-${nodeName}`;
    await kubectl.feed('apply', agentPod(name, nodeName));
    await kubectl.run('wait', '--for=condition=Ready', `pod/${name}`, '--timeout=110s');
    return name;
  }

  /** Runs shell commands on a node, with the PIDs of these pods in `$pids`. */
  async function onNode(nodeName: string, pods: readonly KubeObject[], commands: string): Promise<string> {
    const agent = agents.get(nodeName) ?? agentOn(nodeName);
    agents.set(nodeName, agent);
    const ids = pods.map((pod) => `-e ${containerIdOf(pod).replace(/^\w+:\/\//, '')}`).join(' ');
    // With any container runtime, a process's cgroup names its container (cgroups(7)).
    const find = `pids=$(grep -ls ${ids} /proc/[0-9]*/cgroup | cut -d/ -f3)`;
    return kubectl.run('exec', await agent, '--', 'sh', '-c', `${find}; ${commands}`);
  }

  return {
    async signal(pods, signal) {
      const byNode = [...Map.groupBy(pods, nodeNameOf)];
      // The builtin kill reports a process that has just exited, and continues with the rest.
      const commands = `kill -s ${signal.replace('SIG', '')} $pids; echo $pids | wc -w`;
      const counts = await Promise.all(byNode.map(([name, there]) => onNode(name, there, commands)));
      return counts.map(Number).reduce((sum, count) => sum + count, 0);
    },
    async empty(pod, folder) {
      // All processes of a container see the same files.
      const commands = `set -- $pids; rm -rf /proc/$1/root${folder}/*`;
      await onNode(nodeNameOf(pod), [pod], commands);
    },
    async cutOff(pod, addresses = ['0.0.0.0/0']) {
      const firewall = async (change: '-I' | '-D') => {
        const rules = [
          '*filter',
          `${change} INPUT ! -i lo -s ${addresses.join()} -j DROP`,
          `${change} OUTPUT ! -o lo -d ${addresses.join()} -j DROP`,
          'COMMIT',
        ];
        const restore = 'nsenter --net=/proc/$pid/ns/net chroot /node iptables-restore --noflush';
        // Runs the node's binary in the pod's network namespace. Any of the processes may have just exited.
        const commands = `for pid in $pids; do echo '${rules.join('\n')}' | ${restore} && exit; done; exit 1`;
        await onNode(nodeNameOf(pod), [pod], commands);
      };
      await firewall('-I');
      return () => firewall('-D');
    },
  };
}

const nodeNameOf = (pod: KubeObject): string => (pod['spec'] as { nodeName?: string }).nodeName ?? '';

function agentPod(name: string, nodeName: string): object {
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, labels: { 'app.kubernetes.io/name': 'quorate-e2e-agent' } },
    spec: {
      nodeName,
      hostPID: true,
      tolerations: [{ operator: 'Exists' }],
      terminationGracePeriodSeconds: 0,
      automountServiceAccountToken: false,
      containers: [
        {
          name: 'agent',
          image: agentImage,
          // Exits on SIGTERM, which `sleep` as PID 1 would not.
          command: ['sh', '-c', 'trap exit TERM; sleep infinity & wait'],
          securityContext: { privileged: true, runAsUser: 0 },
          // A private copy of the node's mounts would keep every volume mounted, also through a power loss.
          volumeMounts: [
            { name: 'node', mountPath: '/node', readOnly: true, mountPropagation: 'HostToContainer' },
          ],
        },
      ],
      volumes: [{ name: 'node', hostPath: { path: '/' } }],
    },
  };
}
