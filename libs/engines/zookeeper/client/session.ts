import { framesOf, openSocket, type TrustedName } from '../../../sdk/engine.ts';
import { zookeeperError } from '../errors.ts';

/**
 * A minimal ZooKeeper client, because no Node client supports `reconfig`. Messages are length-prefixed. Each request
 * has an xid and a type, and replies come in order (zookeeper.jute).
 */
export interface Session {
  /** The reply's `code` is 0 on success. */
  request(type: number, body: Buffer): Promise<Reply>;
  /** Rejects unless this is the superuser's password. */
  authenticate(password: string): Promise<void>;
  close(): void;
}

export interface Reply {
  code: number;
  body: Buffer;
}

/** Request opcodes. */
export const types = {
  create: 1,
  delete: 2,
  getData: 4,
  getAcl: 6,
  setAcl: 7,
  getChildren: 8,
  sync: 9,
  reconfigure: 16,
  authenticate: 100,
  sasl: 102,
  close: -11,
};

/** The fixed xid of an authentication reply. */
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

/** Encodes a string or buffer. `null` differs from empty. */
export const text = (value: string | Buffer | null): Buffer =>
  value === null ? int(-1) : Buffer.concat([int(Buffer.byteLength(value)), Buffer.from(value)]);

const frame = (...parts: Buffer[]): Buffer => text(Buffer.concat(parts));

/** The session timeout. */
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
    // A server without a quorum closes the connection.
    if (done) throw zookeeperError('ZOOKEEPER_UNREACHABLE', `${host} has closed the connection`);
    return value.subarray(4);
  }
  let xid = 0;
  async function ask(type: number, body: Buffer, number = ++xid): Promise<Reply> {
    socket.write(frame(int(number), int(type), body));
    // Replies come in order, and there are no watches whose events could interleave.
    const reply = await next();
    return { code: reply.readInt32BE(12), body: reply.subarray(16) };
  }
  const session: Session = {
    request: (type, body) => ask(type, body),
    async authenticate(password) {
      const body = Buffer.concat([int(0), text('digest'), text(`super:${password}`)]);
      const { code } = await ask(types.authenticate, body, authenticationXid);
      if (code !== 0) throw zookeeperError('ZOOKEEPER_REFUSED', `${host}: wrong superuser password`);
    },
    close() {
      // The server closes its side once the session has ended, unless it hangs.
      socket.end(frame(int(++xid), int(types.close))).setTimeout(sessionMs, () => socket.destroy());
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
