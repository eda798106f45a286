import { script } from '../../../members/scripts/load.ts';

/** The scripts that start and restore a member. Any image of PostgreSQL can run them. */

export const asPostgres = script('libs/engines/postgres/pod/as-postgres.sh');
export const begin = script('libs/engines/postgres/pod/start.sh');
export const unpack = script('libs/engines/postgres/pod/restore.sh');
