import type { Client, ClientConfig } from 'pg';
import { messageOf, type QuorateError } from '../../../errors/catalogue.ts';
import type { MemberOptions, TrustedName } from '../../../members/auth/credentials.ts';
import { ownRole } from '../account.ts';
import { postgresError } from '../errors.ts';
import { clientPort } from '../pod/files.ts';
import { createClient } from './driver.ts';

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
export async function openClient(config: ClientConfig, signal: AbortSignal): Promise<Client> {
  async function as(user: string): Promise<Client> {
    signal.throwIfAborted();
    const client = createClient({ port: clientPort, ...config, user });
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
    return await as(ownRole);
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

/** Opens a new connection per query, because an existing session sees a reload late. */
export const sqlRunner =
  (host: string, { timeoutMs, signal, password, tls }: MemberOptions): RunSql =>
  async <Row extends object>(text: string, database = 'postgres'): Promise<Row[]> => {
    const limits = { connectionTimeoutMillis: timeoutMs, query_timeout: timeoutMs };
    const config = { host, database, password, application_name: 'quorate', options: ownSettings, ...limits };
    let client: Client | undefined;
    try {
      client = await openClient({ ...config, ...tlsOptions(tls) }, signal);
      return [await client.query<Row>(text)].flat().at(-1)?.rows ?? [];
    } catch (error) {
      signal.throwIfAborted();
      throw errorOf(host, error, client === undefined);
    } finally {
      void client?.end().catch(() => undefined);
    }
  };
