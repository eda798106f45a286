import { connect, type Socket } from 'node:net';
import { addAbortSignal } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { connect as connectTls } from 'node:tls';
import type { Access } from '../../../reconciler/backup.ts';
import { redisError } from '../errors.ts';
import { fieldOf } from '../facts.ts';
import { portFor } from '../ports.ts';

/** A server says something at least once a second while it works for a replica. After so long it has broken off, in milliseconds. */
const silentMs = 30_000;

/** How long a server may go on saving for somebody else, in milliseconds. */
const busyMs = 10 * 60_000;

/**
 * All that a server has, as one file of its own format (RDB), of a moment after this was called. It is asked for as a replica asks,
 * so nothing of the server's files has to be reached. Fails where it is not whole.
 */
export async function* snapshotOf(host: string, { password, tls, signal }: Access): AsyncGenerator<Buffer> {
  const place = { host, port: portFor(tls !== undefined) };
  const connection = tls ? connectTls({ ...place, ca: tls.authority, servername: host }) : connect(place);
  const socket = addAbortSignal(signal, connection);
  socket.on('timeout', () => socket.destroy(redisError('REDIS_UNREACHABLE', `${host} says nothing`)));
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
    // Then it keeps no writes for us that come meanwhile, and counts us as no copy.
    send('REPLCONF', 'rdb-only', '1');
    await answers.line();
    // It would give us what it is writing for somebody else, and that may have begun before us.
    for (const endMs = performance.now() + busyMs; ; await sleep(500, undefined, { signal })) {
      send('INFO', 'persistence');
      const info: Buffer[] = [];
      for await (const block of answers.bytes(await answers.length())) info.push(block);
      if (fieldOf(Buffer.concat(info).toString(), 'rdb_bgsave_in_progress') === '0') break;
      if (performance.now() > endMs) throw redisError('REDIS_NOT_COPIED', `${host} is saving all the time`);
    }
    send('SYNC');
    yield* answers.bytes(await answers.length());
  } finally {
    socket.destroy();
  }
}

/** What a server answers, piece by piece. */
function read(socket: Socket, host: string) {
  const blocks: AsyncIterator<Buffer> = socket[Symbol.asyncIterator]();
  let rest: Buffer = Buffer.alloc(0);

  async function more(): Promise<Buffer> {
    // Not while whoever reads us takes his time.
    socket.setTimeout(silentMs);
    const { done, value } = await blocks.next();
    socket.setTimeout(0);
    if (done) throw redisError('REDIS_UNREACHABLE', `${host} broke off`);
    return value;
  }

  /** Empty ones only say that it is still there. */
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
    /** Of what comes next. */
    async length(): Promise<number> {
      const text = await line();
      const count = /^\$(\d+)$/.exec(text)?.[1];
      if (count === undefined) throw redisError('REDIS_NOT_COPIED', `${host} answers ${text.slice(0, 50)}`);
      return Number(count);
    },
    async *bytes(count: number): AsyncGenerator<Buffer> {
      for (let left = count; left > 0; ) {
        if (rest.length === 0) rest = await more();
        const block = rest.subarray(0, left);
        rest = rest.subarray(block.length);
        left -= block.length;
        yield block;
      }
    },
  };
}
