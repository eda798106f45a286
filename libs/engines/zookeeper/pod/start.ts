import { printFunction, script } from '../../../sdk/plan.ts';

/** The entrypoint script for the official ZooKeeper image. */

export const ports = { client: 2181, peer: 2888, election: 3888, admin: 8080 };

export const dataFolder = '/data';

/** ZooKeeper needs the certificate and key in one file, so the script combines them into `tlsPair`. */
export const tlsFolder = '/etc/zookeeper-tls';
export const tlsPair = `${dataFolder}/tls.pem`;

export interface Listening {
  /** The name of the client port setting. */
  port: string;
  settings: string[];
}

const start = script('libs/engines/zookeeper/pod/start.sh');

export const startScript = ({ port, settings }: Listening): string =>
  [`port_setting=${port}`, printFunction('tls_settings', settings), start].join('\n');
