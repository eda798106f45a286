import { Readable } from 'node:stream';
import { type BackupAccess, messageOf, type OpenSnapshot } from '../../../sdk/internal/plan.ts';
import { newBackupSlot } from '../client/backup-holds.ts';
import { openClient, tlsOptions } from '../client/connection.ts';
import { postgresError } from '../errors.ts';
import { dataFolder } from '../pod/files.ts';

/**
 * The snapshot of the data is atomic, and that of the WAL is not older, so crash recovery makes them consistent. A slot keeps the WAL
 * between the two. Only PITR needs the backup label: without it, recovery could not stop before the end of the WAL.
 */

export const checkpointTimeoutMs = 15 * 60_000;

const noTimeouts = '-c statement_timeout=0 -c idle_session_timeout=0';

const outsideTablespaces = `SELECT spcname AS name FROM pg_tablespace, pg_tablespace_location(oid) AS path
  WHERE path LIKE '/%' AND path NOT LIKE '${dataFolder}/%'`;

/** The slot and the backup mode end with the session. */
export async function backupModeOn(
  host: string,
  { password, otherPassword, tls, signal }: BackupAccess,
): Promise<Required<Pick<OpenSnapshot, 'end' | 'close'>>> {
  const fail = (error: unknown): Promise<never> =>
    Promise.reject(postgresError('POSTGRES_UNREACHABLE', `${host}: ${messageOf(error)}`));
  const config = {
    ...{
      host,
      password,
      otherPassword,
      database: 'postgres',
      application_name: 'quorate-backup',
      options: noTimeouts,
    },
    ...{
      connectionTimeoutMillis: 5000,
      query_timeout: checkpointTimeoutMs,
      keepAlive: true,
      keepAliveInitialDelayMillis: 10_000,
    },
    ...tlsOptions(tls && { authority: tls.authority, name: host }),
  };
  const client = await openClient(config, signal).catch(fail);
  const ask = <Row extends object = Record<string, string>>(text: string): Promise<Row[]> =>
    client.query(text).then(({ rows }) => rows, fail);
  const close = (): Promise<void> => client.end().catch(() => undefined);
  try {
    const [outside] = await ask(outsideTablespaces);
    if (outside)
      throw postgresError(
        'POSTGRES_REFUSED',
        `the tablespace ${outside['name']} is not on the data volume: set type: physical`,
      );
    // Before the checkpoint, from which recovery starts. A server that drops the slot's WAL also ends its session.
    await ask(`SELECT pg_create_physical_replication_slot('${await newBackupSlot(ask)}', true, true)`);
    await ask("SELECT pg_backup_start('quorate', true)");
  } catch (error) {
    await close();
    throw error;
  }
  return {
    close,
    async end() {
      const [stopped] = await ask('SELECT labelfile FROM pg_backup_stop(false)');
      const label = Buffer.from(stopped?.['labelfile'] ?? '');
      return [{ name: 'backup_label', open: () => Readable.from([label], { objectMode: false }) }];
    },
  };
}
