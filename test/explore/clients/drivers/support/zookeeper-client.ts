import { hash, randomUUID } from 'node:crypto';
import { on, once } from 'node:events';
import net, { type Socket } from 'node:net';
import tls from 'node:tls';
import zookeeper, { type Client } from 'node-zookeeper-client';
import type { Binding } from '../../driver.ts';
import { loginOf } from './login.ts';
import { ignore, onClose } from './scope.ts';

/** node-zookeeper-client has neither TLS nor SASL, so it is handed a socket. */

interface ConnectionManager {
  socket: Socket;
  setState(state: number): void;
  onSocketConnected(): void;
  onSocketData(data: Buffer): void;
  onSocketDrain(): void;
  onSocketClosed(): void;
}

const states = { connecting: 1, closing: -1 };
const saslOpCode = 102;

export async function openSocket(binding: Binding): Promise<Socket> {
  const { host, port, tls: trust } = loginOf(binding);
  const socket: Socket = trust ? tls.connect({ host, port, ...trust }) : net.connect({ host, port });
  await once(socket.on('error', ignore), trust ? 'secureConnect' : 'connect');
  return socket.setNoDelay();
}

/** With `isKept`, only the server ends the connection. */
export async function openClient(binding: Binding, isKept = false): Promise<Client> {
  const { host, port, auth } = loginOf(binding);
  const socket = await openSocket(binding);
  const client = zookeeper.createClient(`${host}:${port}`, { sessionTimeout: 10_000 });
  const manager = (client as Client & { connectionManager: ConnectionManager }).connectionManager;
  manager.socket = socket;
  manager.setState(states.connecting);
  manager.onSocketConnected();
  manager.onSocketData(await nextPacket(socket));
  if (auth) await authenticate(socket, auth.username, auth.password);
  socket.on('data', (data: Buffer) => manager.onSocketData(data));
  socket.on('drain', () => manager.onSocketDrain());
  socket.on('close', () => {
    // In any other state it reconnects, without TLS.
    manager.setState(states.closing);
    manager.onSocketClosed();
  });
  if (!isKept) onClose(() => client.close());
  return client;
}

async function nextPacket(socket: Socket): Promise<Buffer> {
  let packet = Buffer.alloc(0);
  for await (const [data] of on(socket, 'data', { close: ['close'] })) {
    packet = Buffer.concat([packet, data]);
    if (packet.length >= 4 && packet.length >= 4 + packet.readInt32BE()) return packet;
  }
  throw new Error('the server closed the connection');
}

async function exchange(socket: Socket, token: string): Promise<string> {
  const size = Buffer.byteLength(token);
  const header = Buffer.alloc(16);
  for (const [index, field] of [12 + size, 0, saslOpCode, size].entries())
    header.writeInt32BE(field, 4 * index);
  socket.write(Buffer.concat([header, Buffer.from(token)]));
  // Length, xid, zxid, error code, length of the token.
  const reply = await nextPacket(socket);
  const code = reply.readInt32BE(16);
  if (code !== 0) throw new Error(`SASL authentication failed with code ${code}`);
  return reply.toString('utf8', 24);
}

/** DIGEST-MD5, by RFC 2831. */
async function authenticate(socket: Socket, username: string, password: string): Promise<void> {
  const challenge = await exchange(socket, '');
  const [realm, nonce] = ['realm', 'nonce'].map((name) => RegExp(`${name}="(.*?)"`).exec(challenge)?.[1]);
  const [cnonce, nc, uri] = [randomUUID(), '00000001', `zookeeper/${realm}`];
  const secret = hash('md5', `${username}:${realm}:${password}`, 'buffer');
  const a1 = hash('md5', Buffer.concat([secret, Buffer.from(`:${nonce}:${cnonce}`)]));
  const response = hash('md5', [a1, nonce, nc, cnonce, 'auth', hash('md5', `AUTHENTICATE:${uri}`)].join(':'));
  const quoted = Object.entries({ username, realm, nonce, cnonce, 'digest-uri': uri }).map(
    ([name, value]) => `${name}="${value}"`,
  );
  await exchange(socket, `charset=utf-8,${quoted.join(',')},nc=${nc},qop=auth,response=${response}`);
}
