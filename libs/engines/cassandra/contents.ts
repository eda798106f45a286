import {
  type BackupAccess,
  type Bounds,
  type Contents,
  type ContentsDriver,
  checksumOf,
  type Field,
  type Inventory,
  messageOf,
  type Range,
  routeTo,
  splitByKey,
} from '../../sdk/internal/engine.ts';
import { quoted } from './client/cql.ts';
import { openAsOwnUser } from './client/login.ts';
import { type PagedSession, type Session, textOf, textsOf, type Value } from './client/session.ts';
import { defaultSuperuser, ownUser } from './client/users.ts';
import { ports } from './pod/start.ts';
import { app, systemKeyspace } from './resource.ts';

/**
 * Hashes rows by ranges of tokens. Any cell may have a TTL, so a table has two ranges: all of it, which two clusters share
 * only at one moment, and the cells that are known to last.
 */

/** The names are quoted. */
interface Rows extends Range, Bounds<string> {
  table: string;
  token: string;
  /** The columns that are hashed as they are. */
  columns: string[];
  /** Those that count only without a TTL. */
  cells: string[];
}

/** `TTL()` takes these in every version. It refuses collections and user types that are not frozen. */
const singleCell =
  /^((frozen|vector)<.*|ascii|(big|small|tiny|var)?int|blob|boolean|date|decimal|double|duration|float|inet|text|time|timestamp|(time)?uuid)$/;

async function inventoryAt({ query }: Session): Promise<Inventory> {
  const objects: Record<string, string> = {};
  const texts: Record<string, string> = {};
  for (const row of await query('DESCRIBE SCHEMA')) {
    const [keyspace, kind, own, statement = ''] = row.map(textOf);
    const name = kind === 'keyspace' ? `keyspace ${own}` : `${kind} ${keyspace}.${own}`;
    // Each version has other options.
    objects[name] = statement.split(/\sWITH /)[0] ?? '';
    texts[name] = statement;
  }
  for (const [who, what, permissions] of await query(
    'SELECT role, resource, permissions FROM system_auth.role_permissions',
  )) {
    const [role, resource] = [textOf(who), textOf(what)];
    const isOwn =
      [ownUser, defaultSuperuser.name].includes(role) ||
      /:(grants|options)$/.test(role) ||
      (role === app && resource === 'data');
    if (!isOwn && permissions) objects[`grant on ${resource} to ${role}`] = textsOf(permissions).join();
  }
  const [[version] = []] = await query('SELECT release_version FROM system.local');
  return { objects, definitions: { dialect: textOf(version), texts } };
}

async function rangesOf({ query }: Session, names: string[]): Promise<Rows[]> {
  const found = await query(
    'SELECT column_name, kind, type, position FROM system_schema.columns WHERE keyspace_name = ? AND table_name = ?',
    names,
  );
  found.sort(([, , , a], [, , , b]) => (a?.readInt32BE() ?? 0) - (b?.readInt32BE() ?? 0));
  const where = (kinds: RegExp, types = /./): string[] =>
    found.flatMap(([name, kind, type]) =>
      kinds.test(textOf(kind)) && types.test(textOf(type)) ? quoted(textOf(name)) : [],
    );
  const all: Rows = {
    name: `table ${names.join('.')}`,
    table: names.map(quoted).join('.'),
    token: `token(${where(/partition_key/).join()})`,
    columns: where(/./),
    cells: [],
    // A counter cannot have a TTL.
    expires: where(/./, /^counter$/).length === 0,
  };
  const cells = where(/regular/, singleCell);
  const lasting = {
    ...all,
    name: `${all.name} (cells without a TTL)`,
    columns: where(/partition_key|clustering/),
    cells,
    expires: false,
  };
  return cells.length > 0 ? [all, lasting] : [all];
}

async function tablesAt(session: Session): Promise<Rows[]> {
  const ranges: Rows[] = [];
  for (const row of await session.query('SELECT keyspace_name, table_name FROM system_schema.tables'))
    if (!systemKeyspace.test(textOf(row[0]))) ranges.push(...(await rangesOf(session, row.map(textOf))));
  return [
    ...ranges,
    {
      name: 'roles',
      skipped: 'backups carry only their grants',
      table: '',
      token: '',
      columns: [],
      cells: [],
    },
  ];
}

/** A backup has what any replica has, so this reads as many as there are. */
async function* select({ rows }: PagedSession, statement: string): AsyncGenerator<Value[]> {
  let hasBegun = false;
  for (const level of ['all', 'quorum', 'one'] as const)
    try {
      for await (const row of rows(statement, level)) {
        hasBegun = true;
        yield row;
      }
      return;
    } catch (error) {
      if (hasBegun || level === 'one' || !messageOf(error).includes('Cannot achieve consistency'))
        throw error;
    }
}

function rowsIn({ table, token, from, to }: Rows): string {
  const bounds = [from && `${token} >= ${from}`, to && `${token} < ${to}`].filter(Boolean).join(' AND ');
  return `FROM ${table}${bounds && ` WHERE ${bounds}`}`;
}

async function* itemsIn(session: PagedSession, range: Rows): AsyncGenerator<Field[]> {
  const { columns, cells } = range;
  const selected = [...cells.map((cell) => `TTL(${cell})`), ...cells, ...columns];
  for await (const row of select(session, `SELECT ${selected.join()} ${rowsIn(range)}`)) {
    const ttls = row.splice(0, cells.length);
    const fields = row.map((value, index) => (ttls[index] ? null : value));
    if (cells.length === 0 || fields.slice(0, cells.length).some(Boolean)) yield fields;
  }
}

const contentsAt = (session: PagedSession): Contents<Rows> => ({
  inventory: () => inventoryAt(session),
  tables: () => tablesAt(session),
  split: (range, items) =>
    splitByKey(range, async (rest) => {
      let count = 0;
      for await (const [value] of session.rows(`SELECT ${rest.token} ${rowsIn(rest)}`, 'one')) {
        const token = String(value?.readBigInt64BE());
        if (count++ >= items && token !== rest.from) return token;
      }
      return undefined;
    }),
  checksum: (range) => checksumOf(itemsIn(session, range)),
  async holds(query, keyspace) {
    if (keyspace !== undefined) await session.query(`USE ${quoted(keyspace)}`);
    // `count(*)` always has a row. Zero and false are all zero bytes.
    for await (const [value] of select(session, query)) return value?.some(Boolean) ?? false;
    return false;
  },
});

export const contentsDriver: ContentsDriver = {
  async open([name = ''], access: BackupAccess) {
    const { tls, signal } = access;
    const { host, port } = await routeTo(access, name, ports.client);
    const trusted = tls && { authority: tls.authority, name };
    return contentsAt(await openAsOwnUser(host, port, access, { signal, tls: trusted }));
  },
};
