import { type KubeObject, labels } from '../../kube/object.ts';
import type { PdbShape } from '../facts/facts.ts';
import { type Cluster, memberNumber } from '../names.ts';
import type { Rules } from '../rules.ts';
import { metadata, selector } from './owned.ts';

/** The PodDisruptionBudget of a cluster, or of one group of its members: what `kubectl drain` waits for. It does not cover the members in `exempt`. */
export function podDisruptionBudget(
  rules: Rules,
  cluster: Cluster,
  minAvailable: number,
  group?: string,
  exempt: string[] = [],
): KubeObject {
  const values = exempt.map((name) => String(memberNumber(cluster.name, name)));
  const others = exempt.length > 0 && {
    matchExpressions: [{ key: labels.member, operator: 'NotIn', values }],
  };
  return {
    apiVersion: 'policy/v1',
    kind: 'PodDisruptionBudget',
    metadata: metadata(rules, cluster, group === undefined ? cluster.name : `${cluster.name}-${group}`),
    spec: { minAvailable, selector: { matchLabels: selector(rules, cluster, group), ...others } },
  };
}

export function pdbShape(budget: KubeObject): PdbShape {
  const { minAvailable, maxUnavailable, selector = {} } = (budget['spec'] ?? {}) as Partial<PdbShape>;
  return {
    ...(minAvailable !== undefined && { minAvailable }),
    ...(maxUnavailable !== undefined && { maxUnavailable }),
    selector,
  };
}
