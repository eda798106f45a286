import { connect, type Socket } from 'node:net';
import { createInterface } from 'node:readline';
import type { Connect, PostgresServer } from '../../../../libs/engines/postgres/client/client.ts';
import { postgresError } from '../../../../libs/engines/postgres/errors.ts';

/** How a worker calls the simulated servers, which run in the benchmark's process: lines of JSON on one connection. */

export interface Call {
  id: number;
  ip: string;
  password: string | undefined;
  method: string;
  args: unknown[];
}

export interface Reply {
  id: number;
  value?: unknown;
  error?: { code: Parameters<typeof postgresError>[0]; detail: string };
}

/** The lines of one turn of the event loop share a write. */
export function sendLine(socket: Socket, message: Call | Reply): void {
  if (socket.writableCorked === 0) {
    socket.cork();
    setImmediate(() => socket.uncork());
  }
  socket.write(`${JSON.stringify(message)}\n`);
}

export function onLines<Message>(socket: Socket, take: (message: Message) => void): void {
  createInterface({ input: socket })
    .on('line', (line) => take(JSON.parse(line)))
    // The other process has ended.
    .on('error', () => socket.destroy());
}

/** What the simulator lacks, and Quorate asks only of a server that has it. */
const absent = ['then', 'volume', 'disk', 'drift', 'settings', 'backupHolds', 'staleCollations', 'close'];

export function connectThrough(port: number): Connect {
  const socket = connect({ host: '127.0.0.1', port, noDelay: true }).unref();
  const awaited = new Map<number, (reply: Reply) => void>();
  let lastId = 0;
  onLines<Reply>(socket, (reply) => awaited.get(reply.id)?.(reply));

  return (ip, { timeoutMs, password }) => {
    const call = (method: string, args: unknown[]): Promise<unknown> =>
      new Promise((resolve, reject) => {
        const id = ++lastId;
        const end = ({ value, error }: Reply): void => {
          clearTimeout(timer);
          awaited.delete(id);
          if (error) reject(postgresError(error.code, error.detail));
          else resolve(value);
        };
        const timer = setTimeout(end, timeoutMs, {
          id,
          error: { code: 'POSTGRES_UNREACHABLE', detail: `${ip}: timeout` },
        });
        awaited.set(id, end);
        sendLine(socket, { id, ip, password, method, args });
      });
    return new Proxy({} as PostgresServer, {
      get: (_, method: string) =>
        absent.includes(method) ? undefined : (...args: unknown[]) => call(method, args),
    });
  };
}
