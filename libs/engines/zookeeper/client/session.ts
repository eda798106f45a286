import type { TrustedName } from '../../../members/auth/credentials.ts';
import { framesOf, openSocket } from '../../../members/client/socket.ts';
import { zookeeperError } from '../errors.ts';

/**
 * As much of ZooKeeper's own protocol as an operator needs: no client for Node has `reconfig`. Each message is a frame with its
 * length before it; a request has a number and a type, and is answered in order (zookeeper.jute).
 */
export interface Session {
  /** Answers ZooKeeper's number for what went wrong, and 0 where nothing did; and what was asked for. */
  request(type: number, body: Buffer): Promise<Reply>;
  /** Rejects where the password is not that of the superuser. */
  authenticate(password: string): Promise<void>;
  close(): void;
}

export interface Reply {
  code: number;
  body: Buffer;
}

/** The types of requests. */
export const types = {
  create: 1,
  delete: 2,
  getData: 4,
  getChildren: 8,
  sync: 9,
  reconfigure: 16,
  authenticate: 100,
  close: -11,
};

/** Of the reply to an authentication, whatever number it had. */
const authenticationXid = -4;

export const int = (value: number): Buffer => {
  const bytes = Buffer.alloc(4);
  bytes.writeInt32BE(value);
  return bytes;
};

export const long = (value: bigint): Buffer => {
  const bytes = Buffer.alloc(8);
  bytes.writeBigInt64BE(value);
  return bytes;
};

/** A text, or a row of bytes; `null` is another thing than none. */
export const text = (value: string | Buffer | null): Buffer =>
  value === null ? int(-1) : Buffer.concat([int(Buffer.byteLength(value)), Buffer.from(value)]);

const frame = (...parts: Buffer[]): Buffer => text(Buffer.concat(parts));

/** How long the server keeps a session of which it hears nothing, in milliseconds. */
const sessionMs = 10_000;

export async function openSession(
  host: string,
  port: number,
  signal: AbortSignal,
  tls?: TrustedName,
): Promise<Session> {
  const socket = openSocket(host, port, signal, tls);
  const replies = framesOf(socket, 4);
  async function next(): Promise<Buffer> {
    const { value, done } = await replies.next();
    // A server without a majority hangs up.
    if (done) throw zookeeperError('ZOOKEEPER_UNREACHABLE', `${host} has closed the connection`);
    return value.subarray(4);
  }
  let xid = 0;
  async function ask(type: number, body: Buffer, number = ++xid): Promise<Reply> {
    socket.write(frame(int(number), int(type), body));
    // Whoever asks first is answered first, and no watches are set that would say more.
    const reply = await next();
    return { code: reply.readInt32BE(12), body: reply.subarray(16) };
  }
  const session: Session = {
    request: (type, body) => ask(type, body),
    async authenticate(password) {
      const body = Buffer.concat([int(0), text('digest'), text(`super:${password}`)]);
      const { code } = await ask(types.authenticate, body, authenticationXid);
      if (code !== 0) throw zookeeperError('ZOOKEEPER_REFUSED', `${host}: its password is another one`);
    },
    close() {
      socket.end(frame(int(++xid), int(types.close)));
    },
  };
  try {
    socket.write(frame(int(0), long(0n), int(sessionMs), long(0n), text(Buffer.alloc(16)), Buffer.alloc(1)));
    await next();
    return session;
  } catch (error) {
    socket.destroy();
    throw error;
  }
}
