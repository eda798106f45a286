import { type KubeObject, labels, resourceTypes } from '../../../kube/object.ts';
import type { Process, SimulatedNode } from '../../../members/simulator/node.ts';
import type { KafkaSpec } from '../resource.ts';
import { advertisedOn, isAnonymousSuperuser, isBroker } from '../simulator/listeners.ts';

/** The listeners of a simulated cluster as a client finds them: through Services, named ports and advertised addresses. */

interface ServiceSpec {
  type: string;
  selector?: Record<string, string>;
  ports: [{ port: number; targetPort: string; nodePort?: number }];
}

export const serviceSpecOf = (service: KubeObject): ServiceSpec => service['spec'] as ServiceSpec;

export const listenerServices = ({ kube }: SimulatedNode, listener = '\\w+'): KubeObject[] =>
  kube
    .kept(resourceTypes.service)
    .filter(({ metadata }) => new RegExp(`-${listener}-(bootstrap|broker-\\d+)$`).test(metadata.name));

/** The running members that the Service leads to. */
export function endpointsOf(node: SimulatedNode, service: KubeObject): Process[] {
  const { selector = {}, ports } = serviceSpecOf(service);
  const selected = node.kube.kept(resourceTypes.pod).filter(({ metadata, spec }) => {
    const { containers } = spec as { containers: [{ ports: { name: string }[] }] };
    return (
      Object.entries(selector).every(([label, value]) => metadata.labels?.[label] === value) &&
      containers[0].ports.some(({ name }) => name === ports[0].targetPort)
    );
  });
  return node.running().filter(({ name }) => selected.some(({ metadata }) => metadata.name === name));
}

/** Each broker advertises, on this external listener, the port of a Service that leads to it alone. */
export function reachesAllBrokers(node: SimulatedNode, listener: string): boolean {
  const leadsTo = (process: Process) => (service: KubeObject) => {
    const { type, ports, selector = {} } = serviceSpecOf(service);
    const port = type === 'NodePort' ? ports[0].nodePort : ports[0].port;
    return (
      labels.member in selector &&
      endpointsOf(node, service).includes(process) &&
      advertisedOn(process, listener)?.endsWith(`:${port}`)
    );
  };
  const brokers = node.running().filter((process) => isBroker({ process }));
  return brokers.every((process) => listenerServices(node, listener).some(leadsTo(process)));
}

/** Every listener of the spec leads to all brokers, and no Service is left over. */
export function servesListeners(node: SimulatedNode, { listeners = [], members }: KafkaSpec): boolean {
  const external = listeners.filter(({ type }) => type !== 'Internal');
  const spares = external.filter(({ type }) => type === 'NodePort').length;
  const bootstraps = listenerServices(node).filter(({ metadata }) => metadata.name.endsWith('-bootstrap'));
  return (
    listenerServices(node).length === listeners.length + external.length * members + spares &&
    bootstraps.every((service) => endpointsOf(node, service).length === members) &&
    external.every(({ name }) => reachesAllBrokers(node, name))
  );
}

/** Whether a client from outside could connect without a login while some member takes it for a superuser. */
export const exposesSuperuser = (node: SimulatedNode, listener: string): boolean =>
  node.running().some(isAnonymousSuperuser) &&
  listenerServices(node, listener).some(
    (service) => serviceSpecOf(service).type !== 'ClusterIP' && endpointsOf(node, service).length > 0,
  );
