import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import type { Socket } from 'node:net';

const pollMs = 200;

/** A member is dialled under several domains. */
const isHost = (dialled: string, host: string): boolean => `${dialled}.`.startsWith(`${host}.`);

interface Leaving {
  /** The primary's host, as the plan last passed it on. Empty while there is none. */
  primary(): string | undefined;
  /** A Service that leads to the primary. */
  service?: string;
  signal: AbortSignal;
}

/**
 * Breaks this process's connections to a member once another is primary. A lost member sends no reset, and the kernel of a
 * hung one answers keepalives. It acts beneath the drivers, so every engine recovers as from any broken connection.
 */
export function leaveFormerPrimaries({ primary, service, signal }: Leaving): void {
  const dialled = new Map<Socket, string>();
  function track(message: unknown): void {
    const { socket } = message as { socket: Socket };
    socket.once('lookup', (_error, _address, _family, host) => {
      if (!socket.destroyed) dialled.set(socket, host);
    });
    socket.once('close', () => dialled.delete(socket));
  }
  let known = primary();
  const timer = setInterval(() => {
    const former = known;
    known = primary() || former;
    if (!former || former === known) return;
    for (const [socket, host] of dialled)
      if (isHost(host, former) || host === service)
        // A driver that has started TLS may no longer listen on this socket.
        socket.on('error', () => undefined).destroy(new Error(`${former} is no longer primary`));
  }, pollMs).unref();
  subscribe('net.client.socket', track);
  signal.addEventListener('abort', () => {
    clearInterval(timer);
    unsubscribe('net.client.socket', track);
  });
}
