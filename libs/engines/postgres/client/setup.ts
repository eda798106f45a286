import type { Client } from 'pg';
import {
  failureOf,
  hasSecretSql,
  messageOf,
  type Setup,
  setupLimitMs,
  withInitSqlLimit,
} from '../../../sdk/internal/engine.ts';
import { isPostgresError, postgresError } from '../errors.ts';
import { isSameLocale, localeOf } from '../locale.ts';
import { createExtension, createExtensionsAsSuperuser } from '../user-code/extensions.ts';
import { builtInSuperuser } from '../users.ts';
import type { RunSql } from './connection.ts';
import { escapeIdentifier, escapeLiteral } from './driver.ts';
import { marks } from './marks.ts';

/** The outcome is a setting of the database, so it commits with the SQL, and follows the data through failovers and restores. */
const [outcomeSetting, initSetting] = ['quorate.setup', 'quorate.initialized'];

/** The last outcome in each database, as JSON. */
export const setups = `(SELECT json_object_agg(datname, substr(line, ${outcomeSetting.length + 2})) FROM ${marks}
  JOIN pg_database ON pg_database.oid = setdatabase, unnest(setconfig) AS line
  WHERE setrole = 0 AND starts_with(line, '${outcomeSetting}='))`;

/** In a SECURITY DEFINER function, SQL can neither return to the superuser nor end the transaction. */
const runAsOwner = `BEGIN
  FOR each_script IN 1 .. cardinality($1) LOOP EXECUTE $1[each_script]; END LOOP;
  SET CONSTRAINTS ALL IMMEDIATE;
END`;

/**
 * A trigger can defer its own next call, which the commit would then make as the superuser. Only ALTER TABLE tells whether a
 * table has pending calls, so a harmless one is tried and undone. A foreign key's triggers run as the table's owner.
 */
const refuseDeferredCalls = `DECLARE written regclass; BEGIN
  FOR written IN SELECT DISTINCT tgrelid FROM pg_trigger JOIN pg_locks ON relation = tgrelid JOIN pg_class ON pg_class.oid = tgrelid
    WHERE pid = pg_backend_pid() AND mode <> 'AccessShareLock' AND relkind = 'r' AND tgdeferrable AND tgfoid::regproc::text !~ '^"RI_FKey_'
  LOOP BEGIN
    EXECUTE format('ALTER TABLE %s SET WITHOUT CLUSTER', written);
    RAISE no_data_found;
  EXCEPTION
    WHEN no_data_found THEN NULL;
    WHEN object_in_use THEN RAISE 'a trigger on % has deferred itself to the commit, where it would run as a superuser', written;
  END; END LOOP;
END`;

function initBlock({ database, initSql, initSqlAsSuperuser }: Setup): string {
  const definer = initSqlAsSuperuser ? escapeLiteral(builtInSuperuser) : 'pg_get_userbyid(own.datdba)';
  const block = `DECLARE own pg_database; BEGIN
    SELECT * INTO own FROM pg_database WHERE datname = current_database();
    IF EXISTS (SELECT FROM pg_db_role_setting WHERE setdatabase = own.oid AND '${initSetting}=yes' = ANY (setconfig)) THEN RETURN; END IF;
    CREATE FUNCTION pg_temp.init_sql(text[]) RETURNS void LANGUAGE plpgsql SECURITY DEFINER
      SET search_path = "$user", public AS ${escapeLiteral(runAsOwner)};
    EXECUTE format('ALTER FUNCTION pg_temp.init_sql OWNER TO %I', ${definer});
    ALTER DATABASE ${escapeIdentifier(database)} SET ${initSetting} = 'yes';
    PERFORM pg_temp.init_sql(ARRAY[${initSql.map(escapeLiteral).join(', ')}]::text[]);
  END`;
  return `DO ${escapeLiteral(block)}`;
}

/** The SQL may have changed the search path, and the commit would read a cursor WITH HOLD as the superuser. */
const afterInitBlock = (): string[] => [
  'RESET search_path',
  `DO ${escapeLiteral(refuseDeferredCalls)}`,
  'CLOSE ALL',
];

/** Opens a session of the database's owner. */
export type LogIn = () => Promise<Client>;

/**
 * A tenant's SQL gets no session of a superuser, which a cursor WITH HOLD could use at the commit. Its owner cannot write the
 * mark, so that holds the transaction's id until the outcome is known.
 */
