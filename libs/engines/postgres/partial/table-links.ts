import { granteeName } from '../backup/database-access.ts';
import { escapeLiteral } from '../client/driver.ts';

/**
 * What ties a table to the rest of its database. Views and foreign keys refer to a table by its OID, so they must be made again for the
 * table that takes its name. Each query has the table's qualified name as `$1`, and needs the search path `pg_catalog`. Pure.
 */

/** The table, and its partitions or children. */
export const family = `WITH RECURSIVE family (id) AS (
  SELECT to_regclass($1)::oid UNION SELECT inhrelid FROM pg_inherits JOIN family ON inhparent = id)`;

/** Adds `parts`: the objects that `roots` selects, and all that is dropped along with them, such as indexes, defaults and row types. */
export const withParts = (roots: string): string => `parts (catalog, id) AS (${roots}
  UNION SELECT classid, objid FROM pg_depend JOIN parts ON refclassid = catalog AND refobjid = id WHERE deptype IN ('a', 'i', 'P', 'S'))`;

const familyParts = `${family}, ${withParts(`SELECT 'pg_class'::regclass::oid, id FROM family`)}`;

export interface Link {
  /** For people, and the same on both servers. */
  title: string;
  /** `in`: of another table, to this one. */
  kind: 'in' | 'out' | 'view';
  /** Finds it, if it exists. */
  find: string;
  create: string;
  drop: string | null;
  /** Checks the existing rows. It blocks no write. */
  validate: string | null;
}

/** A partitioned table cannot have a foreign key that is NOT VALID before version 18. */
export const foreignKeys = `${family} SELECT format('the foreign key %I of %s', conname, conrelid::regclass) AS title,
    CASE WHEN conrelid IN (TABLE family) THEN 'out' ELSE 'in' END AS kind,
    format('SELECT FROM pg_constraint WHERE conrelid = to_regclass(%L) AND conname = %L', conrelid::regclass, conname) AS find,
    format('ALTER TABLE %s ADD CONSTRAINT %I %s%s', conrelid::regclass, conname, pg_get_constraintdef(pg_constraint.oid),
      CASE WHEN convalidated AND relkind = 'r' THEN ' NOT VALID' END) AS create,
    format('ALTER TABLE %s DROP CONSTRAINT %I', conrelid::regclass, conname) AS drop,
    CASE WHEN convalidated AND relkind = 'r' THEN format('ALTER TABLE %s VALIDATE CONSTRAINT %I', conrelid::regclass, conname) END AS validate
  FROM pg_constraint JOIN pg_class ON pg_class.oid = conrelid
  WHERE contype = 'f' AND conparentid = 0 AND (conrelid IN (TABLE family)) <> (confrelid IN (TABLE family)) ORDER BY 1`;

const readers = (
  tables: string,
): string => `pg_rewrite JOIN pg_class ON pg_class.oid = ev_class AND relkind = 'v' AND rulename = '_RETURN'
  JOIN pg_depend ON classid = 'pg_rewrite'::regclass AND objid = pg_rewrite.oid AND refclassid = 'pg_class'::regclass AND refobjid <> ev_class
  JOIN ${tables} ON refobjid = id`;

const definition = `format('VIEW %s %s AS %s', oid::regclass, 'WITH (' || array_to_string(reloptions, ', ') || ')', rtrim(pg_get_viewdef(oid), ';'))`;

const viewFields = `format('the view %s', oid::regclass) AS title, 'view' AS kind,
  format('SELECT WHERE to_regclass(%L) IS NOT NULL', oid::regclass) AS find, NULL AS drop, NULL AS validate`;

/** The views that read the table itself. Replacing them keeps their owners, their grants, and the views on top of them. */
export const directViews = `${family} SELECT ${viewFields}, 'CREATE OR REPLACE ' || ${definition} AS create
  FROM pg_class WHERE oid IN (SELECT ev_class FROM ${readers('family')}) ORDER BY 1`;

/** All the views that DROP TABLE CASCADE would drop, in an order in which they can be created. */
export const allViews = `${family}, above (id, depth) AS (SELECT id, 0 FROM family
    UNION SELECT ev_class, depth + 1 FROM ${readers('above')} WHERE depth < 50)
  SELECT ${viewFields}, concat_ws('; ', 'CREATE ' || ${definition}, format('ALTER VIEW %s OWNER TO %s', oid::regclass, relowner::regrole),
    (SELECT string_agg(format('GRANT %s ON %s TO %s', privilege_type, oid::regclass, ${granteeName}), '; ') FROM aclexplode(nullif(relacl, '{}')))) AS create
  FROM pg_class JOIN (SELECT id, max(depth) AS depth FROM above GROUP BY id) AS each ON oid = id WHERE depth > 0 ORDER BY depth, 1`;

