import type { KubeObject } from '../../kube/object.ts';
import { objectOf, valueAt } from '../api/json.ts';
import { podSpecOf } from './spec.ts';

/**
 * The scheduler's message if the pod does not fit the only node, otherwise `undefined`. Affinity, taints and resources
 * are accepted and ignored.
 */
export function unschedulable(pod: KubeObject, node: KubeObject | undefined): string | undefined {
  const cordoned = valueAt(node, 'spec', 'unschedulable') === true;
  if (cordoned) return '0/1 nodes are available: 1 node(s) were unschedulable.';
  const labels = node?.metadata.labels ?? {};
  const selector = Object.entries(objectOf(podSpecOf(pod).nodeSelector));
  if (selector.every(([label, value]) => labels[label] === value)) return undefined;
  return "0/1 nodes are available: 1 node(s) didn't match Pod's node affinity/selector.";
}
