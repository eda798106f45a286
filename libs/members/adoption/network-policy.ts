import {
  covers,
  type LabelSelector,
  type LabelSet,
  requirementsOf,
  selects,
} from '../../kube/label-selector.ts';
import type { KubeObject } from '../../kube/object.ts';

/** What a NetworkPolicy admits, by the API's specification. Pure. */

export interface Peer {
  podSelector?: LabelSelector;
  namespaceSelector?: LabelSelector;
  ipBlock?: { cidr: string; except?: string[] };
}

export interface Rule {
  from?: Peer[];
  to?: Peer[];
  ports?: { port?: number | string; endPort?: number; protocol?: string }[];
}

export type Direction = 'ingress' | 'egress';

export interface Policy extends Partial<Record<Direction, Rule[]>> {
  name: string;
  namespace: string;
  podSelector: LabelSelector;
}

/** A direction in which it does not isolate its pods has no list. */
export function policyOf({ metadata: { name, namespace = '' }, spec }: KubeObject): Policy {
  const { podSelector = {}, ingress = [], egress = [], ...rest } = spec as Partial<Policy>;
  const { policyTypes = ['Ingress', ...(egress.length > 0 ? ['Egress'] : [])] } = rest as {
    policyTypes?: string[];
  };
  return {
    ...{ name, namespace, podSelector },
    ...(policyTypes.includes('Ingress') && { ingress }),
    ...(policyTypes.includes('Egress') && { egress }),
  };
}

export const namespaceLabel = 'kubernetes.io/metadata.name';

/** A pod that exists, or that will. */
export interface Party {
  labels: LabelSet;
  namespace: string;
  /** If they could not be read, only a selector's terms about the name count. */
  namespaceLabels: LabelSet | undefined;
  /** Of this pod. With `isFuture`, of another pod of the same network. */
  ip: string | undefined;
  isFuture?: true;
}

export interface Port {
  number: number;
  /** Those of the container that listens on it. */
  names?: string[];
  protocol?: 'UDP';
  /** Another port of the same pod that its clients need too. */
  beside?: Port;
}

function bitsOf(ip: string): string {
  const bits = (parts: string[], radix: number, width: number): string =>
    parts.map((part) => Number.parseInt(part, radix).toString(2).padStart(width, '0')).join('');
  if (!ip.includes(':')) return bits(ip.split('.'), 10, 8);
  const [head = '', tail = ''] = ip.split('::').map((half) => bits(half ? half.split(':') : [], 16, 16));
  return head.padEnd(128 - tail.length, '0') + tail;
}

/** A future pod may get any address of the pod network. A block smaller than /16, or /48 in IPv6, is not taken to span that. */
function isInBlock({ cidr, except = [] }: NonNullable<Peer['ipBlock']>, { ip, isFuture }: Party): boolean {
  if (ip === undefined) return false;
  const own = bitsOf(ip);
  const contains = (block: string, maxPrefix = 128): boolean => {
    const [address = '', prefix] = block.split('/');
    const [bits, length] = [bitsOf(address), Number(prefix)];
    return bits.length === own.length && length <= maxPrefix && own.startsWith(bits.slice(0, length));
  };
  const maxPrefix = isFuture && (own.length === 32 ? 16 : 48);
  return contains(cidr, maxPrefix) && !except.some((block) => contains(block));
}

function selectsNamespace(selector: LabelSelector, { namespace, namespaceLabels }: Party): boolean {
  const known = requirementsOf(selector).filter(({ key }) => namespaceLabels || key === namespaceLabel);
  return selects({ matchExpressions: known }, { ...namespaceLabels, [namespaceLabel]: namespace });
}

/** `undefined` for a rule that admits every peer. */
export const peersOf = ({ from, to }: Rule): Peer[] | undefined => [from, to].find((peers) => peers?.length);

/** `home`: the namespace of the rule's policy. */
export function admitsParty(rule: Rule, home: string, party: Party): boolean {
  const admits = ({ ipBlock, namespaceSelector, podSelector = {} }: Peer): boolean => {
    if (ipBlock) return isInBlock(ipBlock, party);
    const isNear = namespaceSelector ? selectsNamespace(namespaceSelector, party) : home === party.namespace;
    return isNear && selects(podSelector, party.labels);
  };
  return peersOf(rule)?.some(admits) ?? true;
}

export const admitsPort = ({ ports = [] }: Rule, wanted: Port): boolean =>
  ports.length === 0 ||
  ports.some(({ port, endPort, protocol = 'TCP' }) => {
    if (protocol !== (wanted.protocol ?? 'TCP')) return false;
    if (typeof port === 'string') return wanted.names?.includes(port) ?? false;
    return port === undefined || (port <= wanted.number && wanted.number <= (endPort ?? port));
  });

/** Whether the rule admits all that `peer` stands for. Both are of a policy in the namespace of `local`. */
export function admitsPeer(rule: Rule, peer: Peer, local: Party): boolean {
  const admits = ({ ipBlock, namespaceSelector, podSelector = {} }: Peer): boolean => {
    if (ipBlock || peer.ipBlock) return JSON.stringify(ipBlock) === JSON.stringify(peer.ipBlock);
    const isNear = peer.namespaceSelector
      ? namespaceSelector !== undefined && covers(namespaceSelector, peer.namespaceSelector)
      : selectsNamespace(namespaceSelector ?? {}, local);
    return isNear && covers(podSelector, peer.podSelector ?? {});
  };
  return peersOf(rule)?.some(admits) ?? true;
}

/** The policies that isolate this pod in that direction. */
export const isolating = (policies: Policy[], direction: Direction, party: Party): Policy[] =>
  policies.filter(
    (each) =>
      each[direction] && each.namespace === party.namespace && selects(each.podSelector, party.labels),
  );

export const rulesOf = (policies: Policy[], direction: Direction): Rule[] =>
  policies.flatMap((each) => each[direction] ?? []);
