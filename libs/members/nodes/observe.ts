import { resourceTypes } from '../../kube/object.ts';
import type { Answer, ObserveContext } from '../../reconciler/contract.ts';
import { answer } from '../facts/answer.ts';
import type { Facts, NodeFact, PodFact } from '../facts/facts.ts';
import { nodeFact } from '../facts/objects.ts';

/** Reads the nodes of these pods, and the nodes that Pending pods are tied to by a local volume. */
export async function observeNodes(
  context: ObserveContext,
  pods: PodFact[],
): Promise<Pick<Facts, 'nodes' | 'volumeNodes'>> {
  const { kube, signal } = context;
  const names = [...new Set(pods.flatMap((pod) => pod.nodeName ?? []))].sort();
  const read = names.map(async (name): Promise<[string, Answer<NodeFact | null>]> => {
    const found = await answer(() => kube.get(resourceTypes.node, undefined, name, signal));
    return [name, found.ok ? { ok: true, value: found.value ? nodeFact(found.value) : null } : found];
  });
  const nodes = Object.fromEntries(await Promise.all(read));
  const volumeNodes: Record<string, string> = {};
  for (const { name, claimName, hindrance } of pods) {
    if (hindrance?.reason !== 'Unschedulable' || claimName === null) continue;
    // Without the permission to read PVs, no volume is known to be local.
    const found = await answer(() => nodeOfVolume(context, claimName));
    if (!found.ok || !found.value) continue;
    volumeNodes[name] = found.value.name;
    nodes[found.value.name] = { ok: true, value: found.value.node };
  }
  return { nodes, ...(Object.keys(volumeNodes).length > 0 && { volumeNodes }) };
}

interface VolumeSpec {
  nodeAffinity?: {
    required?: {
      nodeSelectorTerms?: { matchExpressions?: { key: string; operator: string; values?: string[] }[] }[];
    };
  };
}

/** Labels that name one node: `kubernetes.io/hostname`, and those of local CSI drivers, such as `topology.topolvm.io/node`. */
const nodeLabel = /[/.](hostname|nodename|node|nodeid)$/i;

/** `undefined` unless the PV can be used on a single node alone. */
async function nodeOfVolume(
  { kube, key, signal }: ObserveContext,
  pvcName: string,
): Promise<{ name: string; node: NodeFact | null } | undefined> {
  const claim = await kube.get(resourceTypes.claim, key.namespace, pvcName, signal);
  const { volumeName } = (claim?.['spec'] ?? {}) as { volumeName?: string };
  const volume = volumeName && (await kube.get(resourceTypes.volume, undefined, volumeName, signal));
  if (!volume) return undefined;
  const [term, ...others] = (volume['spec'] as VolumeSpec).nodeAffinity?.required?.nodeSelectorTerms ?? [];
  const tie = term?.matchExpressions?.find(
    ({ key: label, operator, values }) => nodeLabel.test(label) && operator === 'In' && values?.length === 1,
  );
  const value = tie?.values?.[0];
  if (!tie || value === undefined || others.length > 0) return undefined;
  // By label, because a node's host name need not be its name.
  const { items } = await kube.list(resourceTypes.node, { labels: { [tie.key]: value }, signal });
  const [node] = items;
  if (items.length > 1) return undefined;
  return node ? { name: node.metadata.name, node: nodeFact(node) } : { name: value, node: null };
}
