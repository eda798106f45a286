import { escapeIdentifier, escapeLiteral } from '../client/driver.ts';
import { isUser } from './catalog.ts';

export const createExtension = (name: string): string =>
  `CREATE EXTENSION IF NOT EXISTS ${escapeIdentifier(name)} CASCADE`;

/**
 * An extension's script runs as a superuser, and looks names up in a schema that users can write to. A user's function or operator
 * with a closer signature would be called instead of the one that is meant. So those have other names until the script has ended.
 * No other session sees that, because it is all one transaction.
 */
export function createExtensionsAsSuperuser(names: string[]): string {
  const block = `DECLARE functions json; operators json; BEGIN
    IF ARRAY(SELECT extname::text FROM pg_extension) @> ARRAY[${names.map(escapeLiteral).join(', ')}]::text[] THEN RETURN; END IF;
    LOCK TABLE pg_proc, pg_operator IN SHARE ROW EXCLUSIVE MODE;
    SELECT json_object_agg(oid, proname) INTO functions FROM pg_proc WHERE ${isUser('proowner')};
    SELECT json_object_agg(oid, oprname) INTO operators FROM pg_operator WHERE ${isUser('oprowner')};
    UPDATE pg_proc SET proname = 'quorate_hidden_' || key FROM json_each_text(functions) WHERE oid = key::oid;
    UPDATE pg_operator SET oprname = 'quorate_hidden_' || key FROM json_each_text(operators) WHERE oid = key::oid;
    SET LOCAL search_path = public;
    ${names.map((name) => `${createExtension(name)};`).join(' ')}
    SET LOCAL search_path = pg_catalog, pg_temp;
    UPDATE pg_proc SET proname = value FROM json_each_text(functions) WHERE oid = key::oid;
    UPDATE pg_operator SET oprname = value FROM json_each_text(operators) WHERE oid = key::oid;
  END`;
  return `DO ${escapeLiteral(block)}`;
}
