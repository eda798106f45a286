import { z } from 'zod';
import { isNotFound } from '../../../errors/catalogue.ts';
import { type KubeObject, refersTo, resourceTypes } from '../../../kube/object.ts';
import type { ObserveContext } from '../../../reconciler/contract.ts';
import { digest } from '../../../reconciler/digest.ts';
import { amountOf } from '../../spec/quantity.ts';
import { readAs } from '../../state/annotation.ts';
import { type SnapshotVolume, snapshotName, snapshotVolumes } from './names.ts';
import type { StoredSnapshot } from './protocol.ts';

/** Reads VolumeSnapshots. */

/** On a VolumeSnapshot: the record that Quorate made it, and of what. */
export const recordAnnotation = 'quorate.io/snapshot-of';

const snapshotRecord = z.object({
  /** The backup's directory. */
  folder: z.string(),
  /** All that the backup has a snapshot of. */
  volumes: z.array(z.enum(snapshotVolumes)),
  member: z.string(),
  /** That of the member's data PVC. */
  claimUid: z.string(),
  /** See `serverDigest`. */
  server: z.string(),
  /** The cluster's highest ordinal at that time. */
  lastNumber: z.number(),
});

export type SnapshotRecord = z.infer<typeof snapshotRecord>;

/** A member's version and settings. Comments are left out, because they list the voters. */
export const serverDigest = (version: string, config: string): string =>
  digest([version, config.split('\n').filter((line) => line !== '' && !line.startsWith('#'))]);

export interface SnapshotFact extends StoredSnapshot {
  uid: string;
  /** Later writes are not in it. A cloud may upload it for hours before it is ready. */
  isCut: boolean;
  isReady: boolean;
  /** It is deleted with its backup pod. */
  isProvisional: boolean;
  /** The snapshot controller has passed it on to the driver. */
  isBound?: true;
  isDeleted?: true;
  /** The driver's last one. It stays in the status until the snapshot is ready, even if the retry has succeeded. */
  error?: string;
  record: SnapshotRecord | null;
}

interface SnapshotStatus {
  boundVolumeSnapshotContentName?: string;
  creationTime?: string;
  readyToUse?: boolean;
  restoreSize?: string | number;
  error?: { message?: string };
}

export function snapshotFact({ metadata, status }: KubeObject, volume: SnapshotVolume): SnapshotFact {
  const { name, uid = '', annotations = {}, ownerReferences = [], deletionTimestamp } = metadata;
  const {
    boundVolumeSnapshotContentName,
    creationTime,
    readyToUse = false,
    restoreSize = 0,
    error: failure,
  } = (status ?? {}) as SnapshotStatus;
  const error = deletionTimestamp ? 'it is being deleted' : failure?.message?.slice(0, 500);
  return {
    ...{ volume, name, uid },
    sizeBytes: amountOf(String(restoreSize)) ?? 0,
    isCut: Boolean(creationTime) || readyToUse,
    isReady: readyToUse && !deletionTimestamp,
    isProvisional: ownerReferences.some((owner) => refersTo(owner, resourceTypes.pod)),
    ...(boundVolumeSnapshotContentName && { isBound: true }),
    ...(deletionTimestamp && { isDeleted: true }),
    ...(error && { error }),
    record: readAs(snapshotRecord, annotations[recordAnnotation] ?? ''),
  };
}

export const storedOf = ({ volume, name, sizeBytes }: StoredSnapshot): StoredSnapshot => ({
  volume,
  name,
  sizeBytes,
});

export const noSnapshotApi =
  'this Kubernetes cluster does not serve the VolumeSnapshot API (snapshot.storage.k8s.io/v1)';

export const installSnapshotApi =
  'install the CSI snapshot controller and its CRDs, or choose another backup type';

/** `null` without the API. A missing object is no error, so a 404 is about its kind. */
export const ifServed = <Value>(request: Promise<Value>): Promise<Value | null> =>
  request.catch((error: unknown) => (isNotFound(error) ? null : Promise.reject(error)));

type Reading = Pick<ObserveContext, 'kube' | 'key' | 'signal'>;

/** Those of this backup that exist. */
export async function snapshotsOf(folder: string, { kube, key, signal }: Reading): Promise<SnapshotFact[]> {
  const found = snapshotVolumes.map(async (volume) => {
    const object = await ifServed(
      kube.get(resourceTypes.volumeSnapshot, key.namespace, snapshotName(folder, volume), signal),
    );
    return object ? [snapshotFact(object, volume)] : [];
  });
  return (await Promise.all(found)).flat();
}

/** Why these cannot restore their backup. An imported snapshot has no record, so the manifest has the last word. */
export function whyUnusable(folder: string, found: SnapshotFact[], namespace: string): string | undefined {
  for (const volume of new Set([
    ...(found[0]?.record?.volumes ?? (['data'] as const)),
    ...found.map((each) => each.volume),
  ])) {
    const snapshot = found.find((each) => each.volume === volume);
    if (!snapshot)
      return `there is no VolumeSnapshot ${snapshotName(folder, volume)} in namespace ${namespace}`;
    if (!snapshot.isReady)
      return `VolumeSnapshot ${snapshot.name} is not ready${snapshot.error ? `: ${snapshot.error}` : ''}`;
  }
  return undefined;
}
