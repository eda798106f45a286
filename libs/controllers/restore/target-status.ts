import { type KubeCondition, type KubeObject, labels } from '../../kube/object.ts';
import { isReady } from '../../members/backup/job-pod.ts';

/** What a Restore reads from the status of its cluster. Pure. */

interface Status {
  conditions?: KubeCondition[];
  blocked?: { evidence: string };
  readyMembers?: number;
  members?: { unready?: string[] };
}

const statusOf = (cluster: KubeObject): Status => cluster['status'] ?? {};

const has = (cluster: KubeObject, condition: string): boolean =>
  statusOf(cluster).conditions?.some(({ type, status }) => type === condition && status === 'True') === true;

export const isAvailable = (cluster: KubeObject): boolean => has(cluster, 'Available');

/** The reasons of Degraded for a pod that cannot get a volume: it cannot attach it, or no node may take the pod. */
const podIsHeldBack = ['PodNotStarting', 'Unschedulable'];

export const hasHeldBackPod = (cluster: KubeObject): boolean =>
  statusOf(cluster).conditions?.some(
    ({ type, status, reason = '' }) =>
      type === 'Degraded' && status === 'True' && podIsHeldBack.includes(reason),
  ) === true;

export function blockerOf(cluster: KubeObject): { invalid?: string; blockedBy?: string; failure?: string } {
  const { conditions, blocked } = statusOf(cluster);
  const failed = conditions?.find(({ type, status }) => type === 'RestoreFailed' && status === 'True');
  if (failed) return { failure: failed.message ?? '' };
  if (!blocked) return {};
  const isInvalid = conditions?.some(({ type, reason }) => type === 'Blocked' && reason === 'InvalidSpec');
  return isInvalid ? { invalid: blocked.evidence } : { blockedBy: blocked.evidence };
}

/**
 * Whether clients can read all data. That takes every member if each has its own. The status lags, so it counts only while
 * the members that it calls ready still are.
 */
export function servesWith(cluster: KubeObject, pods: KubeObject[], isEachAlone = false): boolean {
  const { readyMembers = 0, members } = statusOf(cluster);
  const ready = pods.filter(
    (pod) => pod.metadata.labels?.[labels.member] && isReady(pod) && !pod.metadata.deletionTimestamp,
  );
  return isAvailable(cluster) && ready.length >= readyMembers && !(isEachAlone && members?.unready?.length);
}
