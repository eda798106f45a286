import type { Client, ClientConfig } from 'pg';
import {
  type MemberOptions,
  messageOf,
  type OwnLogin,
  type QuorateError,
  type TrustedName,
  withEitherPassword,
} from '../../../sdk/internal/engine.ts';
import { ownRole } from '../account.ts';
import { postgresError } from '../errors.ts';
import { clientPort } from '../pod/files.ts';
import { loginOptions, loginSettings, parserSettings } from '../session-settings.ts';
import { createClient } from './driver.ts';
import { ownersSettings } from './marks.ts';

export const tlsOptions = (tls: TrustedName | undefined) =>
  tls ? { ssl: { ca: tls.authority, servername: tls.name } } : {};

/**
 * Overrides server, role and database settings: our queries must show in pg_stat_activity, commits must be synchronous,
 * and errors must be in English.
 */
const ownSettings =
  '-c track_activities=on -c synchronous_commit=on -c lc_messages=C -c default_transaction_read_only=off';

/** The SQLSTATE, e.g. 42501. */
const codeOf = (error: unknown): string =>
  /^[0-9A-Z]{5}$/.exec((error as { code?: string }).code ?? '')?.[0] ?? '';

/** A wrong password, NOLOGIN, or a role that is no longer a superuser. */
const isLoginRefused = (error: unknown): boolean => /^(28|42501)/.test(codeOf(error));

/**
 * Logs in with Quorate's role. Falls back to `postgres`, since a cluster created by an earlier release may not have the
 * role yet. The signal closes the connection.
 */
export async function openClient(
  { otherPassword, ...config }: Omit<ClientConfig, 'password'> & OwnLogin,
  signal: AbortSignal,
): Promise<Client> {
  async function as(user: string, password = config.password): Promise<Client> {
    signal.throwIfAborted();
    // If spec.config sets this timeout, it also hits a live client that reads nothing, such as a backup whose storage stalls.
    const options = `${config.options ?? ''} ${loginOptions({ ...loginSettings, ...parserSettings, tcp_user_timeout: 0, jit: 'off' })}`;
    const client = createClient({ port: clientPort, ...config, options, user, password });
    const end = () => void client.end().catch(() => undefined);
    // A lost connection also rejects its pending queries.
    client.on('error', () => undefined).once('end', () => signal.removeEventListener('abort', end));
    signal.addEventListener('abort', end);
    try {
      await client.connect();
      return client;
    } catch (error) {
      signal.removeEventListener('abort', end);
      end();
      throw error;
    }
  }
  try {
    return await withEitherPassword({ password: config.password, otherPassword }, isLoginRefused, (each) =>
      as(ownRole, each),
    );
  } catch (error) {
    if (!isLoginRefused(error)) throw error;
    return as('postgres').catch((second: unknown) => Promise.reject(isLoginRefused(second) ? error : second));
  }
}

function errorOf(host: string, error: unknown, isLogin: boolean): QuorateError {
  const [code, { detail }] = [codeOf(error), error as { detail?: string }];
  const text = [host, messageOf(error), ...(detail ? [detail] : [])].join(': ');
  // During a TLS migration, pg_hba.conf rejects plaintext connections.
  if (isLogin && isLoginRefused(error) && !text.includes('pg_hba.conf'))
    return postgresError('POSTGRES_LOGIN_REFUSED', text);
  if (code === '53300') return postgresError('POSTGRES_TOO_BUSY', text);
  // These classes mean that the server is starting, shutting down or short of resources.
  return postgresError(
    code === '' || /^(57|08|53)/.test(code) ? 'POSTGRES_UNREACHABLE' : 'POSTGRES_REFUSED',
    text,
  );
}

/** Runs SQL and returns the rows of its last statement. The default database is `postgres`. */
export type RunSql = <Row extends object>(text: string, database?: string) => Promise<Row[]>;

export interface SessionOptions extends MemberOptions {
  /** How long a session waits for the next statement of a series. */
  lingerMs?: number;
}

/**
 * `run` opens a session per statement, because an existing session sees a reload late. A login costs more than most
 * statements, so successive calls of `query` share one. They must leave no state in it. It ends with the next `run`, or `endSession`.
 */
export function sqlSessions(
  host: string,
  { timeoutMs, signal, password, otherPassword, tls, lingerMs = 50 }: SessionOptions,
): { run: RunSql; query: <Row extends object>(text: string) => Promise<Row[]>; endSession(): void } {
  const limits = { connectionTimeoutMillis: timeoutMs, query_timeout: timeoutMs };
  const config = { host, password, otherPassword, application_name: 'quorate', ...limits };
  const end = (client: Client | undefined): void => void client?.end().catch(() => undefined);
  let idle: { client: Client; timer: NodeJS.Timeout } | undefined;
  function takeIdle(): Client | undefined {
    const taken = idle;
    idle = undefined;
    clearTimeout(taken?.timer);
    return taken?.client;
  }
  let overridden: Record<string, string> | undefined;
  /** Undoes the settings of a user's database, which could end the session. */
  async function optionsFor(database: string): Promise<string> {
    if (database === 'postgres') return ownSettings;
    overridden ??= Object.fromEntries(
      (await execute<{ name: string; value: string }>(ownersSettings, 'postgres', true)).map(
        ({ name, value }) => [name, value],
      ),
    );
    return `${loginOptions(overridden)} ${ownSettings}`;
  }
  async function execute<Row extends object>(
    text: string,
    database: string,
    isShared: boolean,
  ): Promise<Row[]> {
    const options = await optionsFor(database);
    if (!isShared) end(takeIdle());
    let client = takeIdle();
    try {
      client ??= await openClient({ ...config, options, database, ...tlsOptions(tls) }, signal);
      const rows = [await client.query<Row>(text)].flat().at(-1)?.rows ?? [];
      if (isShared && !idle) idle = { client, timer: setTimeout(() => end(takeIdle()), lingerMs) };
      else end(client);
      return rows;
    } catch (error) {
      end(client);
      signal.throwIfAborted();
      throw errorOf(host, error, client === undefined);
    }
  }
  return {
    run: (text, database = 'postgres') => execute(text, database, false),
    query: (text) => execute(text, 'postgres', true),
    endSession: () => end(takeIdle()),
  };
}

export const sqlRunner = (host: string, options: MemberOptions): RunSql => sqlSessions(host, options).run;

/** A session of one of the users. */
export async function logInAs(
  host: string,
  { timeoutMs, tls }: MemberOptions,
  login: { user: string; password: string; database: string },
): Promise<Client> {
  const limits = { connectionTimeoutMillis: timeoutMs, query_timeout: timeoutMs };
  const client = createClient({ host, port: clientPort, ...login, ...limits, ...tlsOptions(tls) });
  await client.on('error', () => undefined).connect();
  return client;
}
