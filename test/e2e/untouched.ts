import assert from 'node:assert/strict';
import { type KubeObject, labels } from '../../libs/kube/object.ts';
import type { Stage } from './stage.ts';

interface PodStatus {
  containerStatuses?: { containerID?: string; restartCount?: number }[];
}

/** What must not change in an untouched cluster: pods, their processes, PVCs and Services. */
export async function fingerprint(stage: Pick<Stage, 'list'>, name: string): Promise<string[]> {
  // The archiver and the source pod run the image of Quorate, so its upgrade replaces them.
  const objects = await stage.list(
    'pods,services,persistentvolumeclaims',
    `${labels.cluster}=${name},${labels.engine} notin (log,source)`,
  );
  return objects.map(describe).sort();
}

function describe({ kind, metadata, ...rest }: KubeObject): string {
  const { containerStatuses = [] } = (rest['status'] ?? {}) as PodStatus;
  const processes = containerStatuses.map(
    ({ containerID, restartCount }) => `${containerID}×${restartCount}`,
  );
  const deleting = metadata.deletionTimestamp === undefined ? '' : 'is being deleted';
  return [kind, metadata.name, metadata.uid, ...processes, deleting].join(' ').trim();
}

export async function assertUntouched(stage: Stage, name: string, before: string[]): Promise<void> {
  assert.ok(before.length > 0, `there is something of ${name} to leave alone`);
  assert.deepEqual(await fingerprint(stage, name), before);
}
