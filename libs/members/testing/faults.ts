import type { ClusterKey } from '../../kube/key.ts';
import type { MemoryKube } from '../../kube/memory-kube.ts';
import {
  controllerOf,
  type KubeCondition,
  type KubeObject,
  labels,
  resourceTypes,
} from '../../kube/object.ts';
import { bindingSecretName } from '../auth/binding.ts';
import { pdbShape } from '../objects/pdb.ts';
import type { SimulatedNode } from '../simulator/node.ts';
import type { Pod } from '../simulator/pod.ts';

/** What can happen to any cluster from outside, in random histories. */

export interface Moment {
  what: string;
  pick: number;
  ticks: number;
}

/** The cluster of all histories. */
export const key: ClusterKey = { engine: '', namespace: 'default', name: 'example' };
const ownKinds = [resourceTypes.pod, resourceTypes.claim, resourceTypes.service, resourceTypes.budget];

export const chosen = <Item>(items: Item[], pick: number): Item | undefined =>
  items[pick % Math.max(1, items.length)];

export const disturbances: Record<string, (node: SimulatedNode, moment: Moment) => void> = {
  processKilled: (node, { pick }) => node.kill(chosen(node.running(), pick)?.name ?? ''),
  processFrozen(node, { pick, ticks }) {
    const process = chosen(node.running(), pick);
    if (process) process.frozenTicks = ticks;
  },
  memberNotAnsweringUs(node, { pick, ticks }) {
    const process = chosen(node.running(), pick);
    if (process) process.hiddenTicks = ticks;
  },
  podDeleted: (node, { pick }) => markDeleted(chosen(node.kube.kept(resourceTypes.pod), pick)),
  /** A drain of its node, which honours the PDB. */
  podDrained(node, { pick }) {
    const pod = chosen(node.kube.kept(resourceTypes.pod), pick);
    if (pod && evictable(node, pod) > 0) markDeleted(pod);
  },
  podEvicted(node, { pick }) {
    const pod = chosen(node.kube.kept(resourceTypes.pod), pick);
    if (!pod) return;
    node.kill(pod.metadata.name);
    pod['status'] = { phase: 'Failed', reason: 'Evicted' };
  },
  claimDeleted: (node, { pick }) => markDeleted(chosen(node.kube.kept(resourceTypes.claim), pick)),
  podAndClaimDeleted(node, { pick }) {
    const pod = chosen(node.kube.kept(resourceTypes.pod), pick);
    markDeleted(pod);
    markDeleted(
      node.kube.kept(resourceTypes.claim).find(({ metadata }) => metadata.name === pod?.metadata.name),
    );
  },
  labelsTakenOff(node, { pick }) {
    const object = chosen(
      ownKinds.flatMap((kind) => node.kube.kept(kind)),
      pick,
    );
    if (object) object.metadata.labels = {};
  },
  serviceDeleted(node, { pick }) {
    const service = chosen(node.kube.kept(resourceTypes.service), pick);
    if (service) node.kube.remove(resourceTypes.service, service);
  },
  bindingDeleted({ kube }) {
    const secret = kube
      .kept(resourceTypes.secret)
      .find(({ metadata }) => metadata.name === bindingSecretName(key.name));
    if (secret) kube.remove(resourceTypes.secret, secret);
  },
  budgetDeleted(node) {
    for (const budget of node.kube.kept(resourceTypes.budget)) node.kube.remove(resourceTypes.budget, budget);
  },
  imagesNoticedLate(node, { ticks }) {
    node.disturbances.slowTicks = ticks;
  },
  probesSlow(node, { ticks }) {
    node.disturbances.slowProbeTicks = ticks;
  },
  podsNotScheduled(node, { ticks }) {
    node.disturbances.unschedulableTicks = ticks;
  },
};

/** What happens to nodes. Each is followed by a tick, in which the processes of a lost node end. */
export const nodeDisturbances: Record<string, (node: SimulatedNode, name: string) => void> = {
  nodePoweredOff: (node, name) => node.machines.powerOff(name, node.nowMs()),
  nodeOffForAnHour: (node, name) => node.machines.powerOff(name, node.nowMs() - 3_600_000),
  nodeDeleted: (node, name) => node.machines.delete(name),
  nodeCordoned: (node, name) => node.machines.cordon(name),
  nodeDrained: drain,
  nodesBack: (node) => node.machines.restoreAll(),
};

/** One round of `kubectl drain`. Returns whether the node is empty. */
export function drain(node: SimulatedNode, name: string): boolean {
  node.machines.cordon(name);
  const there = (node.kube.kept(resourceTypes.pod) as Pod[]).filter(({ spec }) => spec.nodeName === name);
  for (const pod of there) if (evictable(node, pod) > 0) markDeleted(pod);
  return there.length === 0;
}

/** How many evictions this pod's PDB allows. 0 without a PDB. */
function evictable({ kube }: SimulatedNode, pod: KubeObject): number {
  const groupOf = ({ metadata }: KubeObject) => metadata.annotations?.[labels.group];
  const budgets = kube.kept(resourceTypes.budget);
  const ofGroup = budgets.find(({ metadata }) => metadata.name === `${key.name}-${groupOf(pod)}`);
  const budget = ofGroup ?? budgets.find(({ metadata }) => metadata.name === key.name);
  const { minAvailable = Number.POSITIVE_INFINITY, selector = {} } = budget ? pdbShape(budget) : {};
  const exempt =
    (selector as { matchExpressions?: { values: string[] }[] }).matchExpressions?.[0]?.values ?? [];
  const isCovered = ({ metadata }: KubeObject) => !exempt.includes(metadata.labels?.[labels.member] ?? '');
  if (!isCovered(pod)) return 1;
  const counted = kube
    .kept(resourceTypes.pod)
    .filter((each) => isCovered(each) && (!ofGroup || groupOf(each) === groupOf(pod)));
  return Math.max(0, counted.filter(isReady).length - Number(minAvailable));
}

export function isReady({ metadata, status }: KubeObject): boolean {
  const { conditions = [] } = (status ?? {}) as { conditions?: KubeCondition[] };
  return (
    metadata.deletionTimestamp === undefined &&
    conditions.some(({ type, status: holds }) => type === 'Ready' && holds === 'True')
  );
}

function markDeleted(object: KubeObject | undefined): void {
  if (object) object.metadata.deletionTimestamp ??= new Date(0).toISOString();
}

/** What Kubernetes does when an owner is gone. */
export function collectGarbage(kube: MemoryKube, { metadata: { uid: gone } }: KubeObject): void {
  const { pod, claim, service, budget, secret, networkPolicy } = resourceTypes;
  // The pods own it too, and they are about to go.
  for (const policy of kube.kept(networkPolicy))
    if (controllerOf(policy)?.uid === gone) kube.remove(networkPolicy, policy);
  for (const kind of [pod, claim, service, budget, secret]) {
    const isOwned = ({ metadata }: KubeObject) =>
      metadata.ownerReferences?.some(({ uid }) => uid === gone) === true;
    for (const object of kube.kept(kind).filter(isOwned)) {
      const others = object.metadata.ownerReferences?.filter(({ uid }) => uid !== gone) ?? [];
      if (others.length > 0) {
        object.metadata.ownerReferences = others;
        continue;
      }
      if (kind === pod || kind === claim) markDeleted(object);
      else kube.remove(kind, object);
    }
  }
}
