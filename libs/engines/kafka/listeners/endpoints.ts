import type { ExtraEndpoints, World } from '../../../sdk/internal/plan.ts';
import { certificateNamesOf, listenersIn, whyUnusable, withListeners } from './addresses.ts';
import { admitsClients } from './anonymous.ts';
import { bootstrapServiceName, brokerServiceName, portNameOf } from './names.ts';
import { settingOf } from './properties.ts';
import { ensureListenerServices } from './services.ts';
import { type ClientListener, isExternal, isOpen } from './spec.ts';

/** `spec.listeners`, as the shared part sees it. Pure. */

function whyPending(world: World, listener: ClientListener): string[] {
  const why = admitsClients(world, listener)
    ? whyUnusable(world, listener)
    : 'it admits no client until all members enforce ACLs';
  return why === undefined ? [] : [`${settingOf(listener)}: ${why}`];
}

const longestServiceName = ({ cluster }: World, listener: ClientListener): string =>
  isExternal(listener)
    ? brokerServiceName(cluster.name, listener.name, 99)
    : bootstrapServiceName(cluster.name, listener.name);

/** Kafka's own schema knows neither the cluster's name nor the shared fields. */
function problemOf(world: World): [evidence: string, action: string] | undefined {
  for (const listener of listenersIn(world)) {
    const [field, service] = [settingOf(listener), longestServiceName(world, listener)];
    if (service.length > 63)
      return [
        `${field}: the Service name ${service} is longer than 63 characters`,
        'give the listener a shorter name',
      ];
    if (listener.clients && !world.shared?.networkPolicy)
      return [`${field}.clients: the cluster has no NetworkPolicy`, 'add "networkPolicy: {}" to the spec'];
  }
  return undefined;
}

export const listenerEndpoints: ExtraEndpoints = {
  templateFor: withListeners,
  ensure: ensureListenerServices,
  certificateNames: (world) => listenersIn(world).flatMap((listener) => certificateNamesOf(world, listener)),
  ingress: (world) =>
    listenersIn(world)
      .filter((listener) => admitsClients(world, listener))
      .map((listener) => ({ port: portNameOf(listener), clients: listener.clients })),
  withoutLogin: (world) =>
    listenersIn(world)
      .filter(isOpen)
      .map((listener) => ({
        field: settingOf(listener),
        isRestricted: (listener.clients ?? world.shared?.networkPolicy?.clients) !== undefined,
      })),
  whyPending: (world) => listenersIn(world).flatMap((listener) => whyPending(world, listener))[0],
  problem: problemOf,
};
