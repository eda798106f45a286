import { printFunction, script } from '../../../members/scripts/load.ts';

/** How the process of a member is started: a shell script for the official image of ZooKeeper. */

export const ports = { client: 2181, peer: 2888, election: 3888, admin: 8080 };

/** Where a member keeps all that it has. */
export const dataFolder = '/data';

/** Where it finds its certificate, and where it puts that and its key into one file, as ZooKeeper wants them. */
export const tlsFolder = '/etc/zookeeper-tls';
export const tlsPair = `${dataFolder}/tls.pem`;

/** How a server listens. */
export interface Listening {
  /** What ZooKeeper calls its port for clients. */
  port: string;
  settings: string[];
}

const start = script('libs/engines/zookeeper/pod/start.sh');

export const beginWith = ({ port, settings }: Listening): string =>
  [`port_setting=${port}`, printFunction('tls_settings', settings), start].join('\n');
