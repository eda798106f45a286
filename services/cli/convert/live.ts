import { operators } from '../../../libs/engines/other-operators.ts';
import { isNotFound } from '../../../libs/errors/catalogue.ts';
import type { ReadableKube } from '../../../libs/kube/kube.ts';
import type { KubeObject } from '../../../libs/kube/object.ts';
import type { Kind } from '../../../libs/members/convert/operator.ts';

/** Empty if Kubernetes serves no version of the kind. */
async function listKind(
  kube: ReadableKube,
  namespace: string,
  { versions, group, kind, plural }: Kind,
): Promise<KubeObject[]> {
  for (const version of versions)
    try {
      const { items } = await kube.list({ group, version, kind, plural, namespaced: true }, { namespace });
      return items.map((item) => ({ ...item, apiVersion: `${group}/${version}`, kind }));
    } catch (error) {
      if (!isNotFound(error)) throw error;
    }
  return [];
}

/** Lists the other operators' resources in a namespace. It reads no Secret. */
export async function readLive(kube: ReadableKube, namespace: string): Promise<KubeObject[]> {
  const found: KubeObject[] = [];
  for (const { cluster, parts } of operators) {
    const clusters = await listKind(kube, namespace, cluster);
    found.push(...clusters);
    for (const part of clusters.length > 0 ? parts : [])
      found.push(...(await listKind(kube, namespace, part)));
  }
  return found;
}
