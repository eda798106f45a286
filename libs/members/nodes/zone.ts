import type { Answer, Step } from '../../reconciler/contract.ts';
import type { NodeFact } from '../facts/facts.ts';
import { zoneAnnotation } from '../objects/pod.ts';
import type { SetZone } from '../steps/objects.ts';
import type { World } from '../world.ts';

/**
 * A database that keeps copies in different zones has to know where each member is. Kubernetes says it of the node, once the pod is there,
 * and a pod may read no nodes. So its member waits for a file that Quorate fills.
 */

/** The zone if the node has no zone label, or RBAC forbids reading nodes. */
export const noZone = 'none';

/**
 * Steps for pods that are on a node. A member that went on without its zone learns it when it starts again; where Quorate may read no nodes,
 * with its next pod.
 */
export const annotateZones = ({ pods, facts }: World): Step[] =>
  pods.flatMap(({ name, uid, nodeName, awaitsZone, deleting }): Step[] => {
    const zone = zoneOf(facts.nodes[nodeName ?? '']);
    if (!awaitsZone || deleting || zone === undefined) return [];
    const args: SetZone = { name, uid, annotations: { [zoneAnnotation]: zone } };
    const why = `pod ${name}: setting its zone to ${zone}`;
    return [{ step: 'setZone', subject: name, why, args, independent: true }];
  });

function zoneOf(node: Answer<NodeFact | null> | undefined): string | undefined {
  if (node?.ok) return node.value ? (node.value.zone ?? noZone) : undefined;
  // Else each of its starts would take a minute longer.
  return node?.code === 'KUBE_FORBIDDEN' ? noZone : undefined;
}
