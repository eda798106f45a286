import { script } from '../../../members/scripts/load.ts';

/** How the process of a member is started: a shell script, which any image of MySQL can run. */

export const clientPort = 3306;

/** For Quorate, when clients have taken all connections. */
export const adminPort = 33_062;

/** Where a member keeps all that it has. */
export const dataFolder = '/data';

/** With this Quorate comes to members, and they to each other. */
export const membersUser = 'quorate';

/** By this the programs of the pod find its own server. */
export const clientFile = `${dataFolder}/client.cnf`;

/** Before the version that the data of a member needs: its last line, where that is a newer one than it runs. Quorate reads it. */
export const neededVersion = 'needs-version=';

/** The one file of a backup, and what a member makes of it, below its data folder. */
export const dumpName = 'all.sql';
export const restoredFolder = 'restored';

/** Where the Secret with certificates is, if the spec names one. */
export const tlsFolder = '/tls';

export const begin = script('libs/engines/mysql/pod/start.sh');

export const restore = script('libs/engines/mysql/pod/restore.sh');
