import { connect as connectTcp, type Socket } from 'node:net';
import { connect as connectTls } from 'node:tls';
import type { TrustedName } from '../auth/credentials.ts';

/** Opens a connection to a member, with TLS where it wants that. */
export function openSocket(host: string, port: number, signal: AbortSignal, tls?: TrustedName): Socket {
  const socket = connectTcp({ host, port, signal });
  return tls ? connectTls({ socket, ca: tls.authority, servername: tls.name }) : socket;
}
