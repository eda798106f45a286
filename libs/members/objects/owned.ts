import {
  controllerOf,
  groupOf,
  type KubeObject,
  labels,
  type OwnerReference,
  refersTo,
} from '../../kube/object.ts';
import { type Cluster, type ClusterName, memberNumber } from '../names.ts';
import type { Rules } from '../rules.ts';

/** The labels and owner references that identify a cluster's objects. */

/** On a resource: the `spec.inheritedMetadata` that its objects have. */
export const inheritedAnnotation = 'quorate.io/inherited-metadata';

/** Names a group of members, as a label or an annotation. */
export const groupMark = (group: string | undefined): Record<string, string> =>
  group === undefined ? {} : { [labels.group]: group };

/** Selects the pods of all members, or of all in this group, and nothing else. */
export const selector = (rules: Rules, cluster: ClusterName, group?: string): Record<string, string> => ({
  [labels.engine]: rules.name,
  [labels.cluster]: cluster.name,
  ...groupMark(group),
});

/** As `kubectl get --selector` takes it. */
export const selectorText = (rules: Rules, cluster: ClusterName): string =>
  Object.entries(selector(rules, cluster))
    .map((label) => label.join('='))
    .join();

/** An object named after a member also gets the member and group labels. */
export function ownLabels(
  rules: Rules,
  cluster: ClusterName,
  name: string,
  group?: string,
): Record<string, string> {
  const number = memberNumber(cluster.name, name);
  return {
    ...rules.labels?.(cluster, number === undefined ? undefined : name),
    [labels.managedBy]: labels.managedByValue,
    ...selector(rules, cluster, group),
    ...(number !== undefined && { [labels.member]: String(number) }),
  };
}

/** The PVC of an extra volume has the labels of its member. */
export function pvcLabels(
  rules: Rules,
  cluster: ClusterName,
  {
    name,
    member = name,
    volume,
    group,
  }: { name: string; member?: string; volume?: string; group?: string | undefined },
): Record<string, string> {
  return { ...ownLabels(rules, cluster, member, group), ...(volume && { [labels.volume]: volume }) };
}

export function ownerReference(rules: Rules, cluster: Cluster): OwnerReference {
  const { group, version, kind } = rules.resource;
  return {
    apiVersion: `${group}/${version}`,
    kind,
    name: cluster.name,
    uid: cluster.uid,
    controller: true,
    blockOwnerDeletion: true,
  };
}

export const metadata = (rules: Rules, cluster: Cluster, name: string, group?: string) => ({
  name,
  namespace: cluster.namespace,
  labels: ownLabels(rules, cluster, name, group),
  ownerReferences: [ownerReference(rules, cluster)],
});

/** It belongs to a deleted resource with the same name, so Kubernetes is about to delete it. */
export function isOfPredecessor(
  object: KubeObject,
  { apiVersion = '', kind = '', name = '', uid }: Partial<OwnerReference>,
): boolean {
  const owner = controllerOf(object) ?? object.metadata.ownerReferences?.[0];
  return refersTo(owner, { group: groupOf(apiVersion), kind }, name) && owner?.uid !== uid;
}

/** The resource that the object belongs to, whatever its labels say. */
export function ownerOf({ resource }: Rules, object: KubeObject): OwnerReference | undefined {
  const owner = controllerOf(object);
  return refersTo(owner, resource) ? owner : undefined;
}

/** Whether Quorate made it for this cluster. A restore of the namespace keeps its labels, and drops its owner references. */
export function isMadeFor(
  object: KubeObject,
  { engine, name }: { engine: string; name: string },
  uid: string | undefined,
): boolean {
  const { labels: found = {}, ownerReferences = [] } = object.metadata;
  if (ownerReferences.length > 0) return ownerReferences.some((owner) => owner.uid === uid);
  return found[labels.engine] === engine && found[labels.cluster] === name;
}
