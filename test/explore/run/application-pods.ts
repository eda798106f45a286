import { resourceTypes } from '../../../libs/kube/object.ts';
import { allNodes, disturbancesOf, isUndisturbed, launcherInPod } from '../../kubernetes/nodes.ts';
import { nodeOf, type Seen } from '../checks/objects.ts';
import type { Cluster } from './cluster.ts';

/** An empty pod on each node. Clients run in its network namespace, where the node agent finds them. */

const labels = { app: 'application' };

export const applicationPods = {
  apiVersion: 'apps/v1',
  kind: 'DaemonSet',
  metadata: { name: 'application', namespace: 'default' },
  spec: {
    selector: { matchLabels: labels },
    template: {
      metadata: { labels },
      spec: { containers: [{ name: 'pause', image: 'registry.k8s.io/pause:3.10' }] },
    },
  },
};

export interface ApplicationPod {
  /** Runs the command that follows it there. */
  launcher: string[];
  /** A fault has hit its node since. */
  isLost(): boolean;
}

/** That on the healthy node which faults are least likely to hit. `undefined` if it does not run yet. */
export async function findApplicationPod(cluster: Cluster): Promise<ApplicationPod | undefined> {
  const risk = (node: string): number =>
    [...cluster.members, cluster.member()].filter((pod) => pod && nodeOf(pod) === node).length;
  const [node] = allNodes.filter(isUndisturbed).sort((a, b) => risk(a) - risk(b));
  if (!node) return undefined;
  const disturbances = disturbancesOf(node);
  const launcher = await launcherIn(node, await cluster.list(resourceTypes.pod, 'default'));
  return launcher && { launcher, isLost: () => disturbancesOf(node) !== disturbances };
}

/** For that one of `pods` which is on this node. `undefined` if it does not run yet. */
export async function launcherIn(node: string, pods: Seen[]): Promise<string[] | undefined> {
  const pod = pods.find((each) => each.metadata.labels?.['app'] === labels.app && nodeOf(each) === node);
  return pod && launcherInPod(node, pod.metadata.name);
}
