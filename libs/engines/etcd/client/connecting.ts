import { subscribe } from 'node:diagnostics_channel';
import type { Socket } from 'node:net';

/** The longest that an attempt to connect may take, in milliseconds. Whoever is there answers long before. */
export const connectingLimitMs = 5000;

/**
 * Ends every attempt to connect that takes longer, in this whole process. gRPC does not, not even when its client is closed:
 * Linux would go on for two minutes. A member on a lost node is asked anew each second, so that there would be a hundred
 * sockets for each of them.
 */
export function limitConnecting(): void {
  subscribe('net.client.socket', (message) => {
    const { socket } = message as { socket: Socket };
    const end = () => {
      if (socket.connecting) socket.destroy(new Error(`no connection within ${connectingLimitMs} ms`));
    };
    const timer = setTimeout(end, connectingLimitMs).unref();
    // It would wake an idle process for nothing.
    socket.once('connect', () => clearTimeout(timer));
  });
}
