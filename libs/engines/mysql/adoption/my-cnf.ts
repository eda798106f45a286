import type { Session, Variables } from '../source/sessions.ts';

/** The settings of a source on which its clients depend, for the cluster's `my.cnf`. */

/** With the members' defaults. */
const carried: Variables = {
  sql_mode:
    'ONLY_FULL_GROUP_BY,STRICT_TRANS_TABLES,NO_ZERO_IN_DATE,NO_ZERO_DATE,ERROR_FOR_DIVISION_BY_ZERO,NO_ENGINE_SUBSTITUTION',
  character_set_server: 'utf8mb4',
  collation_server: 'utf8mb4_0900_ai_ci',
  lower_case_table_names: '0',
  transaction_isolation: 'REPEATABLE-READ',
  explicit_defaults_for_timestamp: 'ON',
  div_precision_increment: '4',
  group_concat_max_len: '1024',
  default_week_format: '0',
  lc_time_names: 'en_US',
  block_encryption_mode: 'aes-128-ecb',
  innodb_ft_min_token_size: '3',
  innodb_ft_enable_stopword: 'ON',
  ngram_token_size: '2',
  innodb_strict_mode: 'ON',
  auto_increment_increment: '1',
  auto_increment_offset: '1',
  event_scheduler: 'ON',
  local_infile: 'OFF',
  partial_revokes: 'OFF',
  activate_all_roles_on_login: 'OFF',
  skip_name_resolve: 'OFF',
};

/** Only a higher value is carried. */
const limits: Record<string, number> = {
  max_allowed_packet: 64 << 20,
  max_connections: 151,
  wait_timeout: 28_800,
};

const removedModes =
  /\b(NO_AUTO_CREATE_USER|NO_(FIELD|KEY|TABLE)_OPTIONS|DB2|MAXDB|MSSQL|MYSQL323|MYSQL40|ORACLE|POSTGRESQL)\b,?/g;

/** MySQL 8.0 refuses these modes of 5.7. */
export const withoutRemovedModes = (text: string): string =>
  text.replaceAll(removedModes, '').replace(/,(?='|$)/, '');

const isOffset = (zone: string): boolean => /^[+-]\d/.test(zone);

export async function carriedSettings({ ask }: Session, variables: Variables): Promise<Variables> {
  const { sql_mode: mode = '', time_zone: zone = '' } = variables;
  const given = Object.entries({ ...variables, sql_mode: withoutRemovedModes(mode) })
    .filter(
      ([name, value]) => (carried[name] ?? value) !== value || Number(value) > (limits[name] ?? Infinity),
    )
    .map(([name, value]) => [name, value.replace(/^utf8(?=_|$)/, 'utf8mb3')]);
  const native = await ask(
    "SELECT 1 FROM mysql.user WHERE plugin = 'mysql_native_password' AND user NOT LIKE 'mysql.%' LIMIT 1",
  );
  return {
    ...Object.fromEntries(given),
    ...(isOffset(zone) && { default_time_zone: zone }),
    ...(native.length > 0 && { mysql_native_password: 'ON' }),
  };
}

/**
 * The members' variable TZ, given the source's. A named zone cannot be in `my.cnf`: a new server does not know it yet, and
 * would not start.
 */
export function zoneVariable(
  { time_zone: zone = '' }: Variables,
  given: string | undefined,
): string | undefined {
  if (zone === 'SYSTEM') return given || undefined;
  return isOffset(zone) ? undefined : zone;
}

export const optionFile = (settings: Variables): string =>
  ['[mysqld]', ...Object.entries(settings).map(([name, value]) => `${name}=${value || '""'}`), ''].join('\n');
