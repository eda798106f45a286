import { isDeepStrictEqual } from 'node:util';
import {
  type ApplyObject,
  addressAnnotation,
  annotationsOn,
  clientService,
  type DeleteObject,
  deletions,
  digest,
  hostAnnotation,
  isIp,
  type KubeObject,
  labels,
  memberName,
  metadata,
  type ServiceFact,
  type Step,
  selector,
  serviceShape,
  sharedStep,
  trackedAnnotations,
  type World,
} from '../../../sdk/internal/plan.ts';
import { kafkaStep } from '../steps/builder.ts';
import { entryOf, hostOf, listenersIn, uncertifiedName, usableAddress, withListeners } from './addresses.ts';
import { admitsClients, hasClients, noMember } from './anonymous.ts';
import { bootstrapServiceName, brokerServiceName, parseServiceName, portNameOf } from './names.ts';
import { protocolOf, settingOf } from './properties.ts';
import { brokerAnnotation, slotListOf, slotServicesOf, slotsOf } from './slots.ts';
import { type ClientListener, isExternal } from './spec.ts';

/**
 * The Services of `spec.listeners`: one to bootstrap from, and for an external listener one for each slot (slots.ts). Pure.
 *
 * They follow the spec at once, also while the brokers wait for a maintenance window, so a removed listener admits no new client.
 * Every step is `independent`: a node port that is taken holds up nothing else.
 */

interface Wanted {
  listener: ClientListener;
  name: string;
  /** Whom it leads to. */
  routing: { selector: Record<string, string>; publishNotReadyAddresses?: boolean };
  /** For ExternalDNS. */
  host: string | undefined;
  nodePort: number | undefined;
  annotations: Record<string, string>;
}

const presentAs = ({ services }: World, name: string): ServiceFact | undefined =>
  services.find((service) => service.name === name);

function wantedFor(world: World, listener: ClientListener, formed: boolean): Wanted[] {
  const { rules, cluster, template } = world;
  const isRouted = formed && admitsClients(world, listener);
  const selecting = (member: number | string): Record<string, string> => ({
    ...selector(rules, cluster),
    [labels.member]: String(member),
  });
  const { ports: _, ...asClientService } = Object(clientService(rules, cluster, template, true)['spec']);
  const routing: Wanted['routing'] = isRouted ? asClientService : { selector: selecting(noMember) };
  const name = bootstrapServiceName(cluster.name, listener.name);
  const { host, nodePort } = listener;
  const bootstrap: Wanted = { listener, name, routing, host, nodePort, annotations: {} };
  if (!isExternal(listener)) return [bootstrap];
  const ofBrokers = slotListOf(world, listener).map(({ slot, broker = noMember }): Wanted => {
    const service = brokerServiceName(cluster.name, listener.name, slot);
    const recorded = presentAs(world, service)?.external?.annotations[addressAnnotation];
    const address = usableAddress(world, listener, slot) ?? recorded;
    return {
      listener,
      name: service,
      routing: {
        // As with a broker's DNS name, Kafka's metadata decides when clients use it.
        publishNotReadyAddresses: true,
        selector: selecting(isRouted ? broker : noMember),
      },
      host: hostOf(world, listener, slot),
      nodePort: entryOf(listener, slot).nodePort,
      annotations: { [brokerAnnotation]: String(broker), ...(address && { [addressAnnotation]: address }) },
    };
  });
  return [bootstrap, ...ofBrokers];
}

/** The name tells the protocol, so a Service shows when its clients need other settings. */
function portOf(listener: ClientListener): { name: string; port: number; targetPort: string } {
  const name =
    listener.authentication === 'tls' ? 'mtls' : protocolOf(listener).toLowerCase().replace('_', '-');
  return { name, port: listener.port, targetPort: portNameOf(listener) };
}

function objectOf(world: World, wanted: Wanted): KubeObject {
  const { listener, name, routing, host } = wanted;
  const hasRecord = listener.type === 'LoadBalancer' && host !== undefined && !isIp(host);
  const annotations = trackedAnnotations({
    ...listener.annotations,
    ...(hasRecord && { [hostAnnotation]: host }),
    ...wanted.annotations,
  });
  // Clients depend on a node port that Kubernetes has chosen, too.
  const nodePort = wanted.nodePort ?? presentAs(world, name)?.external?.nodePort;
  const port = { ...portOf(listener), protocol: 'TCP', appProtocol: 'tcp' };
  return {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { ...metadata(world.rules, world.cluster, name), ...(isExternal(listener) && { annotations }) },
    spec: {
      type: isExternal(listener) ? listener.type : 'ClusterIP',
      ...routing,
      ports: [isExternal(listener) && nodePort !== undefined ? { ...port, nodePort } : port],
    },
  };
}

