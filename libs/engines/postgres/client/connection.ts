import type { Client, ClientConfig } from 'pg';
import { messageOf, type QuorateError } from '../../../errors/catalogue.ts';
import type { MemberOptions, TrustedName } from '../../../members/auth/credentials.ts';
import { ownRole } from '../account.ts';
import { postgresError } from '../errors.ts';
import { clientPort } from '../pod/files.ts';
import { driver } from './driver.ts';

/** As the driver wants it. */
export const tlsOptions = (tls: TrustedName | undefined) =>
  tls ? { ssl: { ca: tls.authority, servername: tls.name } } : {};

/**
 * Whatever is set for all, for a role or for a database: what we ask can be found among the running queries, a commit waits until it is
 * confirmed, and errors are in the words that we know.
 */
const ownSettings =
  '-c track_activities=on -c synchronous_commit=on -c lc_messages=C -c default_transaction_read_only=off';

/** PostgreSQL's own code for an error, e.g. 42501. */
const codeOf = (error: unknown): string =>
  /^[0-9A-Z]{5}$/.exec((error as { code?: string }).code ?? '')?.[0] ?? '';

/** A wrong password, a role that may not log in, or one that is no superuser any more. */
const isLoginRefused = (error: unknown): boolean => /^(28|42501)/.test(codeOf(error));

/** Logs in with Quorate's role; as `postgres` where an earlier release has made the cluster, until that role is there. The signal ends it. */
export async function openClient(config: ClientConfig, signal: AbortSignal): Promise<Client> {
  async function as(user: string): Promise<Client> {
    signal.throwIfAborted();
    const client = new (driver().Client)({ port: clientPort, ...config, user });
    const end = () => void client.end().catch(() => undefined);
    // A lost connection ends what is asked on it, too.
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
  const said = [host, messageOf(error), ...(detail ? [detail] : [])].join(': ');
  // While members turn to TLS, pg_hba.conf refuses one who comes without.
  if (isLogin && isLoginRefused(error) && !said.includes('pg_hba.conf'))
    return postgresError('POSTGRES_LOGIN_REFUSED', said);
  if (code === '53300') return postgresError('POSTGRES_TOO_BUSY', said);
  // These classes tell that it is starting or ending, or lacks resources.
  return postgresError(
    code === '' || /^(57|08|53)/.test(code) ? 'POSTGRES_UNREACHABLE' : 'POSTGRES_REFUSED',
    said,
  );
}

/** Runs SQL in a database, `postgres` unless told otherwise, and answers its rows. */
export type Ask = <Row extends object>(text: string, database?: string) => Promise<Row[]>;

/** Asks the server there. Each time by another connection: what a reload has changed, one that is there learns later. */
export const askPostgres =
  (host: string, { timeoutMs, signal, password, tls }: MemberOptions): Ask =>
  async <Row extends object>(text: string, database = 'postgres'): Promise<Row[]> => {
    const limits = { connectionTimeoutMillis: timeoutMs, query_timeout: timeoutMs };
    const config = { host, database, password, application_name: 'quorate', options: ownSettings, ...limits };
    let client: Client | undefined;
    try {
      client = await openClient({ ...config, ...tlsOptions(tls) }, signal);
      return (await client.query<Row>(text)).rows;
    } catch (error) {
      signal.throwIfAborted();
      throw errorOf(host, error, client === undefined);
    } finally {
      void client?.end().catch(() => undefined);
    }
  };
