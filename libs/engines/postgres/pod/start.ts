import { script, withVariables } from '../../../sdk/internal/plan.ts';
import { guardLoad, unguard } from '../user-code/guard.ts';

/** The start and restore scripts. They run in any PostgreSQL image. */

export const asPostgres = script('libs/engines/postgres/pod/as-postgres.sh');
export const startScript = script('libs/engines/postgres/pod/start.sh');

const loadDump = withVariables(
  { GUARD: guardLoad, UNGUARD: unguard },
  script('libs/engines/postgres/pod/restore-dump.sh'),
);

export const unpack = withVariables(
  { AS_POSTGRES: asPostgres, LOAD_DUMP: loadDump },
  script('libs/engines/postgres/pod/restore.sh'),
);

export const fromSnapshot = script('libs/engines/postgres/pod/from-snapshot.sh');
