import {
  addressAnnotation,
  addressOf,
  certificateIn,
  clusterDomainOf,
  covers,
  isForClients,
  memberName,
  ownCertificate,
  type Template,
  type World,
} from '../../../sdk/internal/plan.ts';
import { authModeOf } from '../users-migration.ts';
import { bootstrapServiceName, brokerServiceName, podPortOf, portNameOf } from './names.ts';
import { type Served, settingOf } from './properties.ts';
import { slotListOf, slotServicesOf, slotsOf } from './slots.ts';
import { type BrokerAddress, type ClientListener, isExternal, isOpen } from './spec.ts';

/**
 * What each broker advertises on the listeners, and when. Pure.
 *
 * A broker learns its addresses at start. One is usable once the certificate lists its host, and its Service has the node port. Until
 * then no broker is restarted for that listener, and one that starts anyway keeps the address that its Service records.
 */

export const listenersIn = ({ spec }: World): ClientListener[] => spec.listeners ?? [];

export const entryOf = ({ brokers }: ClientListener, slot: number): BrokerAddress =>
  brokers?.[slot - 1] ?? {};

export function hostOf({ cluster }: World, listener: ClientListener, slot: number): string {
  const { type, host = '' } = listener;
  const byDefault = type === 'LoadBalancer' ? `${memberName(cluster.name, slot)}.${host}` : host;
  return entryOf(listener, slot).advertisedHost ?? byDefault;
}

export function certificateNamesOf(world: World, listener: ClientListener): string[] {
  const { name, namespace } = world.cluster;
  const { tls, type, host = '', brokers = [] } = listener;
  if (!tls) return [];
  const advertised = brokers.flatMap(({ advertisedHost }) => advertisedHost ?? []);
  if (isExternal(listener)) return [host, ...(type === 'LoadBalancer' ? [`*.${host}`] : []), ...advertised];
  const service = bootstrapServiceName(name, listener.name);
  const suffixes = ['', `.${namespace}`, `.${namespace}.svc`, `.${namespace}.svc.${clusterDomainOf(world)}`];
  // The user's own certificate may come from a CA that signs no short names.
  return world.spec.tls?.secret
    ? [`${service}.${namespace}.svc`]
    : suffixes.map((suffix) => `${service}${suffix}`);
}

/** The first name that the certificate lacks. */
export function uncertifiedName(world: World, listener: ClientListener): string | undefined {
  const { names = [] } = certificateIn(world, ownCertificate(world.cluster.name)) ?? {};
  return certificateNamesOf(world, listener).find((name) => !covers(names, name));
}

/** The node port of a slot's Service, unless the spec asks for another. */
function nodePortOf(world: World, listener: ClientListener, slot: number): number | undefined {
  const { service } = slotServicesOf(world, listener).find((each) => each.slot === slot) ?? {};
  const { nodePort } = service?.external ?? {};
  return (entryOf(listener, slot).nodePort ?? nodePort) === nodePort ? nodePort : undefined;
}

/** A slot's address according to the spec, once it is usable. */
export function usableAddress(world: World, listener: ClientListener, slot: number): string | undefined {
  const port = listener.type === 'NodePort' ? nodePortOf(world, listener, slot) : listener.port;
  if (port === undefined || uncertifiedName(world, listener) !== undefined) return undefined;
  return addressOf(hostOf(world, listener, slot), entryOf(listener, slot).advertisedPort ?? port);
}

/** How a broker serves the listener. `isAwaited`: that is not as the spec asks yet. */
function servingOf(
  world: World,
  listener: ClientListener,
  number: number,
): { served: Served | undefined; isAwaited: boolean } {
  const { name, tls, authentication } = listener;
  const served = { name, tls, authentication, podPort: podPortOf(listener) };
  if (!isExternal(listener)) return { served, isAwaited: uncertifiedName(world, listener) !== undefined };
  const slot = slotsOf(world, listener).slots.get(number);
  const usable = slot === undefined ? undefined : usableAddress(world, listener, slot);
  const recorded = slotServicesOf(world, listener)
    .filter(({ broker }) => broker === number)
    .flatMap(({ service }) => service.external?.annotations[addressAnnotation] ?? []);
  const address = usable ?? recorded[0];
  return {
    served: address === undefined ? undefined : { ...served, address },
    isAwaited: usable === undefined,
  };
}

/** While TLS or users are being turned on, a member may still lack what the listener needs. */
const canServe = (template: Template, listener: ClientListener): boolean =>
  (!listener.tls || template.tls?.members !== undefined) &&
  (isOpen(listener) || authModeOf(template) !== undefined);

/** Adds the listeners to the template of one member. */
export function withListeners(world: World, number: number, given: Template): Template {
  const listeners = listenersIn(world).filter((listener) => canServe(given, listener));
  if (listeners.length === 0 || !isForClients(world, number)) return given;
  const [settings, ports, awaitedSettings] = [{ ...given.settings }, { ...given.ports }, [] as string[]];
  for (const listener of listeners.sort((a, b) => (a.name < b.name ? -1 : 1))) {
    const { served, isAwaited } = servingOf(world, listener, number);
    if (isAwaited) awaitedSettings.push(settingOf(listener));
    if (!served) continue;
    settings[settingOf(listener)] = served;
    ports[portNameOf(listener)] = served.podPort;
  }
  return { ...given, settings, ports, awaitedSettings };
}

/** Why the listener cannot have its addresses yet. */
export function whyUnusable(world: World, listener: ClientListener): string | undefined {
  const { cluster, services } = world;
  const name = uncertifiedName(world, listener);
  if (name !== undefined)
    return `the certificate in Secret ${ownCertificate(cluster.name).secret} does not cover ${name} yet`;
  const slots = isExternal(listener) ? slotListOf(world, listener) : [];
  const wanted: [service: string, nodePort: number | undefined][] = [
    [bootstrapServiceName(cluster.name, listener.name), listener.nodePort],
    ...slots.map(({ slot }): (typeof wanted)[number] => [
      brokerServiceName(cluster.name, listener.name, slot),
      entryOf(listener, slot).nodePort,
    ]),
  ];
  for (const [service, nodePort] of wanted) {
    const present = services.find((each) => each.name === service && !each.deleting);
    if (nodePort !== undefined && present?.external?.nodePort !== nodePort)
      return `Service ${service} does not have the node port ${nodePort}, which must be free and in the API server's range`;
    if (!present) return `Service ${service} does not exist yet`;
    if (listener.type === 'NodePort' && present.external?.nodePort === undefined)
      return `Service ${service} has no node port yet`;
  }
  return undefined;
}
