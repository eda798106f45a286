import { setTimeout as sleep } from 'node:timers/promises';
import type { Redis } from 'ioredis';
import { isSwitchingOver, positionOf } from '../primary/facts.ts';
import type { ReplicationCommands } from './client.ts';
import { endClientSessions } from './client-sessions.ts';

/** How long a replica may take to catch up while writes pause. */
const catchUpMs = 2500;

/** A replica reports its offset at least once a second. */
const failoverMs = 1500;

export type Target = Pick<ReplicationCommands, 'position' | 'acknowledge'>;

interface Options {
  address: [ip: string, port: number];
  keepsSessions: boolean;
  signal: AbortSignal;
}

/**
 * FAILOVER alone would answer the writes that it has held with READONLY. So their sessions end before it, unanswered, and
 * a driver can resend them to the new primary. Only FAILOVER changes roles, and the pause expires if the worker dies.
 */
export async function switchOver(
  redis: Redis,
  target: Target,
  { address, keepsSessions, signal }: Options,
): Promise<void> {
  async function holdsWithin(limitMs: number, holds: () => Promise<boolean>): Promise<boolean> {
    for (const endMs = performance.now() + limitMs; performance.now() < endMs; ) {
      if (await holds()) return true;
      await sleep(5, undefined, { signal });
    }
    return false;
  }

  // Writes do not pause for a target that does not answer.
  await target.position();
  await redis.call('CLIENT', 'PAUSE', catchUpMs + failoverMs, 'WRITE');
  try {
    const last = positionOf(await redis.info('replication'));
    const hasCaughtUp = await holdsWithin(catchUpMs, async () => {
      const { history, offset } = await target.position();
      return history === last.history && offset >= last.offset;
    });
    if (!hasCaughtUp) return;
    if (!keepsSessions) await endClientSessions(redis);
    await redis.call('FAILOVER', 'TO', ...address, 'TIMEOUT', failoverMs);
    await target.acknowledge?.();
    await holdsWithin(catchUpMs + failoverMs, async () => !isSwitchingOver(await redis.info('replication')));
  } finally {
    await redis.call('CLIENT', 'UNPAUSE');
  }
}
