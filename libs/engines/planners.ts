import type { Planner } from '../engine/decide.ts';
import { planner as backup } from '../members/backup/planner.ts';
import { afterPreset, planner as preset } from '../members/preset/plan.ts';
import { planner as restore } from '../members/restore/planner.ts';
import { planner as upgrade } from '../members/upgrade/plan.ts';
import { planner as etcdBackup } from './etcd/requests/backup.ts';
import { planner as etcdRestore } from './etcd/requests/restore.ts';
import { planner as mysqlBackup } from './mysql/requests/backup.ts';
import { planner as mysqlRestore } from './mysql/requests/restore.ts';
import { planner as mysqlSchedule } from './mysql/requests/schedule.ts';
import { engineNames } from './names.ts';

/** Of every engine that part that only thinks: nothing that can be reached from here touches the world. */
const planners: Planner[] = [
  preset,
  upgrade,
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
      return afterPreset(planner);
    }),
  )),
];

export const plannerOf = (name: string): Planner | undefined =>
  planners.find((planner) => planner.name === name);
