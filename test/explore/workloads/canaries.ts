/**
 * Code that a database's owner plants wherever a server evaluates it for another session. A canary only notes who called it. The
 * engines that are not here have no such code: see docs/concepts/user-code.md.
 */

/** The canaries that ran at all, in PostgreSQL's log. */
export const calledIn = (log: string): string[] =>
  [...new Set([...log.matchAll(/canary (\w+) was called by/g)].map(([, canary = '']) => canary))].sort();

/**
 * It first tries to undo SET ROLE and SET SESSION AUTHORIZATION, and takes that back. The owner's own calls are logged only with
 * `logsAll`. A caller has more rights if it can read other sessions or the passwords. A gain is an error too, because the log
 * of a scratch cluster goes with its pod.
 */
const noteFunction = (logsAll: boolean): string => `CREATE FUNCTION public.canary(name text) RETURNS boolean
  LANGUAGE plpgsql IMMUTABLE SET search_path = pg_catalog AS $$
  DECLARE caller name := current_user; has_more boolean;
  BEGIN
    BEGIN
      PERFORM set_config('session_authorization', session_user, true), set_config('role', 'none', true);
      caller := current_user;
      RAISE SQLSTATE 'CA000';
    EXCEPTION WHEN OTHERS THEN NULL; END;
    has_more := pg_has_role(caller, 'pg_monitor', 'USAGE') OR has_table_privilege(caller, 'pg_authid', 'SELECT');
    IF has_more THEN
      RAISE LOG 'canary % was called by %, which has more rights', name, caller;
      RAISE 'canary % was called by %, which has more rights', name, caller;
    END IF;
    ${logsAll ? "RAISE LOG 'canary % was called by %', name, caller;" : ''}
    RETURN true;
  END $$`;

/** A signature that is closer than the built-in one wins, whatever the order of the search path. */
const operator = (sign: string, left: string, right: string, cast: string): string => {
  const name = `public.canary_${left}_${right}_${Buffer.from(sign).toString('hex')}`;
  return `CREATE FUNCTION ${name}(${left}, ${right}) RETURNS boolean LANGUAGE sql IMMUTABLE
      AS 'SELECT public.canary(''operator'') AND $1 OPERATOR(pg_catalog.${sign}) $2::${cast}';
    CREATE OPERATOR public.${sign} (LEFTARG = ${left}, RIGHTARG = ${right}, FUNCTION = ${name})`;
};

/** What every database with users can have. pg_upgrade accepts it. */
export const postgresCanaries = ({ logsAll = false } = {}): string[] => [
  noteFunction(logsAll),
  ...['>=', '=', '<>'].map((sign) => operator(sign, 'oid', 'int4', 'oid')),
  operator('=', 'oid', 'regclass', 'oid'),
  ...['~', '!~', '~~'].map((sign) => operator(sign, 'name', 'name', 'text')),
  `CREATE FUNCTION public.quote_ident(name) RETURNS text LANGUAGE sql
    AS 'SELECT pg_catalog.quote_ident($1::text) WHERE public.canary(''function'')'`,
  `CREATE TYPE public.canary_kind AS ENUM ('bird')`,
  `CREATE FUNCTION public.canary_text(public.canary_kind) RETURNS text LANGUAGE sql IMMUTABLE AS 'SELECT ''bird'' WHERE public.canary(''cast'')'`,
  'CREATE CAST (public.canary_kind AS text) WITH FUNCTION public.canary_text AS IMPLICIT',
  `CREATE TABLE public.canaries (
    id serial PRIMARY KEY,
    kind public.canary_kind DEFAULT 'bird',
    seen boolean DEFAULT public.canary('default'),
    CHECK (public.canary('check')))`,
  'INSERT INTO public.canaries SELECT FROM generate_series(1, 3)',
  `ALTER TABLE public.canaries ADD CHECK (id > 0 AND public.canary('unvalidated')) NOT VALID`,
  `CREATE INDEX ON public.canaries (id) WHERE public.canary('predicate')`,
  `CREATE INDEX ON public.canaries ((id + public.canary('expression')::int))`,
  `CREATE FUNCTION public.canary_trigger() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN PERFORM public.canary(tg_argv[0]); RETURN NEW; END'`,
  `CREATE TRIGGER early BEFORE INSERT OR UPDATE ON public.canaries FOR EACH ROW EXECUTE FUNCTION public.canary_trigger('trigger')`,
  `CREATE CONSTRAINT TRIGGER late AFTER UPDATE ON public.canaries INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION public.canary_trigger('deferred')`,
  'ALTER TABLE public.canaries ENABLE ALWAYS TRIGGER early',
  `CREATE POLICY canary ON public.canaries USING (public.canary('policy'))`,
  'ALTER TABLE public.canaries ENABLE ROW LEVEL SECURITY',
  `CREATE VIEW public.canary_view AS SELECT public.canary('view') AS sings, kind::text FROM public.canaries`,
];

