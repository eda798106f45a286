import { planner as backup } from '../controllers/backup/planner.ts';
import { afterDefaults } from '../controllers/defaults/plan.ts';
import { afterPreset, planner as preset } from '../controllers/preset/plan.ts';
import { planner as restore } from '../controllers/restore/planner.ts';
import { planner as staging } from '../controllers/staging/plan.ts';
import { planner as upgrade } from '../controllers/upgrade/plan.ts';
import type { Planner } from '../reconciler/decide.ts';
import { planner as etcdBackup } from './etcd/compat/backup.ts';
import { planner as etcdRestore } from './etcd/compat/restore.ts';
import { planner as mysqlBackup } from './mysql/compat/backup.ts';
import { planner as mysqlRestore } from './mysql/compat/restore.ts';
import { planner as mysqlSchedule } from './mysql/compat/schedule.ts';
import { engineNames } from './names.ts';

/** The pure part of every engine. Nothing imported from here does I/O. */
const planners: Planner[] = [
  preset,
  upgrade,
  staging,
  backup,
  restore,
  etcdBackup,
  etcdRestore,
  mysqlBackup,
  mysqlSchedule,
  mysqlRestore,
  ...(await Promise.all(
    engineNames.map(async (name) => {
      const { planner } = (await import(`./${name}/planner.ts`)) as { planner: Planner };
      return afterPreset(afterDefaults(planner));
    }),
  )),
];

export const plannerOf = (name: string): Planner | undefined =>
  planners.find((planner) => planner.name === name);
