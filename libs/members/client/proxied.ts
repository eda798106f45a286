import { connect, type Socket } from 'node:net';
import { hostAndPort, knock } from './socket.ts';

/** The proxy of a service mesh accepts every connection. These checks ask for more than that. None rejects. */

/** What the peer does first, after `begin`. `undefined` if it does nothing in time, or cannot be reached. */
function reactionTo(
  address: string,
  timeoutMs: number,
  begin: (socket: Socket) => unknown,
): Promise<'data' | 'closed' | undefined> {
  const { promise, resolve } = Promise.withResolvers<'data' | 'closed' | undefined>();
  const socket = connect({ ...hostAndPort(address), signal: AbortSignal.timeout(timeoutMs) });
  socket.once('connect', () => begin(socket));
  socket.once('data', () => resolve('data')).once('end', () => resolve('closed'));
  socket.on('error', ({ code }: NodeJS.ErrnoException) =>
    resolve(code === 'ECONNREFUSED' || code === 'ECONNRESET' ? 'closed' : undefined),
  );
  return promise.finally(() => socket.destroy());
}

/** For a server that greets, or replies to PING. */
export const answersPing = async (address: string, timeoutMs: number): Promise<boolean> =>
  (await reactionTo(address, timeoutMs, (socket) => socket.write('PING\r\n'))) === 'data';

/** For a server that speaks first. */
export const greets = async (address: string, timeoutMs: number): Promise<boolean> =>
  (await reactionTo(address, timeoutMs, () => undefined)) === 'data';

/** Nothing listens there: the kernel refuses the connection, or a proxy closes it unasked. */
export const isClosedPort = async (address: string, timeoutMs: number): Promise<boolean> =>
  (await reactionTo(address, timeoutMs, () => undefined)) === 'closed';

/** No database listens on the port of "discard". A proxy in this pod accepts it at once. */
const discard = { port: 9, withinMs: 100 };

/** Whether the network carries a connection to that pod. Behind a proxy, a frozen server looks unreachable too. */
export async function canReach(address: string, timeoutMs: number, unused = discard): Promise<boolean> {
  const first = await knock(address, timeoutMs);
  if (first !== 'accepted') return first === 'refused';
  const isProxied =
    (await knock(address.replace(/\d+$/, String(unused.port)), unused.withinMs)) === 'accepted';
  return !isProxied || (await reactionTo(address, timeoutMs, (socket) => socket.end())) !== undefined;
}
