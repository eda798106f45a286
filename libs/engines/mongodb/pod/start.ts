import { script } from '../../../members/scripts/load.ts';

/** How the process of a member is started, and how it gets a backup: shell scripts, which any image of MongoDB can run. */

/**
 * Where a member keeps all that it has. Below /data an image of MongoDB declares volumes of its own, which would hide what is kept
 * there, and end with the container.
 */
export const dataFolder = '/var/lib/mongodb';

/** Of a backup: what a database is made in, below that. */
export const restoredFolder = 'restored';

/** Where it finds its certificates, and where it puts them into one file, as MongoDB wants them. */
export const tlsFolder = '/etc/mongodb-tls';
export const tlsPair = `${dataFolder}/tls.pem`;

export const begin = script('libs/engines/mongodb/pod/start.sh');

export const restore = script('libs/engines/mongodb/pod/restore.sh');
