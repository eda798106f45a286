import { createHash, randomBytes, randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { TLSSocket } from 'node:tls';
import { type BackupAccess, messageOf, QuorateError } from '../../../sdk/internal/plan.ts';
import { headerBytes } from '../backup/binlog-events.ts';

/**
 * As much of a MySQL server as a replica needs to fetch a binlog (MySQL Internals, "Connection Phase" and "Replication
 * Protocol"). A server with `super_read_only` takes transactions only from a channel, so the archive is offered as one.
 */

export interface BinlogServer {
  port: number;
  /** Random. Any user name is accepted. */
  password: string;
  close(): void;
}

export interface Serving {
  address: string;
  tls: BackupAccess['tls'];
  /** The events for a replica that has connected. LOG_INTERRUPTED makes it stop, and other errors make it reconnect. */
  events(replicaId: number, ended: AbortSignal): AsyncIterable<Buffer>;
}

const commands = { query: 0x03, registerReplica: 0x15, dumpBinlog: 0x1e };

/** Protocol 4.1 with authentication plugins, and TLS. */
const [capabilities, tlsCapability] = [0x8_8201, 0x800];

/** A longer payload continues in the next packet. */
const maxPayloadBytes = 0xff_ffff;

/** A replica sends only short statements, and its GTID set. */
const maxRequestBytes = 1 << 20;

const serverId = 4_294_967_295;

/** What a replica asks its source, by the end of the query. The checksum is that of the first event only. */
const answers = (uuid: string): [RegExp, string][] => [
  [/UNIX_TIMESTAMP\(\)$/i, String(Math.floor(Date.now() / 1000))],
  [/SERVER_ID$/i, String(serverId)],
  [/SERVER_UUID$/i, uuid],
  [/GTID_MODE$/i, 'ON'],
  [/binlog_checksum$/i, 'NONE'],
];

function integer(value: number, bytes: number): Buffer {
  const buffer = Buffer.alloc(bytes);
  buffer.writeUIntLE(value, 0, Math.min(bytes, 6));
  return buffer;
}

const joined = (...parts: (Buffer | string | number[])[]): Buffer =>
  Buffer.concat(parts.map((part) => (Buffer.isBuffer(part) ? part : Buffer.from(part as string))));

const [ok, eof] = [joined([0, 0, 0, 2, 0, 0, 0]), joined([0xfe, 0, 0, 2, 0])];

const failure = (errno: number, text: string): Buffer => joined([0xff], integer(errno, 2), '#HY000', text);

/** A result set of one text. */
const resultOf = (value: string): Buffer[] => [
  joined([1]),
  joined([3], 'def', [0, 0, 0, 1], 'v', [0, 0x0c, 45, 0], integer(255, 4), [0xfd, 0, 0, 0, 0, 0]),
  eof,
  joined([value.length], value),
  eof,
];

function greeting(nonce: string, hasTls: boolean): Buffer {
  const flags = integer(capabilities | (hasTls ? tlsCapability : 0), 4);
  return joined(
    ...[[10], '8.4.0\0', integer(1, 4), nonce.slice(0, 8), [0], flags.subarray(0, 2), [45, 2, 0]],
    ...[flags.subarray(2), [nonce.length + 1], Buffer.alloc(10), nonce.slice(8), '\0caching_sha2_password\0'],
  );
}

/** The fast path of `caching_sha2_password`. */
function scramble(password: string, nonce: string): Buffer {
  const hash = (...parts: (Buffer | string)[]): Buffer =>
    createHash('sha256')
      .update(joined(...parts))
      .digest();
  const mask = hash(hash(hash(password)), nonce);
  return Buffer.from(hash(password).map((byte, index) => byte ^ (mask[index] ?? 0)));
}

/** The artificial Rotate event that begins every stream. */
function firstEvent(): Buffer {
  const body = joined(integer(4, 8), 'archive.000001');
  const size = integer(headerBytes + body.length, 4);
  return joined(integer(0, 4), [4], integer(serverId, 4), size, integer(0, 4), integer(0x20, 2), body);
}

function wireOf(plain: Socket, ended: AbortSignal) {
  let [socket, sequence] = [plain, 0];
  async function bytes(count: number): Promise<Buffer> {
    if (count === 0 || count > maxRequestBytes) throw new Error(`a request has ${count} bytes`);
    const blocks: Buffer[] = [];
    for (let left = count; left > 0;) {
      // While bytes are left in the buffer, 'readable' fires at once, and the loop would starve all I/O.
      const block: Buffer | null = socket.read(Math.min(left, socket.readableLength));
      if (block) blocks.push(block);
      else await once(socket, 'readable', { signal: ended });
      left -= block?.length ?? 0;
    }
    return Buffer.concat(blocks);
  }
  return {
    async read(): Promise<Buffer> {
      const header = await bytes(4);
      sequence = header.readUInt8(3) + 1;
      return bytes(header.readUIntLE(0, 3));
    },
    async write(...payloads: Buffer[]): Promise<void> {
      for (const payload of payloads)
        for (let at = 0; at <= payload.length; at += maxPayloadBytes) {
          const part = payload.subarray(at, at + maxPayloadBytes);
          if (!socket.write(joined(integer(part.length, 3), [sequence++ % 256], part)))
            await once(socket, 'drain', { signal: ended });
        }
    },
    startTls(cert: string, key: string): void {
      socket = new TLSSocket(plain, { isServer: true, cert, key }).on('error', () => plain.destroy());
    },
    end: (): void => void socket.end(() => plain.destroy()),
  };
}

export async function serveBinlog({ address, tls, events }: Serving): Promise<BinlogServer> {
  const [password, uuid] = [randomBytes(16).toString('hex'), randomUUID()];
  const sockets = new Set<Socket>();

  async function serve(wire: ReturnType<typeof wireOf>, ended: AbortSignal): Promise<void> {
    const nonce = randomBytes(10).toString('hex');
    await wire.write(greeting(nonce, tls !== undefined));
    if (tls) {
      if (!((await wire.read()).readUInt32LE(0) & tlsCapability))
        return wire.write(failure(3159, 'TLS is required'));
      wire.startTls(tls.certificate, tls.key);
    }
    if (!(await wire.read()).includes(scramble(password, nonce)))
      return wire.write(failure(1045, 'Access denied'));
    await wire.write(joined([1, 3]), ok);
    let [request, replicaId] = [await wire.read(), 0];
    for (; request[0] !== commands.dumpBinlog; request = await wire.read()) {
      if (request[0] === commands.registerReplica) replicaId = request.readUInt32LE(1);
      else if (request[0] !== commands.query) return;
      const sql = request.subarray(1).toString();
      const [, value] = (sql.startsWith('SELECT') && answers(uuid).find(([asked]) => asked.test(sql))) || [];
      await wire.write(...(value === undefined ? [ok] : resultOf(value)));
    }
    await wire.write(joined([0], firstEvent()));
    try {
      for await (const event of events(replicaId, ended)) await wire.write(joined([0], event));
    } catch (error) {
      if (error instanceof QuorateError && error.code === 'LOG_INTERRUPTED')
        await wire.write(failure(1236, messageOf(error)));
    }
  }

  const server = createServer({ noDelay: true }, (socket) => {
    const ended = new AbortController();
    sockets.add(socket.on('error', () => undefined));
    socket.on('close', () => {
      sockets.delete(socket);
      ended.abort();
    });
    const wire = wireOf(socket, ended.signal);
    // The replica reports a broken connection.
    serve(wire, ended.signal).then(wire.end, wire.end);
  });
  await once(server.listen(0, address), 'listening');
  return {
    port: (server.address() as AddressInfo).port,
    password,
    close() {
      server.close();
      for (const socket of sockets) socket.destroy();
    },
  };
}
