import { type KubeObject, labels, type OwnerReference } from '../../kube/object.ts';
import type { Step } from '../../reconciler/contract.ts';
import { digest } from '../../reconciler/digest.ts';
import type { NetworkPolicyFact, PodFact } from '../facts/facts.ts';
import { egressPolicy, egressPolicyName, isIsolated } from '../inert/egress.ts';
import { metricsPortOf } from '../monitoring/source.ts';
import { isAsAsked, madeForAnnotation } from '../objects/made-with.ts';
import { metadata, selector } from '../objects/owned.ts';
import { clientPorts } from '../objects/services.ts';
import type { Template } from '../rules.ts';
import type { SharedSpec } from '../spec/cluster-fields.ts';
import type { ApplyNetworkPolicy, DeleteNetworkPolicy } from '../steps/actions/network-policy.ts';
import { sharedStep } from '../steps/builder.ts';
import type { World } from '../world.ts';

/**
 * Applies and deletes a cluster's two NetworkPolicies. The one for `spec.networkPolicy` restricts ingress: members, Quorate and its
 * job pods reach all ports, and clients only the client ports. The other restricts the egress of an inert copy (inert/egress.ts).
 * Both policies outlive the members' pods. Pure.
 */

const tcp = (ports: (number | string)[]): object[] =>
  [...new Set(ports)].map((port) => ({ port, protocol: 'TCP' }));

/** In Istio's ambient mode all traffic arrives on one port, and kubelet probes come from fixed addresses. */
const ambient = {
  port: 15008,
  probes: ['169.254.7.127/32', 'fd16:9254:7127:1337:ffff:ffff:ffff:ffff/128'].map((cidr) => ({
    ipBlock: { cidr },
  })),
};

/** Who may reach the client ports, as `from` in a NetworkPolicy. `undefined` if anyone may. */
export function admittedClients(world: World): object[] | undefined {
  const { clients, defaultClients } = world.shared?.networkPolicy ?? {};
  if (clients || !defaultClients) return clients;
  // Policies add up, so a rule of ours would open what the namespace has closed.
  if (leavesClientsToOthers(world)) return [];
  // An external Service exists only once the password is in force.
  const isExposed = world.services.some(({ external }) => external !== undefined);
  return defaultClients === 'Namespace' && !isExposed ? [{ podSelector: {} }] : undefined;
}

export const leavesClientsToOthers = ({ shared, facts: { otherPolicies } }: World): boolean =>
  !shared?.networkPolicy?.clients &&
  otherPolicies !== undefined &&
  (!otherPolicies.ok || otherPolicies.value.length > 0);

/** The name of the cluster's policy, if that belongs to an object which Quorate has not created. Nothing is then restricted. */
export function takenPolicyName({ facts, cluster }: World): string | undefined {
  const present = facts.networkPolicy?.ok ? facts.networkPolicy.value : null;
  return present && present.ownerUid !== cluster.uid && !present.madeFor
    ? facts.networkPolicyName
    : undefined;
}

const sidecarPorts = ({ pod: { sidecars = [] } }: Template): number[] =>
  sidecars.flatMap((sidecar) => {
    const { ports = [] } = sidecar as { ports?: { containerPort: number }[] };
    return ports.map(({ containerPort }) => containerPort);
  });

function ingressPolicy(world: World, asked: NonNullable<SharedSpec['networkPolicy']>): object {
  const { rules, cluster, template, facts } = world;
  const { defaultClients, defaultScrapers = defaultClients, istioAmbient, ingress = [] } = asked;
  const clients = admittedClients(world);
  const members = { matchLabels: selector(rules, cluster) };
  // Backup, restore, archiver and pooler pods. The members of other clusters are excluded.
  const jobs = {
    matchLabels: { [labels.managedBy]: labels.managedByValue },
    matchExpressions: [{ key: labels.member, operator: 'DoesNotExist' }],
  };
  const namespace = facts.installation?.namespace;
  const quorate = namespace && {
    namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': namespace } },
    podSelector: { matchLabels: { 'app.kubernetes.io/name': 'quorate' } },
  };
  const ports = tcp([
    ...clientPorts(template).map(([, port]) => port),
    ...(template.external ? [template.external.port] : []),
    ...(istioAmbient ? [ambient.port] : []),
    ...(defaultClients ? sidecarPorts(template) : []),
  ]);
  // An empty `from` admits everyone. So an empty list of clients, which admits none, gets no rule at all.
  const admitting = (from: object[] | undefined, to: object[]): object[] =>
    from?.length === 0 ? [] : [{ ports: to, ...(from && { from }) }];
  const extra = rules.extraEndpoints?.ingress(world) ?? [];
  const metricsPort = metricsPortOf(rules, template);
  const scrapers = template.monitoring?.scrapers ?? (defaultScrapers && (facts.installation?.scrapers ?? []));
  return {
    // The policy also covers the cluster's connection poolers, which would otherwise be a way around `clients`.
    podSelector: {
      matchLabels: { [labels.cluster]: cluster.name },
      matchExpressions: [{ key: labels.engine, operator: 'In', values: [rules.name, 'pooler'] }],
    },
    policyTypes: ['Ingress'],
    ingress: [
      { from: [{ podSelector: members }, { podSelector: jobs }, ...(quorate ? [quorate] : [])] },
      ...admitting(clients, ports),
      ...extra.flatMap((each) => admitting(each.clients ?? clients, tcp([each.port]))),
      ...(metricsPort ? admitting(scrapers, tcp([metricsPort])) : []),
      ...(istioAmbient ? [{ from: ambient.probes }] : []),
      ...ingress,
    ],
  };
}

