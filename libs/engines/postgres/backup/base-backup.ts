import { Readable } from 'node:stream';
import type { Connection, Submittable } from 'pg';
import { type BackupAccess, type BackupFile, messageOf, QuorateError } from '../../../sdk/internal/plan.ts';
import { newBackupSlot, retainedBytes } from '../client/backup-holds.ts';
import { openClient, type RunSql, tlsOptions } from '../client/connection.ts';
import { hasFreeSpace } from '../client/disk-space.ts';
import { postgresError } from '../errors.ts';
import { backupName } from '../pod/files.ts';
import { whyNoBackup } from './versions.ts';

const connectTimeoutMs = 5000;

/** The server's messages are small. Passing them on in blocks saves most of the garbage collection. */
const blockBytes = 1 << 19;

/** Backpressure threshold. */
const maxBufferedBlocks = 8;

/** See PostgreSQL 15, "Streaming Replication Protocol", BASE_BACKUP. */
const messageTypes = { archive: 'n'.charCodeAt(0), data: 'd'.charCodeAt(0) };

/** The rule of libs/members/backup/give-way.ts. Here it also holds while the cluster is paused, or the worker is down. */
async function isFillingVolume(ask: RunSql, slot: string): Promise<boolean> {
  const [held] = await ask<{ bytes: string }>(
    `SELECT ${retainedBytes} AS bytes FROM pg_replication_slots WHERE slot_name = '${slot}'`,
  );
  return held !== undefined && Number(held.bytes) > 0 && !(await hasFreeSpace(ask, held.bytes));
}

export function assertCanBackUp(version: string): void {
  const why = whyNoBackup(version);
  if (why) throw postgresError('POSTGRES_REFUSED', why);
}

/**
 * Starts a base backup and returns its tar archives: `<oid>.tar` per tablespace, then the data directory with the WAL
 * needed for consistency. Read them in that order. An incomplete archive fails its stream.
 */
export async function baseBackupOf(
  host: string,
  { password, otherPassword, tls, signal }: BackupAccess,
  ask: RunSql,
): Promise<BackupFile[]> {
  // data_corrupted: a page has failed its checksum.
  const failure = (error: unknown) =>
    (error as { code?: string }).code === 'XX001'
      ? new QuorateError('BACKUP_MEMBER_DAMAGED', `${host.split('.')[0]}: ${messageOf(error)}`, {
          host,
        })
      : postgresError('POSTGRES_UNREACHABLE', `${host}: ${messageOf(error)}`);
  const config = {
    host,
    password,
    otherPassword,
    connectionTimeoutMillis: connectTimeoutMs,
    application_name: 'quorate-backup',
    replication: 'true',
    ...tlsOptions(tls && { authority: tls.authority, name: host }),
  };
  const slot = await newBackupSlot(ask);
  const client = await openClient(config, signal).catch((error) => Promise.reject(failure(error)));
  const { promise: listed, resolve, reject } = Promise.withResolvers<BackupFile[]>();
  const archives: { name: string; stream: Readable }[] = [];
  let source: Connection['stream'] | undefined;
  let [results, index, isComplete] = [0, -1, false];
  const end = () => void client.end().catch(() => undefined);
  let [block, filled] = [Buffer.allocUnsafe(blockBytes), 0];
  function flush(nextBytes = 0): void {
    if (filled > 0 && !archives[index]?.stream.push(block.subarray(0, filled))) source?.pause();
    [block, filled] = [Buffer.allocUnsafe(Math.max(blockBytes, nextBytes)), 0];
  }
  function endArchive(): void {
    flush();
    archives[index++]?.stream.push(null);
    // An ended stream asks for nothing more.
    source?.resume();
  }
  function fail(error: unknown): void {
    if (isComplete) return;
    reject(failure(error));
    for (const { stream } of archives) stream.destroy(failure(error));
    end();
  }
  client.on('error', fail).once('end', () => fail('the connection was closed'));

  const watch = setInterval(async () => {
    if (await isFillingVolume(ask, slot).catch(() => false))
      fail('the WAL that this backup retains would fill the volume: raise spec.storage.size');
  }, 5000).unref();
  client.once('end', () => clearInterval(watch));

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
      const stream = new Readable({
        objectMode: true,
        highWaterMark: maxBufferedBlocks,
        read: () => source?.resume(),
      });
      // A reader that attaches later still gets the error.
      stream
        .on('error', () => undefined)
        .once('close', () => stream.readableEnded || fail('the reader closed the stream'));
      archives.push({ name: oid ? `${oid}.tar` : backupName, stream });
    },
    handleCommandComplete() {
      if (results === 2)
        resolve(archives.map(({ name, stream }) => ({ name, isTar: true, open: () => stream })));
    },
    handleCopyData({ chunk }: { chunk: Buffer }) {
      if (chunk[0] === messageTypes.archive) endArchive();
      if (chunk[0] !== messageTypes.data) return;
      if (filled + chunk.length > block.length) flush(chunk.length);
      filled += chunk.copy(block, filled, 1);
    },
    handleError: fail,
    handleReadyForQuery() {
      isComplete = true;
      endArchive();
      end();
    },
  };
  client
    .query(`CREATE_REPLICATION_SLOT ${slot} TEMPORARY PHYSICAL RESERVE_WAL`)
    .then(() => client.query(query as unknown as Submittable), fail);
  return listed;
}
