import { adoption } from './adoption.ts';
import { backups } from './backups.ts';
import { commands } from './commands.ts';
import { contents } from './contents.ts';
import { deadClient } from './dead-client.ts';
import { disaster } from './disaster.ts';
import { edits } from './edits.ts';
import { faults, shortFreezes, shortStalls, starve } from './faults.ts';
import { hangBackup } from './hanging-backup.ts';
import { incidents } from './incidents.ts';
import { listeners } from './listeners.ts';
import { logins } from './logins.ts';
import { upgradeNodePool } from './node-pool.ts';
import type { Operation } from './operation.ts';
import { plannedEdit } from './planned-edit.ts';
import { resources } from './resources.ts';
import { rotation } from './rotation.ts';
import { secrets } from './secrets.ts';
import { staging } from './staging.ts';
import { strangers } from './strangers.ts';
import { teamOperations } from './teams.ts';
import { changeUserPassword, declareLogins } from './users.ts';
import { waits } from './waits.ts';
import { workers } from './workers.ts';

/** What a step can do, by its name. */
export const operations: Record<string, Operation> = {
  ...edits,
  ...commands,
  ...backups,
  ...disaster,
  ...logins,
  ...listeners,
  ...contents,
  ...secrets,
  ...rotation,
  ...resources,
  ...staging,
  ...teamOperations,
  ...adoption,
  ...faults,
  ...incidents,
  ...workers,
  ...strangers,
  'change-user-password': changeUserPassword,
  'declare-logins': declareLogins,
  'planned-edit': plannedEdit,
  'hang-backup': hangBackup,
  'short-stalls': shortStalls,
  'dead-client': deadClient,
  'short-freezes': shortFreezes,
  'upgrade-node-pool': upgradeNodePool,
  starve,
  ...waits,
};
