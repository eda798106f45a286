import type { RestoreState } from '../../../members/backup/restore-resource.ts';
import { isoSeconds } from '../../../members/backup/time-name.ts';
import { durationMs } from '../../../members/spec/duration.ts';
import type { Plan, Reason } from '../../../reconciler/contract.ts';
import type { Request, Run } from './state.ts';

/** What a partial restore shows. A tenant's Restore and its delegate say the same once they have ended. Pure. */

/** No event reports the progress of a pod, or of another Restore. */
export const pollMs = 2000;
export const idleMs = 60_000;

/** What the status says until a task's pod reports its own progress. */
export const purposes: Record<NonNullable<Run['task']>, string> = {
  check: 'checking the request',
  recover: 'recovering the backup',
  copy: 'preparing to load the recovered data',
  discard: 'dropping what was loaded',
  undo: 'putting the replaced data back',
  expire: 'dropping the replaced data',
  drops: 'searching the archive',
};

export function report(state: RestoreState, reason: Reason, message: string, fields: object = {}): Plan {
  const isAtWork = state === 'Waiting' || state === 'Running';
  return {
    ...{ reason, message, steps: [], requeueAfterMs: isAtWork ? pollMs : idleMs },
    status: {
      state,
      ...fields,
      conditions: [{ type: 'Complete', status: state === 'Complete' ? 'True' : 'False', reason, message }],
    },
  };
}

/** The fields of `spec.database` that can be edited. */
export interface Wishes {
  undo?: boolean | undefined;
  keepReplaced?: unknown;
}

export function keptUntilMs(
  { outcome, keptSinceMs, keptFor }: Run,
  { keepReplaced = '24h' }: Wishes,
): number | undefined {
  if (outcome?.kept === undefined || keptSinceMs === undefined || keptFor !== undefined) return undefined;
  return keptSinceMs + (durationMs(String(keepReplaced)) ?? 0);
}

export function titleOf({ database }: Request): string {
  const { name = '', table } = database ?? {};
  return table === undefined ? `database ${name}` : `table ${table} of database ${name}`;
}

/** Why an undo that is asked for does not run. `generation` is that of the Restore that does the work. */
export function whyNoUndo(
  { outcome, request, keptSinceMs, undoFailure }: Run,
  generation: number,
): string | undefined {
  if (outcome?.kept !== undefined)
    return undoFailure?.generation === generation ? undoFailure.message : undefined;
  if (request.database?.replace && keptSinceMs !== undefined) return 'the replaced data is no longer kept';
  return `nothing was replaced. To be rid of the restored data, drop ${outcome?.name}`;
}

/** For a run that has no task, or only that of dropping what was kept. */
export function ended(run: Run, wishes: Wishes, generation: number): Plan {
  const { request, outcome, listed, failure, latest, keptFor } = run;
  if (listed) {
    const count = listed.items.length + listed.omitted;
    const message = `the archive has ${count === 1 ? '1 drop or truncation' : `${count} drops or truncations`} from ${listed.since} to ${listed.until}`;
    return report('Complete', 'Complete', message, { drops: listed });
  }
  if (!outcome) return report('Failed', failure?.reason ?? 'CopyFailed', failure?.message ?? '');
  const { name, kept, checked: compared, notes, isUndone } = outcome;
  const untilMs = keptUntilMs(run, wishes);
  const keptUntil = untilMs === undefined ? undefined : isoSeconds(untilMs);
  const database = {
    name,
    compared,
    ...(kept && { kept }),
    ...(keptUntil && { keptUntil }),
    ...(notes.length > 0 && { notes }),
  };
  const what = isUndone ? 'The restored data, with the writes since,' : 'What it has replaced';
  const keeping =
    kept === undefined
      ? ''
      : keptUntil
        ? `. ${what} is kept in ${kept} until ${keptUntil}`
        : `. ${what} stays in ${kept} until you drop it: ${keptFor}`;
  const noted =
    notes.length === 0
      ? ''
      : `. See the ${notes.length === 1 ? 'note' : `${notes.length} notes`} in status.database.notes`;
  const title = titleOf(request);
  if (isUndone)
    return report(
      'Complete',
      'Undone',
      `the restore was undone: ${title} is as it was before${keeping}${noted}`,
      { database },
    );
  const refusal = wishes.undo ? whyNoUndo(run, generation) : undefined;
  if (refusal !== undefined)
    return report('Failed', 'UndoFailed', `the restore of ${title} was not undone: ${refusal}`, { database });
  const from = request.at
    ? `as of ${request.at}`
    : `from ${request.from ? 'the backup' : `Backup ${request.backup ?? latest}`}`;
  const own = request.database?.table ?? request.database?.name;
  return report(
    'Complete',
    'Complete',
    `${title} was restored ${from}${name === own ? '' : `, under the name ${name}`}${keeping}${noted}`,
    { database },
  );
}