async function runAsTenant(run: RunSql, setup: Setup, logIn: LogIn): Promise<void> {
  const { database, initSql, ownExtensions = [] } = setup;
  const mark = (value: string) =>
    run(`ALTER DATABASE ${escapeIdentifier(database)} SET ${initSetting} = '${value}'`);
  const stored = `(SELECT split_part(line, '=', 2) AS value FROM pg_db_role_setting JOIN pg_database ON pg_database.oid = setdatabase,
    unnest(setconfig) AS line WHERE datname = ${escapeLiteral(database)} AND setrole = 0 AND starts_with(line, '${initSetting}=')) AS mark`;
  const id = `CASE WHEN value ~ '^[0-9]+$' THEN value::bigint END`;
  // An attempt that has timed out, or whose worker has died, may still be running.
  const [found] = await run<{ state: string }>(
    `SELECT pg_terminate_backend(pid), pg_sleep(0.5) FROM pg_stat_activity, ${stored} WHERE backend_xid::text::bigint = ${id} % 4294967296;
    SELECT coalesce(txid_status(${id}), 'committed') AS state FROM ${stored}`,
  );
  if (found?.state === 'in progress')
    throw postgresError('POSTGRES_REFUSED', 'an earlier attempt is still running');
  const scripts = found?.state === 'committed' ? [] : initSql;
  if (scripts.length + ownExtensions.length === 0) return;
  const client = await logIn().catch(refused);
  try {
    const begun = await client.query('BEGIN; SELECT pg_catalog.txid_current() AS id');
    if (scripts.length > 0) await mark(String(BigInt([begun].flat().at(-1)?.rows[0].id)));
    const timer = AbortSignal.timeout(setupLimitMs(setup));
    // The SQL can turn statement_timeout off. The server notices the end of the connection within seconds.
    timer.addEventListener('abort', () => client.end().catch(() => undefined));
    for (const sql of [...ownExtensions.map(createExtension), ...scripts, 'COMMIT'])
      await client.query(sql).catch((error: unknown) => refused(timer.aborted ? 'statement timeout' : error));
    if (scripts.length > 0) await mark('yes');
  } finally {
    client.end().catch(() => undefined);
  }
}

/** The record of a failure needs the server, so a lost connection is still thrown. */
function refused(error: unknown): never {
  throw postgresError('POSTGRES_REFUSED', messageOf(error));
}

async function checkLocale(run: RunSql, { database, locale }: Setup): Promise<void> {
  if (!locale) return;
  const [{ has = '' } = {}] = await run<{ has: string }>(
    `SELECT ${localeOf(escapeLiteral(database))} AS has`,
  );
  if (!isSameLocale(has, `${locale['provider']} ${locale['name']}`))
    refused(`it was created with the locale ${has}, which cannot be changed`);
}

/** Records a refusal instead of throwing it. */
export async function setUpDatabase(run: RunSql, setup: Setup, logIn: LogIn): Promise<void> {
  const { database, extensions, initSql, owner, version } = setup;
  const record = (outcome: string): string =>
    `ALTER DATABASE ${escapeIdentifier(database)} SET ${outcomeSetting} = ${escapeLiteral(outcome)}`;
  const transaction = [
    `SET statement_timeout = ${setupLimitMs(setup)}`,
    // The server would log a failed statement.
    ...(hasSecretSql(setup) ? ['SET log_min_messages = panic'] : []),
    // An attempt whose worker has died may still be running.
    `SELECT pg_catalog.pg_advisory_xact_lock(pg_catalog.hashtext('${outcomeSetting}'))`,
    ...(owner ? [] : [record(version)]),
    ...(extensions.length > 0 ? [createExtensionsAsSuperuser(extensions)] : []),
    ...(initSql.length > 0 && !owner ? [initBlock(setup), ...afterInitBlock()] : []),
  ];
  try {
    await checkLocale(run, setup);
    await withInitSqlLimit(() => run(transaction.join('; '), database), refused);
    if (!owner) return;
    await withInitSqlLimit(() => runAsTenant(run, setup, logIn), refused);
    await run(record(version));
  } catch (error) {
    const message = messageOf(error);
    if (!isPostgresError(error, 'POSTGRES_REFUSED') && !message.includes('statement timeout')) throw error;
    await run(record(failureOf(setup, error)));
  }
}
