import type { z } from 'zod';
import type { ResourceType } from './object.ts';

/** A column of `kubectl get`; one with a `priority` above 0 shows only with `-o wide`. */
export interface PrinterColumn {
  name: string;
  type: 'string' | 'integer' | 'number' | 'boolean' | 'date';
  /** A JSON path from the object's root, e.g. `.spec.size`. */
  jsonPath: string;
  description: string;
  priority?: number;
}

/** The paths that make `kubectl scale` work. */
export interface ScalePaths {
  specReplicasPath: string;
  statusReplicasPath: string;
  labelSelectorPath?: string;
}

/** The content of a CRD. Always namespaced, with a status subresource. */
export interface ResourceDefinition {
  group: string;
  version: string;
  kind: string;
  plural: string;
  singular: string;
  shortNames: string[];
  /** What `kubectl explain` says of the kind. */
  description: string;
  spec: z.ZodType;
  /** The longest spec that is served, as JSON. The CRD then refuses every text, list and map that cannot be part of one. */
  maxSpecBytes?: number;
  /** Fields of the spec whose default the CRD leaves out, because it depends on the cluster. */
  filledByQuorate?: string[];
  status: z.ZodType;
  printerColumns: PrinterColumn[];
  scale?: ScalePaths;
  /** The annotation by which a resource requests a cluster-wide operator. */
  clusterWide?: { annotation: string; value: string };
}

export function resourceTypeOf(definition: ResourceDefinition): ResourceType {
  const { group, version, kind, plural } = definition;
  return { group, version, kind, plural, namespaced: true };
}
