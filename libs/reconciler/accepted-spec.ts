import { formatAnnotation, stateFormat } from '../compat/format.ts';
import type { KubeObject } from '../kube/object.ts';
import type { Reason } from './contract.ts';
import { type Planner, problemsOf } from './decide.ts';
import type { Approval } from './decision.ts';
import { sortedJson } from './digest.ts';
import { exceededLimit, isTooDeep } from './spec-limits.ts';

/**
 * A database's resource keeps a copy of the last spec that Quorate accepted. While a later edit is refused or awaits approval, the
 * cluster is reconciled to that copy, so that a typo does not stop failover and healing.
 */
export const acceptedSpecAnnotation = 'quorate.io/accepted-spec';

/** Other kinds have nothing to heal, so they keep a copy only while they require approval. */
export const isDatabase = ({ margin }: Planner): boolean => margin !== undefined;

/** The spec with its defaults; `undefined` if the schema refuses it. */
export const parsed = ({ resource }: Planner, spec: unknown): unknown =>
  resource.spec.safeParse(spec ?? {}).data;

/** `undefined` if there is none, or the annotation cannot be read. */
export function acceptedSpec(planner: Planner, { metadata }: KubeObject): unknown {
  try {
    const spec: unknown = JSON.parse(metadata.annotations?.[acceptedSpecAnnotation] ?? '');
    return spec === null || isTooDeep(spec) || parsed(planner, spec) === undefined ? undefined : spec;
  } catch {
    return undefined;
  }
}

/** The resource with the accepted spec in place of a refused one. `undefined` if there is none, or the edit also asks for a pause. */
export function withAcceptedSpec(planner: Planner, resource: KubeObject): KubeObject | undefined {
  const { paused } = (resource['spec'] ?? {}) as { paused?: unknown };
  if (paused || resource.metadata.deletionTimestamp !== undefined) return undefined;
  const spec = acceptedSpec(planner, resource);
  return spec === undefined ? undefined : { ...resource, spec };
}

/** The record of a refused edit, while the accepted spec is reconciled instead. */
export const refusedEdit = (
  reason: Reason,
  evidence: string,
  action = 'correct the named fields',
): Approval => ({
  state: 'held',
  reason,
  blocked: {
    rule: 'a rejected spec is not applied',
    evidence,
    action: `${action}. Until then Quorate reconciles the last accepted spec, so failover and healing continue`,
  },
});

/** As `refusedEdit`, for a spec that is too large or fails the schema. `undefined` if it is valid. */
export function invalidEdit({ resource }: Planner, spec: unknown): Approval | undefined {
  const unfit = exceededLimit(spec);
  if (unfit !== undefined) return refusedEdit('SpecUnfit', unfit, 'shorten the named field');
  const { error } = resource.spec.safeParse(spec ?? {});
  return error && refusedEdit('InvalidSpec', problemsOf(error));
}

export const isAccepted = ({ metadata, spec = {} }: KubeObject): boolean =>
  metadata.annotations?.[acceptedSpecAnnotation] === sortedJson(spec);

/** The annotations that mark the current spec as accepted. */
export const accepting = ({ spec = {} }: KubeObject): Record<string, string> => ({
  [acceptedSpecAnnotation]: sortedJson(spec),
  [formatAnnotation]: String(stateFormat),
});
