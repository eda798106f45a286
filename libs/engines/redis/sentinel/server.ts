import { once } from 'node:events';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { TLSSocket } from 'node:tls';
import type { CompanionContext } from '../../../sdk/internal/plan.ts';
import { encode, firstCommand } from '../resp.ts';
import { refusal } from './answers.ts';
import { mountedCertificate, mountedPasswords } from './mounted.ts';
import { Session } from './session.ts';
import type { SentinelSettings } from './settings.ts';
import type { View } from './watch.ts';

/** The connections of the Sentinel endpoint. One port takes plaintext and TLS, so that clients keep it while TLS is turned on. */

export interface SentinelServer {
  port: number;
  /** Tells the subscribers that the primary has changed. */
  announceSwitch(): void;
  close(): void;
}

/** The longest command of a client is a login. */
const maxCommandBytes = 4096;

const maxConnections = 5000;

/** The first byte of a TLS handshake. */
const tlsRecord = 0x16;

/** A health check may send a command as a plain line. */
function nextCommand(bytes: Buffer): ReturnType<typeof firstCommand> {
  const head = bytes.subarray(0, maxCommandBytes);
  if (head[0] === '*'.charCodeAt(0)) return firstCommand(head);
  const length = head.indexOf('\n') + 1;
  return length === 0 ? undefined : { words: head.toString('utf8', 0, length).match(/\S+/g) ?? [], length };
}

const endWith = (socket: Socket, text: string): Socket => socket.end(text, () => socket.destroy());

const errorText = (text: string): string => encode(refusal(text), 2);

/** It reads no more from a client that does not take its replies, so a connection's memory is bounded. */
function serve(socket: Socket, session: Session): void {
  let rest: Buffer = Buffer.alloc(0);
  function answerAll(): void {
    while (!socket.writableNeedDrain && socket.writable) {
      const found = nextCommand(rest);
      if (!found && rest.length >= maxCommandBytes)
        return void endWith(
          socket,
          errorText(`ERR Protocol error: a command has at most ${maxCommandBytes} bytes`),
        );
      if (!found) return void socket.resume();
      rest = rest.subarray(found.length);
      const text = found.words.length > 0 ? session.answer(found.words) : '';
      if (session.hasQuit) return void endWith(socket, text);
      socket.write(text);
    }
  }
  socket.on('drain', answerAll).on('data', (block: Buffer) => {
    socket.pause();
    rest = Buffer.concat([rest, block]);
    answerAll();
  });
  socket.resume();
}

export async function openSentinelServer(
  settings: SentinelSettings,
  view: View,
  { host, port }: CompanionContext['listen'],
): Promise<SentinelServer> {
  const passwords = settings.login && mountedPasswords(settings.login);
  const certificate = settings.tls && mountedCertificate(settings.tls.folder);
  const open = new Set<Socket>();
  const sessions = new Map<Socket, Session>();
  let lastId = 0;

  function begin(plain: Socket, first: Buffer): void {
    const isSecure = first[0] === tlsRecord;
    if (isSecure && !certificate) return void plain.destroy();
    if (!isSecure && settings.tls?.isOnly)
      return void endWith(plain, errorText('ERR this cluster requires TLS'));
    plain.pause().unshift(first);
    const socket = isSecure
      ? new TLSSocket(plain, { isServer: true, secureContext: certificate?.() })
      : plain;
    const session = new Session({ settings, view, isSecure }, ++lastId, passwords);
    sessions.set(socket, session);
    socket.on('error', () => socket.destroy()).on('close', () => sessions.delete(socket));
    serve(socket, session);
  }

  const server = createServer({ noDelay: true, keepAlive: true, keepAliveInitialDelay: 30_000 }, (socket) => {
    open.add(socket);
    socket.on('error', () => undefined).on('close', () => open.delete(socket));
    socket.once('data', (first: Buffer) => begin(socket, first));
  });
  server.maxConnections = maxConnections;
  await once(server.listen(port, host), 'listening');
  return {
    port: (server.address() as AddressInfo).port,
    announceSwitch() {
      for (const [socket, session] of sessions)
        if (socket.writableNeedDrain) socket.destroy();
        else socket.write(session.switched());
    },
    close() {
      server.close();
      for (const socket of open) socket.destroy();
    },
  };
}
