import { randomBytes } from 'node:crypto';
import { Readable } from 'node:stream';
import type { ClientConfig, Connection, Submittable } from 'pg';
import { messageOf } from '../../../errors/catalogue.ts';
import { partsOf } from '../../../members/spec/versions.ts';
import type { Access, CopyPart } from '../../../reconciler/backup.ts';
import { openClient, tlsOptions } from '../client/connection.ts';
import { postgresError } from '../errors.ts';
import { backupName } from '../pod/files.ts';

/** How long a server may take to let somebody in, in milliseconds. */
const connectTimeoutMs = 5000;

/** So many bytes wait for their reader before the server is let wait, too. */
const mostWaitingBytes = 1 << 20;

/** It ends with its connection. */
const slotName = (): string => `quorate_backup_${randomBytes(4).toString('hex')}`;

/** What the messages of a base backup begin with (PostgreSQL 15, "Streaming Replication Protocol", BASE_BACKUP). */
const messageTypes = { archive: 'n'.charCodeAt(0), data: 'd'.charCodeAt(0) };

/** Older servers have another syntax and other messages for BASE_BACKUP, and would answer with a syntax error. */
export function assertCanBackUp(version: string): void {
  if (partsOf(version).major >= 15) return;
  const why = `backups need PostgreSQL 15 or later, and this is ${version}: raise spec.version, or use pg_dumpall`;
  throw postgresError('POSTGRES_REFUSED', why);
}

/**
 * Begins a base backup, and answers its tar archives: `<oid>.tar` for each tablespace, and last the data folder with as much WAL as
 * makes them whole. Read them in that order. One that is not whole fails.
 */
export async function baseBackupOf(host: string, { password, tls, signal }: Access): Promise<CopyPart[]> {
  const failure = (error: unknown) => postgresError('POSTGRES_UNREACHABLE', `${host}: ${messageOf(error)}`);
  const config = {
    host,
    password,
    connectionTimeoutMillis: connectTimeoutMs,
    application_name: 'quorate-backup',
    replication: 'true',
    ...tlsOptions(tls && { authority: tls.authority, name: host }),
  };
  const client = await openClient(config as ClientConfig, signal).catch((error) =>
    Promise.reject(failure(error)),
  );
  const { promise: listed, resolve, reject } = Promise.withResolvers<CopyPart[]>();
  const archives: { name: string; stream: Readable }[] = [];
  let source: Connection['stream'] | undefined;
  let [results, index, isWhole] = [0, -1, false];
  const end = () => void client.end().catch(() => undefined);
  function fail(error: unknown): void {
    if (isWhole) return;
    reject(failure(error));
    for (const { stream } of archives) stream.destroy(failure(error));
    end();
  }
  client.on('error', fail).once('end', () => fail('the connection has ended'));

  const query = {
    submit(connection: Connection) {
      source = connection.stream;
      connection.query(
        `BASE_BACKUP (LABEL 'quorate', CHECKPOINT 'fast', WAL true, MANIFEST 'no', TABLESPACE_MAP true)`,
      );
    },
    handleRowDescription: () => void results++,
    // The second result has a row for each archive.
    handleDataRow({ fields: [oid] }: { fields: (string | null)[] }) {
      if (results !== 2) return;
      const stream = new Readable({ highWaterMark: mostWaitingBytes, read: () => source?.resume() });
      // Its reader may come later, and is told then.
      stream
        .on('error', () => undefined)
        .once('close', () => stream.readableEnded || fail('nobody reads it'));
      archives.push({ name: oid ? `${oid}.tar` : backupName, stream });
    },
    handleCommandComplete() {
      if (results === 2) resolve(archives.map(({ name, stream }) => ({ name, open: () => stream })));
    },
    handleCopyData({ chunk }: { chunk: Buffer }) {
      if (chunk[0] === messageTypes.archive) archives[index++]?.stream.push(null);
      // The next message may be written where this one is.
      if (chunk[0] === messageTypes.data && !archives[index]?.stream.push(Buffer.from(chunk.subarray(1))))
        source?.pause();
    },
    handleError: fail,
    handleReadyForQuery() {
      isWhole = true;
      archives[index]?.stream.push(null);
      end();
    },
  };
  client
    .query(`CREATE_REPLICATION_SLOT ${slotName()} TEMPORARY PHYSICAL RESERVE_WAL`)
    .then(() => client.query(query as unknown as Submittable), fail);
  return listed;
}
