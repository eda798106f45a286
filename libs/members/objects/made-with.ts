import { z } from 'zod';
import { digest } from '../../reconciler/digest.ts';
import type { Template } from '../rules.ts';

/**
 * Identifies the spec that a pod or PVC was created for, to detect a correction of one that could not start. It is a
 * digest, because the API server adds defaults to the object.
 */
export const madeForAnnotation = 'quorate.io/made-for';

/** Covers everything that affects scheduling. */
export function podMadeFor({ pod }: Template): string {
  const { nodeSelector, affinity, antiAffinity, tolerations, resources } = pod;
  const { topologySpreadConstraints, priorityClassName } = pod;
  const place = { nodeSelector, affinity, antiAffinity, tolerations, resources };
  return digest({ ...place, topologySpreadConstraints, priorityClassName });
}

/** The PVC fields that Quorate reads. The rest is passed through. */
export interface PvcSpec {
  storageClassName?: string;
  resources?: { requests?: { storage?: string } };
}

/** Covers the PVC spec except its size, which can grow. `undefined` without PVCs. */
export function pvcMadeFor({ claim }: Template): string | undefined {
  if (claim === undefined) return undefined;
  const { requests: { storage: _size, ...requests } = {}, ...limits } = claim.resources ?? {};
  return digest({ ...claim, resources: { ...limits, requests } });
}

/** `undefined` if the spec has no size. */
export const pvcSizeOf = ({ claim }: Template): string | undefined => claim?.resources?.requests?.storage;

/** On a pod: the spec parts that it was created with, as JSON, to detect later changes. */
export const madeWithAnnotation = 'quorate.io/made-with';

const madeWith = z.object({
  /** The digest of each part of the spec, by its path. */
  parts: z.record(z.string(), z.string()),
  /** The number of Quorate's own variables, which come first. */
  ownVariables: z.number().int().min(0),
  /** The requested variable names. Others may have been injected, which is not a spec change. */
  variables: z.array(z.string()).optional(),
});

/**
 * Digests of the spec parts that shape a pod. An empty part counts as absent. Variables are secret, so they are
 * compared directly with the pod instead.
 */
export function partsAsked({ pod, settings = {} }: Template): Record<string, string> {
  const { env: _secret, ...fields } = pod;
  const ofPod = Object.entries(fields).map(([field, value]) => [`spec.pod.${field}`, value] as const);
  const asked = [...ofPod, ...Object.entries(settings)].filter(([, value]) => !isNothing(value));
  return Object.fromEntries(asked.map(([path, value]) => [path, digest(value)]));
}

const isNothing = (value: unknown): boolean =>
  !value || (typeof value === 'object' && Object.keys(value).length === 0);

export function formatMadeWith(template: Template, ownVariables: number): string {
  const variables = (template.pod.env ?? []).map(({ name }) => name);
  return JSON.stringify({ parts: partsAsked(template), ownVariables, variables } satisfies z.infer<
    typeof madeWith
  >);
}

/** `undefined` if the annotation is missing or invalid. */
export function parseMadeWith(text: string | undefined): z.infer<typeof madeWith> | undefined {
  try {
    return madeWith.safeParse(JSON.parse(text ?? '')).data;
  } catch {
    return undefined;
  }
}
