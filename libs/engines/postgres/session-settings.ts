/**
 * A database's owner can give all its sessions settings, with ALTER DATABASE … SET, and can put operators and functions on their search
 * path. Options in the login override both. So every session of Quorate's superuser has these, and no query has to qualify a name. Pure.
 */

/** For `options` in a connection string, or PGOPTIONS. */
export const loginOptions = (settings: Record<string, string | number>): string =>
  Object.entries(settings)
    .map(([name, value]) => `-c ${name}=${String(value).replace(/[\\\s]/g, '\\$&')}`)
    .join(' ');

/** They decide whether a session can begin, and as which role. */
export const loginSettings = {
  role: 'none',
  local_preload_libraries: '',
  statement_timeout: 0,
  lock_timeout: 0,
};

/** They decide what a statement means, and what its planning evaluates. */
export const parserSettings = {
  search_path: 'pg_catalog,pg_temp',
  standard_conforming_strings: 'on',
  backslash_quote: 'safe_encoding',
  array_nulls: 'on',
  transform_null_equals: 'off',
  quote_all_identifiers: 'off',
  constraint_exclusion: 'off',
  exit_on_error: 'off',
};
