import { labels } from '../../kube/object.ts';
import { finderKey } from '../backup/initial-data.ts';
import type { Found } from '../backup/job.ts';
import type { Pod } from './pod.ts';

/** The pod that looks for a new cluster's own backups. The simulator has no destination, so the pod finds none. */

const searchMs = 2000;

function isRecovery({ metadata, spec }: Pod): boolean {
  if (metadata.labels?.[labels.engine] !== finderKey({ namespace: '', name: '' }).engine) return false;
  const job = spec.containers[0]?.env?.find(({ name }) => name === 'QUORATE_JOB')?.value;
  // Other finders start a standby, or copy a source.
  return JSON.parse(job ?? '{}').replays === true;
}

export function endSearch(pod: Pod, nowMs: number): void {
  // It need not be scheduled: a forecast does not know the PVC that holds the backups.
  if (!isRecovery(pod) || pod.status?.containerStatuses) return;
  if (nowMs - Date.parse(pod.metadata.creationTimestamp ?? '') < searchMs) return;
  const message = JSON.stringify({ folder: null } satisfies Found);
  const terminated = { exitCode: 0, message, finishedAt: new Date(nowMs).toISOString() };
  const container = { name: 'backup', state: { terminated } };
  pod.status = { ...pod.status, phase: 'Succeeded', conditions: [], containerStatuses: [container] };
}
