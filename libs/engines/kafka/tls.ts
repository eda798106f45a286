import {
  hasBootstrapped,
  type MemberTls,
  modeOf,
  modesOf,
  onlyTls,
  type Template,
  type World,
  withTlsMode,
} from '../../sdk/internal/plan.ts';
import type { KafkaMemberStatus } from './facts.ts';
import { requiresCertificates } from './listeners/anonymous.ts';
import { kafkaNameOf } from './listeners/names.ts';
import { protocolOf, securitySettings, servedIn } from './listeners/properties.ts';
import { externalPort, ports, tlsFolder, tlsPair, tlsPorts } from './pod/start.ts';
import { groups, type KafkaSpec } from './resource.ts';
import { type AuthMode, listenerForUsers, noListener } from './users-listener.ts';

/**
 * Sets the template's TLS mode, so that TLS is enabled and disabled online. Kafka uses separate ports for TLS. The modes are 0,
 * plaintext only; 1, TLS is also accepted; 2, TLS is used between members; and 3 (`onlyTls`). The shared `withTlsMode` keeps the
 * modes of any two members at most one apart.
 *
 * Controllers connect to the voters' registered endpoints, and exit if their own listener is missing there. So situations/tls.ts
 * sets `notes.tls` after all voters have a TLS endpoint, and only then may a member use TLS. Disabling works the same way with
 * plaintext endpoints. Recreated members follow the stored state too.
 */
export function withTls(world: World<KafkaSpec, KafkaMemberStatus>): World<KafkaSpec, KafkaMemberStatus> {
  const { notes } = world;
  if (!hasBootstrapped(notes)) return withTlsMode(world, [], onlyTls);
  const modes = modesOf(world);
  // The stored state may be lost or stale. Members in the first or last mode imply its value.
  const areTlsEndpointsRegistered =
    modes.includes(onlyTls) || (notes?.tls !== undefined && !modes.includes(0));
  // The stored state counts as one more member, in the first or last mode. That holds the pods in mode 1 or 2 until it changes.
  const storedMode = areTlsEndpointsRegistered ? onlyTls : 0;
  return withTlsMode(world, [...modes, storedMode], onlyTls);
}

/** Plaintext or TLS. */
interface Transport {
  /** The suffix of the listener names. */
  ending: string;
  ports: typeof ports;
}

const plain: Transport = { ending: '', ports };
const secure: Transport = { ending: '_TLS', ports: tlsPorts };

/** The transports that a member accepts. It uses the first for outgoing connections. */
const transportsOf = (tls: MemberTls | undefined): [Transport, ...Transport[]] => {
  const byMode: [Transport, ...Transport[]][] = [[plain], [plain, secure], [secure, plain], [secure]];
  return byMode[modeOf(tls)] ?? [plain];
};

/** The ports for probes and joining members. */
export const portsOf = (tls: MemberTls | undefined): typeof ports => transportsOf(tls)[0].ports;

/** A controller endpoint. */
export interface Listener {
  name: string;
  host: string;
  port: number;
}

const controllerName = ({ ending }: Transport): string => `CONTROLLER${ending}`;

export const listenersOf = (tls: MemberTls | undefined, host: string): Listener[] =>
  transportsOf(tls).map((transport) => ({
    name: controllerName(transport),
    host,
    port: transport.ports.controller,
  }));

/** The controller listener that must be registered for TLS or plaintext. */
export const listenerFor = (isTls: boolean): string => controllerName(isTls ? secure : plain);

/** The listener and TLS lines of server.properties. The start script expands `$host`. */
export function listenerSettings(template: Template, authMode: AuthMode | undefined): string[] {
  const { tls, external, externalAddress, group, plaintextPort } = template;
  const served = servedIn(template);
  const transports = transportsOf(tls);
  const allowsPlaintext = plaintextPort !== undefined;
  const sasl =
    authMode && tls?.members ? listenerForUsers(tls.members, authMode, allowsPlaintext) : noListener;
  // `tls.allowPlaintext` keeps a plaintext listener for clients, while the members use TLS. It is dropped once clients must log in,
  // because its anonymous clients would have no rights.
  const addsPlaintext = allowsPlaintext && authMode !== 'users' && !transports.includes(plain);
  const forClients = addsPlaintext ? [...transports, plain] : transports;
  /** The listeners of this member's roles on `host`. `address` is that of the external listener. */
  const listenersAt = (host: string, address = `${host}:${externalPort}`) => {
    const ofBroker = [
      ...forClients.map(({ ending, ports: { client } }) => `CLIENT${ending}://${host}:${client}`),
      // External clients always need a password. They can bootstrap from a member that has no external address yet.
      ...(external && sasl !== noListener ? [`EXTERNAL://${address}`] : []),
      ...sasl.at(host),
    ];
    const ofController = listenersOf(tls, host).map(({ name, port }) => `${name}://${host}:${port}`);
    return [
      ...(group === groups.controller ? [] : ofBroker),
      ...(group === groups.broker ? [] : ofController),
    ];
  };
  const protocols = [plain, secure].flatMap(({ ending }) =>
    ['CLIENT', 'CONTROLLER'].map((name) => `${name}${ending}:${ending ? 'SSL' : 'PLAINTEXT'}`),
  );
  const bound = served.map(({ name, podPort }) => `${kafkaNameOf(name)}://0.0.0.0:${podPort}`);
  const advertised = served.map(
    ({ name, podPort, address = `$host:${podPort}` }) => `${kafkaNameOf(name)}://${address}`,
  );
  const servedProtocols = served.map((each) => `${kafkaNameOf(each.name)}:${protocolOf(each)}`);
  const optionalClientAuth = authMode ? 'requested' : 'none';
  return [
    `process.roles=${group ?? 'broker,controller'}`,
    `listeners=${[...listenersAt('0.0.0.0'), ...bound]}`,
    `advertised.listeners=${[...listenersAt('$host', externalAddress), ...advertised]}`,
    `listener.security.protocol.map=${[...protocols, ...sasl.protocols, 'EXTERNAL:SASL_SSL', ...servedProtocols]}`,
    `controller.listener.names=${transports.map(controllerName)}`,
    `inter.broker.listener.name=CLIENT${transports[0].ending}`,
    ...(tls?.members
      ? [
          'ssl.keystore.type=PEM',
          `ssl.keystore.location=${tlsPair}`,
          'ssl.truststore.type=PEM',
          `ssl.truststore.location=${tlsFolder}/${tls.members.files.authority}`,
          `ssl.client.auth=${requiresCertificates(template) ? 'required' : optionalClientAuth}`,
        ]
      : []),
    ...sasl.settings,
    ...served.flatMap(securitySettings),
  ];
}
