import type { ReadableKube } from '../../kube/kube.ts';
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

/** `undefined` unless there is exactly one, and it is the workload's own. */
export async function findSourcePod(
  kube: ReadableKube,
  workload: KubeObject,
  signal: AbortSignal,
): Promise<KubeObject | undefined> {
  const { namespace = '', name, uid } = workload.metadata;
  const { items } = await kube.list(resourceTypes.pod, {
    namespace,
    labels: sourceSelector(workload),
    signal,
  });
  const [pod, ...others] = items.filter(({ metadata }) => metadata.deletionTimestamp === undefined);
  const { ownerReferences = [], labels = {} } = pod?.metadata ?? {};
  const isOwn = ownerReferences.some(
    (owner) => owner.uid === uid || owner.name === `${name}-${labels['pod-template-hash']}`,
  );
  return isOwn && others.length === 0 ? pod : undefined;
}
