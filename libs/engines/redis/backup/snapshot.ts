import { connect, type Socket } from 'node:net';
import { addAbortSignal } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { connect as connectTls } from 'node:tls';
import type { BackupAccess } from '../../../sdk/internal/plan.ts';
import { ownClientName } from '../client/client-sessions.ts';
import { redisError } from '../errors.ts';
import { fieldOf } from '../facts.ts';
import { portFor } from '../ports.ts';

/** During a sync the server sends something at least once a second, so a longer silence means a dead connection. */
const silentMs = 30_000;

/** How long to wait for other BGSAVEs to finish. */
const busyMs = 10 * 60_000;

/**
 * Streams an RDB snapshot taken after this call. It uses the replication protocol, so it needs no access to the
 * server's files. Fails if the snapshot is truncated.
 */
export async function* snapshotOf(
  host: string,
  { password, tls, signal }: BackupAccess,
): AsyncGenerator<Buffer> {
  const place = { host, port: portFor(tls !== undefined) };
  const connection = tls ? connectTls({ ...place, ca: tls.authority, servername: host }) : connect(place);
  const socket = addAbortSignal(signal, connection);
  socket.on('timeout', () => socket.destroy(redisError('REDIS_UNREACHABLE', `${host} does not respond`)));
  const answers = read(socket, host);
  const send = (...words: string[]) =>
    socket.write(
      `*${words.length}\r\n${words.map((word) => `$${Buffer.byteLength(word)}\r\n${word}\r\n`).join('')}`,
    );
  try {
    if (password !== undefined) {
      send('AUTH', password);
      await answers.line();
    }
    send('CLIENT', 'SETNAME', ownClientName);
    await answers.line();
    // With rdb-only, the server buffers no writes for this connection and does not count it as a replica.
    send('REPLCONF', 'rdb-only', '1');
    await answers.line();
    // SYNC would reuse a running BGSAVE, which may predate this backup.
    for (const endMs = performance.now() + busyMs; ; await sleep(500, undefined, { signal })) {
      send('INFO', 'persistence');
      const info: Buffer[] = [];
      for await (const block of answers.bytes(await answers.length())) info.push(block);
      if (fieldOf(Buffer.concat(info).toString(), 'rdb_bgsave_in_progress') === '0') break;
      if (performance.now() > endMs)
        throw redisError('REDIS_NOT_COPIED', `timed out waiting for BGSAVE to finish on ${host}`);
    }
    send('SYNC');
    yield* answers.bytes(await answers.length());
  } finally {
    socket.destroy();
  }
}

function read(socket: Socket, host: string) {
  const blocks: AsyncIterator<Buffer> = socket[Symbol.asyncIterator]();
  let rest: Buffer = Buffer.alloc(0);

  async function more(): Promise<Buffer> {
    // The timeout must not run while a slow consumer applies backpressure.
    socket.setTimeout(silentMs);
    const { done, value } = await blocks.next();
    socket.setTimeout(0);
    if (done) throw redisError('REDIS_UNREACHABLE', `${host} closed the connection`);
    return value;
  }

  /** Skips empty lines, which are keepalives. */
  async function line(): Promise<string> {
    for (let end = rest.indexOf('\n'); ; end = rest.indexOf('\n')) {
      if (end < 0) {
        rest = Buffer.concat([rest, await more()]);
        continue;
      }
      const text = rest.subarray(0, end).toString().trim();
      rest = rest.subarray(end + 1);
      if (text.startsWith('-')) throw redisError('REDIS_NOT_COPIED', `${host}: ${text.slice(1)}`);
      if (text !== '') return text;
    }
  }

  return {
    line,
    /** Length of the next bulk string. */
    async length(): Promise<number> {
      const text = await line();
      const count = /^\$(\d+)$/.exec(text)?.[1];
      if (count === undefined)
        throw redisError('REDIS_NOT_COPIED', `unexpected reply from ${host}: ${text.slice(0, 50)}`);
      return Number(count);
    },
    async *bytes(count: number): AsyncGenerator<Buffer> {
      for (let left = count; left > 0;) {
        if (rest.length === 0) rest = await more();
        const block = rest.subarray(0, left);
        rest = rest.subarray(block.length);
        left -= block.length;
        yield block;
      }
    },
  };
}
