import type { ClusterAccess, Drop, LogBlock } from '../../../sdk/internal/engine.ts';
import { primaryOf } from '../contents/index.ts';
import { memberConfig, openPool } from '../source/connections.ts';
import { type Catalog, type Commit, followCatalogs, type RowChange } from './catalog-changes.ts';
import { readRecords } from './wal-records.ts';

/** The WAL has no statements. A drop is the deletion of a row in pg_class or pg_database, and TRUNCATE gives a table a new file. */

/** The running cluster has the names that have not changed since. */
export interface Present {
  /** By `database/file`. VACUUM FULL moves a catalog to another file. */
  files: Map<string, Catalog>;
  /** Of databases and schemas, by `database/oid`. The database of a database is 0. */
  names: Map<string, string>;
}

const firstFiles: Record<number, Catalog> = { 1259: 'pg_class', 2615: 'pg_namespace', 1262: 'pg_database' };

async function readPresent({ hosts, access }: ClusterAccess): Promise<Present> {
  const host = await primaryOf(hosts, access);
  const server = openPool(access.signal)(() => memberConfig(host, access));
  const present: Present = { files: new Map(), names: new Map() };
  const databases = await server().ask<{ id: number; name: string; isOpen: boolean }>(
    'SELECT oid AS id, datname AS name, datallowconn AND datconnlimit <> -2 AND NOT datistemplate AS "isOpen" FROM pg_database',
  );
  for (const { id, name, isOpen } of databases) {
    present.names.set(`0/${id}`, name);
    if (!isOpen) continue;
    // One connection at a time.
    const done = new AbortController();
    const database = openPool(AbortSignal.any([access.signal, done.signal]))(() =>
      memberConfig(host, access),
    )(name);
    const files = await database.ask<{ file: number; catalog: Catalog }>(
      'SELECT pg_relation_filenode(catalog::regclass) AS file, catalog FROM unnest($1::text[]) AS catalog',
      [Object.values(firstFiles)],
    );
    for (const { file, catalog } of files)
      present.files.set(`${catalog === 'pg_database' ? 0 : id}/${file}`, catalog);
    for (const schema of await database.ask<{ id: number; name: string }>(
      'SELECT oid AS id, nspname AS name FROM pg_namespace',
    ))
      present.names.set(`${id}/${schema.id}`, schema.name);
    done.abort();
  }
  return present;
}

/** All three catalogs begin with the OID and the name. */
const idOf = (row: Buffer): number => row.readUInt32LE(0);
const nameOf = (row: Buffer): string => row.toString('utf8', 4, row.indexOf(0, 4));

/** The WAL format of version 18, which has one more column before `relpersistence`. */
const version18 = 0xd118;

function relationOf(
  row: Buffer,
  magic: number,
): { schema: number; file: number; tablespace: number; isTable: boolean } {
  const at = magic >= version18 ? 118 : 114;
  const [persistence, kind = ''] = row.toString('latin1', at, at + 2);
  return {
    ...{ schema: row.readUInt32LE(68), file: row.readUInt32LE(88), tablespace: row.readUInt32LE(92) },
    isTable: persistence !== 't' && ['r', 'p'].includes(kind),
  };
}

/** A rewrite, as by VACUUM FULL, also gives a table a new file. It swaps files with a table of this name, and drops that. */
const transientName = /^pg_temp_(\d+)$/;

function actionOf({ before, after }: RowChange, { changes, magic }: Commit): Drop['action'] | undefined {
  const old = relationOf(before, magic);
  if (!old.isTable || transientName.test(nameOf(before))) return undefined;
  if (!after) return 'dropped';
  const { file, tablespace } = relationOf(after, magic);
  if (file === old.file || tablespace !== old.tablespace) return undefined;
  return changes.some((each) => nameOf(each.before) === `pg_temp_${idOf(before)}`) ? undefined : 'truncated';
}

export async function dropsWith(blocks: AsyncIterable<LogBlock>, present: Present): Promise<Drop[]> {
  const commits: Commit[] = [];
  const follow = followCatalogs(
    ({ database, file, isMainFork }) =>
      isMainFork ? (firstFiles[file] ?? present.files.get(`${database}/${file}`)) : undefined,
    commits,
  );
  await readRecords(blocks, follow);
  // Backwards, so that each drop finds the names of its own time.
  const names = new Map(present.names);
  const drops: Drop[] = [];
  for (const commit of commits.toReversed()) {
    const changes = commit.changes.toReversed();
    for (const { catalog, database, before } of changes)
      if (catalog !== 'pg_class') names.set(`${database}/${idOf(before)}`, nameOf(before));
    for (const change of changes) {
      const { catalog, database, before, after, marked } = change;
      // The files are deleted before the commit. See pod/restore.sh.
      if (catalog === 'pg_database' && !after)
        drops.push({
          action: 'dropped',
          database: nameOf(before),
          beforeMs: (marked?.commitMs ?? commit.atMs) - 1,
        });
      const action = catalog === 'pg_class' && actionOf(change, commit);
      if (!action) continue;
      const schema = names.get(`${database}/${relationOf(before, commit.magic).schema}`) ?? 'public';
      const table = schema === 'public' ? nameOf(before) : `${schema}.${nameOf(before)}`;
      drops.push({
        action,
        database: names.get(`0/${database}`) ?? `OID ${database}`,
        table,
        beforeMs: commit.atMs - 1,
      });
    }
  }
  return drops.reverse();
}

export const dropsIn = async (blocks: AsyncIterable<LogBlock>, cluster: ClusterAccess): Promise<Drop[]> =>
  dropsWith(blocks, await readPresent(cluster));
