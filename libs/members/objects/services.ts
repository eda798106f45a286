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

/** The services of a cluster, as they should be. Pure: the same input gives the same object. */

const portsOf = (ports: [name: string, port: number][]) =>
  ports.map(([name, port]) => ({ name, port, targetPort: port, protocol: 'TCP' }));

const clientPorts = ({ ports, tls, tlsPort, portBefore }: Template): [string, number][] => [
  ['client', ports.client],
  ...(tls && tlsPort !== undefined ? [['tls', tlsPort] as [string, number]] : []),
  ...(portBefore ? [['before', portBefore.port] as [string, number]] : []),
];

/**
 * On the headless service: the highest member number ever given. The notes say it, too, but whoever applies a file of the
 * resource that was saved earlier brings back the notes of then.
 */
const lastNumberAnnotation = 'quorate.io/last-number';

export function lastNumberOn({ metadata: { annotations } }: KubeObject): number | undefined {
  const text = annotations?.[lastNumberAnnotation] ?? '';
  return /^\d{1,8}$/.test(text) ? Number(text) : undefined;
}

/** Names for the members; unready ones are published, because members must find each other before they are ready. */
export function headlessService(
  rules: Rules,
  cluster: Cluster,
  { ports }: Template,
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
      ports: portsOf(Object.entries(ports)),
    },
  };
}

/**
 * The address for clients: ready members only, unless the engine knows better. Applications may look for it as soon as they look for the cluster, so it is
 * there from the beginning; but before the cluster has formed it selects nobody, since a member may still begin again
 * then, without what a client was promised.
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
      ...(formed && { selector: selector(rules, cluster, template.groups?.forClients) }),
      ...(template.leadsToUnready && { publishNotReadyAddresses: true }),
      ports: portsOf(clientPorts(template)),
    },
  };
}

/**
 * The address for clients that look for members of this role. Who has it is for the engine to say, by a label; so to the first of all
 * roles, which takes writes, it leads at once, and not only when Kubernetes finds the member ready.
 */
export function roleService(rules: Rules, cluster: Cluster, template: Template, role: string): KubeObject {
  return {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: metadata(rules, cluster, roleServiceName(cluster.name, role)),
    spec: {
      ...(role === template.roles?.[0] && { publishNotReadyAddresses: true }),
      selector: { ...selector(rules, cluster), [labels.role]: role },
      ports: portsOf(clientPorts(template)),
    },
  };
}

/** Who keeps the records of DNS reads it there (ExternalDNS). */
const hostAnnotation = 'external-dns.alpha.kubernetes.io/hostname';

/** Where clients outside come to the member of this service. */
export const addressAnnotation = 'quorate.io/address';

/** Lists the annotations that Quorate set on a Service, so that obsolete ones can be removed. */
const namesAnnotation = 'quorate.io/annotations';

/** The external Service for the member with this ordinal, or for all members. */
export function externalService(
  rules: Rules,
  cluster: Cluster,
  { external, externalAddress, groups }: Template,
  formed: boolean,
  number?: number,
): KubeObject {
  const { type, host, port = 0, annotations: asked } = external ?? {};
  const record = number === undefined ? host : `${memberName(cluster.name, number)}.${host}`;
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
      annotations: { ...annotations, [namesAnnotation]: Object.keys(annotations).sort().join() },
    },
    spec: {
      type,
      ...(formed && {
        selector: {
          ...selector(rules, cluster, groups?.forClients),
          ...(number !== undefined && { [labels.member]: String(number) }),
        },
      }),
      ports: portsOf([['external', port]]),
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
