import type { MemberFact, Stream } from '../facts.ts';
import { markOf, markSetting } from '../pod/cleanup-mark.ts';
import { type Session, textOf, timeOf, uuidOf, type Value } from './session.ts';

/** The progress of long operations, from a member's virtual tables. */

/** The streaming operations for bootstrap or replacement, decommission, and removenode. */
const ringChanges = ['Bootstrap', 'Unbootstrap', 'Restore replica count'];

const numberOf = (value: Value | undefined): number => Number(value?.readBigInt64BE() ?? 0);

/** Keeps the latest stream even if it has finished, because other members may still be sending their parts. */
export async function streamsIn({ query }: Session): Promise<Pick<MemberFact, 'streams'>> {
  const rows = await query(
    'SELECT id, operation, status, bytes_sent, bytes_to_send FROM system_views.streaming',
  );
  const streams = rows
    .filter(([, operation]) => ringChanges.includes(textOf(operation)))
    .sort(([a], [b]) => timeOf(b) - timeOf(a))
    .map(
      ([id, , status, sent, all]): Stream => ({
        id: uuidOf(id),
        sentBytes: numberOf(sent),
        bytes: numberOf(all),
        isOver: ['success', 'failure'].includes(textOf(status)),
      }),
    )
    .filter(({ isOver }, index) => !isOver || index === 0);
  return streams.length > 0 ? { streams } : {};
}

export async function cleanupIn({ query }: Session): Promise<Pick<MemberFact, 'cleaning' | 'cleanedAfter'>> {
  const [[[mark] = []], tasks] = await Promise.all([
    query('SELECT value FROM system_views.settings WHERE name = ?', [markSetting]),
    query('SELECT kind, keyspace_name, table_name, progress, total FROM system_views.sstable_tasks'),
  ]);
  const cleanedAfter = Number.parseInt(textOf(mark), 10) - markOf(0);
  const [, keyspace, table, done, all] = tasks.find(([kind]) => textOf(kind) === 'cleanup') ?? [];
  // Steps of 10%, because progress restarts with each SSTable and every change writes the status.
  const percent = 10 * Math.floor((10 * numberOf(done)) / Math.max(1, numberOf(all)));
  return {
    ...(cleanedAfter > 0 && { cleanedAfter }),
    ...(table && { cleaning: { table: `${textOf(keyspace)}.${textOf(table)}`, percent } }),
  };
}

/** A repair has one job per table and group of ranges. Validation and streaming each count as half of a job. */
export async function repairPercent({ query }: Session, repair: Buffer): Promise<number> {
  const rowsOf = async (table: string, column: string) => {
    const rows = await query(`SELECT repair_id, ${column} FROM system_views.${table}`);
    return rows.flatMap(([id, value]) => (id?.equals(repair) ? [value] : []));
  };
  const [jobs, read] = await Promise.all([
    rowsOf('repair_jobs', 'completed'),
    rowsOf('repair_validations', 'progress_percentage'),
  ]);
  const donePercent = 100 * jobs.filter((isOver) => isOver?.[0] === 1).length;
  const readPercent = read.reduce((sum, percent) => sum + (percent?.readFloatBE() ?? 0), 0);
  return Math.min(99, Math.floor((donePercent + readPercent) / Math.max(1, 2 * jobs.length)));
}
