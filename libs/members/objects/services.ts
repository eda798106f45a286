import { type KubeObject, labels } from '../../kube/object.ts';
import type { ExternalFact } from '../facts/facts.ts';
import {
  type Cluster,
  clientServiceName,
  externalServiceName,
  memberName,
  roleServiceName,
} from '../names.ts';
import type { Rules, Template } from '../rules.ts';
import { metadata, selector } from './owned.ts';

/** A cluster's desired Services. Pure. */

/**
 * Without `appProtocol`, a mesh waits for the client's first bytes, so a protocol in which the server speaks first hangs. An unknown
 * protocol, whose scheme is "tcp", is left to that detection: it may be HTTP.
 */
const portsOf = ({ scheme, companion }: Template, ports: [name: string, port: number][]) =>
  ports.map(([name, port]) => ({
    name,
    port,
    // By its name, a port leads only to the pods that have the companion already.
    targetPort: name === companion?.name ? name : port,
    protocol: 'TCP',
    ...(scheme !== 'tcp' && { appProtocol: 'tcp' }),
  }));

function databasePorts(template: Template): [string, number][] {
  const { ports, tls, tlsPort, portBefore, plaintextPort, mutualTlsPort } = template;
  const named = { client: ports.client, tls: tls && tlsPort, before: portBefore?.port };
  const all = Object.entries({ ...named, plaintext: plaintextPort, mtls: mutualTlsPort });
  return all.filter(
    (entry, index): entry is [string, number] =>
      entry[1] !== undefined && all.findIndex(([, port]) => port === entry[1]) === index,
  );
}

const companionPorts = ({ companion }: Template): [string, number][] =>
  companion ? [[companion.name, companion.port]] : [];

export const clientPorts = (template: Template): [string, number][] => [
  ...databasePorts(template),
  ...companionPorts(template),
];

/**
 * On the headless Service: the highest ordinal ever assigned. The persisted state has it too, but reapplying a saved
 * manifest can roll that back.
 */
const lastNumberAnnotation = 'quorate.io/last-number';

export function lastNumberOn({ metadata: { annotations } }: KubeObject): number | undefined {
  const text = annotations?.[lastNumberAnnotation] ?? '';
  return /^\d{1,8}$/.test(text) ? Number(text) : undefined;
}

/** DNS names for the members. Unready ones are published, because members must find each other to become ready. */
export function headlessService(
  rules: Rules,
  cluster: Cluster,
  template: Template,
  lastNumber?: number,
): KubeObject {
  return {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: {
      ...metadata(rules, cluster, cluster.name),
      ...(lastNumber !== undefined && { annotations: { [lastNumberAnnotation]: String(lastNumber) } }),
    },
    spec: {
      clusterIP: 'None',
      publishNotReadyAddresses: true,
      selector: selector(rules, cluster),
      ports: portsOf(template, [...Object.entries(template.ports), ...companionPorts(template)]),
    },
  };
}

/**
 * The client Service selects ready members, unless the engine overrides that. It exists from the start, but selects
 * nothing until the cluster has formed: before that, a member could bootstrap again and lose acknowledged writes.
 */
export function clientService(
  rules: Rules,
  cluster: Cluster,
  template: Template,
  formed: boolean,
): KubeObject {
  return {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: metadata(rules, cluster, clientServiceName(cluster.name)),
    spec: {
      ...(formed && {
        selector: { ...selector(rules, cluster, template.groups?.forClients), ...serving(template) },
      }),
      ...((template.leadsToUnready || template.selectsServing) && { publishNotReadyAddresses: true }),
      ports: portsOf(template, clientPorts(template)),
    },
  };
}

/**
 * The Service for a role, selected by a label that the engine sets. For the first role, which accepts writes, it does
 * not wait for pod readiness.
 */
export function roleService(rules: Rules, cluster: Cluster, template: Template, role: string): KubeObject {
  const takesWrites = role === template.roles?.[0];
  return {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: metadata(rules, cluster, roleServiceName(cluster.name, role)),
    spec: {
      ...((takesWrites || template.selectsServing) && { publishNotReadyAddresses: true }),
      selector: { ...selector(rules, cluster), [labels.role]: role, ...(!takesWrites && serving(template)) },
      ports: portsOf(template, clientPorts(template)),
    },
  };
}