/** Whether the clients that use this Service today would fail after the change, at least until the brokers have restarted. */
function isInterrupted(
  { shape, external }: ServiceFact,
  { listener, nodePort, annotations }: Wanted,
): boolean {
  const { name, port, targetPort } = portOf(listener);
  const address = external?.annotations[addressAnnotation];
  return [
    // The clients of a node port do not use the Service's own port.
    !shape.includes(` ${name}:${listener.type === 'NodePort' ? '' : `${port}>`}`),
    !shape.endsWith(`>${targetPort}`),
    (external?.type ?? 'Internal') !== listener.type,
    nodePort !== undefined && nodePort !== external?.nodePort,
    address !== undefined && address !== annotations[addressAnnotation],
  ].includes(true);
}

function applyStep(world: World, wanted: Wanted): Step[] {
  const { listener, name } = wanted;
  const object = objectOf(world, wanted);
  const args: ApplyObject = { type: 'service', object };
  const present = presentAs(world, name);
  const why = `Service ${name}: routes the clients of the listener ${listener.name}`;
  if (!present) return [sharedStep('applyService', { subject: name, why, args })];
  if (present.deleting) return [];
  if (hasClients(present) && isInterrupted(present, wanted)) {
    const changed = `Service ${name}: the listener ${listener.name} gets another address or protocol`;
    return [kafkaStep('changeListener', { subject: name, why: changed, args })];
  }
  const hasAnnotations = isDeepStrictEqual(annotationsOn(object), present.external?.annotations ?? {});
  // The DNS record of the old host stays until the certificate has the new one.
  const mayWait = uncertifiedName(world, listener) !== undefined;
  if (present.shape === serviceShape(object) && (hasAnnotations || mayWait)) return [];
  return [sharedStep('applyService', { subject: name, why, args })];
}

/** The Services of the slots that brokers are moving away from. Each stays until its broker has restarted with the new address. */
function stillAdvertised(world: World, listener: ClientListener): string[] {
  if (!isExternal(listener)) return [];
  const path = settingOf(listener);
  const { slots } = slotsOf(world, listener);
  return slotServicesOf(world, listener).flatMap(({ broker, slot, service }) => {
    const pod = world.pods.find(({ name }) => name === memberName(world.cluster.name, broker));
    if (!pod || slots.get(broker) === slot || !admitsClients(world, listener)) return [];
    const { settings, awaitedSettings } = withListeners(world, broker, world.template);
    const hasMoved =
      !awaitedSettings?.includes(path) && pod.madeWith?.parts[path] === digest(settings?.[path] ?? null);
    return hasMoved ? [] : service.name;
  });
}

function deleteSteps(world: World, wanted: Wanted[]): Step[] {
  const { cluster, services } = world;
  const listeners = listenersIn(world);
  const kept = [
    ...wanted.map(({ name }) => name),
    ...listeners.flatMap((each) => stillAdvertised(world, each)),
  ];
  return services.flatMap((service): Step[] => {
    const { name, uid, deleting, external } = service;
    const { listener } = parseServiceName(cluster.name, name) ?? {};
    if (listener === undefined || deleting) return [];
    const close = (because: string): Step[] => {
      const args: DeleteObject = { type: 'service', name, uid };
      return [kafkaStep('closeListener', { subject: name, why: `Service ${name}: ${because}`, args })];
    };
    if (hasClients(service) && !listeners.some((each) => each.name === listener))
      return close(`the listener ${listener} is removed`);
    if (!kept.includes(name))
      return deletions({ type: 'service', objects: [service] }, 'no broker needs it any more');
    // Two Services that swap their node ports would wait for each other.
    const heir = wanted.find(({ nodePort }) => nodePort !== undefined && nodePort === external?.nodePort);
    return heir && heir.name !== name ? close(`its node port now belongs to ${heir.name}`) : [];
  });
}

export function ensureListenerServices(world: World, formed: boolean): Step[] {
  const wanted = listenersIn(world).flatMap((listener) => wantedFor(world, listener, formed));
  // Deletions come first, because they free node ports.
  const deleted = deleteSteps(world, wanted);
  const applied = wanted
    .filter(({ name }) => !deleted.some(({ subject }) => subject === name))
    .flatMap((each) => applyStep(world, each));
  return [...deleted, ...applied].map((step) => ({ ...step, independent: true }));
}
