import type { Facts } from '../facts/facts.ts';

/**
 * A copy has the subscriptions, jobs and sidecars of its source, and would act in its name. This annotation lists what is
 * off. It is no field of the spec, because an outdated CRD would drop that in silence. Pure.
 */
export const inertAnnotation = 'quorate.io/inert';

/** On a cluster: the value that its copies get instead of the default. */
export const inertCopiesAnnotation = 'quorate.io/inert-copies';

export const inertParts = ['server', 'sidecars', 'expiry', 'egress'] as const;

export type InertPart = (typeof inertParts)[number];

export const formatInert = (parts: readonly InertPart[]): string => parts.join(',') || 'none';

/** `undefined` if the annotation is absent or invalid. */
export function parseInert(text = ''): InertPart[] | undefined {
  if (text === 'none') return [];
  const words = text.split(',').map((word) => word.trim());
  const parts = inertParts.filter((part) => words.includes(part));
  return parts.length === new Set(words).size ? parts : undefined;
}

/** What is off by either value. */
export const withPartsOf = (...values: (string | undefined)[]): string =>
  formatInert(inertParts.filter((part) => values.some((value) => parseInert(value)?.includes(part))));

/** What a backup turns off in the cluster that restores it: what was off in its own, and what would delete the restored data. */
export function inertByBackup(
  needs: { had?: { inert?: string | undefined } | undefined; wouldExpire?: true | undefined } | undefined,
): string | undefined {
  return needs?.wouldExpire ? withPartsOf(needs.had?.inert, 'expiry') : needs?.had?.inert;
}

export const invalidInert = (annotation: string): string =>
  `the annotation ${annotation} must be "none", or a comma-separated list of ${inertParts.join(', ')}`;

/** The PVCs remember the last valid value. So no typo, `kubectl replace` or recreated resource turns a copy on. */
export function inertOf({ resource, claims }: Pick<Facts, 'resource' | 'claims'>): InertPart[] | undefined {
  const remembered = (claims.ok ? claims.value : []).flatMap((claim) => claim.afterDelete?.inert ?? []);
  const parts = parseInert(resource?.inert) ?? parseInert(remembered.sort().at(-1));
  return parts ?? (resource?.inert === undefined ? undefined : ['server', 'sidecars']);
}

/** What a database does by itself, and how an inert copy turns that off. The texts are for the condition Inert. */
export interface InertRules {
  /** What the start script turns off while the variable `INERT` is set. */
  server?: string;
  /** The settings of `spec.config` that are left out, by their dotted path. */
  settings?: RegExp;
  /** What deletes data by its age, and the merge patch of `spec.config` that stops it. */
  expiry?: { name: string; config: object };
}
