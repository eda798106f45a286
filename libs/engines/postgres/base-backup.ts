import { randomBytes } from 'node:crypto';
import { Readable } from 'node:stream';
import type { ClientConfig, Connection, Submittable } from 'pg';
import type { Access } from '../../engine/copying.ts';
import { messageOf } from '../../errors/catalogue.ts';
import { partsOf } from '../../members/versions.ts';
import { tlsOptions } from './ask.ts';
import { clientPort } from './begin.ts';
import { driver } from './driver.ts';
import { postgresError } from './errors.ts';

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
 * All files of a server as one tar archive, with as much of its log as makes them whole, which it keeps for as long as that takes.
 * The stream fails where it is not whole.
 */
export function baseBackupOf(host: string, { password, tls, signal }: Access): Readable {
  const client = new (driver().Client)({
    ...{ host, port: clientPort, user: 'postgres', password, connectionTimeoutMillis: connectTimeoutMs },
    ...{ application_name: 'quorate-backup', replication: 'true' },
    ...tlsOptions(tls && { authority: tls.authority, name: host }),
  } as ClientConfig);
  const stream = new Readable({ highWaterMark: mostWaitingBytes, read: () => source?.resume() });
  let source: Connection['stream'] | undefined;
  const end = () => void client.end().catch(() => undefined);
  const fail = (error: unknown) =>
    stream.destroy(postgresError('POSTGRES_UNREACHABLE', `${host}: ${messageOf(error)}`));
  const abort = () => fail(signal.reason);
  signal.addEventListener('abort', abort);
  stream.on('close', () => {
    signal.removeEventListener('abort', abort);
    end();
  });
  client.on('error', fail);

  let archives = 0;
  const query = {
    submit(connection: Connection) {
      source = connection.stream;
      connection.query(`BASE_BACKUP (LABEL 'quorate', CHECKPOINT 'fast', WAL true, MANIFEST 'no')`);
    },
    handleCopyData({ chunk }: { chunk: Buffer }) {
      if (chunk[0] === messageTypes.archive) archives += 1;
      if (archives > 1) fail(new Error('it has tablespaces of its own, and these are not copied'));
      // The next message may be written where this one is.
      if (chunk[0] === messageTypes.data && !stream.push(Buffer.from(chunk.subarray(1)))) source?.pause();
    },
    handleError: fail,
    handleReadyForQuery: () => void stream.push(null),
    handleRowDescription: () => undefined,
    handleDataRow: () => undefined,
    handleCommandComplete: () => undefined,
  };
  client
    .connect()
    .then(() => client.query(`CREATE_REPLICATION_SLOT ${slotName()} TEMPORARY PHYSICAL RESERVE_WAL`))
    .then(() => client.query(query as unknown as Submittable), fail);
  return stream;
}
