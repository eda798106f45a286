import { z } from 'zod';
import { controllerOf, type KubeObject, labels } from '../../kube/object.ts';
import { formatInert, inertAnnotation, parseInert } from '../inert/parts.ts';
import type { PvcSpec } from '../objects/made-with.ts';
import { largest } from '../spec/quantity.ts';
import { dataVolume } from '../spec/volumes.ts';
import { choicesOn, protectionChoices } from '../state/protections.ts';

/** What a cluster was like at the time of a backup, and its spec does not tell. A restore gives it back with the data. Pure. */

/** Quantities, by the name of the volume. */
export const volumeSizes = z.record(z.string(), z.string());

export type VolumeSizes = z.infer<typeof volumeSizes>;

export const clusterTraits = z.object({
  /** The largest PVC of each volume. */
  sizes: volumeSizes.optional(),
  /** The value of `inertAnnotation`, unless nothing was off. */
  inert: z.string().optional(),
  protections: protectionChoices.optional(),
});

export type ClusterTraits = z.infer<typeof clusterTraits>;

export const volumeOfPvc = ({ metadata }: KubeObject): string =>
  metadata.labels?.[labels.volume] ?? dataVolume;

export const sizeOfPvc = ({ spec }: KubeObject): string | undefined =>
  (spec as PvcSpec | undefined)?.resources?.requests?.storage;

export function largestSizes(claims: KubeObject[]): VolumeSizes {
  const byVolume = [...Map.groupBy(claims, volumeOfPvc)];
  return Object.fromEntries(
    byVolume.flatMap(([volume, some]) => {
      const size = largest(...some.map(sizeOfPvc));
      return size === undefined ? [] : [[volume, size]];
    }),
  );
}

/** `claims` are all PVCs with the cluster's labels. As in `inertOf`, they remember an annotation that was removed. */
export function traitsOf(cluster: KubeObject, claims: KubeObject[]): ClusterTraits {
  const own = claims.filter((claim) => controllerOf(claim)?.uid === cluster.metadata.uid);
  const parts = [cluster, ...own]
    .map(({ metadata }) => parseInert(metadata.annotations?.[inertAnnotation]))
    .find((each) => each !== undefined);
  const protections = choicesOn(cluster.metadata);
  return {
    ...(protections && { protections }),
    ...(own.length > 0 && { sizes: largestSizes(own) }),
    ...(parts?.length && { inert: formatInert(parts) }),
  };
}
