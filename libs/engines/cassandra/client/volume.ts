import { ofFiles } from '../../../members/storage/measure.ts';
import type { VolumeReading } from '../../../members/storage/use.ts';
import { type Session, textOf } from './session.ts';

/** The SSTables, and the space that the commit log may take. CQL shows neither snapshots nor the file system. */
export async function volumeOf({ query }: Session): Promise<VolumeReading> {
  const tables = await query('SELECT keyspace_name, mebibytes FROM system_views.disk_usage');
  const [[limit] = []] = await query(
    "SELECT value FROM system_views.settings WHERE name = 'commitlog_total_space'",
  );
  const commitLogMib = Number(/^(\d+)MiB$/.exec(textOf(limit))?.[1] ?? 0);
  const mib = tables.reduce((sum, [, size]) => sum + Number(size?.readBigInt64BE() ?? 0), commitLogMib);
  return ofFiles(mib * 2 ** 20);
}
