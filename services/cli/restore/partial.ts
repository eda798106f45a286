import { QuorateError } from '../../../libs/errors/catalogue.ts';
import { formatKey } from '../../../libs/kube/key.ts';
import type { KubeObject } from '../../../libs/kube/object.ts';
import type { PartStatus } from '../../../libs/members/backup/partial/resource.ts';
import { type RestoreSpec, restoreType } from '../../../libs/members/backup/restore-resource.ts';
import { assertQuorateRuns } from '../remote/connect.ts';
import { didYouMean, listNames } from '../remote/inputs.ts';
import { follow, type RequestOptions, requestFor, submit } from '../remote/request.ts';
import { ask } from '../show/confirm.ts';
import { printable } from '../show/screen.ts';
import { searchDrops } from './drops.ts';
import type { Place } from './place.ts';

/** `quorate restore --database`, and its `--undo`. */

export interface PartialOptions extends RequestOptions {
  table?: string;
  as?: string;
  replace?: true;
  keepReplaced?: string;
  beforeDrop?: true;
  backup?: string;
  at?: string;
  confirm?: string;
}

const say = (line: string): void => console.log(printable(line));

export async function restorePart(place: Place, database: string, options: PartialOptions): Promise<void> {
  const { kube, namespace, key, names } = place;
  const { table, as, replace, keepReplaced, backup } = options;
  const at = options.beforeDrop ? await timeBeforeDrop(place, database, table) : options.at;
  if (options.beforeDrop && at === undefined) return;
  const own = table ?? database;
  if (replace && !options.dryRun) {
    console.error(
      `${own} of ${formatKey(key)} returns to ${at ?? (backup === undefined ? 'the latest backup' : `Backup ${backup}`)}. ` +
        `Its present data, with all later writes, is set aside and dropped after ${keepReplaced ?? '24h'}.`,
    );
    const question = `Type the name of the ${table === undefined ? 'database' : 'table'} to continue:`;
    if ((options.confirm ?? (await ask(question, process.stdin, process.stderr))) !== own) {
      console.log('Nothing was changed.');
      process.exitCode = 1;
      return;
    }
  }
  const spec = { ...names, backup, at, database: { name: database, table, as, replace, keepReplaced } };
  const request = requestFor(restoreType, { ...key, namespace }, spec, options.name);
  await submit(kube, restoreType, request, options);
  if (options.wait && !options.dryRun && !process.exitCode) await showResult(place, request.metadata.name);
}

/** `undefined` if the search has failed, and has said why. */
async function timeBeforeDrop(
  place: Place,
  database: string,
  table: string | undefined,
): Promise<string | undefined> {
  const listed = await searchDrops(place, { database, table });
  if (!listed) return undefined;
  const last =
    listed.items.findLast((drop) => (drop.table === undefined) === (table === undefined)) ??
    listed.items.at(-1);
  // For a database, the drop of one of its tables is not what was asked for.
  if (!last || (table === undefined && last.table !== undefined))
    throw new QuorateError(
      'COMMAND_REFUSED',
      `the archive has no drop of ${table ?? database} from ${listed.since} to ${listed.until}. Find the time with "quorate drops", and give it with --at`,
    );
  console.error(
    printable(`${last.table ?? last.database} was last ${last.action} right after ${last.before}.`),
  );
  return last.before;
}

async function showResult({ kube, namespace, key }: Place, name: string): Promise<void> {
  const restore = await kube.get(restoreType, namespace, name);
  const { compared, notes = [], kept }: PartStatus = Object(restore?.['status']).database ?? {};
  const isUndone = (restore?.['spec'] as RestoreSpec | undefined)?.database?.undo;
  if (compared !== undefined && !isUndone) say(`Equal to the backup: ${compared}`);
  for (const note of notes) say(`Note: ${note}`);
  if (kept !== undefined && !isUndone)
    say(`To undo it: quorate restore ${formatKey(key)} --undo ${name} -n ${namespace}`);
}

export async function undoPart(place: Place, name: string, { wait }: RequestOptions): Promise<void> {
  const { kube, namespace, key } = place;
  const restore = await kube.get(restoreType, namespace, name);
  const { database, cluster } = (restore?.['spec'] ?? {}) as Partial<RestoreSpec>;
  if (!restore || !database || cluster?.name !== key.name) {
    const hint = restore ? '' : didYouMean(name, await listNames(kube, restoreType, namespace));
    throw new QuorateError(
      'COMMAND_REFUSED',
      `namespace ${namespace} has no Restore ${name} of a database of ${key.name}${hint}`,
    );
  }
  if (wait) assertQuorateRuns();
  const set = (undo: boolean): Promise<KubeObject> =>
    kube.patch(restoreType, namespace, name, { spec: { database: { undo } } });
  // Only an edit starts another attempt.
  if (database.undo && reasonOf(restore) === 'UndoFailed')
    await follow(kube, restoreType, await set(false), () => undefined);
  const patched = await set(true);
  if (!wait) return;
  const code = await follow(kube, restoreType, patched, say);
  const isCancelled = reasonOf(await kube.get(restoreType, namespace, name)) === 'Cancelled';
  process.exitCode = isCancelled ? 0 : code;
  if (code === 0) await showResult(place, name);
}

const reasonOf = (restore: KubeObject | undefined): string | undefined =>
  (Object(restore?.['status']).conditions as { type: string; reason: string }[] | undefined)?.find(
    ({ type }) => type === 'Complete',
  )?.reason;
