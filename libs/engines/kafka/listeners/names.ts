import { type ClientListener, isExternal } from './spec.ts';

/** What a listener is called in Kafka, in a pod and as a Service, and where it listens. */

/** The prefix keeps it apart from Quorate's own, such as EXTERNAL. */
export const kafkaNameOf = (name: string): string => `LISTENER_${name.toUpperCase()}`;

/** Quorate's own listeners have these ports. Most manifests of other operators use them too. */
export const isOwnPort = (port: number): boolean => port >= 9092 && port <= 9098;

export const portShift = 10_000;

/** Clients get the brokers' ports from the metadata, so only the Services need to have the port of the spec. */
export const podPortOf = ({ port }: ClientListener): number => (isOwnPort(port) ? port + portShift : port);

/**
 * Services and the NetworkPolicy refer to the container port by name, so they lead only to brokers that have the listener. The ending
 * keeps a Service that becomes external from exposing the internal listener that a broker still has.
 */
export const portNameOf = (listener: ClientListener): string =>
  `${listener.name}-${isExternal(listener) ? 'ext' : 'int'}`;

export const bootstrapServiceName = (cluster: string, listener: string): string =>
  `${cluster}-${listener}-bootstrap`;

export const brokerServiceName = (cluster: string, listener: string, slot: number): string =>
  `${cluster}-${listener}-broker-${slot}`;

/** `undefined` for any other Service. A bootstrap Service has no slot. */
export function parseServiceName(
  cluster: string,
  name: string,
): { listener: string; slot?: number } | undefined {
  if (!name.startsWith(`${cluster}-`)) return undefined;
  const [, listener, slot] =
    /^([a-z0-9]+)-(?:bootstrap|broker-(\d+))$/.exec(name.slice(cluster.length + 1)) ?? [];
  return listener === undefined ? undefined : { listener, ...(slot && { slot: Number(slot) }) };
}
