/**
 * Finds users' code in the catalogs of one database. "A user" is any role that is no superuser. The queries run on
 * PostgreSQL 10 and later, under the search path `pg_catalog`. Pure.
 *
 * The rule of this folder: a user's code never runs with the rights of Quorate's superuser. PostgreSQL evaluates code on
 * behalf of the session in these places, and each has its answer:
 *
 * | Where                                                     | Answer                                 |
 * |-----------------------------------------------------------|----------------------------------------|
 * | Operators, functions and types found by the search path   | ../session-settings.ts pins it         |
 * | The same in an extension's script                         | extensions.ts hides them               |
 * | Index and statistics expressions, which the planner folds | as-owner.ts reads as the table's owner |
 * | Views, routines and row policies in a drill's query       | stand-in.ts                            |
 * | Constraints, generated columns and triggers of a replica  | applier.ts                             |
 * | Anything in a mask, or in the load of a dump              | guard.ts                               |
 * | Expressions that pg_upgrade creates again                 | `pgUpgradeObstaclesIn` refuses them    |
 *
 * ANALYZE, VACUUM, REINDEX and REFRESH MATERIALIZED VIEW switch to the owner by themselves, and pg_dump plans no query
 * on a user's table.
 */

/** For an expression with a role's OID. */
export const isUser = (role: string): string =>
  `EXISTS (SELECT FROM pg_roles WHERE pg_roles.oid = ${role} AND NOT rolsuper)`;

/** This and the next are for a row of pg_class. */
export const isReadableByOwner = `has_table_privilege(relowner, pg_class.oid, 'SELECT') AND has_schema_privilege(relowner, relnamespace, 'USAGE')`;

export const forcesRowSecurity = `(relrowsecurity AND relforcerowsecurity
  AND NOT EXISTS (SELECT FROM pg_roles WHERE pg_roles.oid = relowner AND rolbypassrls))`;

/** The functions that a stored expression calls, as rows of pg_proc. pg_depend would leave out the built-in ones. */
export const callsIn = (tree: string): string =>
  `regexp_matches(${tree}::text, ':(?:funcid|opfuncid|aggfnoid|winfnoid) ([0-9]+)', 'g') AS call (id)
    JOIN pg_proc AS called ON called.oid = call.id[1]::oid`;

/** Functions that all roles may call, and that run a query of the caller's choice with the caller's rights. */
export const queryRunners = [
  ...['query', 'cursor', 'table', 'schema', 'database'].flatMap((what) => [
    `${what}_to_xml`,
    `${what}_to_xmlschema`,
    `${what}_to_xml_and_xmlschema`,
  ]),
  ...['ts_stat', 'ts_rewrite', 'crosstab', 'crosstab2', 'crosstab3', 'crosstab4', 'connectby', 'xpath_table'],
];

/** For a row of `callsIn`: the function would do more for a superuser than for `owner`. */
export const isPrivileged = (owner: string): string =>
  `(NOT has_function_privilege(${owner}, called.oid, 'EXECUTE') OR called.proname IN ('${queryRunners.join("', '")}')
    OR called.proname ~ '^(set_config$|dblink|lo_(get|put|open|unlink)$|pg_(terminate|cancel)_backend$|pg_.*_slot)'
      AND NOT ${isUser('called.proowner')})`;

/** A domain's constraints are code too. */
export const hasCode = (tree: string, owner: string): string =>
  `(${tree}::text ~ 'COERCETODOMAIN '
    OR EXISTS (SELECT FROM ${callsIn(tree)} WHERE ${isUser('called.proowner')} OR ${isPrivileged(owner)}))`;

const dependsOnUsersFunction = (catalog: string, object: string): string =>
  `EXISTS (SELECT FROM pg_depend LEFT JOIN pg_operator ON refclassid = 'pg_operator'::regclass AND pg_operator.oid = refobjid
    JOIN pg_proc ON pg_proc.oid = coalesce(oprcode::oid, refobjid)
    WHERE classid = '${catalog}'::regclass AND objid = ${object}
      AND refclassid IN ('pg_proc'::regclass, 'pg_operator'::regclass) AND ${isUser('proowner')})`;

/**
 * For a row of pg_class: planning any query on this table may call a user's function, because the planner folds the constants
 * in its index and statistics expressions. The functions of a superuser's table run as that superuser in any case.
 */
export const hasPlannerCode = `(${isUser('pg_class.relowner')} AND (
  EXISTS (SELECT FROM pg_index WHERE indrelid = pg_class.oid AND ${dependsOnUsersFunction('pg_class', 'indexrelid')})
  OR EXISTS (SELECT FROM pg_statistic_ext WHERE stxrelid = pg_class.oid
    AND ${dependsOnUsersFunction('pg_statistic_ext', 'pg_statistic_ext.oid')})))`;

/**
 * pg_upgrade creates the schema again as a superuser, and nothing can be put between the two. It plans a query for each foreign
 * key, folds generated columns, partition keys and the constraints of partitions, and checks the literals of domains.
 */
export const pgUpgradeObstaclesIn = `SELECT format(
    'database %s: pg_upgrade would call the functions in %s %s of %I as a superuser: set spec.majorUpgrade to logical, or check those functions and give them to postgres',
    current_database(), kind, name, pg_get_userbyid(owner)) FROM (
    SELECT relowner, 'table', oid::regclass::text FROM pg_class WHERE relkind IN ('r', 'p') AND ${isUser('relowner')}
      AND EXISTS (SELECT FROM pg_proc WHERE ${isUser('proowner')}) AND (
      oid IN (SELECT unnest(ARRAY[conrelid, confrelid]) FROM pg_constraint WHERE contype = 'f') AND ${hasPlannerCode}
      OR ${dependsOnUsersFunction('pg_class', 'pg_class.oid')}
      OR EXISTS (SELECT FROM pg_attrdef JOIN pg_attribute ON attrelid = adrelid AND attnum = adnum WHERE adrelid = pg_class.oid
        AND to_jsonb(pg_attribute) ->> 'attgenerated' <> '' AND ${dependsOnUsersFunction('pg_attrdef', 'pg_attrdef.oid')})
      OR relispartition AND EXISTS (SELECT FROM pg_constraint WHERE conrelid = pg_class.oid AND contype = 'c'
        AND ${dependsOnUsersFunction('pg_constraint', 'pg_constraint.oid')}))
    UNION SELECT typowner, 'domain', pg_type.oid::regtype::text FROM pg_type JOIN pg_constraint ON contypid = pg_type.oid
      WHERE ${isUser('typowner')} AND EXISTS (
        SELECT FROM ${callsIn('conbin')} WHERE ${isUser('called.proowner')} OR ${isPrivileged('typowner')})
  ) AS found (owner, kind, name) ORDER BY 1 LIMIT 5`;
