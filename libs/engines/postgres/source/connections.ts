import { createHash } from 'node:crypto';
import { dirname } from 'node:path';
import type { Client, ClientConfig, QueryConfig } from 'pg';
import { messageOf } from '../../../errors/catalogue.ts';
import type { SourceLink, SourceServer } from '../../../reconciler/source.ts';
import { ownRole } from '../account.ts';
import { tlsOptions } from '../client/connection.ts';
import { driver, escapeLiteral } from '../client/driver.ts';
import { clientPort } from '../pod/files.ts';

/** The source pod's connections to both sides. They are reused, because it asks up to ten times a second. */

/** One database of a server. */
export interface Database {
  /** The rows of the last statement. */
  ask<Row extends object>(text: string, values?: unknown[]): Promise<Row[]>;
  /** The same without a timeout. TCP keepalives detect a lost server. */
  run<Row extends object>(text: string, values?: unknown[]): Promise<Row[]>;
}

/** The default database is `postgres`. */
export type Server = (database?: string) => Database;

export interface Connections {
  source: Server;
  /** Throws if the cluster has no primary. */
  primary(): Server;
}

interface Connection {
  client: Client;
  connected: Promise<unknown>;
  idle?: NodeJS.Timeout;
}

const [connectTimeoutMs, queryTimeoutMs, idleMs] = [3000, 10_000, 10_000];

/** Both sides must print equal values as equal text, whatever their versions and settings. */
const shared = {
  ...{
    search_path: 'pg_catalog',
    row_security: 'off',
    default_transaction_read_only: 'off',
    statement_timeout: 0,
  },
  ...{
    DateStyle: 'ISO',
    IntervalStyle: 'postgres',
    TimeZone: 'UTC',
    extra_float_digits: 0,
    bytea_output: 'hex',
    lc_monetary: 'C',
  },
};

/** Statements and their parameters may hold passwords, and must reach neither a log nor a statistics view. */
const own = {
  ...shared,
  ...{
    synchronous_commit: 'on',
    log_statement: 'none',
    log_min_error_statement: 'panic',
    track_activities: 'off',
  },
  ...{ log_min_duration_statement: -1, log_min_duration_sample: -1, log_transaction_sample_rate: 0 },
  ...{ log_parameter_max_length: 0, 'pg_stat_statements.track': 'none', 'pgaudit.log': 'none' },
};

const optionsOf = (settings: object): string =>
  Object.entries(settings)
    .map(([name, value]) => `-c ${name}=${value}`)
    .join(' ');

export function serverOf({ server }: SourceLink): SourceServer {
  if (!server) throw new Error('spec.source has no host');
  return server;
}

/** The SQLSTATE, or the system's error code. */
export const codeOf = (error: unknown): string => (error as { cause?: { code?: string } }).cause?.code ?? '';

