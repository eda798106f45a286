import { once } from 'node:events';
import { connect as connectHttp2 } from 'node:http2';
import type { Socket } from 'node:net';
import { createConnection } from 'mysql2/promise';

/** The least that makes a connection a session. It then sends only the heartbeats that its protocol requires. */
export const handshakes: Record<string, (socket: Socket, password: string) => Promise<unknown>> = {
  async mysql(socket, password) {
    const session = await createConnection({
      stream: socket,
      user: 'root',
      password,
      ssl: { rejectUnauthorized: false },
    });
    session.on('error', () => undefined);
    await session.query('BEGIN');
  },
  async nats(socket) {
    socket.on('data', (text) => String(text).includes('PING') && socket.write('PONG\r\n'));
    socket.write('CONNECT {"verbose":false}\r\nPING\r\n');
  },
  async etcd(socket) {
    const session = connectHttp2('http://etcd', { createConnection: () => socket }).on(
      'error',
      () => undefined,
    );
    const watch = {
      ':method': 'POST',
      ':path': '/etcdserverpb.Watch/Watch',
      'content-type': 'application/grpc',
    };
    session.request(watch).on('error', () => undefined);
    await once(session, 'remoteSettings');
  },
  async zookeeper(socket) {
    // A ConnectRequest that asks for a session timeout of an hour.
    const request = Buffer.alloc(48);
    request.writeInt32BE(44, 0);
    request.writeInt32BE(3_600_000, 16);
    request.writeInt32BE(16, 28);
    socket.write(request);
    await once(socket, 'data');
    setInterval(() => socket.write(Buffer.from('00000008fffffffe0000000b', 'hex')), 10_000).unref();
  },
};
