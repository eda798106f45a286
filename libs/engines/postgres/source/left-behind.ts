import { listed, type SourceLink } from '../../../sdk/internal/plan.ts';
import { databasesOf, extensionRows, largeObjects, unloggedRows, unreplicatedIn } from './catalog.ts';
import type { Server } from './connections.ts';
import { settingsSchema } from './settings.ts';

/**
 * Why a planned promotion must wait: the source has data that logical replication does not carry, and that `source.exclude` does not
 * give up. A materialized view is no such data, since a refresh brings it back.
 */
export async function leftBehind(link: SourceLink, source: Server): Promise<string[]> {
  const { exclude = {} } = settingsSchema.parse(link.settings);
  const missing = { largeObjects: [] as string[], rows: [] as string[] };
  for (const { name: database, isReadable } of await databasesOf(source())) {
    if (!isReadable || exclude.databases?.includes(database)) continue;
    const absent = (exclude.extensions ?? []).map((extension) => `${database}.${extension}`);
    for (const { what, name } of await unreplicatedIn(source(database))) {
      if (what === largeObjects) missing.largeObjects.push(name);
      if (what === unloggedRows || (what === extensionRows && !absent.includes(name)))
        missing.rows.push(name);
    }
  }
  const kinds = { largeObjects, rows: 'the rows of unlogged tables and of extensions' };
  return (['largeObjects', 'rows'] as const).flatMap((field) => {
    const names = missing[field].filter((name) => !exclude[field]?.includes(name));
    return names.length === 0
      ? []
      : `${kinds[field]} are not copied: ${listed(names.sort(), 300)}. To leave them behind, list them in spec.source.exclude.${field}`;
  });
}