export function connect(link: SourceLink): Connections {
  const open = new Map<string, Connection>();
  const close = (key: string, client: Client): void => {
    if (open.get(key)?.client === client) open.delete(key);
    client.end().catch(() => undefined);
  };
  link.signal.addEventListener('abort', () => {
    for (const [key, { client }] of open) close(key, client);
  });

  function connectionTo(key: string, config: ClientConfig): Connection {
    const client = new (driver().Client)({
      ...{ application_name: 'quorate-source', connectionTimeoutMillis: connectTimeoutMs },
      ...{ keepAlive: true, keepAliveInitialDelayMillis: 5000, ...config },
    });
    client.on('error', () => close(key, client));
    const connection = { client, connected: client.connect() };
    open.set(key, connection);
    return connection;
  }

  async function query<Row extends object>(config: ClientConfig, request: QueryConfig): Promise<Row[]> {
    link.signal.throwIfAborted();
    const key = JSON.stringify([config.host, config.port, config.user, config.database]);
    const connection = open.get(key) ?? connectionTo(key, config);
    const { client, connected } = connection;
    clearTimeout(connection.idle);
    try {
      await connected;
      const rows = [await client.query<Row>(request)].flat().at(-1)?.rows ?? [];
      connection.idle = setTimeout(() => close(key, client), idleMs).unref();
      return rows;
    } catch (cause) {
      close(key, client);
      throw new Error(`${config.host}: ${messageOf(cause) || (cause as { code?: string }).code}`, { cause });
    }
  }

  const serverWith =
    (configOf: () => ClientConfig): Server =>
    (database = 'postgres') => ({
      ask: (text, values = []) =>
        query({ ...configOf(), database }, { text, values, query_timeout: queryTimeoutMs } as QueryConfig),
      run: (text, values = []) => query({ ...configOf(), database }, { text, values }),
    });

  function sourceConfig(): ClientConfig {
    const { host, port, username = 'postgres', password = '', tls } = serverOf(link);
    // See conninfo.ts: members verify the source in the same way.
    const ssl = tls && { ca: tls.authority, ...(link.isStandby && { checkServerIdentity: () => undefined }) };
    const login = link.isStandby
      ? { user: ownRole, password: link.access().password }
      : { user: username, password };
    return { host, port, ...login, ...(ssl && { ssl }), options: optionsOf(shared) };
  }

  return {
    source: serverWith(sourceConfig),
    primary() {
      const { primary: host } = link.order();
      if (host === undefined) throw new Error('the cluster has no primary');
      return serverWith(() => {
        const { password, tls } = link.access();
        const secured = tlsOptions(tls && { authority: tls.authority, name: host });
        return { host, port: clientPort, user: ownRole, password, ...secured, options: optionsOf(own) };
      });
    },
  };
}

/** The only row of a query. */
export async function rowOf<Row extends object>(
  database: Database,
  text: string,
  values?: unknown[],
): Promise<Row> {
  const [row] = await database.ask<Row>(text, values);
  if (!row) throw new Error('a query returned no row');
  return row;
}

export async function hasFile(member: Database, path: string, content: string): Promise<boolean> {
  const { digest } = await rowOf<{ digest: string | null }>(
    member,
    `SELECT encode(sha256(pg_read_binary_file($1, 0, 10000000, true)), 'hex') AS digest`,
    [path],
  );
  return digest === createHash('sha256').update(content).digest('hex');
}

/** Replaces a file that only the member's server can read. COPY takes no parameters, so a setting carries the content. */
export async function writeFile(member: Database, path: string, content: string): Promise<void> {
  const command = `umask 077; mkdir -p ${dirname(path)} && base64 -d >${path}.new && mv ${path}.new ${path}`;
  await member.ask(`SELECT FROM set_config('quorate.file', $1, false)`, [
    Buffer.from(content).toString('base64'),
  ]);
  await member.ask(`COPY (SELECT current_setting('quorate.file')) TO PROGRAM ${escapeLiteral(command)}`);
}

export async function ensureFile(member: Database, path: string, content: string): Promise<void> {
  if (!(await hasFile(member, path, content))) await writeFile(member, path, content);
}

export const runProgram = (member: Database, command: string): Promise<unknown> =>
  member.run(`COPY (SELECT WHERE false) TO PROGRAM ${escapeLiteral(command)}`);

/** ALTER SYSTEM cannot run in a transaction. `undefined` resets the setting. */
export async function alterSystem(member: Database, name: string, value: string | undefined): Promise<void> {
  await member.ask(
    value === undefined ? `ALTER SYSTEM RESET ${name}` : `ALTER SYSTEM SET ${name} = ${escapeLiteral(value)}`,
  );
  await member.ask('SELECT pg_reload_conf()');
}

/** A session keeps its database's settings from when it connected. */
export const endClientSessions = `SELECT pg_terminate_backend(pid) FROM pg_stat_activity
  WHERE backend_type = 'client backend' AND usename <> '${ownRole}'`;
