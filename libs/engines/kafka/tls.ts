import type { Template, World } from '../../members/index.ts';
import { hasBegun } from '../../members/state.ts';
import type { MemberTls } from '../../members/tls/certificates.ts';
import { modeOf, modesOf, onlyTls, withTlsMode } from '../../members/tls/modes.ts';
import type { KafkaSaid } from './facts.ts';
import { externalPort, ports, tlsFolder, tlsPair, tlsPorts } from './pod/start.ts';
import { groups, type KafkaSpec } from './resource.ts';
import { listenerForUsers, noListener, type Taken } from './users-listener.ts';

/**
 * Kafka speaks TLS at ports of its own. Controllers find each other by the ports that the leader knows of those that vote, and one that
 * finds no port for its own way ends. So it is noted when all are known with TLS, before the first member comes to the others that way;
 * and the note is taken back when all are known without, before the first ceases to. Whoever returns alone, or with all others, goes by
 * that.
 */
export function withTls(world: World<KafkaSpec, KafkaSaid>): World<KafkaSpec, KafkaSaid> {
  const { notes } = world;
  if (!hasBegun(notes)) return withTlsMode(world, []);
  const modes = modesOf(world);
  // Notes may be lost, or of an earlier time. These members tell what they must have said.
  const isNoted = modes.includes(onlyTls) || (notes?.tls !== undefined && !modes.includes(0));
  return withTlsMode(world, [...modes, isNoted ? onlyTls : 0]);
}

/** A way to come to a member. */
interface Way {
  /** How the names of its listeners end. */
  ending: string;
  ports: typeof ports;
}

const plain: Way = { ending: '', ports };
const secure: Way = { ending: '_TLS', ports: tlsPorts };

/** The ways in which others come to this member. It comes to them in the first. */
const waysOf = (tls: MemberTls | undefined): [Way, ...Way[]] => {
  const ways: [Way, ...Way[]][] = [[plain], [plain, secure], [secure, plain], [secure]];
  return ways[modeOf(tls)] ?? [plain];
};

/** Where probes, and members that begin, come to this member. */
export const portsOf = (tls: MemberTls | undefined): typeof ports => waysOf(tls)[0].ports;

/** Where others find a controller. */
export interface Listener {
  name: string;
  host: string;
  port: number;
}

const controllerName = ({ ending }: Way): string => `CONTROLLER${ending}`;

/** Those of the controller of a member at this host. */
export const listenersOf = (tls: MemberTls | undefined, host: string): Listener[] =>
  waysOf(tls).map((way) => ({ name: controllerName(way), host, port: way.ports.controller }));

/** By which of its listeners a controller must be known where members come to each other with TLS, or without. */
export const listenerFor = (isTls: boolean): string => controllerName(isTls ? secure : plain);

/** What the configuration of a member says of all this. In the script that writes it, `$host` is where it is. */
export function listeningWith(
  { tls, external, externalAddress, group }: Template,
  taken: Taken | undefined,
): string[] {
  const ways = waysOf(tls);
  const more = taken && tls?.members ? listenerForUsers(tls.members, taken) : noListener;
  const at = (host: string, address = `${host}:${externalPort}`) => {
    const ofBroker = [
      ...ways.map(({ ending, ports: { client } }) => `CLIENT${ending}://${host}:${client}`),
      // Nobody comes from outside without a password. They can begin at a member that does not know its address there yet.
      ...(external && more !== noListener ? [`EXTERNAL://${address}`] : []),
      ...more.at(host),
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
  return [
    `process.roles=${group ?? 'broker,controller'}`,
    `listeners=${at('0.0.0.0')}`,
    `advertised.listeners=${at('$host', externalAddress)}`,
    `listener.security.protocol.map=${[...protocols, ...more.protocols, 'EXTERNAL:SASL_SSL']}`,
    `controller.listener.names=${ways.map(controllerName)}`,
    `inter.broker.listener.name=CLIENT${ways[0].ending}`,
    ...(tls?.members
      ? [
          ...['ssl.keystore.type=PEM', `ssl.keystore.location=${tlsPair}`],
          ...[
            'ssl.truststore.type=PEM',
            `ssl.truststore.location=${tlsFolder}/${tls.members.files.authority}`,
          ],
          `ssl.client.auth=${taken ? 'requested' : 'none'}`,
        ]
      : []),
    ...more.settings,
  ];
}
