import { resourceTypeOf } from '../../../kube/definition.ts';
import { type LabelSelector, type LabelSet, requirementsOf, selects } from '../../../kube/label-selector.ts';
import { controllerOf, type KubeObject, labels, resourceTypes } from '../../../kube/object.ts';
import type {
  ActContext,
  Answer,
  ObserveContext,
  StepAction,
  StepOutcome,
} from '../../../reconciler/contract.ts';
import { answer } from '../../facts/answer.ts';
import type { Facts, NetworkPolicyFact } from '../../facts/facts.ts';
import { egressPolicyName } from '../../inert/egress.ts';
import { ingressPolicyName, memberName } from '../../names.ts';
import { madeForAnnotation } from '../../objects/made-with.ts';
import { ownLabels } from '../../objects/owned.ts';
import type { Rules } from '../../rules.ts';
import { sharedOf } from '../../spec/cluster-fields.ts';
import { applyObject, deleteObject } from './objects.ts';

/** Reads and writes a cluster's NetworkPolicy. Clusters without one cost no request. */

/** On a resource: a NetworkPolicy may exist, and must be deleted when it leaves the spec. */
const policyAnnotation = 'quorate.io/network-policy';

export async function readNetworkPolicy(
  rules: Rules,
  context: ObserveContext,
): Promise<Pick<Facts, 'networkPolicy' | 'networkPolicyName' | 'otherPolicies'>> {
  const { resource } = context;
  const asked = sharedOf(rules.resource.spec, resource?.['spec']).networkPolicy;
  if (!asked && resource?.metadata.annotations?.[policyAnnotation] === undefined) return {};
  const [own, otherPolicies] = await Promise.all([
    readIngressPolicy(context),
    asked?.defaultClients && answer(() => otherPoliciesOf(rules, context)),
  ]);
  return { ...own, ...(otherPolicies && { otherPolicies }) };
}

/** A policy that Quorate has created under the cluster's name keeps that name. Any other of that name is the user's. */
async function readIngressPolicy(
  context: ObserveContext,
): Promise<Pick<Facts, 'networkPolicy' | 'networkPolicyName'>> {
  const networkPolicyName = ingressPolicyName(context.key.name);
  const networkPolicy = await readPolicy(networkPolicyName, context);
  if (!networkPolicy.ok || networkPolicy.value) return { networkPolicy, networkPolicyName };
  const earlier = await readPolicy(context.key.name, context);
  const { ownerUid, ownerPodUids = [], madeFor } = (earlier.ok && earlier.value) || {};
  const isOwn = ownerUid === context.resource?.metadata.uid || (madeFor && ownerPodUids.length > 0);
  return !earlier.ok || isOwn ? { networkPolicy: earlier } : { networkPolicy, networkPolicyName };
}

async function otherPoliciesOf(
  rules: Rules,
  { key, kube, resource, signal }: ObserveContext,
): Promise<string[]> {
  const { pod, inheritedMetadata } = Object(resource?.['spec']) as Record<
    string,
    { labels?: LabelSet } | undefined
  >;
  const ofMembers = {
    ...inheritedMetadata?.labels,
    ...{
      'app.kubernetes.io/name': key.engine,
      'app.kubernetes.io/instance': key.name,
      'app.kubernetes.io/component': 'member',
    },
    ...pod?.labels,
    ...ownLabels(rules, key, key.name),
  };
  // Members differ in these, so a policy that asks for any value of them may select one.
  const ofFirst = Object.keys(ownLabels(rules, key, memberName(key.name, rules.firstNumber)));
  const ownToMember = [labels.role, labels.group, ...ofFirst.filter((label) => !(label in ofMembers))];
  const notOurs = { namespace: key.namespace, labels: { [labels.engine]: false }, signal };
  const { items } = await kube.list(resourceTypes.networkPolicy, notOurs);
  const restrictsMembers = ({ spec }: KubeObject): boolean => {
    const { podSelector = {}, policyTypes = ['Ingress'] } = spec as {
      podSelector?: LabelSelector;
      policyTypes?: string[];
    };
    const matchExpressions = requirementsOf(podSelector).filter((each) => !ownToMember.includes(each.key));
    return policyTypes.includes('Ingress') && selects({ matchExpressions }, ofMembers);
  };
  return items
    .filter(restrictsMembers)
    .map(({ metadata }) => metadata.name)
    .sort();
}

export const readEgressPolicy = async (context: ObserveContext): Promise<Pick<Facts, 'egressPolicy'>> => ({
  egressPolicy: await readPolicy(egressPolicyName(context.key.name), context),
});

const readPolicy = (
  name: string,
  { key, kube, signal }: ObserveContext,
): Promise<Answer<NetworkPolicyFact | null>> =>
  answer(async () => {
    const policy = await kube.get(resourceTypes.networkPolicy, key.namespace, name, signal);
    if (!policy) return null;
    const { uid = '', annotations, ownerReferences = [] } = policy.metadata;
    return {
      uid,
      ownerUid: controllerOf(policy)?.uid ?? null,
      ownerPodUids: ownerReferences.filter(({ kind }) => kind === 'Pod').map((owner) => owner.uid),
      madeFor: annotations?.[madeForAnnotation] ?? null,
      spec: policy['spec'],
    };
  });

export interface DeleteNetworkPolicy {
  /** Of the cluster. */
  uid: string;
}

export interface ApplyNetworkPolicy extends DeleteNetworkPolicy {
  object: KubeObject;
}

async function mark(
  { resource }: Rules,
  uid: string,
  value: string | null,
  context: ActContext,
): Promise<void> {
  const { key, kube, signal } = context;
  const patch = { metadata: { uid, annotations: { [policyAnnotation]: value } } };
  await kube.patch(resourceTypeOf(resource), key.namespace, key.name, patch, signal);
}

export const applyNetworkPolicy =
  (rules: Rules): StepAction<ApplyNetworkPolicy> =>
  async ({ uid, object }, context: ActContext) => {
    if (context.resource?.metadata.annotations?.[policyAnnotation] === undefined)
      await mark(rules, uid, 'true', context);
    return applyObject({ type: 'networkPolicy', object }, context);
  };

export const deleteNetworkPolicy =
  (rules: Rules): StepAction<DeleteNetworkPolicy> =>
  async ({ uid }, context: ActContext) => {
    const { key, kube, signal } = context;
    let outcome: StepOutcome | undefined;
    for (const name of [ingressPolicyName(key.name), key.name]) {
      const policy = await kube.get(resourceTypes.networkPolicy, key.namespace, name, signal);
      const own = policy && controllerOf(policy)?.uid === uid ? policy.metadata.uid : undefined;
      if (own) outcome = await deleteObject({ type: 'networkPolicy', name, uid: own }, context);
    }
    await mark(rules, uid, null, context);
    return outcome ?? { outcome: 'nothing', detail: 'it was already gone' };
  };
