import { escapeLiteral } from '../client/driver.ts';
import type { Database } from '../source/connections.ts';
import { firstRowBody } from './as-owner.ts';
import { isUser } from './catalog.ts';

/**
 * Runs a query that may call anything, as one of `drillQueries` does through a view or the search path. It runs as a role that can
 * read all of this database, and otherwise has the rights of the database's owner. That role exists only in a transaction that is
 * rolled back. So this needs a superuser on a primary.
 */

const role = '"quorate-stand-in"';

const block = (query: string): string => `DECLARE found_name name; result json; BEGIN
  BEGIN
    CREATE ROLE ${role} BYPASSRLS IN ROLE pg_read_all_stats;
    FOR found_name IN SELECT pg_get_userbyid(datdba) FROM pg_database WHERE datname = current_database() AND ${isUser('datdba')}
    LOOP EXECUTE format('GRANT %I TO ${role}', found_name); END LOOP;
    FOR found_name IN SELECT nspname FROM pg_namespace WHERE nspname !~ '^pg_' AND nspname <> 'information_schema' LOOP
      EXECUTE format('GRANT USAGE ON SCHEMA %1$I TO ${role}; GRANT SELECT ON ALL TABLES IN SCHEMA %1$I TO ${role};
        GRANT SELECT ON ALL SEQUENCES IN SCHEMA %1$I TO ${role}', found_name);
    END LOOP;
    CREATE FUNCTION pg_temp.stand_in(text) RETURNS json LANGUAGE plpgsql SECURITY DEFINER AS ${escapeLiteral(firstRowBody)};
    ALTER FUNCTION pg_temp.stand_in(text) OWNER TO ${role};
    SET LOCAL search_path TO DEFAULT;
    SET LOCAL TimeZone TO DEFAULT;
    SET LOCAL row_security = on;
    result := pg_temp.stand_in(${escapeLiteral(query)}::pg_catalog.text);
    RAISE SQLSTATE 'QR000';
  EXCEPTION WHEN SQLSTATE 'QR000' THEN NULL; END;
  PERFORM set_config('quorate.first_row', result::text, true);
END`;

/** The columns are null if there is no row. The query has the database's own search path. */
export async function firstRowAsStandIn<Row extends object>(
  database: Database,
  query: string,
): Promise<Partial<Row>> {
  const [row] = await database.run<{ found: Row | null }>(
    `DO ${escapeLiteral(block(query))}; SELECT nullif(current_setting('quorate.first_row'), '')::json AS found`,
  );
  return row?.found ?? {};
}
