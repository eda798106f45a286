import { type KubeObject, type ResourceType, resourceTypes } from '../../kube/object.ts';
import { workloadSpecOf } from './facts.ts';

/** StatefulSets and Deployments, named as kubectl does. */

export function parseWorkload(reference: string): { type: 'statefulSet' | 'deployment'; name: string } {
  const [kind, name = ''] = reference.split('/');
  return { type: kind === 'deployment' ? 'deployment' : 'statefulSet', name };
}

export const workloadType = (reference: string): ResourceType => resourceTypes[parseWorkload(reference).type];

/** Selects the pod that takes the writes: a StatefulSet's first, or a Deployment's only one. */
export const sourceSelector = (workload: KubeObject): Record<string, string> => ({
  ...workloadSpecOf(workload).selector?.matchLabels,
  ...(workload.kind === 'StatefulSet' && {
    'statefulset.kubernetes.io/pod-name': `${workload.metadata.name}-0`,
  }),
});
