import { align } from '../../../libs/inspect/text/table.ts';
import type { DropList } from '../../../libs/members/backup/partial/resource.ts';
import { type RestoreSpec, restoreType } from '../../../libs/members/backup/restore-resource.ts';
import { assertQuorateRuns } from '../remote/connect.ts';
import { follow, requestFor } from '../remote/request.ts';
import { printable } from '../show/screen.ts';
import type { Place } from './place.ts';

/** Only a pod in the cluster's namespace can read the archive. So a Restore asks for the list, and is deleted again. */
export async function searchDrops(
  { kube, namespace, key, names }: Place,
  listDrops: RestoreSpec['listDrops'],
): Promise<DropList | undefined> {
  assertQuorateRuns();
  const request = requestFor(
    restoreType,
    { ...key, namespace, name: `${key.name.slice(0, 26)}-drops` },
    { ...names, listDrops },
  );
  const made = await kube.create(restoreType, request);
  const { name, uid = '' } = made.metadata;
  try {
    let last = '';
    const code = await follow(kube, restoreType, made, (line) => {
      last = line;
      if (/^Waiting|%$/.test(line)) console.error(printable(line));
    });
    if (code === 0) return Object((await kube.get(restoreType, namespace, name))?.['status']).drops;
    console.error(printable(last));
    process.exitCode = code;
    return undefined;
  } finally {
    await kube.delete(restoreType, namespace, name, { uid });
  }
}

/** Pure. */
export function dropLines({ items, omitted, since, until }: DropList): string[] {
  const period = `from ${since} to ${until}`;
  if (items.length === 0) return [`The archive has no drop or truncation ${period}.`];
  const rows = items.map(({ before, action, database, table = '(the whole database)' }) => [
    before,
    action,
    database,
    table,
  ]);
  return [
    ...align([['RESTORE WITH --at', 'THEN', 'DATABASE', 'TABLE'], ...rows]).map((cells) =>
      cells.join('  ').trimEnd(),
    ),
    '',
    `Searched ${period}.${omitted > 0 ? ` ${omitted} earlier ones are not listed: add --until ${items[0]?.before}, --database or --table.` : ''}`,
  ];
}
