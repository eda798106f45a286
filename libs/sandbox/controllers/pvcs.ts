import { type KubeObject, resourceTypes } from '../../kube/object.ts';
import { isSameResource } from '../api/history.ts';
import { listOf, valueAt } from '../api/json.ts';
import { pvcProtection } from '../api/kinds/storage.ts';
import type { Store } from '../store.ts';

/** Releases a terminating PVC once no running pod uses it. */
export function startPvcs(store: Store): () => void {
  const release = (claim: KubeObject): void => {
    const { namespace, name, deletionTimestamp, finalizers } = claim.metadata;
    if (!deletionTimestamp || !finalizers?.includes(pvcProtection)) return;
    if (store.list(resourceTypes.pod, namespace).some((pod) => uses(pod, name))) return;
    store.update(resourceTypes.claim, namespace, name, (current) => {
      const left = (current.metadata.finalizers ?? []).filter((finalizer) => finalizer !== pvcProtection);
      return { ...current, metadata: { ...current.metadata, finalizers: left } };
    });
  };
  return store.watch(({ type, resource, object }) => {
    if (isSameResource(resource, resourceTypes.claim) && type !== 'DELETED') release(object);
    // A pod matters only when it stops using its PVCs: on deletion or completion.
    if (!isSameResource(resource, resourceTypes.pod) || (type !== 'DELETED' && !isFinished(object))) return;
    for (const claim of store.list(resourceTypes.claim, object.metadata.namespace)) release(claim);
  });
}

function isFinished(pod: KubeObject): boolean {
  return ['Succeeded', 'Failed'].includes(String(valueAt(pod, 'status', 'phase')));
}

function uses(pod: KubeObject, claim: string): boolean {
  if (isFinished(pod)) return false;
  const volumes = listOf(valueAt(pod, 'spec', 'volumes'));
  return volumes.some((volume) => valueAt(volume, 'persistentVolumeClaim', 'claimName') === claim);
}
