import { covers, type LabelSelector, type LabelSet, labelsText } from '../../kube/label-selector.ts';
import { type KubeObject, labels } from '../../kube/object.ts';
import { progressPort } from '../backup/job.ts';
import {
  admitsParty,
  admitsPeer,
  admitsPort,
  type Direction,
  isolating,
  namespaceLabel,
  type Party,
  type Peer,
  type Policy,
  type Port,
  peersOf,
  type Rule,
  rulesOf,
} from './network-policy.ts';

/**
 * The connections of an adoption that NetworkPolicies would drop. Whoever may reach the source must be able to reach the
 * members, and the cluster's pods must reach the source. Selectors are compared, not pods, so a CronJob counts between its runs.
 * Pure.
 */

export interface Network {
  cluster: { engine: string; name: string; namespace: string };
  /** Not Quorate's own. */
  policies: Policy[];
  /** `spec.networkPolicy`. */
  ownPolicy: { clients?: Peer[]; ingress?: Rule[] } | undefined;
  /** The source's pods, the first one first. */
  sources: { reference: string; selector: LabelSet; party: Party }[];
  sourcePort: Port;
  member: Party;
  memberPort: Port;
  sourcePod: Party;
  /** Absent if Quorate runs outside Kubernetes. */
  worker: Party | undefined;
  /** Whether a selector stands only for the source's own pods, as in a chart's rule for replication. */
  isSourceOnly(selector: LabelSelector): boolean;
}

export interface MissingRoute {
  /** With its remedy. */
  problem: string;
  /** A NetworkPolicy that opens the route. It selects only pods that are isolated already. */
  policy?: KubeObject;
}

export const missingRoutes = (network: Network): MissingRoute[] => [
  ...fromClients(network),
  ...intoMembers(network),
  ...intoSource(network),
  ...ofOwnPods(network),
];

const named = (policies: Policy[], { cluster }: Network): string =>
  policies
    .map(
      ({ name, namespace }) =>
        `networkpolicy/${name}${namespace === cluster.namespace ? '' : ` in namespace ${namespace}`}`,
    )
    .join(' with ');

