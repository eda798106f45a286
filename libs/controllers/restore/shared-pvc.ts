import { type KubeObject, labels, resourceTypes } from '../../kube/object.ts';
import type { Origin } from '../../members/backup/origin.ts';
import type { ObserveContext } from '../../reconciler/contract.ts';
import { hasHeldBackPod } from './target-status.ts';

/** Kubernetes does not attach these, so it never holds a pod back for their access mode. */
const unattached = ['hostPath', 'local', 'nfs'];

/** Whether the backup is on a PVC that members which are placed like these cannot all mount at once. */
export async function isUnshareable(
  { to }: Pick<Origin, 'to'>,
  pods: KubeObject[],
  { key, kube, signal }: ObserveContext,
): Promise<boolean> {
  const claim = to.claim && (await kube.get(resourceTypes.claim, key.namespace, to.claim.name, signal));
  if (!claim) return false;
  const { accessModes = [], volumeName } = claim['spec'] as { accessModes?: string[]; volumeName?: string };
  if (accessModes.includes('ReadWriteOncePod')) return true;
  const nodes = pods
    .filter(({ metadata }) => metadata.labels?.[labels.member] !== undefined)
    .flatMap(({ spec }) => (spec as { nodeName?: string }).nodeName ?? []);
  if (accessModes.some((mode) => mode.endsWith('Many')) || new Set(nodes).size < 2) return false;
  // An installation for some namespaces may not read PVs. The access mode decides then.
  const volume =
    volumeName &&
    (await kube.get(resourceTypes.volume, undefined, volumeName, signal).catch(() => undefined));
  return !volume || !unattached.some((kind) => kind in Object(volume['spec']));
}

/**
 * Whether a restore that has begun waits for that PVC. Some drivers let several nodes mount a ReadWriteOnce volume, so the access
 * mode alone is no proof: a pod must be held back too.
 */
export async function waitsForBackupPvc(
  origin: Origin,
  cluster: KubeObject,
  restoring: KubeObject[],
  context: ObserveContext,
): Promise<boolean> {
  return restoring.length > 1 && hasHeldBackPod(cluster) && (await isUnshareable(origin, restoring, context));
}
