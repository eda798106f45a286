import { z } from 'zod';
import { digest } from '../../reconciler/digest.ts';
import type { Template } from '../rules.ts';

/**
 * What of the spec a pod or claim was made for, noted on it, so that one that could not begin can be told to be out
 * of date when the spec is corrected. It is a digest, because the API server adds defaults to what is compared.
 */
export const madeForAnnotation = 'quorate.io/made-for';

/** Of a pod: all that decides where it can run. */
export function podMadeFor({ pod }: Template): string {
  const { nodeSelector, affinity, antiAffinity, tolerations, resources } = pod;
  const { topologySpreadConstraints, priorityClassName } = pod;
  const place = { nodeSelector, affinity, antiAffinity, tolerations, resources };
  return digest({ ...place, topologySpreadConstraints, priorityClassName });
}

/** What of a claim's spec is looked at; all else is passed on. */
export interface ClaimSpec {
  storageClassName?: string;
  resources?: { requests?: { storage?: string } };
}

/** Of a claim: its spec but for its size, which can grow. `undefined` where members have no claims. */
export function claimMadeFor({ claim }: Template): string | undefined {
  if (claim === undefined) return undefined;
  const { requests: { storage: _size, ...requests } = {}, ...limits } = claim.resources ?? {};
  return digest({ ...claim, resources: { ...limits, requests } });
}

/** How much each member is to have; `undefined` where the spec does not say. */
export const claimSizeOf = ({ claim }: Template): string | undefined => claim?.resources?.requests?.storage;

/** On a pod, as JSON: what of the spec it was made with, so that later changes can be told. */
export const madeWithAnnotation = 'quorate.io/made-with';

const madeWith = z.object({
  /** The digest of each part of the spec, by its path. */
  parts: z.record(z.string(), z.string()),
  /** How many of its variables are ours. They come first. */
  ownVariables: z.number().int().min(0),
  /** The names of those that were asked for: others may have been added on the way, which are no change of the spec. */
  variables: z.array(z.string()).optional(),
});

/**
 * The parts of the spec that become part of a pod, each with its digest; one that asks for nothing counts as absent.
 * Variables are not among them: they are secret, and compared as they are in the pod.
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

/** `undefined` where the note is gone, or somebody has changed it: then it says nothing. */
export function parseMadeWith(text: string | undefined): z.infer<typeof madeWith> | undefined {
  try {
    return madeWith.safeParse(JSON.parse(text ?? '')).data;
  } catch {
    return undefined;
  }
}