/**
 * The pods own the policy together with the cluster. When the cluster is deleted, the garbage collector would otherwise delete the
 * policy at once, while the databases still run. Records of earlier releases have no `ownerPodUids`, and replay without pods.
 */
const owningPods = ({ pods }: World, present: NetworkPolicyFact | null): PodFact[] =>
  present?.ownerPodUids ? pods.toSorted((one, other) => one.name.localeCompare(other.name)) : [];

interface PolicyChange {
  object: KubeObject;
  why: string;
}

/** The policy to apply, unless `present` is as wanted. `purpose` says what the policy is for. */
function policyChange(
  world: World,
  present: NetworkPolicyFact | null,
  { name, spec, purpose }: { name: string; spec: object; purpose: string },
): PolicyChange | undefined {
  const { rules, cluster } = world;
  const pods = owningPods(world, present);
  const newPods = pods.filter(({ uid, deleting }) => !deleting && !present?.ownerPodUids?.includes(uid));
  const madeFor = digest(spec);
  const isCurrent =
    present?.ownerUid === cluster.uid && present.madeFor === madeFor && isAsAsked(present.spec, spec);
  if (isCurrent && newPods.length === 0) return undefined;
  const own = metadata(rules, cluster, name);
  const owners = pods.map(({ name, uid }): OwnerReference => ({ apiVersion: 'v1', kind: 'Pod', name, uid }));
  const object = {
    apiVersion: 'networking.k8s.io/v1',
    kind: 'NetworkPolicy',
    metadata: {
      ...own,
      ownerReferences: [...own.ownerReferences, ...owners],
      annotations: { [madeForAnnotation]: madeFor },
    },
    spec,
  };
  const stays = `must stay in force for as long as ${newPods.map((pod) => pod.name).join(' or ')} runs`;
  return { object, why: `NetworkPolicy ${name}: ${isCurrent ? stays : purpose}` };
}

/** Applies the policy if it is missing or differs, and deletes it once the spec has none. No other step waits for that. */
export function ensureNetworkPolicy(world: World): Step[] {
  const { facts, cluster, shared } = world;
  // The fact is present only if the cluster has or had a policy.
  if (!facts.networkPolicy) return [];
  const [{ uid }, name] = [cluster, facts.networkPolicyName ?? cluster.name];
  const present = facts.networkPolicy.ok ? facts.networkPolicy.value : null;
  const step = { subject: name, independent: true } as const;
  if (!shared?.networkPolicy) {
    const args: DeleteNetworkPolicy = { uid };
    return [
      sharedStep('deleteNetworkPolicy', {
        ...step,
        why: `NetworkPolicy ${name}: is no longer in the spec`,
        args,
      }),
    ];
  }
  // Who is admitted depends on them.
  if (facts.otherPolicies?.ok === false && present) return [];
  // The policy may exist under either name, and a second one would add to what it admits.
  if (!facts.networkPolicy.ok) return [];
  const change = policyChange(world, present, {
    name,
    spec: ingressPolicy(world, shared.networkPolicy),
    purpose: 'restricts the peer and admin ports to the members and Quorate',
  });
  if (!change) return [];
  const args: ApplyNetworkPolicy = { uid, object: change.object };
  return [sharedStep('applyNetworkPolicy', { ...step, why: change.why, args })];
}

/**
 * Applies the egress policy of an inert copy, and deletes it once egress is turned on. upkeep.ts puts this before the runbook's steps.
 * With `isRequired`, those run only if this step succeeds.
 */
export function ensureEgressPolicy(world: World, isRequired: boolean): Step[] {
  const { facts, rules, cluster, template } = world;
  const name = egressPolicyName(cluster.name);
  const present = facts.egressPolicy?.ok ? facts.egressPolicy.value : null;
  const type = 'networkPolicy';
  if (!isIsolated(template)) {
    if (!present?.uid || present.ownerUid !== cluster.uid) return [];
    const why = `NetworkPolicy ${name}: egress is turned on`;
    const args = { type, name, uid: present.uid } as const;
    return [sharedStep('deleteEgressPolicy', { subject: name, why, args, independent: true })];
  }
  const change = policyChange(world, present, {
    name,
    spec: egressPolicy(selector(rules, cluster)),
    purpose: 'the members of this copy reach only each other',
  });
  if (!change) return [];
  const { object, why } = change;
  const step = sharedStep('applyEgressPolicy', { subject: name, why, args: { type, object } });
  return [isRequired ? step : { ...step, independent: true }];
}
