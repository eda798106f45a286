import { escapeLiteral } from '../client/driver.ts';
import { hasPlannerCode } from '../user-code/catalog.ts';
import { firstRowAsStandIn } from '../user-code/stand-in.ts';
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
  const columns = await target.run<{ sequence: string; query: string; max: string; hasCode: boolean }>(
    `SELECT seqrelid::regclass::text AS sequence, seqmax AS max, "hasCode",
        format('SELECT pg_catalog.max(%I)::pg_catalog.text AS top FROM ONLY %s', attname, part::regclass) AS query
      FROM pg_sequence JOIN pg_depend ON classid = 'pg_class'::regclass AND objid = seqrelid AND deptype IN ('a', 'i')
      JOIN pg_attribute ON refclassid = 'pg_class'::regclass AND attrelid = refobjid AND attnum = refobjsubid,
      LATERAL (WITH RECURSIVE tree (part) AS (SELECT attrelid UNION SELECT inhrelid FROM pg_inherits JOIN tree ON inhparent = part)
        SELECT part, ${hasPlannerCode} AS "hasCode" FROM tree JOIN pg_class ON pg_class.oid = part WHERE relkind = 'r') AS stored
      WHERE seqincrement > 0 AND atttypid IN ('int2'::regtype, 'int4'::regtype, 'int8'::regtype)`,
  );
  for (const { sequence, query, max, hasCode } of columns) {
    const [used] = hasCode
      ? [await firstRowAsStandIn<{ top: string }>(target, query)]
      : await target.run<{ top: string }>(query);
    await target.run(`SELECT setval($1, $2) FROM ${sequence} WHERE $2 BETWEEN last_value AND $3`, [
      sequence,
      used?.top,
      max,
    ]);
  }
}
