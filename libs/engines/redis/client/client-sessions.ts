import type { Redis } from 'ioredis';

/** A connection with this CLIENT SETNAME is never ended. */
export const ownClientName = 'quorate';

/** The probes and the preStop hook log in as `health`. A replica or backup is a normal client until its SYNC. */
const spared = new RegExp(` (name=${ownClientName}|user=health|cmd=replconf)( |$)`);

/** Ends the sessions of clients, including subscribers and blocked ones. Returns their number. */
export async function endClientSessions(redis: Redis): Promise<number> {
  const lines = String(await redis.call('CLIENT', 'LIST', 'TYPE', 'normal'))
    .trim()
    .split('\n');
  const clients = lines.filter((line) => !spared.test(line));
  // Each CLIENT KILL scans all connections, so one for each client is the exception. None ends its own caller.
  const filters =
    clients.length === lines.length
      ? [['TYPE', 'normal']]
      : clients.map((line) => ['ID', /^id=(\d+)/.exec(line)?.[1] ?? '']);
  const counts = await Promise.all(
    [...filters, ['TYPE', 'pubsub']].map((filter) => redis.call('CLIENT', 'KILL', ...filter)),
  );
  return counts.reduce((sum: number, count) => sum + Number(count), 0);
}
