import { connect as connectTcp, type Socket } from 'node:net';
import { connect as connectTls } from 'node:tls';
import type { TrustedName } from '../auth/credentials.ts';

/** Opens a connection to a member, with TLS if required. */
export function openSocket(host: string, port: number, signal: AbortSignal, tls?: TrustedName): Socket {
  const socket = connectTcp({ host, port, signal });
  return tls ? connectTls({ socket, ca: tls.authority, servername: tls.name }) : socket;
}

/** Splits a stream into frames, each with its header. The header ends with the body's length, as a big-endian int32. */
export async function* framesOf(socket: Socket, headerBytes: number): AsyncGenerator<Buffer, undefined> {
  let left = Buffer.alloc(0);
  for await (const block of socket) {
    left = Buffer.concat([left, block as Buffer]);
    while (left.length >= headerBytes) {
      const end = headerBytes + left.readInt32BE(headerBytes - 4);
      if (left.length < end) break;
      yield left.subarray(0, end);
      left = left.subarray(end);
    }
  }
  return undefined;
}
