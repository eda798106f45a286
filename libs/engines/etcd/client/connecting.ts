import { subscribe } from 'node:diagnostics_channel';
import type { Socket } from 'node:net';

/** A live peer accepts long before this. */
export const connectingLimitMs = 5000;

/**
 * Sets a process-wide connect timeout. gRPC has none, even after `close`, and Linux keeps trying for two minutes. A
 * member on a lost node is polled every second, which would leave a hundred sockets per member.
 */
export function limitConnecting(): void {
  subscribe('net.client.socket', (message) => {
    const { socket } = message as { socket: Socket };
    const end = () => {
      if (socket.connecting) socket.destroy(new Error(`no connection within ${connectingLimitMs} ms`));
    };
    const timer = setTimeout(end, connectingLimitMs).unref();
    // The timer would needlessly wake an idle process.
    socket.once('connect', () => clearTimeout(timer));
  });
}