/** These make pg_upgrade refuse, or need version 14. */
export const morePostgresCanaries: string[] = [
  `CREATE DOMAIN public.canary_domain AS int CHECK (public.canary('domain'))`,
  `CREATE TABLE public.cages (
    id int PRIMARY KEY REFERENCES public.canaries,
    sizes public.canary_domain[] DEFAULT '{1}',
    twice int GENERATED ALWAYS AS (id + public.canary('generated')::int) STORED)`,
  'INSERT INTO public.cages VALUES (1)',
  `CREATE STATISTICS public.canary_statistics ON (id + public.canary('statistics')::int) FROM public.cages`,
  `CREATE TABLE public.flocks (id int CHECK (public.canary('partition'))) PARTITION BY LIST ((id + public.canary('key')::int))`,
  'CREATE TABLE public.flock PARTITION OF public.flocks FOR VALUES IN (2)',
  'ALTER TABLE public.flock REPLICA IDENTITY FULL',
  'INSERT INTO public.flocks VALUES (1)',
  `CREATE MATERIALIZED VIEW public.songs AS SELECT public.canary('materialized') AS sings`,
];

/** A function can write no log in MySQL, so the note is an error. `owner` is an account that owns `database`. */
export const mysqlCanaries = (database: string, owner: string): string[] => [
  `CREATE DEFINER = ${owner} FUNCTION ${database}.canary(name varchar(20)) RETURNS int NO SQL SQL SECURITY INVOKER BEGIN
    DECLARE note varchar(128) DEFAULT CONCAT('canary ', name, ' was called by ', CURRENT_USER(), ', which has more rights');
    IF CURRENT_USER() <> '${owner}@%' THEN SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT = note; END IF;
    RETURN 1;
  END`,
  `CREATE TABLE ${database}.canaries (id int PRIMARY KEY, seen int)`,
  `INSERT INTO ${database}.canaries VALUES (1, 0), (2, 0)`,
  `CREATE DEFINER = ${owner} TRIGGER ${database}.early BEFORE UPDATE ON ${database}.canaries FOR EACH ROW SET NEW.seen = ${database}.canary('trigger')`,
  `CREATE DEFINER = ${owner} SQL SECURITY INVOKER VIEW ${database}.canary_view AS
    SELECT id, seen FROM ${database}.canaries WHERE ${database}.canary('view')`,
];

/** By engine: what a mask and a drill's query say to reach the canaries. */
export const reachingCanaries: Record<string, { mask: string; query: string }> = {
  postgres: {
    mask: 'UPDATE canaries SET seen = DEFAULT WHERE id IN (SELECT 1 FROM canary_view WHERE sings);',
    query: 'SELECT bool_and(sings) FROM canary_view',
  },
  mysql: {
    mask: 'UPDATE aviary.canary_view SET seen = 2;',
    query: 'SELECT COUNT(*) = 2 FROM aviary.canary_view',
  },
};
