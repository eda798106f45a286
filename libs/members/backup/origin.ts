import { z } from 'zod';
import { backupDestination } from '../spec/backup.ts';
import { protectionChoices } from '../state/protections.ts';
import { backupSource, type RestoreNeeds } from './job.ts';
import { volumeSizes } from './traits.ts';

/**
 * The backup that a cluster bootstraps from, recorded on its resource before the first member. The cluster starts with
 * the source's topology, then converges to its spec.
 */
export const originAnnotation = 'quorate.io/restored-from';

/** As `originAnnotation`, for an in-place restore. The existing data is set aside first. */
export const replacementAnnotation = 'quorate.io/replace-with';

const origin = backupSource.extend({
  /** The uid of the requesting resource. Another with the same name may repeat the request. */
  restore: z.string(),
  /** Its name, if a deleted and reapplied resource counts as the same, as with Argo CD. */
  restoreName: z.string().optional(),
  /** When that was created. */
  askedAtMs: z.number(),
  encryption: backupDestination.shape.encryption,
  /** Quorate's own image, which downloads the backup. */
  image: z.string(),
  /** The backup is on a PVC. Members that fetched it restart once, so that they no longer mount it. Absent in earlier releases. */
  releasesClaim: z.literal(true).optional(),
  /** The value of `inertAnnotation` that the cluster gets with this data. */
  inert: z.string().optional(),
  /** The least size of each volume, see restored-sizes.ts. Absent in earlier releases. */
  sizes: volumeSizes.optional(),
  /** What the backup's cluster had. A field that the spec leaves out gets these values. */
  cluster: z.object({ version: z.string(), protections: protectionChoices.optional() }).optional(),
  /** The cluster has returned to the data that this restore was to replace. */
  isUndone: z.literal(true).optional(),
});

export type Origin = z.infer<typeof origin>;

type Asked = Pick<Origin, 'restore' | 'askedAtMs'>;

/** Of two restores into one cluster, the later wins, so they never undo each other. */
export const isLater = (one: Asked, other: Asked): boolean =>
  one.askedAtMs === other.askedAtMs ? one.restore > other.restore : one.askedAtMs > other.askedAtMs;

export const clusterOfBackup = (needs: RestoreNeeds | undefined): Pick<Origin, 'cluster'> => {
  const { version, had: { protections } = {} } = needs ?? {};
  return version === undefined ? {} : { cluster: { version, ...(protections && { protections }) } };
};

export const formatOrigin = (from: Origin): string => JSON.stringify(from);

/** `damaged`: the annotation was altered, so the backup to restore is unknown. */
export function parseOrigin(text: string | undefined): Origin | 'damaged' | undefined {
  if (text === undefined) return undefined;
  try {
    return origin.safeParse(JSON.parse(text)).data ?? 'damaged';
  } catch {
    return 'damaged';
  }
}
