import { sizeText } from '../../../members/backup/size.ts';
import { compareMinors, compareVersions, minorOf } from '../../../members/spec/versions.ts';
import type { SourceCheck, SourceLink } from '../../../reconciler/source.ts';
import { parked } from '../events.ts';
import { skippedLts } from '../upgrade-path.ts';
import { accountRows, isCopied, isSystemUser } from './accounts.ts';
import { atSource, errnoOf, type Session, sourceServer, systemDatabases } from './sessions.ts';
import { type SourceSettings, sourceSettings } from './settings.ts';
import { databasesAt } from './snapshot.ts';

/** What prevents a copy of the source, and what it leaves out. It only reads. */

/** The first version that prints password hashes as text. */
const oldestVersion = '8.0.17';

/** MySQL's limit for a replication channel. */
const maxPasswordBytes = 32;

/** A member's number is never reused, so each cluster needs a range of server ids. */
const serverIds = 500;

const maxNames = 8;

const listed = (names: string[]): string =>
  names.slice(0, maxNames).join(', ') +
  (names.length > maxNames ? ` and ${names.length - maxNames} more` : '');

const isOn = (value = ''): boolean => /^(on|1|true)$/i.test(value);

export async function checkSource(link: SourceLink): Promise<SourceCheck> {
  const refused = (...problems: string[]): SourceCheck => ({ problems, skipped: [] });
  const { username = 'root', password = '' } = sourceServer(link);
  if (Buffer.byteLength(password) > maxPasswordBytes)
    return refused(
      `MySQL replicates only with a password of at most ${maxPasswordBytes} bytes: set a shorter one`,
    );
  const settings = sourceSettings.parse(link.settings);
  return atSource(link, async (source) => {
    const rows = await source.ask<{ Variable_name: string; Value: string }>('SHOW GLOBAL VARIABLES');
    const variables = Object.fromEntries(rows.map((row) => [row.Variable_name, row.Value]));
    const early = versionProblem(variables['version'] ?? '', link.version);
    if (early) return refused(early);
    const problems = variableProblems(variables, settings, link.isStandby);
    const grants = (await source.ask('SHOW GRANTS')).map((row) => String(Object.values(row)[0]));
    const missing = missingPrivileges(grants, link.isStandby);
    // Without them, the other queries would see only a part of the server.
    if (missing.length > 0)
      return refused(
        ...problems,
        `privileges are missing: GRANT ${missing.join(', ')} ON *.* TO ${username}`,
      );
    problems.push(...(await filterProblems(source, variables['version'] ?? '')));
    problems.push(...(await tableProblems(source, link)));
    return { problems, skipped: await skippedOf(source, link) };
  }).catch((error: unknown) => {
    if (errnoOf(error) !== 1045) throw error;
    return refused(`the source refuses the login of ${username}: correct the Secret of spec.source.secret`);
  });
}

export function versionProblem(reported: string, own: string): string | undefined {
  const [version = ''] = /^[\d.]+/.exec(reported) ?? [];
  if (/mariadb/i.test(reported)) return 'MySQL cannot replicate the GTIDs of MariaDB: load a dump instead';
  if (compareVersions(version, oldestVersion) < 0)
    return `the source runs ${version}: upgrade it to ${oldestVersion} or later`;
  if (compareMinors(version, own) > 0)
    return `the source runs ${version}, and a replica cannot be older: set spec.version to ${minorOf(version)} or later`;
  const lts = skippedLts(version, own);
  return lts && `replication from ${version} to ${own} skips an LTS series: set spec.version to ${lts}.x`;
}

export function variableProblems(
  source: Record<string, string>,
  { baseServerId, variables: own }: SourceSettings,
  isStandby: boolean,
): string[] {
  const needed = { log_bin: 'ON', gtid_mode: 'ON', binlog_format: 'ROW' };
  const problems = Object.entries(needed)
    .filter(([name, value]) => (source[name] ?? value) !== value)
    .map(([name, value]) => `${name} is ${source[name]}: set it to ${value} on the source`);
  const { lower_case_table_names: lowerCase = '0', server_id: id } = source;
  if (lowerCase !== (own['lower_case_table_names'] ?? '0'))
    problems.push(`lower_case_table_names differs: set it to ${lowerCase} in the my.cnf of spec.config`);
  if (isOn(source['partial_revokes']) && !isOn(own['partial_revokes']))
    problems.push('the source has partial_revokes: turn it on in the my.cnf of spec.config');
  const collision = serverIdProblem(Number(id), baseServerId, isStandby);
  if (collision) problems.push(collision);
  if (isStandby && !source['group_replication_group_name'])
    problems.push('the source is no cluster of Quorate: remove spec.source.standby to migrate from it');
  else if (isStandby && !isOn(source['group_replication_single_primary_mode']))
    problems.push(
      'a standby cannot make a multi-primary group read-only: remove spec.multiMaster from the source',
    );
  return problems;
}

export function serverIdProblem(id: number, baseServerId: number, isStandby: boolean): string | undefined {
  const distance = id - baseServerId;
  return distance < serverIds && distance > (isStandby ? -serverIds : 0)
    ? `a member could get the source's server_id ${id}: set spec.baseServerId to ${baseServerId + 1000}`
    : undefined;
}

