import { callsIn, isPrivileged, isUser, queryRunners } from './catalog.ts';

/**
 * Lets a superuser's script run over users' code: a mask, or a dump that is loaded. No client can connect meanwhile. Pure.
 *
 * 1. Each user's function becomes SECURITY DEFINER, so it runs as its owner, whatever calls it.
 * 2. An event trigger refuses DDL inside a function, which could undo that.
 * 3. A constraint, default or rule can call a privileged function directly. That is refused, with the object's name.
 * 4. A function can leave a cursor WITH HOLD, which the commit reads as the superuser. So users cannot call `queryRunners`.
 * 5. A function can change how the session parses the dump's next statement. That ends the load.
 *
 * Each change is marked in the function's `proconfig`, so `unguard` needs no other state, and both can be repeated.
 */

const quoted = (text: string): string => `'${text.replaceAll("'", "''")}'`;

const [definerMark, revokedMark] = ['quorate.guard=definer', 'quorate.guard=revoked'];

const withoutMark = (mark: string): string =>
  `proconfig = nullif(array_remove(proconfig, '${mark}'), '{}') WHERE '${mark}' = ANY (proconfig)`;

/** The catalog is updated directly: ALTER would fire the event triggers, and take a lock for each function. */
const makeDefiners = `UPDATE pg_proc SET prosecdef = true, proconfig = proconfig || '${definerMark}'::text
  WHERE NOT prosecdef AND prokind IN ('f', 'p') AND ${isUser('proowner')}`;

const isRunner = `proname = ANY ('{${queryRunners.join()}}'::name[])`;

const revokeRunners = `UPDATE pg_proc SET proacl = ARRAY[makeaclitem(proowner, proowner, 'EXECUTE', false)],
  proconfig = proconfig || '${revokedMark}'::text WHERE ${isRunner} AND proacl IS NULL AND NOT ${isUser('proowner')}`;

const restoreRunners = `UPDATE pg_proc SET proacl = NULL, ${withoutMark(revokedMark)} AND ${isRunner} AND NOT ${isUser('proowner')}`;

const ownerOf = (table: string): string => `(SELECT relowner FROM pg_class WHERE pg_class.oid = ${table})`;
const typeOwnerOf = (type: string): string => `(SELECT typowner FROM pg_type WHERE pg_type.oid = ${type})`;

/** Each query below gives a catalog, an object, its owner and its stored expression. */
const constraints = (condition: string): string =>
  `SELECT tableoid, oid, coalesce(${ownerOf('conrelid')}, ${typeOwnerOf('contypid')}), conbin::text FROM pg_constraint WHERE ${condition}`;

/** The caller evaluates the defaults of a function's arguments. */
const argumentDefaults = (condition: string): string =>
  `SELECT tableoid, oid, proowner, proargdefaults::text FROM pg_proc WHERE ${condition}`;

const calling = (...functions: string[]): string =>
  `concat(${functions.map((each) => `' :funcid ', ${each}::oid`).join(', ')})`;

/** A view runs only where the mask or another rule names it. */
const isEvaluated = `ev_type <> '1' OR EXISTS (SELECT FROM pg_class WHERE pg_class.oid = ev_class AND relkind = 'v' AND (
  position(lower(relname) IN lower(convert_from(decode(current_setting('quorate.mask'), 'base64'), 'UTF8'))) > 0
  OR EXISTS (SELECT FROM pg_depend WHERE classid = 'pg_rewrite'::regclass AND objid <> pg_rewrite.oid
    AND refclassid = 'pg_class'::regclass AND refobjid = ev_class)))`;

const expressionsOfMask = [
  constraints('true'),
  argumentDefaults('true'),
  `SELECT tableoid, oid, ${ownerOf('adrelid')}, adbin::text FROM pg_attrdef`,
  'SELECT tableoid, oid, typowner, typdefaultbin::text FROM pg_type',
  `SELECT tableoid, oid, ${ownerOf('tgrelid')}, tgqual::text FROM pg_trigger`,
  `SELECT tableoid, oid, ${ownerOf('ev_class')}, concat(ev_qual, ev_action) FROM pg_rewrite WHERE ${isEvaluated}`,
  `SELECT tableoid, oid, oprowner, ${calling('oprcode')} FROM pg_operator`,
  `SELECT tableoid, oid, ${typeOwnerOf('greatest(castsource, casttarget)')}, ${calling('castfunc')} FROM pg_cast`,
  `SELECT pg_proc.tableoid, pg_proc.oid, proowner, ${calling('aggtransfn', 'aggfinalfn')} FROM pg_aggregate JOIN pg_proc ON pg_proc.oid = aggfnoid`,
];

/** Another user's function is no longer a danger, since it runs as its owner. */
const refusePrivileged = (expressions: string[]): string => `FOR refusal IN
    SELECT format('%s calls %s, and would do so as a superuser: drop it, or check it and give it to a superuser',
      pg_describe_object(catalog, object, 0), called.proname)
    FROM (${expressions.join(' UNION ALL ')}) AS stored (catalog, object, owner, tree), ${callsIn('tree')}
    WHERE ${isUser('stored.owner')} AND NOT ${isUser('called.proowner')} AND ${isPrivileged('stored.owner')}
  LOOP RAISE '%', refusal; END LOOP`;

