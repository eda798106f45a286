import { setTimeout as sleep } from 'node:timers/promises';
import type { Redis } from 'ioredis';
import { positionOf } from '../primary/facts.ts';
import type { ReplicationCommands } from './client.ts';

/**
 * The switchover of a single primary:
 *
 * 1. Writes pause, until the target has all of them.
 * 2. The clients' sessions end, unanswered. FAILOVER alone would answer the writes that it has held with READONLY, while a
 *    driver resends those of a closed connection.
 * 3. FAILOVER changes the roles.
 * 4. The Service leads to the former primary for a moment longer. So that server holds each new connection in its handshake, and
 *    then ends it, until every kube-proxy has followed.
 *
 * Only FAILOVER changes roles, and each pause expires by itself if the worker dies.
 */

/** How long a replica may take to catch up while writes pause. */
const catchUpMs = 2500;

/** A replica reports its offset at least once a second. */
const failoverMs = 1500;

/** Together, the holds of step 4 last as long as a busy kube-proxy may take. */
const holdMs = 250;
const holds = 4;

export type Target = Pick<ReplicationCommands, 'position' | 'acknowledge'>;

interface Options {
  address: [ip: string, port: number];
  /** Leaves out steps 2 and 4. */
  keepsSessions: boolean;
  signal: AbortSignal;
}

async function holdsWithin(
  limitMs: number,
  signal: AbortSignal,
  isSo: () => Promise<boolean>,
): Promise<boolean> {
  for (const endMs = performance.now() + limitMs; performance.now() < endMs;) {
    if (await isSo()) return true;
    await sleep(5, undefined, { signal });
  }
  return false;
}

/**
 * Steps 2 to 4, in one pipeline, so that no client gets in between. A server that is paused runs the commands that have waited
 * longest first, so each CLIENT KILL precedes the handshakes that it is meant for. The holds go on after this has resolved.
 */
async function failOverAndHold(connection: Redis, failover: (string | number)[]): Promise<void> {
  const send = (command: string, ...args: (string | number)[]): Promise<unknown> =>
    connection.call(command, ...args);
  const endSessions = (type: string): Promise<unknown> => send('CLIENT', 'KILL', 'TYPE', type);
  connection.stream.cork();
  const replies = [endSessions('normal'), endSessions('pubsub')];
  const accepted = send('FAILOVER', ...failover);
  // Otherwise the first hold would last as long as the pause of step 1. FAILOVER keeps writes paused by itself.
  replies.push(send('CLIENT', 'UNPAUSE'));
  for (let count = 0; count < holds; count++)
    replies.push(send('CLIENT', 'PAUSE', holdMs, 'ALL'), endSessions('normal'));
  connection.stream.uncork();
  void Promise.allSettled(replies).then(() => connection.disconnect());
  await accepted;
}

export async function switchOver(
  redis: Redis,
  target: Target,
  { address, keepsSessions, signal }: Options,
): Promise<void> {
  // Writes do not pause for a target that does not answer.
  await target.position();
  const connection = redis.duplicate().on('error', () => undefined);
  const failover = ['TO', ...address, 'TIMEOUT', failoverMs];
  let isHolding = false;
  try {
    await connection.call('CLIENT', 'PAUSE', catchUpMs + failoverMs, 'WRITE');
    const last = positionOf(await connection.info('replication'));
    const hasCaughtUp = await holdsWithin(catchUpMs, signal, async () => {
      const { history, offset } = await target.position();
      return history === last.history && offset >= last.offset;
    });
    if (!hasCaughtUp) return;
    isHolding = !keepsSessions;
    await (isHolding ? failOverAndHold(connection, failover) : connection.call('FAILOVER', ...failover));
    await target.acknowledge?.();
    // A promoted replica begins a new history.
    await holdsWithin(
      catchUpMs + failoverMs,
      signal,
      async () => (await target.position()).history !== last.history,
    );
  } finally {
    if (!isHolding) await connection.call('CLIENT', 'UNPAUSE').finally(() => connection.disconnect());
  }
}
