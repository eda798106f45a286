import { type KubeObject, resourceTypes } from '../../kube/object.ts';
import { isSameResource } from '../api/history.ts';
import { listOf, objectOf, valueAt } from '../api/json.ts';
import { matchesLabels } from '../api/selectors.ts';
import type { Store } from '../store.ts';

/** A PDB's status, as the disruption controller computes it. */
export interface PdbStatus {
  expectedPods: number;
  currentHealthy: number;
  desiredHealthy: number;
  disruptionsAllowed: number;
}

/** Keeps the status of every PodDisruptionBudget up to date. */
export function startPdbs(store: Store): () => void {
  const count = ({ metadata: { namespace, name } }: KubeObject): unknown =>
    store.update(resourceTypes.budget, namespace, name, (budget) => ({
      ...budget,
      status: { ...pdbStatus(store, budget), observedGeneration: budget.metadata.generation },
    }));
  return store.watch(({ resource, object, previous = object }) => {
    if (isSameResource(resource, resourceTypes.budget)) count(object);
    else if (isSameResource(resource, resourceTypes.pod))
      for (const budget of store.list(resourceTypes.budget, object.metadata.namespace))
        if (covers(budget, object) || covers(budget, previous)) count(budget);
  });
}

export function pdbStatus(store: Store, budget: KubeObject): PdbStatus {
  const pods = store.list(resourceTypes.pod, budget.metadata.namespace).filter((pod) => covers(budget, pod));
  const healthy = pods.filter((pod) => isReady(pod) && pod.metadata.deletionTimestamp === undefined);
  const { minAvailable, maxUnavailable } = objectOf(budget['spec']);
  const desiredHealthy =
    minAvailable === undefined
      ? Math.max(0, pods.length - share(maxUnavailable ?? 0, pods.length))
      : share(minAvailable, pods.length);
  return {
    expectedPods: pods.length,
    currentHealthy: healthy.length,
    desiredHealthy,
    disruptionsAllowed: Math.max(0, healthy.length - desiredHealthy),
  };
}

/** Whether the PDB selects this pod. Here a PDB without a selector selects all. */
export function covers(budget: KubeObject, pod: KubeObject): boolean {
  return matchesLabels(valueAt(budget, 'spec', 'selector'), pod);
}

export function isReady(pod: KubeObject): boolean {
  const conditions = listOf(valueAt(pod, 'status', 'conditions')).map(objectOf);
  return conditions.some(({ type, status }) => type === 'Ready' && status === 'True');
}

/** A number, or a percentage of `total`, rounded up as Kubernetes does. */
function share(value: unknown, total: number): number {
  const percent = /^(\d+)%$/.exec(String(value))?.[1];
  return percent === undefined ? Number(value) : Math.ceil((Number(percent) * total) / 100);
}
