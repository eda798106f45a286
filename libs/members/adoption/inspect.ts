import { isError } from '../../errors/catalogue.ts';
import { type LabelSelector, type LabelSet, selects } from '../../kube/label-selector.ts';
import { type KubeObject, labels, resourceTypes } from '../../kube/object.ts';
import { labelsOf } from '../../reconciler/contract.ts';
import type { Adopt } from '../spec/adoption.ts';
import { foreignServiceOf, type OtherPod, workloadOf, workloadSpecOf } from './facts.ts';
import { type Party, type Policy, type Port, peersOf, policyOf } from './network-policy.ts';
import { ipOf, livePods, type Reading } from './pods.ts';
import type { Network } from './routes.ts';
import { clusterOf } from './services.ts';
import { firstPodLabels, isFirstPodOf, isPodOf, parseWorkload } from './workloads.ts';

/** Reads what surrounds a source. The worker and `quorate adopt --dry-run` both call this, so they find the same. */

export interface Inspected {
  engine: string;
  name: string;
  /** The cluster's, unparsed. */
  spec: unknown;
  adopt: Adopt;
  workloads: [reference: string, KubeObject][];
  services: KubeObject[];
  /** `companion` is the same on both sides. */
  ports: { source: number; member: number; companion?: number | undefined };
  /** Quorate's. Empty if it is not known, and `undefined` if Quorate runs outside Kubernetes. */
  workerNamespace: string | undefined;
  /** Leaves out the NetworkPolicies of other namespaces. */
  isLocal?: boolean;
}

export interface Inspection {
  /** Each with its remedy. */
  problems: string[];
  otherPods: OtherPod[];
  network: Network;
  /** The NetworkPolicies of other namespaces could not be listed. */
  isPartial: boolean;
}

interface LabelledSpec {
  pod?: { labels?: LabelSet };
  inheritedMetadata?: { labels?: LabelSet };
  networkPolicy?: Network['ownPolicy'];
}

function ifForbidden(error: unknown): undefined {
  if (!isError(error, 'KUBE_FORBIDDEN')) throw error;
  return undefined;
}

const selectorOf = (workload: KubeObject): LabelSet => workloadSpecOf(workload).selector?.matchLabels ?? {};

/** The labels that the members and the pod `<cluster>-source` will have. */
function futureLabels({ engine, name, spec }: Inspected, namespace: string): [LabelSet, LabelSet] {
  const { pod, inheritedMetadata } = spec as LabelledSpec;
  const labelled = (own: string, component: string, more?: LabelSet): LabelSet => ({
    'app.kubernetes.io/name': engine,
    'app.kubernetes.io/instance': name,
    'app.kubernetes.io/component': component,
    ...inheritedMetadata?.labels,
    ...more,
    ...labelsOf({ engine: own, namespace, name }),
  });
  return [labelled(engine, 'member', pod?.labels), labelled('source', 'source')];
}

export async function inspect(reading: Reading, asked: Inspected): Promise<Inspection> {
  const isOwn = (pod: KubeObject): boolean => asked.adopt.workloads.some((each) => isPodOf(each, pod));
  const lists = new Map<string, Promise<KubeObject[]>>();
  function podsWith(selector: LabelSet): Promise<KubeObject[]> {
    const key = JSON.stringify(selector);
    const list = lists.get(key) ?? livePods(reading, selector);
    lists.set(key, list);
    return list;
  }
  const future = futureLabels(asked, reading.namespace);

  async function serviceProblems(service: KubeObject): Promise<string[]> {
    const fact = foreignServiceOf(service);
    const selector = clusterOf(fact) === undefined ? fact.selector : (fact.before?.selector ?? {});
    if (Object.keys(selector).length === 0) return [];
    const stray = (await podsWith(selector)).find((pod) => !isOwn(pod));
    const isWide = future.some((each) => selects({ matchLabels: selector }, each));
    const others = stray ? `pod ${stray.metadata.name}` : isWide && "the cluster's own pods";
    return others
      ? [
          `service/${service.metadata.name} also selects ${others}: narrow its selector to the pods of spec.source.adopt.workloads`,
        ]
      : [];
  }

  const [problems, pods, { policies, isPartial }] = await Promise.all([
    Promise.all(asked.services.map(serviceProblems)),
    Promise.all(asked.workloads.map(([, workload]) => podsWith(selectorOf(workload)))).then((all) =>
      all.flat().filter(isOwn),
    ),
    readPolicies(reading, asked),
  ]);
  const namespaceLabels = policies.length > 0 ? await readNamespaceLabels(reading) : undefined;
  const sourceOnly = new Set<LabelSelector>();
  for (const selector of localSelectors(policies, reading.namespace)) {
    if (!selector.matchLabels || !pods.some(({ metadata }) => selects(selector, metadata.labels))) continue;
    const selected = (await podsWith(selector.matchLabels)).filter(({ metadata }) =>
      selects(selector, metadata.labels),
    );
    if (selected.every(isOwn)) sourceOnly.add(selector);
  }
  const local = { namespace: reading.namespace, namespaceLabels };
  const network = {
    ...partiesOf(asked, pods, local),
    policies,
    isSourceOnly: (each: LabelSelector) => sourceOnly.has(each),
  };
  return { problems: problems.flat(), otherPods: otherPodsOf(asked, pods), network, isPartial };
}

