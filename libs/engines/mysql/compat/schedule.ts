import { z } from 'zod';
import { type CreateRequest, cronOf, dueTimesMs, requestFor } from '../../../members/backup/schedule.ts';
import { schedule } from '../../../members/backup/spec.ts';
import { isoSeconds } from '../../../members/backup/time-name.ts';
import type { RecordNotes } from '../../../members/steps/state.ts';
import type { Answer, Plan, ResourceDefinition } from '../../../reconciler/contract.ts';
import { observedStatus } from '../../../reconciler/status.ts';
import { oracleApi } from '../resource.ts';
import { mysqlBackupResource, mysqlBackupSpec } from './backup.ts';

/** BackupSchedule, as users of Oracle's archived operator know it: it creates a Backup whenever one is due. Pure. */

const scheduleSpec = z.object({
  schedule: schedule.describe('Backup schedule in cron format, in UTC.'),
  backupTemplate: mysqlBackupSpec.describe('The spec of each Backup.'),
});

export type ScheduleSpec = z.infer<typeof scheduleSpec>;

export const scheduleResource = {
  ...oracleApi,
  kind: 'BackupSchedule',
  plural: 'mysqlbackupschedules',
  singular: 'mysqlbackupschedule',
  shortNames: [],
  description: 'Creates scheduled backups of selected databases of a MySQL cluster.',
  spec: scheduleSpec,
  status: observedStatus('BackedUp: how the last Backup has ended.').extend({
    lastBackup: z.string().optional().describe('Scheduled time of the last Backup created.'),
  }),
  printerColumns: [
    { name: 'Schedule', type: 'string', jsonPath: '.spec.schedule', description: 'Backup schedule.' },
    {
      name: 'Last',
      type: 'date',
      jsonPath: '.status.lastBackup',
      description: 'Scheduled time of the last Backup created.',
    },
  ],
} satisfies ResourceDefinition;

/** The last Backup that it has created, and by which generation of its spec. */
export const scheduleNotes = z.object({ name: z.string(), dueMs: z.number(), generation: z.number() });

type Notes = z.infer<typeof scheduleNotes>;

export interface ScheduleFacts {
  namespace: string;
  name: string;
  /** `null`: it is gone. */
  resource: {
    uid: string;
    resourceVersion: string;
    generation: number;
    createdAtMs: number;
    notes: Notes | null;
  } | null;
  /** How the Backup of the notes is; `null`: there is none. `failure`: why it has failed. */
  last: Answer<{ hasEnded: boolean; failure?: string } | null>;
}

/** No event tells it that its Backup has ended. In milliseconds. */
const askAgainMs = 5000;

function plan(spec: ScheduleSpec | undefined, facts: ScheduleFacts, nowMs: number): Plan {
  const { resource, last, name } = facts;
  if (!spec || !resource)
    return {
      reason: 'Gone',
      message: 'the resource is gone; its backups stay',
      steps: [],
      status: undefined,
    };
  if (!last.ok)
    return { reason: 'Unreadable', message: last.error, steps: [], status: undefined, requeueAfterMs: 1000 };
  const { uid, resourceVersion, generation, createdAtMs, notes } = resource;
  const timing = { schedule: spec.schedule, timeZone: 'UTC' };
  const [dueMs = 0] = dueTimesMs(timing, nowMs);
  const status = statusOf(notes, last.value, dueMs);
  // Were more created while a cluster is away, they would all copy it at once when it is back. One of a mistyped spec may wait for ever.
  if (last.value?.hasEnded === false && notes?.generation === generation) {
    const message = `${notes.name} has not ended yet: no other backup begins beside it`;
    return { reason: 'BackupUnderWay', message, steps: [], status, requeueAfterMs: askAgainMs };
  }
  if (dueMs <= (notes?.dueMs ?? createdAtMs)) {
    const dueAtMs = cronOf(timing)?.nextRun(new Date(nowMs))?.getTime();
    if (dueAtMs === undefined) return { reason: 'NotDue', message: 'no more is due', steps: [], status };
    const message = `the next backup is due at ${isoSeconds(dueAtMs)}`;
    return { reason: 'NotDue', message, steps: [], status, dueAtMs };
  }
  const { scheduledMember: _, ...template } = spec.backupTemplate;
  const object = requestFor(mysqlBackupResource, { namespace: facts.namespace, name }, dueMs, template);
  const subject = object.metadata.name;
  const why = `a backup is due since ${isoSeconds(dueMs)}`;
  const noted: RecordNotes<Notes> = { uid, resourceVersion, notes: { name: subject, dueMs, generation } };
  return {
    reason: 'Due',
    message: why,
    status,
    steps: [
      { step: 'createRequest', subject, why, args: { object } satisfies CreateRequest },
      { step: 'recordNotes', why: `${why}: noted that it was asked for`, args: noted },
    ],
  };
}

function statusOf(
  notes: Notes | null,
  last: { hasEnded: boolean; failure?: string } | null,
  dueMs: number,
): Plan['status'] {
  const said = (status: 'True' | 'False' | 'Unknown', reason: string, message: string) => ({
    conditions: [{ type: 'BackedUp', status, reason, message }],
    ...(notes && { lastBackup: isoSeconds(notes.dueMs) }),
  });
  if (!notes) return said('False', 'NoneYet', 'the first backup is still to come');
  if (!last) return said('Unknown', 'Deleted', `${notes.name} was deleted`);
  if (!last.hasEnded && dueMs > notes.dueMs)
    return said('False', 'Overdue', `${notes.name} has still not ended, and the next one is due`);
  if (!last.hasEnded) return said('Unknown', 'UnderWay', `${notes.name} has not ended yet`);
  return last.failure === undefined
    ? said('True', 'Complete', `${notes.name} is complete`)
    : said('False', 'Failed', `${notes.name}: ${last.failure}`);
}

/** Raise the version with every change of what is decided for the same facts. */
export const planner = { name: 'mysqlbackupschedule', version: 1, resource: scheduleResource, plan };
