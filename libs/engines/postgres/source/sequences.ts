import { escapeLiteral } from '../client/driver.ts';
import { isUsers, relationName, relations, textsOf } from './catalog.ts';
import type { Database } from './connections.ts';

/** Logical replication does not carry sequences. */

const perStatement = 200;

const sequencesOf = (database: Database): Promise<string[]> =>
  textsOf(database, `SELECT ${relationName} FROM ${relations} WHERE relkind = 'S' AND ${isUsers}`);

/** `pg_sequences` lacks the value of a sequence that was restarted and not used since. */
export async function copySequences(source: Database, target: Database): Promise<void> {
  const present = new Set(await sequencesOf(source));
  const names = (await sequencesOf(target)).filter((name) => present.has(name));
  while (names.length > 0) {
    const reads = names
      .splice(0, perStatement)
      .map((name) => `SELECT ${escapeLiteral(name)} AS name, last_value, is_called FROM ${name}`);
    const values = await source.run(reads.join(' UNION ALL '));
    await target.run(
      `SELECT setval(name::regclass, last_value, is_called)
        FROM json_to_recordset($1) AS each (name text, last_value bigint, is_called boolean)`,
      [JSON.stringify(values)],
    );
  }
}

/** Without the source: moves each ascending sequence past the values in the column that owns it. It reads no foreign table. */
export async function advanceSequences(target: Database): Promise<void> {
  const statements = await textsOf(
    target,
    `SELECT format('SELECT setval(%L, top) FROM (SELECT max(%I) AS top FROM ONLY %s) AS used, %1$s WHERE top >= last_value AND top <= %4$s',
        seqrelid::regclass, attname, part::regclass, seqmax)
      FROM pg_sequence JOIN pg_depend ON classid = 'pg_class'::regclass AND objid = seqrelid AND deptype IN ('a', 'i')
      JOIN pg_attribute ON refclassid = 'pg_class'::regclass AND attrelid = refobjid AND attnum = refobjsubid,
      LATERAL (WITH RECURSIVE tree (part) AS (SELECT attrelid UNION SELECT inhrelid FROM pg_inherits JOIN tree ON inhparent = part)
        SELECT part FROM tree JOIN pg_class ON pg_class.oid = part WHERE relkind = 'r') AS stored
      WHERE seqincrement > 0 AND atttypid IN ('int2'::regtype, 'int4'::regtype, 'int8'::regtype)`,
  );
  for (const statement of statements) await target.run(statement);
}