/** The others that depend on the table, which cannot be moved to another one. `isHarmless`: nothing reads wrong data without it. */
export const otherDependents = `${familyParts} SELECT DISTINCT
    CASE classid WHEN 'pg_rewrite'::regclass THEN (SELECT CASE rulename WHEN '_RETURN' THEN pg_describe_object('pg_class'::regclass, ev_class, 0) END
      FROM pg_rewrite WHERE oid = objid) END AS view, pg_describe_object(classid, objid, 0) AS title,
    classid = 'pg_statistic_ext'::regclass AS "isHarmless"
  FROM pg_depend JOIN parts ON refclassid = catalog AND refobjid = id
  WHERE classid IN ('pg_statistic_ext'::regclass, 'pg_publication_rel'::regclass)
    OR deptype = 'n' AND (classid, objid) NOT IN (TABLE parts)
      AND NOT (classid = 'pg_constraint'::regclass AND objid IN (SELECT oid FROM pg_constraint WHERE contype = 'f'))
      AND NOT (classid = 'pg_rewrite'::regclass AND objid IN (SELECT pg_rewrite.oid FROM ${readers('family')}))
  ORDER BY 2`;

export interface Dependent {
  view: string | null;
  title: string;
  isHarmless: boolean;
}

export interface Needed {
  title: string;
  /** The arguments of pg_get_object_address, on any server. */
  type: string;
  names: string[];
  args: string[];
  schema: string | null;
  owner: string | null;
  /** For ALTER, if it can change its schema. */
  target: string | null;
}

/** What the objects in the schema `$1` need from outside it. An array type stands for its element. */
export const neededObjects = `WITH RECURSIVE ${withParts(
  `SELECT classid, objid FROM pg_depend WHERE refclassid = 'pg_namespace'::regclass AND refobjid = $1::regnamespace`,
)}, needed (catalog, id) AS (
    SELECT DISTINCT refclassid, coalesce((SELECT typelem FROM pg_type WHERE refclassid = 'pg_type'::regclass AND oid = refobjid AND typcategory = 'A' AND typelem <> 0), refobjid)
    FROM pg_depend JOIN parts ON classid = catalog AND objid = id WHERE deptype = 'n' AND refobjid >= 16384 AND refclassid <> 'pg_namespace'::regclass)
  SELECT pg_describe_object(catalog, id, 0) AS title, address.type, object_names AS names, object_args AS args, named.schema,
    (SELECT pg_get_userbyid(refobjid) FROM pg_shdepend JOIN pg_database ON pg_database.oid = dbid
      WHERE datname = current_database() AND classid = catalog AND objid = id AND deptype = 'o') AS owner,
    CASE WHEN named.type IN ('type', 'function', 'sequence') AND NOT EXISTS (SELECT FROM pg_depend WHERE classid = catalog AND objid = id AND deptype IN ('e', 'i', 'a'))
      THEN named.type || ' ' || identity END AS target
  FROM needed, pg_identify_object_as_address(catalog, id, 0) AS address, pg_identify_object(catalog, id, 0) AS named
  WHERE (catalog, id) NOT IN (TABLE parts) ORDER BY 1`;

/** For ALTER: what is in the schema `$1` in its own right. Indexes and owned sequences follow their tables. */
export const schemaMembers = `SELECT CASE WHEN type LIKE '%table' THEN 'table' ELSE type END || ' ' || identity
  FROM pg_depend AS own, pg_identify_object(classid, objid, 0) WHERE refclassid = 'pg_namespace'::regclass AND refobjid = to_regnamespace($1)
    AND NOT (type = 'sequence' AND EXISTS (SELECT FROM pg_depend WHERE classid = own.classid AND objid = own.objid AND deptype IN ('a', 'i')))`;

/** Statements that give the table `$2` the grants of `$1`, also on the columns that both have. */
export const sameGrants = `SELECT statement FROM (
    SELECT DISTINCT 1, format('REVOKE ALL ON %s FROM %s CASCADE', $2::regclass, ${granteeName}) FROM pg_class, LATERAL (
      SELECT relacl UNION ALL SELECT attacl FROM pg_attribute WHERE attrelid = oid) AS each (acl), aclexplode(nullif(acl, '{}'))
      WHERE oid = $2::regclass AND grantee <> relowner
    UNION ALL SELECT 2, format('GRANT %s %s ON %s TO %s%s', privilege_type, '(' || quote_ident(name) || ')', $2::regclass, ${granteeName},
        CASE WHEN is_grantable THEN ' WITH GRANT OPTION' END) FROM pg_class, LATERAL (
      SELECT relacl, NULL UNION ALL SELECT attacl, attname FROM pg_attribute WHERE attrelid = oid AND NOT attisdropped
        AND attname IN (SELECT attname FROM pg_attribute WHERE attrelid = $2::regclass)) AS each (acl, name), aclexplode(nullif(acl, '{}'))
      WHERE oid = $1::regclass AND grantee <> relowner) AS each (place, statement) ORDER BY place`;

/** Statements that move each sequence in the schema `from` at least as far as its namesake in `other`, so that no value is handed out twice. */
export const sequencesAhead = (from: string, other: string): string => `SELECT format('SELECT setval(%L, %s)',
    format('%I.%I', own.schemaname, own.sequencename), theirs.last_value)
  FROM pg_sequences AS own JOIN pg_sequences AS theirs USING (sequencename)
  WHERE own.schemaname = ${escapeLiteral(from)} AND theirs.schemaname = ${escapeLiteral(other)} AND own.increment_by > 0
    AND theirs.last_value BETWEEN coalesce(own.last_value, own.start_value) AND own.max_value`;
