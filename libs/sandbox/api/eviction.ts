import { type KubeObject, resourceTypes } from '../../kube/object.ts';
import { covers, isReady, pdbStatus } from '../controllers/pdbs.ts';
import { ApiStatus } from '../status.ts';
import type { ApiContext } from './context.ts';
import { objectOf, textOf, valueAt } from './json.ts';
import type { ResourceRequest } from './request.ts';
import { existing, isDryRun } from './write.ts';

/**
 * `pods/<name>/eviction`, as used by `kubectl drain`: deletes the pod if its PDB allows it, otherwise responds 429. As
 * in the API server, evicting a pod that is not running is no disruption. An unready pod does not count as healthy, and
 * may be evicted while enough others are.
 */
export function evictPod(context: ApiContext, request: ResourceRequest): object {
  const pod = existing(context, request);
  const { store } = context;
  const { namespace, name, uid = '' } = pod.metadata;
  const budgets = store.list(resourceTypes.budget, namespace).filter((budget) => covers(budget, pod));
  if (budgets.length > 1) {
    const message =
      'This pod has more than one PodDisruptionBudget, which the eviction subresource does not support.';
    throw new ApiStatus(500, 'InternalError', message);
  }
  const [budget] = budgets;
  const runs = valueAt(pod, 'status', 'phase') === 'Running' && !pod.metadata.deletionTimestamp;
  if (budget && runs) checkPdb(context, budget, pod);
  const options = objectOf(valueAt(request.body, 'deleteOptions'));
  const wanted = textOf(valueAt(options, 'preconditions', 'uid')) ?? uid;
  const grace = options['gracePeriodSeconds'];
  if (!isDryRun(request)) {
    store.delete(resourceTypes.pod, namespace, name, {
      uid: wanted,
      ...(grace === undefined ? {} : { gracePeriodSeconds: Number(grace) }),
    });
  }
  return { kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Success', code: 201 };
}

function checkPdb({ store }: ApiContext, budget: KubeObject, pod: KubeObject): void {
  const { currentHealthy, desiredHealthy, disruptionsAllowed } = pdbStatus(store, budget);
  if (!isReady(pod) && currentHealthy >= desiredHealthy && desiredHealthy > 0) return;
  if (disruptionsAllowed > 0) return;
  const { name } = budget.metadata;
  const message = `The disruption budget ${name} needs ${desiredHealthy} healthy pods and has ${currentHealthy} currently`;
  throw new ApiStatus(
    429,
    'TooManyRequests',
    "Cannot evict pod as it would violate the pod's disruption budget.",
    { causes: [{ reason: 'DisruptionBudget', message, field: '' }] },
  );
}
