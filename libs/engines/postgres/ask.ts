import { messageOf } from '../../errors/catalogue.ts';
import type { MemberOptions, TrustedName } from '../../members/credentials.ts';
import { clientPort } from './begin.ts';
import { driver } from './driver.ts';
import { postgresError } from './errors.ts';

/** As the driver wants it. */
export const tlsOptions = (tls: TrustedName | undefined) =>
  tls ? { ssl: { ca: tls.authority, servername: tls.name } } : {};

/**
 * Whatever is set for all, for a role or for a database: what we ask can be found among the running queries, a commit waits until it is
 * confirmed, and errors are in the words that we know.
 */
const ownSettings = '-c track_activities=on -c synchronous_commit=on -c lc_messages=C';

/** Runs SQL in a database, `postgres` unless told otherwise, and answers its rows. */
export type Ask = <Row extends object>(text: string, database?: string) => Promise<Row[]>;

/** Asks the server there. Each time by another connection: what a reload has changed, one that is there learns later. */
export const askPostgres =
  (host: string, { timeoutMs, signal, password, tls }: MemberOptions): Ask =>
  async <Row extends object>(text: string, database = 'postgres'): Promise<Row[]> => {
    signal.throwIfAborted();
    const client = new (driver().Client)({
      ...{ host, port: clientPort, user: 'postgres', database, application_name: 'quorate' },
      ...{ connectionTimeoutMillis: timeoutMs, query_timeout: timeoutMs, password },
      ...{ ...tlsOptions(tls), options: ownSettings },
    });
    const abort = () => void client.end().catch(() => undefined);
    // A lost connection ends the query, too.
    client.on('error', () => undefined);
    signal.addEventListener('abort', abort);
    try {
      await client.connect();
      return (await client.query<Row>(text)).rows;
    } catch (error) {
      signal.throwIfAborted();
      // Five digits are PostgreSQL's own word, e.g. 42501; the first two tell that it is starting or ending.
      const { code = '', detail } = error as { code?: string; detail?: string };
      const isRefusal = /^[0-9A-Z]{5}$/.test(code) && !/^(57|08|53)/.test(code);
      throw postgresError(
        isRefusal ? 'POSTGRES_REFUSED' : 'POSTGRES_UNREACHABLE',
        [`${host}: ${messageOf(error)}`, ...(detail ? [detail] : [])].join(': '),
      );
    } finally {
      signal.removeEventListener('abort', abort);
      abort();
    }
  };