function opening(
  { name, namespace, podSelector }: Pick<Policy, 'name' | 'namespace' | 'podSelector'>,
  direction: Direction,
  rules: Rule[],
): KubeObject {
  const spec = {
    podSelector,
    policyTypes: [direction === 'egress' ? 'Egress' : 'Ingress'],
    [direction]: rules,
  };
  return { apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy', metadata: { name, namespace }, spec };
}

const bothOf = (port: Port): Port[] => (port.beside ? [port, port.beside] : [port]);

const tcp = (port: Port): NonNullable<Rule['ports']> =>
  bothOf(port).map(({ number }) => ({ port: number, protocol: 'TCP' }));

const portText = ({ number, beside }: Port): string =>
  beside ? `ports ${number} and ${beside.number}` : `port ${number}`;

const admits = (rules: Rule[], home: string, party: Party, port: Port): boolean =>
  rules.some((rule) => admitsPort(rule, port) && admitsParty(rule, home, party));

const admitsBoth = (rules: Rule[], home: string, party: Party, port: Port): boolean =>
  bothOf(port).every((each) => admits(rules, home, party, each));

/** A Service does not hide the change: a policy applies to the pod behind it. */
function fromClients(network: Network): MissingRoute[] {
  const { cluster, policies, sources, sourcePort, member, memberPort } = network;
  const matchLabels = { [labels.engine]: cluster.engine, [labels.cluster]: cluster.name };
  return policies.flatMap((policy) => {
    const { name, namespace, podSelector, egress = [] } = policy;
    const isLocal = namespace === cluster.namespace;
    if (!sources.some(({ party }) => admits(egress, namespace, party, sourcePort))) return [];
    if (isLocal && network.isSourceOnly(podSelector)) return [];
    const applying = policies.filter(
      (each) => each.namespace === namespace && covers(each.podSelector, podSelector),
    );
    if (admitsBoth(rulesOf(applying, 'egress'), namespace, member, memberPort)) return [];
    const peer: Peer = {
      ...(!isLocal && { namespaceSelector: { matchLabels: { [namespaceLabel]: cluster.namespace } } }),
      podSelector: { matchLabels },
    };
    return {
      problem: `${named([policy], network)} lets its pods reach the source, but not the members: allow their egress to ${portText(memberPort)} of the pods with the labels ${labelsText(matchLabels)}${isLocal ? '' : ` in namespace ${cluster.namespace}`}. If they are no clients, add ${namespace}/${name} to spec.source.adopt.ignoredNetworkPolicies`,
      policy: opening({ ...policy, name: `${name.slice(0, 180)}-to-${cluster.name}` }, 'egress', [
        { to: [peer], ports: tcp(memberPort) },
      ]),
    };
  });
}

/** Who may reach the source's port, as `from` of a NetworkPolicy. `undefined` if anyone may. */
function clientsOfSource(network: Network): Peer[] | undefined {
  const { cluster, policies, sources, sourcePort } = network;
  const peers = new Map<string, Peer>();
  for (const { party } of sources) {
    const guarding = isolating(policies, 'ingress', party);
    const rules = rulesOf(guarding, 'ingress').filter((rule) => admitsPort(rule, sourcePort));
    if (guarding.length === 0 || !rules.every(peersOf)) return undefined;
    for (const peer of rules.flatMap((rule) => peersOf(rule) ?? [])) peers.set(JSON.stringify(peer), peer);
  }
  const isClient = ({ podSelector, namespaceSelector }: Peer): boolean => {
    if (!podSelector || namespaceSelector) return true;
    return !network.isSourceOnly(podSelector) && podSelector.matchLabels?.[labels.cluster] !== cluster.name;
  };
  return [...peers.values()].filter(isClient);
}

function intoMembers(network: Network): MissingRoute[] {
  const { cluster, policies, ownPolicy, member, memberPort } = network;
  const guarding = isolating(policies, 'ingress', member);
  if (guarding.length === 0 && !ownPolicy) return [];
  const { clients, ingress = [] } = ownPolicy ?? { clients: [] };
  const rules = [
    ...rulesOf(guarding, 'ingress'),
    ...ingress,
    ...(clients?.length === 0 ? [] : [{ ...(clients && { from: clients }) }]),
  ];
  const peers = clientsOfSource(network);
  const lacking = (peers ?? [{ namespaceSelector: {} }]).filter(
    (peer) =>
      !bothOf(memberPort).every((port) =>
        rules.some((rule) => admitsPort(rule, port) && admitsPeer(rule, peer, member)),
      ),
  );
  if (lacking.length === 0) return [];
  const [cause, otherwise] = ownPolicy
    ? [
        'spec.networkPolicy',
        `. If that is intended, add ${cluster.namespace}/${cluster.name} to spec.source.adopt.ignoredNetworkPolicies`,
      ]
    : [named(guarding, network), ''];
  const remedy = JSON.stringify(peers ? { clients: peers } : {});
  return [
    {
      problem: `${cause} keeps clients of the source from the members: set spec.networkPolicy to ${remedy}${otherwise}`,
    },
  ];
}

function intoSource(network: Network): MissingRoute[] {
  const { cluster, policies, sources, sourcePort, member, sourcePod } = network;
  const matchLabels = { [labels.cluster]: cluster.name };
  const missing = new Map<string, MissingRoute>();
  for (const { reference, selector, party } of sources) {
    const guarding = isolating(policies, 'ingress', party);
    const [first] = guarding;
    const isAdmitted = (own: Party): boolean =>
      admitsBoth(rulesOf(guarding, 'ingress'), cluster.namespace, own, sourcePort);
    if (!first || [member, sourcePod].every(isAdmitted)) continue;
    const podSelector = {
      ...first.podSelector,
      matchLabels: { ...first.podSelector.matchLabels, ...selector },
    };
    const name = `${cluster.name}-to-${reference.replace('/', '-')}`;
    missing.set(reference, {
      problem: `${named(guarding, network)} keeps the cluster's pods from ${reference}: allow ingress to its ${portText(sourcePort)} from the pods with the label ${labelsText(matchLabels)}`,
      policy: opening({ name, namespace: cluster.namespace, podSelector }, 'ingress', [
        { from: [{ podSelector: { matchLabels } }], ports: tcp(sourcePort) },
      ]),
    });
  }
  return [...missing.values()];
}

interface Need {
  what: string;
  isMet(rules: Rule[]): boolean;
  rule: Rule;
}

const dns: Need = {
  what: 'DNS',
  isMet: (rules) =>
    rules.some(
      (rule) =>
        admitsPort(rule, { number: 53, names: ['dns'], protocol: 'UDP' }) &&
        (peersOf(rule)?.some((peer) => peer.namespaceSelector ?? peer.ipBlock) ?? true),
    ),
  rule: { ports: ['UDP', 'TCP'].map((protocol) => ({ port: 53, protocol })) },
};

/** What a default-deny policy takes from the cluster itself. */
function ofOwnPods(network: Network): MissingRoute[] {
  const { cluster, policies, ownPolicy, sources, sourcePort, member, memberPort, sourcePod, worker } =
    network;
  const { namespace } = cluster;
  const own = { [labels.cluster]: cluster.name };
  const need = (what: string, parties: Party[], port: Port, rule: Rule): Need => ({
    ...{ what, rule },
    isMet: (rules) => parties.every((party) => admitsBoth(rules, namespace, party, port)),
  });
  const peers = [{ podSelector: { matchLabels: own } }];
  // Members have peer ports, and the source pod may relay replication on a port of its choice.
  const anyPort = { number: 0 };
  const ownPods = `the pods with the label ${labelsText(own)} on any port`;
  const fromOwn = need(ownPods, [member, sourcePod], anyPort, { from: peers });
  const egress = [
    dns,
    need(ownPods, [member, sourcePod], anyPort, { to: peers }),
    ...[...Map.groupBy(sources, ({ reference }) => reference).values()].map((pods) => {
      const matchLabels = pods[0]?.selector ?? {};
      const what = `${portText(sourcePort)} of the pods with the labels ${labelsText(matchLabels)}`;
      const rule = { to: [{ podSelector: { matchLabels } }], ports: tcp(sourcePort) };
      return need(
        what,
        pods.map(({ party }) => party),
        sourcePort,
        rule,
      );
    }),
  ];
  const quorate = { 'app.kubernetes.io/name': 'quorate' };
  const fromWorker = (port: Port, ports: Pick<Rule, 'ports'>): Need =>
    need(
      `the pods with the label ${labelsText(quorate)} in Quorate's namespace`,
      worker ? [worker] : [],
      port,
      {
        from: [{ namespaceSelector: {}, podSelector: { matchLabels: quorate } }],
        ...ports,
      },
    );
  const report = { number: progressPort };
  const subjects: [string, Party, Direction, Need[]][] = [
    ['members', member, 'egress', egress],
    ['source', sourcePod, 'egress', egress],
    ['source', sourcePod, 'ingress', [fromOwn, fromWorker(report, { ports: tcp(report) })]],
    // `spec.networkPolicy` admits both.
    ['members', member, 'ingress', ownPolicy ? [] : [fromOwn, fromWorker(memberPort, {})]],
  ];
  return subjects.flatMap(([subject, party, direction, needs]) => {
    const guarding = isolating(policies, direction, party);
    const unmet = needs.filter(({ isMet }) => !isMet(rulesOf(guarding, direction)));
    if (guarding.length === 0 || unmet.length === 0) return [];
    const matchLabels = { [labels.engine]: party.labels[labels.engine] ?? '', ...own };
    const name = `${cluster.name}-${subject}-${direction}`;
    return {
      problem: `${named(guarding, network)} isolates the pods with the labels ${labelsText(matchLabels)}: allow their ${direction} ${direction === 'egress' ? 'to' : 'from'} ${unmet.map(({ what }) => what).join(', and ')}`,
      // With every need, because it replaces the policy of an earlier run.
      policy: opening(
        { name, namespace, podSelector: { matchLabels } },
        direction,
        needs.map(({ rule }) => rule),
      ),
    };
  });
}

/** The `spec.networkPolicy` that gives the members the clients of the source. `undefined` if nothing limits either. */
export function carriedPolicy(network: Network): Network['ownPolicy'] {
  const clients = clientsOfSource(network);
  if (clients) return { clients };
  return isolating(network.policies, 'ingress', network.member).length > 0 ? {} : undefined;
}
