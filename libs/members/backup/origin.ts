import { z } from 'zod';
import { backupSource } from './job.ts';
import { backupPlace } from './spec.ts';

/**
 * With which backup a cluster begins, noted on its resource before there is any member. It has the shape of the cluster that
 * the backup is from, and becomes what its spec asks for from there.
 */
export const originAnnotation = 'quorate.io/restored-from';

/** As that, on a cluster which is to begin anew: what it has is put aside first. */
export const replacementAnnotation = 'quorate.io/replace-with';

const origin = backupSource.extend({
  /** The uid of the resource that has asked for it: one of the same name may ask for the same again. */
  restore: z.string(),
  /** Its name, where one that is deleted and applied again is still the same, as with Argo CD. */
  restoreName: z.string().optional(),
  /** When that was created. */
  askedAtMs: z.number(),
  encryption: backupPlace.shape.encryption,
  /** Quorate's own, which fetches the backup. */
  image: z.string(),
  /** The backup is on a PVC. Members that fetched it restart once, so that they no longer mount it. Absent in earlier releases. */
  releasesClaim: z.literal(true).optional(),
});

export type Origin = z.infer<typeof origin>;

type Asked = Pick<Origin, 'restore' | 'askedAtMs'>;

/** Of two restores that replace the same, the later one wins. So they never undo each other in turn. */
export const isLater = (one: Asked, other: Asked): boolean =>
  one.askedAtMs === other.askedAtMs ? one.restore > other.restore : one.askedAtMs > other.askedAtMs;

export const formatOrigin = (from: Origin): string => JSON.stringify(from);

/** `damaged`: somebody has changed it, and nobody can tell any more what the cluster is to begin with. */
export function parseOrigin(text: string | undefined): Origin | 'damaged' | undefined {
  if (text === undefined) return undefined;
  try {
    return origin.safeParse(JSON.parse(text)).data ?? 'damaged';
  } catch {
    return 'damaged';
  }
}