const serving = ({ selectsServing }: Template): Record<string, string> =>
  selectsServing ? { [labels.serving]: 'true' } : {};

/** Read by ExternalDNS. */
export const hostAnnotation = 'external-dns.alpha.kubernetes.io/hostname';

/** The external address of this Service's member. */
export const addressAnnotation = 'quorate.io/address';

/** Lists the annotations that Quorate set on a Service, so that obsolete ones can be removed. */
const namesAnnotation = 'quorate.io/annotations';

/** These annotations for a Service, with the list of their names. */
export const trackedAnnotations = (annotations: Record<string, string>): Record<string, string> => ({
  ...annotations,
  [namesAnnotation]: Object.keys(annotations).sort().join(),
});

/** The external Service for the member with this ordinal, or for all members. */
export function externalService(
  rules: Rules,
  cluster: Cluster,
  template: Template,
  formed: boolean,
  number?: number,
): KubeObject {
  const { external, exposed, externalAddress, groups, roles, hasMemberAddresses } = template;
  const { type, host, annotations: asked } = external ?? exposed ?? {};
  const role = number === undefined && !hasMemberAddresses ? roles?.[0] : undefined;
  const record = number === undefined ? host : host && `${memberName(cluster.name, number)}.${host}`;
  const annotations = {
    ...asked,
    ...(type === 'LoadBalancer' && record && { [hostAnnotation]: record }),
    ...(externalAddress !== undefined && { [addressAnnotation]: externalAddress }),
  };
  return {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: {
      ...metadata(rules, cluster, externalServiceName(cluster.name, number)),
      annotations: trackedAnnotations(annotations),
    },
    spec: {
      type,
      ...((role !== undefined || template.selectsServing || (exposed && template.leadsToUnready)) && {
        publishNotReadyAddresses: true,
      }),
      ...(formed && {
        selector: {
          ...selector(rules, cluster, groups?.forClients),
          ...(role === undefined ? serving(template) : { [labels.role]: role }),
          ...(number !== undefined && { [labels.member]: String(number) }),
        },
      }),
      ports: portsOf(template, external ? [['external', external.port]] : databasePorts(template)),
    },
  };
}

/** The annotations that Quorate set on a Service. */
export function annotationsOn({ metadata: { annotations = {} } }: KubeObject): Record<string, string> {
  const names = annotations[namesAnnotation]?.split(',') ?? [];
  return Object.fromEntries(Object.entries(annotations).filter(([name]) => names.includes(name)));
}

/** `undefined` for an internal Service. */
export function externalFact(service: KubeObject): ExternalFact | undefined {
  const { type = '', ports } = (service['spec'] ?? {}) as { type?: string; ports?: { nodePort?: number }[] };
  if (!['LoadBalancer', 'NodePort'].includes(type)) return undefined;
  const nodePort = ports?.[0]?.nodePort;
  return { type, annotations: annotationsOn(service), ...(nodePort && { nodePort }) };
}

/** The relevant fields of a Service, as text. The Service is reapplied if they differ from the desired ones. */
export function serviceShape(service: KubeObject): string {
  const spec = (service['spec'] ?? {}) as {
    clusterIP?: string;
    publishNotReadyAddresses?: boolean;
    selector?: Record<string, string>;
    ports?: { name?: string; port?: number; targetPort?: number | string }[];
  };
  const ports = (spec.ports ?? []).map((port) => `${port.name ?? ''}:${port.port}>${port.targetPort}`).sort();
  const selected = Object.entries(spec.selector ?? {})
    .map(([label, value]) => `${label}=${value}`)
    .sort();
  const kind = spec.clusterIP === 'None' ? 'headless' : 'virtual';
  const published = spec.publishNotReadyAddresses ? 'all' : 'ready';
  return [kind, published, selected.join(','), ports.join(',')].join(' ');
}
