import {
  type BackupAccess,
  type Contents,
  type ContentsDriver,
  oneReplicaSet,
  primaryAmong,
  splitByKey,
} from '../../../sdk/internal/engine.ts';
import { serverAt } from '../source/group.ts';
import { atHost, keptOpen, quoted, type Session } from '../source/sessions.ts';
import { invokerRoutines } from '../user-code.ts';
import { rightsAt } from './rights.ts';
import { checksumAt, keyAfter, type Rows, tablesAt } from './rows.ts';
import { schemaAt } from './schema.ts';

/** What a server holds, for comparisons. */

/** Those that change the results of queries. */
const settings = [
  ...['sql_mode', 'time_zone', 'collation_server', 'lower_case_table_names', 'transaction_isolation'],
  ...['explicit_defaults_for_timestamp', 'div_precision_increment', 'group_concat_max_len'],
  ...['default_week_format', 'lc_time_names', 'block_encryption_mode', 'innodb_ft_min_token_size'],
];

export const settingsAt = ({ one }: Session): Promise<Record<string, string>> =>
  one(`SELECT ${settings.map((name) => `CAST(@@GLOBAL.${name} AS CHAR) AS 'setting ${name}'`)}`);

export const contentsOf = (session: Session): Contents<Rows> => ({
  async inventory() {
    const { objects, definitions } = await schemaAt(session);
    for (const { name, value } of await rightsAt(session)) objects[name] = value;
    return { objects: { ...objects, ...(await settingsAt(session)) }, definitions };
  },
  tables: () => tablesAt(session),
  split: (range, items) => splitByKey(range, (rest) => keyAfter(session, rest, items)),
  checksum: (range) => checksumAt(session, range),
});

async function holds(
  { ask, askWithin }: Session,
  query: string,
  database: string | undefined,
): Promise<boolean> {
  const routines = await ask<{ statement: string }>(invokerRoutines);
  try {
    for (const { statement } of routines) await ask(`${statement} DEFINER`);
    await ask('SET SESSION sql_mode = DEFAULT, time_zone = DEFAULT, transaction_read_only = ON');
    if (database !== undefined) await ask(`USE ${quoted(database)}`);
    const rows = await askWithin(0)(query);
    return Object.values(rows[0] ?? {})[0] === 1;
  } finally {
    // The drill may compare the routines again.
    await ask('SET SESSION transaction_read_only = OFF');
    for (const { statement } of routines) await ask(`${statement} INVOKER`);
  }
}

export const primaryOf = (hosts: string[], access: BackupAccess): Promise<string> =>
  primaryAmong(hosts, async (host) => (await atHost(host, access, serverAt)).isPrimary);

export const contentsDriver: ContentsDriver = {
  async open(hosts, access) {
    const host = await primaryOf(hosts, access);
    return {
      ...contentsOf(await keptOpen((run) => atHost(host, access, run), access.signal)),
      holds: (query, database) => atHost(host, access, (session) => holds(session, query, database)),
    };
  },
  replicaSets: async (hosts, access) => oneReplicaSet(await primaryOf(hosts, access), hosts),
};