/** pg_dump quotes the name of a sequence for setval(), which is no DDL. It follows the rows, and so their constraints. */
const refuseQuotedSequence = `FOR refusal IN
    SELECT format('the name of sequence %s has an apostrophe, which a constraint''s function could exploit: rename it', oid::regclass)
    FROM pg_class WHERE oid = changed.objid AND relkind = 'S' AND position('''' IN oid::regclass::text) > 0
      AND EXISTS (SELECT FROM pg_proc WHERE '${definerMark}' = ANY (proconfig))
  LOOP RAISE '%', refusal; END LOOP`;

/** A dump creates each object as the superuser, and then gives it to its owner. */
const afterEachOfDump = `FOR changed IN SELECT classid, objid FROM pg_event_trigger_ddl_commands() WHERE tg_tag LIKE 'ALTER %' LOOP
    IF changed.classid = 'pg_proc'::regclass THEN
      ${makeDefiners} AND oid = changed.objid;
      ${refusePrivileged([argumentDefaults('oid = changed.objid')])};
    ELSIF changed.classid = 'pg_type'::regclass THEN
      ${refusePrivileged([constraints('contypid = changed.objid')])};
    ELSE
      ${refusePrivileged([constraints('conrelid = changed.objid')])};
      ${refuseQuotedSequence};
    END IF;
  END LOOP`;

/** REFRESH restricts the code by itself, and a view may well use ts_stat(). A GRANT must find the privileges as they were. */
const needsRunners = `tg_tag IN ('REFRESH MATERIALIZED VIEW', 'GRANT', 'REVOKE')`;

const isSuperuser = '(SELECT rolsuper FROM pg_roles WHERE rolname = current_user)';

/** The first line of the stack is this trigger. The session must have English messages. */
const beforeEach = `DECLARE stack text; BEGIN
  GET DIAGNOSTICS stack = PG_CONTEXT;
  IF NOT ${isSuperuser} THEN
    IF stack ~ E'\\n.*function' THEN
      RAISE 'a function of % runs %, which Quorate cannot allow while a superuser calls it', current_user, tg_tag;
    END IF;
  ELSIF ${needsRunners} THEN ${restoreRunners};
  END IF;
END`;

const afterEach = (statements: string): string => `DECLARE changed record; refusal text; BEGIN
  IF ${isSuperuser} THEN ${statements}; END IF;
END`;

/** It has no search path of its own, in order to see that of the session. In the last encodings, a character can end in a backslash. */
const beforeEachOfDump = `BEGIN
  IF pg_catalog.current_setting('search_path') OPERATOR(pg_catalog.<>) '' AND pg_catalog.current_query() OPERATOR(pg_catalog.!~) '^CREATE EXTENSION '
    OR pg_catalog.current_setting('standard_conforming_strings') OPERATOR(pg_catalog.<>) 'on'
    OR pg_catalog.current_setting('client_encoding') OPERATOR(pg_catalog.~) '^(SJIS|SHIFT_JIS_2004|BIG5|GBK|UHC|GB18030|JOHAB)$'
  THEN RAISE 'a function has changed the search path or the encoding of the session that loads the dump'; END IF;
END`;

const triggers = ['quorate_guard_before', 'quorate_guard_after', 'quorate_guard_settings'] as const;

/** Only a superuser can write to pg_catalog. A load has turned the ordinary triggers off, and fires these for each of its statements. */
const createTrigger = (
  name: (typeof triggers)[number],
  event: 'start' | 'end',
  body: string,
  settings = 'SET search_path = pg_catalog, pg_temp SET jit = off SET plan_cache_mode = force_generic_plan',
): string => `CREATE FUNCTION pg_catalog.${name}() RETURNS event_trigger LANGUAGE plpgsql ${settings} AS ${quoted(body)};
  CREATE EVENT TRIGGER ${name} ON ddl_command_${event} EXECUTE FUNCTION pg_catalog.${name}();
  ALTER EVENT TRIGGER ${name} ENABLE ALWAYS`;

const removal = [
  ...triggers.map((name) => `DROP EVENT TRIGGER IF EXISTS ${name}`),
  ...triggers.map((name) => `DROP FUNCTION IF EXISTS pg_catalog.${name}()`),
  `UPDATE pg_proc SET prosecdef = false, ${withoutMark(definerMark)}`,
  restoreRunners,
];

/** One transaction. */
const blockOf = (statements: string[]): string =>
  `SET search_path = pg_catalog, pg_temp; SET standard_conforming_strings = on; SET client_min_messages = error;
  DO ${quoted(`DECLARE refusal text; BEGIN ${statements.join(';\n')}; END`)};`;

/** Each of these is a script for psql, and concerns the database that it runs in. */
export const unguard = blockOf(removal);

/** The setting `quorate.mask` must have the mask in base64. */
export const guardMask = blockOf([
  ...removal,
  refusePrivileged(expressionsOfMask),
  makeDefiners,
  revokeRunners,
  createTrigger('quorate_guard_before', 'start', beforeEach),
  createTrigger('quorate_guard_after', 'end', afterEach(`IF ${needsRunners} THEN ${revokeRunners}; END IF`)),
]);

/** The dump's grants come after all that runs code, so `queryRunners` stay restored from then on. */
export const guardLoad = blockOf([
  ...removal,
  makeDefiners,
  revokeRunners,
  createTrigger('quorate_guard_before', 'start', beforeEach),
  createTrigger(
    'quorate_guard_after',
    'end',
    afterEach(`IF tg_tag = 'CREATE EXTENSION' THEN ${revokeRunners}; END IF; ${afterEachOfDump}`),
  ),
  createTrigger('quorate_guard_settings', 'start', beforeEachOfDump, ''),
]);
