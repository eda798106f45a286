import { messageOf, QuorateError } from '../../libs/errors/catalogue.ts';
import type { DrillQuery } from '../../libs/members/backup/job.ts';
import { listed } from '../../libs/members/contents/differences.ts';
import { checkKnown, type Known } from '../../libs/members/contents/known.ts';
import type { Contents } from '../../libs/reconciler/contents.ts';
import { counted } from '../../libs/reconciler/counted.ts';

/** Checks the cluster that a drill has restored. Returns what was checked, or throws COPY_DIFFERS. */
export async function checkRestored(
  copy: Contents,
  known: Known | undefined,
  queries: DrillQuery[],
): Promise<string> {
  const { differences = [], equal = 0, unknown = [] } = known ? await checkKnown(known, copy) : {};
  for (const [index, { query, database }] of queries.entries()) {
    const result = (await copy.holds?.(query, database).catch(messageOf)) ?? 'this database has no queries';
    if (result !== true)
      differences.push(`backup.drillQueries[${index}]: ${result || 'its result is not true'}`);
  }
  if (differences.length > 0) {
    // If the member has restarted, this throws an error that is retried.
    await copy.tables();
    throw new QuorateError('COPY_DIFFERS', listed(differences));
  }
  return [
    known
      ? `${counted(Object.keys(known.inventory.objects).length, 'object')} and ${counted(equal, 'range')} equal the source's`
      : 'not compared: the contents, of which this backup has no checksums',
    ...(queries.length > 0
      ? [`${queries.length} of ${counted(queries.length, 'query is', 'queries are')} true`]
      : []),
    ...(unknown.length > 0 ? [`not wholly compared: ${listed(unknown, 400)}`] : []),
  ].join('; ');
}