/** `grants`: the output of SHOW GRANTS, which includes the active roles. */
export function missingPrivileges(grants: string[], isStandby: boolean): string[] {
  const has = grants.flatMap((grant) => /^GRANT ([^`]+) ON \*\.\* TO /.exec(grant)?.[1]?.split(/, ?/) ?? []);
  if (has.includes('ALL PRIVILEGES')) return [];
  return [
    ...['SELECT', 'SHOW VIEW', 'TRIGGER', 'EVENT', 'PROCESS', 'REPLICATION SLAVE', 'REPLICATION CLIENT'],
    has.includes('RELOAD') ? 'RELOAD' : 'LOCK TABLES',
    // To make the source read-only after a forced promotion.
    ...(isStandby ? ['SUPER'] : []),
  ].filter((privilege) => !has.includes(privilege));
}

/** A database that is not in the binlog would silently go stale. */
async function filterProblems({ ask }: Session, version: string): Promise<string[]> {
  const name = compareMinors(version, '8.2') < 0 ? 'MASTER' : 'BINARY LOG';
  const [status] = await ask<{ Binlog_Do_DB: string; Binlog_Ignore_DB: string }>(`SHOW ${name} STATUS`);
  const ignored = (status?.Binlog_Ignore_DB ?? '')
    .split(',')
    .filter((database) => database !== '' && !systemDatabases.includes(`'${database}'`));
  return status?.Binlog_Do_DB || ignored.length > 0
    ? ['the binlog omits databases: remove binlog-do-db and binlog-ignore-db from the source']
    : [];
}

const userTables = `information_schema.tables WHERE table_type = 'BASE TABLE' AND table_schema NOT IN ${systemDatabases}`;

const tablesWhere = async ({ ask }: Session, condition: string): Promise<string[]> =>
  (
    await ask<{ name: string }>(
      `SELECT CONCAT(table_schema, '.', table_name) AS name FROM ${userTables} AND ${condition} ORDER BY 1`,
    )
  ).map(({ name }) => name);

const withColumn = (condition: string): string =>
  `(table_schema, table_name) IN (SELECT table_schema, table_name FROM information_schema.columns WHERE ${condition})`;

const refusedTables = [
  // MySQL also shows a unique key without NULLs as PRI, and Group Replication accepts it.
  [`NOT ${withColumn("column_key = 'PRI'")}`, 'Group Replication needs a primary key: add one to'],
  ["engine <> 'InnoDB'", 'Group Replication needs InnoDB: run ALTER TABLE … ENGINE=InnoDB on'],
  ["create_options LIKE '%ENCRYPTION=_Y_%'", "members have no keyring: run ALTER TABLE … ENCRYPTION='N' on"],
] as const;

async function tableProblems(source: Session, { roomBytes }: SourceLink): Promise<string[]> {
  const problems: string[] = [];
  for (const [condition, remedy] of refusedTables) {
    const names = await tablesWhere(source, condition);
    if (names.length > 0) problems.push(`${remedy} ${listed(names)}`);
  }
  // mysqldump escapes these names wrongly when it lists their routines.
  const odd = (await databasesAt(source)).filter((name) => /['\\\n\r]/.test(name));
  if (odd.length > 0)
    problems.push(
      `mysqldump fails on a quote, backslash or line break in a database's name: rename ${listed(odd)}`,
    );
  const { bytes } = await source.one<{ bytes: string | null }>(
    `SELECT SUM(data_length + index_length) AS bytes FROM ${userTables} AND engine = 'InnoDB'`,
  );
  // The rest is for the redo log, the binlog and the system tables.
  const needed = Number(bytes) * 1.1 + 2 ** 28;
  if (roomBytes !== undefined && needed > roomBytes)
    problems.push(
      `the data needs a volume of ${sizeText(needed)}: raise the size in spec.volumeClaimTemplate`,
    );
  return problems;
}

export async function skippedOf(source: Session, link: SourceLink): Promise<string[]> {
  const { variables } = sourceSettings.parse(link.settings);
  const rows = (await accountRows(source)).filter(({ user }) => !isSystemUser(user));
  const plugins = ['caching_sha2_password', 'sha256_password'];
  if (isOn(variables['mysql_native_password']) && compareMinors(link.version, '9.0') < 0)
    plugins.push('mysql_native_password');
  const own = rows.filter((row) => !isCopied(row, link.isStandby));
  const locked = rows.filter((row) => !own.includes(row) && !plugins.includes(row.plugin));
  const rounded = await tablesWhere(source, withColumn("data_type = 'float' AND numeric_scale IS NULL"));
  const events = link.isStandby
    ? []
    : await source.ask<{ name: string }>(
        `SELECT CONCAT(event_schema, '.', event_name) AS name FROM information_schema.events WHERE ${parked} ORDER BY 1`,
      );
  const found: [string, string[]][] = [
    [
      'whether these events are enabled, which a replica does not know; they are off until you run ALTER EVENT … ENABLE after the promotion',
      events.map(({ name }) => name),
    ],
    ['accounts that Quorate or the provider owns', own.map(({ user, host }) => `${user}@${host}`)],
    [
      'passwords for a plugin that the members lack; the accounts are locked',
      locked.map(({ user, host, plugin }) => `${user}@${host} (${plugin})`),
    ],
    ['digits of FLOAT values beyond the sixth, which mysqldump rounds', rounded],
    [
      'the SQL types of values within JSON, which become numbers and strings',
      await tablesWhere(source, withColumn("data_type = 'json'")),
    ],
  ];
  return [
    ...found.flatMap(([what, names]) => (names.length > 0 ? `${what}: ${listed(names)}` : [])),
    'server settings, plugins, histograms and the tables of the database mysql, except for time zones',
  ];
}
