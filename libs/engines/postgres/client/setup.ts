import { messageOf } from '../../../errors/catalogue.ts';
import { isPostgresError } from '../errors.ts';
import type { Setup } from '../setup.ts';
import type { RunSql } from './connection.ts';
import { escapeIdentifier, escapeLiteral } from './driver.ts';

/** The outcome is a setting of the database, so it commits with the SQL, and follows the data through failovers and restores. */
const [outcomeSetting, initSetting] = ['quorate.setup', 'quorate.initialized'];

/** The last outcome in each database, as JSON. */
export const setups = `(SELECT json_object_agg(datname, substr(line, ${outcomeSetting.length + 2})) FROM pg_db_role_setting
  JOIN pg_database ON pg_database.oid = setdatabase, unnest(setconfig) AS line
  WHERE setrole = 0 AND starts_with(line, '${outcomeSetting}='))`;

/** No failover starts while the step runs. */
export const setupLimitMs = 20_000;

/** In a SECURITY DEFINER function, SQL can neither return to the superuser nor end the transaction. */
const runAsOwner = `BEGIN
  FOR each_script IN 1 .. cardinality($1) LOOP EXECUTE $1[each_script]; END LOOP;
  SET CONSTRAINTS ALL IMMEDIATE;
END`;

function initBlock({ database, initSql }: Setup): string {
  const block = `DECLARE own pg_database; BEGIN
    SELECT * INTO own FROM pg_database WHERE datname = current_database();
    IF EXISTS (SELECT FROM pg_db_role_setting WHERE setdatabase = own.oid AND '${initSetting}=yes' = ANY (setconfig)) THEN RETURN; END IF;
    CREATE FUNCTION pg_temp.init_sql(text[]) RETURNS void LANGUAGE plpgsql SECURITY DEFINER
      SET search_path = "$user", public AS ${escapeLiteral(runAsOwner)};
    EXECUTE format('ALTER FUNCTION pg_temp.init_sql OWNER TO %I', pg_get_userbyid(own.datdba));
    ALTER DATABASE ${escapeIdentifier(database)} SET ${initSetting} = 'yes';
    PERFORM pg_temp.init_sql(ARRAY[${initSql.map(escapeLiteral).join(', ')}]::text[]);
  END`;
  return `DO ${escapeLiteral(block)}`;
}

/** Records a refusal instead of throwing it. */
export async function setUpDatabase(run: RunSql, setup: Setup): Promise<void> {
  const { database, extensions, initSql, version, attempt } = setup;
  const record = (outcome: string): string =>
    `ALTER DATABASE ${escapeIdentifier(database)} SET ${outcomeSetting} = ${escapeLiteral(outcome)}`;
  const transaction = [
    `SET statement_timeout = ${setupLimitMs}`,
    // An attempt whose worker has died may still be running.
    `SELECT pg_catalog.pg_advisory_xact_lock(pg_catalog.hashtext('${outcomeSetting}'))`,
    record(version),
    'SET search_path = public',
    ...extensions.map((name) => `CREATE EXTENSION IF NOT EXISTS ${escapeIdentifier(name)} CASCADE`),
    'SET search_path = pg_catalog, pg_temp',
    ...(initSql.length > 0 ? [initBlock(setup)] : []),
  ];
  try {
    await run(transaction.join('; '), database);
  } catch (error) {
    const message = messageOf(error);
    if (!isPostgresError(error, 'POSTGRES_REFUSED') && !message.includes('statement timeout')) throw error;
    await run(record(`${attempt} ${message.slice(0, 500)}`));
  }
}
