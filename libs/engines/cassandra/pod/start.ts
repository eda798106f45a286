import { commandFolder, commandName } from '../../../members/objects/pod.ts';
import { script } from '../../../members/scripts/load.ts';

/** How the process of a member is started: a shell script for the official image of Cassandra. */

export const ports = { client: 9042, members: 7000, snapshots: 7002 };

/** What its pod is told to do by Quorate, in the words of `nodetool`. */
export const commandFile = `${commandFolder}/${commandName}`;

/** Where a member keeps all that it has. */
export const dataFolder = '/data';

/** Where it finds its certificate, and where it puts that and its key into one file, as Cassandra wants them. */
export const tlsFolder = '/etc/cassandra-tls';
export const tlsPair = `${dataFolder}/conf/tls.pem`;

export const begin = script('libs/engines/cassandra/pod/start.sh');
