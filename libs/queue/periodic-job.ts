import { randomUUID } from 'node:crypto';
import type { Redis } from 'ioredis';
import { messageOf } from '../errors/catalogue.ts';
import type { Log } from '../service/log.ts';
import { answered, keysOf } from './redis.ts';

/** `first`: this Redis has no record of the job. It is new, or has restarted and may have lost data. */
export type JobRun = 'first' | 'next';

/** Takes the lock if the job is due and not running. */
const begin = `
local turn = redis.call('GET', KEYS[2]) == ARGV[2] and 'next' or 'first'
if turn == 'next' and redis.call('EXISTS', KEYS[3]) == 1 then return nil end
return redis.call('SET', KEYS[1], ARGV[1], 'PX', ARGV[3], 'NX') and turn`;

/** Extends the lock, if it is still held. */
const keep = `
if redis.call('GET', KEYS[1]) ~= ARGV[1] then return 0 end
return redis.call('PEXPIRE', KEYS[1], ARGV[2])`;

/** Records completion only if the lock is still held. Otherwise it would hide a data loss. */
const finish = `
if redis.call('GET', KEYS[1]) ~= ARGV[1] then return 0 end
redis.call('DEL', KEYS[1])
redis.call('SET', KEYS[2], ARGV[2])
redis.call('SET', KEYS[3], '', 'PX', ARGV[3])
return 1`;

export interface PeriodicJobOptions {
  name: string;
  /** The delay after each completion. */
  periodMs: number;
  log: Log;
  /** The lock's timeout. */
  claimMs?: number;
}

/**
 * Runs a periodic job in one process at a time: at first, and then once per period by Redis' clock. A job that fails or
 * whose process dies is due again. Throws QUEUE_UNREACHABLE, or the job's error.
 */
export async function takeTurn(
  redis: Redis,
  kube: string,
  { name, periodMs, log, claimMs = 30_000 }: PeriodicJobOptions,
  work: (turn: JobRun) => Promise<void>,
): Promise<void> {
  const { claim: claimOf, turn: turnOf, rest: restOf } = keysOf(kube);
  const keys = [claimOf(name), turnOf(name), restOf(name)] as const;
  const server = await answered(runOf(redis));
  const claim = randomUUID();
  const turn = await answered(redis.eval(begin, 3, ...keys, claim, server, claimMs));
  if (turn !== 'first' && turn !== 'next') return;
  // If this fails, the lock expires, which `finish` detects.
  const keepFor = (durationMs: number) => redis.eval(keep, 1, keys[0], claim, durationMs).catch(() => {});
  const keeping = setInterval(() => void keepFor(claimMs), claimMs / 3);
  try {
    await work(turn);
    const isHad = await answered(redis.eval(finish, 3, ...keys, claim, server, periodMs));
    if (isHad !== 1) log.warn({ turn: name }, 'a periodic job lost its lock, and will run again');
  } catch (error) {
    await keepFor(0);
    throw error;
  } finally {
    clearInterval(keeping);
  }
}

/** Redis' run ID, which changes at every start. Empty if an ACL forbids INFO. */
async function runOf(redis: Redis): Promise<string> {
  try {
    return /^run_id:(\w+)/m.exec(await redis.info('server'))?.[1] ?? '';
  } catch (error) {
    if (messageOf(error).startsWith('NOPERM')) return '';
    throw error;
  }
}
