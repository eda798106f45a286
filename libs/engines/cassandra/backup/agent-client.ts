import type { Socket } from 'node:net';
import type { Readable } from 'node:stream';
import { z } from 'zod';
import { openSocket } from '../../../members/client/socket.ts';
import type { Access } from '../../../reconciler/backup.ts';
import type { Login } from '../client/session.ts';
import { cassandraError } from '../errors.ts';
import { ports } from '../pod/start.ts';

/** What the agent of a member can be asked, see `agent.ts`. A `table` is called `KEYSPACE.TABLE`. */
export type Request =
  | { do: 'take'; tag: string; keyspaces: string[] }
  | { do: 'keep' | 'clear'; tag: string }
  | { do: 'read'; tag: string; table: string; offset: number }
  | { do: 'load'; table: string; user: Login };

const answer = z.object({
  error: z.string().optional(),
  /** Of `take`: the size of the archive of each table in bytes, or 0 if it has no rows. */
  tables: z.record(z.string(), z.number()).optional(),
  /** Of `read`: that of the whole archive. */
  sizeBytes: z.number().optional(),
});

export type Answer = z.infer<typeof answer>;

/** So long it may be silent, in milliseconds. Loading takes as long as it takes, and only its machine has to answer meanwhile. */
const silenceMs = { take: 1_800_000, keep: 60_000, clear: 300_000, read: 60_000, load: 0 };
const keepAliveMs = 30_000;

/**
 * Sends a request, and gives the answer with the `rest` that follows it. Rejects with CASSANDRA_AGENT_FAILED if the agent says that it has
 * failed, and with the error of the connection if that breaks.
 */
export async function openAgent(
  host: string,
  { password, tls, signal }: Access,
  request: Request,
  archive?: Readable,
): Promise<Answer & { rest: Socket }> {
  const socket = openSocket(host, ports.snapshots, signal, tls && { authority: tls.authority, name: host });
  socket.setKeepAlive(true, keepAliveMs);
  socket.setTimeout(silenceMs[request.do], () => socket.destroy(new Error('it is silent')));
  socket.write(`${JSON.stringify({ ...request, password })}\n`);
  archive?.on('error', (error) => socket.destroy(error)).pipe(socket, { end: false });
  try {
    const said = answer.parse(JSON.parse(await firstLineOf(socket)));
    if (said.error !== undefined) throw cassandraError('CASSANDRA_AGENT_FAILED', `${host}: ${said.error}`);
    return { ...said, rest: socket };
  } catch (error) {
    socket.destroy();
    throw error;
  }
}

/** The same where nothing follows the answer. */
export async function askAgent(...asked: Parameters<typeof openAgent>): Promise<Answer> {
  const { rest, ...said } = await openAgent(...asked);
  rest.destroy();
  return said;
}

async function firstLineOf(socket: Socket): Promise<string> {
  // Who reads the rest hears of a later failure.
  socket.on('error', () => undefined);
  let read = Buffer.alloc(0);
  for await (const block of socket.iterator({ destroyOnReturn: false })) {
    read = Buffer.concat([read, block as Buffer]);
    const end = read.indexOf('\n');
    if (end < 0) continue;
    socket.unshift(read.subarray(end + 1));
    return read.subarray(0, end).toString();
  }
  throw new Error('it has closed the connection');
}
