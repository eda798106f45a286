import type { ResourceDefinition } from '../kube/definition.ts';
import type { KubeObject } from '../kube/object.ts';
import type { Elsewhere } from './channel.ts';
import type { Plan } from './contract.ts';
import { reconcilerStep } from './step.ts';

/** Which clusters an installation manages, if several share a Kubernetes cluster. */
export interface Scope {
  /** `undefined` means all namespaces. */
  namespaces?: readonly string[] | undefined;
  /** With all namespaces: only clusters annotated for a cluster-wide operator. */
  annotatedOnly: boolean;
  /** See channel.ts. `undefined` means the main channel. */
  channel?: string | undefined;
}

export const everything: Scope = { annotatedOnly: false };

/**
 * Why the resource is left to another operator. `undefined` if Quorate manages it. This never applies to an engine
 * without a scope annotation. Pure.
 */
export function leftAlone(
  { namespaces, annotatedOnly }: Scope,
  { clusterWide }: ResourceDefinition,
  { metadata }: KubeObject,
): string | undefined {
  if (clusterWide === undefined) return undefined;
  const { annotation, value } = clusterWide;
  const report = metadata.annotations?.[annotation];
  if (namespaces !== undefined)
    return report === undefined
      ? undefined
      : `its annotation ${annotation} leaves it to a cluster-wide operator`;
  if (!annotatedOnly || report === value) return undefined;
  return `without the annotation ${annotation}: ${value} it is left to an operator of its namespace`;
}

/** Another operator may be active, so the plan has no status and no step except a handover. */
export const notOurs = (why: string, handOver?: Elsewhere['handOver']): Plan => ({
  reason: 'NotOurs',
  message: why,
  steps: handOver ? [reconcilerStep('handOver', { why, args: handOver })] : [],
  status: undefined,
});