async function readPolicies(
  { kube, namespace, signal }: Reading,
  { adopt, isLocal }: Inspected,
): Promise<{ policies: Policy[]; isPartial: boolean }> {
  const type = resourceTypes.networkPolicy;
  const all = isLocal ? undefined : await kube.list(type, { signal }).catch(ifForbidden);
  const { items } = all ?? (await kube.list(type, { namespace, signal }));
  const policies = items
    .filter(({ metadata }) => metadata.labels?.[labels.managedBy] !== labels.managedByValue)
    .map(policyOf)
    .filter((each) => !adopt.ignoredNetworkPolicies?.includes(`${each.namespace}/${each.name}`));
  return { policies, isPartial: !all };
}

async function readNamespaceLabels({ kube, namespace, signal }: Reading): Promise<LabelSet | undefined> {
  const found = await kube.get(resourceTypes.namespace, undefined, namespace, signal).catch(ifForbidden);
  return found && (found.metadata.labels ?? {});
}

/** Those that may stand for a client of the source. */
const localSelectors = (policies: Policy[], namespace: string): LabelSelector[] =>
  policies
    .filter((each) => each.namespace === namespace)
    .flatMap(({ podSelector, ingress = [], egress }) => [
      ...(egress ? [podSelector] : []),
      ...ingress.flatMap((rule) => peersOf(rule) ?? []).flatMap((peer) => peer.podSelector ?? []),
    ]);

function partiesOf(
  asked: Inspected,
  pods: KubeObject[],
  local: Pick<Party, 'namespace' | 'namespaceLabels'>,
): Omit<Network, 'policies' | 'isSourceOnly'> {
  const { engine, name, adopt, workloads, ports, workerNamespace } = asked;
  const sources = workloads.flatMap(([reference, workload]) => {
    const own = pods.filter((pod) => isPodOf(reference, pod));
    const parties = own.map((pod) => ({ ...local, labels: pod.metadata.labels ?? {}, ip: ipOf(pod) }));
    const unstarted = { ...local, labels: firstPodLabels(workload), ip: undefined };
    return (own.length > 0 ? parties : [unstarted]).map((party) => ({
      reference,
      selector: selectorOf(workload),
      party,
    }));
  });
  const namedAtSource = (number: number): Port => ({
    number,
    names: workloads.flatMap(([, workload]) =>
      Object.entries(workloadOf(workload).namedPorts).flatMap(([named, port]) =>
        port === number ? named : [],
      ),
    ),
  });
  const { companion } = ports;
  const sourcePort = {
    ...namedAtSource(ports.source),
    ...(companion && { beside: namedAtSource(companion) }),
  };
  const memberPort = {
    number: ports.member,
    names: ['client'],
    ...(companion && { beside: { number: companion } }),
  };
  const unborn = { ...local, ip: sources[0]?.party.ip, isFuture: true } as const;
  const [ofMember, ofSourcePod] = futureLabels(asked, local.namespace);
  const ofWorker = { 'app.kubernetes.io/name': 'quorate', 'app.kubernetes.io/component': 'worker' };
  const isIgnored = adopt.ignoredNetworkPolicies?.includes(`${local.namespace}/${name}`);
  const { networkPolicy } = asked.spec as LabelledSpec;
  return {
    cluster: { engine, name, namespace: local.namespace },
    ownPolicy: networkPolicy && isIgnored ? {} : networkPolicy,
    ...{ sources, sourcePort },
    ...{ member: { ...unborn, labels: ofMember }, memberPort },
    sourcePod: { ...unborn, labels: ofSourcePod },
    worker:
      workerNamespace === undefined
        ? undefined
        : {
            ...unborn,
            labels: ofWorker,
            namespace: workerNamespace,
            namespaceLabels: workerNamespace ? undefined : {},
          },
  };
}

/** A StatefulSet's pod that is missing counts too: its PVC may have data. */
function otherPodsOf({ adopt, workloads }: Inspected, pods: KubeObject[]): OtherPod[] {
  const [first = ''] = adopt.workloads;
  return workloads.flatMap(([reference, workload]) => {
    const { type, name } = parseWorkload(reference);
    const length = type === 'statefulSet' ? workloadOf(workload).replicas : 0;
    const ips = new Map<string, string | null>(
      Array.from({ length }, (_, ordinal) => [`${name}-${ordinal}`, null]),
    );
    if (reference === first) ips.delete(`${name}-0`);
    for (const pod of pods)
      if (isPodOf(reference, pod) && !isFirstPodOf(first, pod)) ips.set(pod.metadata.name, ipOf(pod) ?? null);
    return [...ips].map(([pod, ip]) => ({ name: pod, workload: reference, ip }));
  });
}
