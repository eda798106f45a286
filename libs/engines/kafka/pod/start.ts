import { printFunction, script } from '../../../members/scripts/load.ts';

/** How the process of a member is started: a shell script for the official image of Kafka. */

export const ports = { client: 9092, controller: 9093 };

/** The same with TLS. */
export const tlsPorts: typeof ports = { client: 9094, controller: 9095 };

/** Where it hears clients outside the Kubernetes cluster, with TLS if others inside come with it. */
export const externalPort = 9097;

/** Where a member keeps all that it has. */
export const dataFolder = '/data';

/** Where it finds its certificate, and where it puts that and its key into one file, as Kafka wants them. */
export const tlsFolder = '/etc/kafka-tls';
export const tlsPair = `${dataFolder}/tls.pem`;

/**
 * How long a member that starts waits for the controller that leads, before it ends. One that votes waits for a majority, and would miss
 * it if it ended meanwhile. A broker alone has been seen to wait for ever beside a leader that all others had found, so it tries anew.
 */
const patienceMs = { voter: 86_400_000, broker: 120_000 };

const start = script('libs/engines/kafka/pod/start.sh');

/** `listening`: the role and listener lines of server.properties. */
export const beginWith = (listening: string[], canVote: boolean): string =>
  [
    `registration_timeout_ms=${canVote ? patienceMs.voter : patienceMs.broker}`,
    printFunction('listener_settings', listening),
    start,
  ].join('\n');
