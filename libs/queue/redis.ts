import { readFileSync } from 'node:fs';
import { Redis, type RedisOptions } from 'ioredis';
import { messageOf, QuorateError } from '../errors/catalogue.ts';
import type { ServerAccess } from '../service/access.ts';
import { backoffMs } from '../service/backoff.ts';
import { writeTogether } from '../service/write-together.ts';

/** One queue per Kubernetes cluster, so that an unreachable one delays no other. */
export function queueName(kube: string): string {
  return `reconcile-${kube}`;
}

export const queuePrefix = 'quorate';

/** Quorate's own Redis keys. Their content may be lost at any time. */
export function keysOf(kube: string) {
  const ofBullMq = `${queuePrefix}:${queueName(kube)}:`;
  return {
    /** BullMQ's hash of a task. */
    task: (id: string) => `${ofBullMq}${id}`,
    /** BullMQ's ID of a cluster's waiting or running task. */
    taskOf: (key: string) => `${ofBullMq}de:${key}`,
    /** BullMQ's sorted set of waiting tasks, see order.ts. */
    waiting: `${ofBullMq}prioritized`,
    /** BullMQ's list of tasks that go before those: the ones of workers that have died. */
    stalled: `${ofBullMq}wait`,
    /** A hash: cluster key → the rank of its next task's urgency. Absent for routine work. */
    ranks: `quorate-ranks:${kube}`,
    /** The count of starts since the queue was empty. With `:RANK`, a hash: namespace → the score of its last task. */
    rounds: `quorate-rounds:${kube}`,
    /** A hash: cluster key → when its last run ended, and the memo that it left. */
    memos: `quorate-memos:${kube}`,
    /** A hash: cluster key → consecutive failures. */
    failures: `quorate-failures:${kube}`,
    /** A list: the triggers since the last run started, newest last. */
    wokenBy: (key: string) => `quorate-woken:${kube}:${key}`,
    /** A sorted set: cluster keys by their next run. Includes waiting and running ones. */
    due: `quorate-due:${kube}`,
    /**
     * A sorted set: cluster keys by their next health poll, while no worker has it. With `:of:WORKER`, the same for one worker. With
     * `:owners`, a hash: cluster key → worker. With `:workers`, a sorted set: workers by when they will next ask for polls.
     */
    looks: `quorate-looks:${kube}`,
    /** A hash: cluster key → poll interval and baseline. */
    notes: `quorate-notes:${kube}`,
    /** The Redis run ID at which this periodic job last completed. */
    turn: (name: string) => `quorate-turn:${kube}:${name}`,
    /** Exists until the periodic job is due again. */
    rest: (name: string) => `quorate-rest:${kube}:${name}`,
    /** The lock of the periodic job. */
    claim: (name: string) => `quorate-claim:${kube}:${name}`,
  };
}

/** A queued key is due again after this time, unless its run finishes first. */
export const dueAgainMs = 10_000;

/** A connection that reconnects indefinitely. */
export function openRedis(
  access: ServerAccess,
  options: Pick<RedisOptions, 'maxRetriesPerRequest' | 'enableOfflineQueue' | 'commandTimeout'>,
  on: {
    down(reason: string): void;
    up(): void;
    /** Called before the reconnection that follows READONLY, whichever command got that error. */
    readOnly?(reason: string): void;
  },
): Redis {
  const redis = new Redis(urlOf(access), {
    ...identity(access),
    connectTimeout: 2000,
    // Detects a server that died without closing the connection.
    socketTimeout: 15_000,
    retryStrategy: (times: number) => backoffMs(times - 1, { baseMs: 100, capMs: 2000 }),
    // After a failover, this server may be a replica, and the address may resolve to the new primary.
    reconnectOnError(error: Error) {
      const isReadOnly = error.message.includes('READONLY');
      if (isReadOnly) on.readOnly?.(error.message);
      return isReadOnly;
    },
    ...options,
  });
  redis.on('error', (error) => on.down(messageOf(error)));
  redis.on('reconnecting', () => on.down('the connection was lost'));
  redis.on('ready', () => on.up());
  writeTogether(redis);
  return redis;
}

/** The library would prefer the URL's credentials to the configured ones. */
function urlOf({ url, user, password }: ServerAccess): string {
  return user === undefined && password === undefined ? url : url.replace(/\/\/.*@/, '//');
}

/** Credentials, and TLS if `rediss://` or a certificate is set. */
function identity(access: ServerAccess): Pick<RedisOptions, 'username' | 'password' | 'tls'> {
  const { url, user, password, authorityPath, certificatePath, keyPath } = access;
  const files = { ca: authorityPath, cert: certificatePath, key: keyPath };
  const isEncrypted =
    url.startsWith('rediss:') || authorityPath !== undefined || certificatePath !== undefined;
  return {
    ...(user !== undefined && { username: user }),
    ...(password !== undefined && { password }),
    ...(isEncrypted && { tls: renewedFiles(files) }),
  };
}

/**
 * Getters that reread the files on every connect. An unreadable file keeps its last content, because an error would
 * close the client permanently.
 */
function renewedFiles(paths: Record<string, string | undefined>): object {
  const content: PropertyDescriptorMap = {};
  for (const [name, path] of Object.entries(paths)) {
    if (path === undefined) continue;
    let last = readFileSync(path);
    const get = () => {
      try {
        last = readFileSync(path);
      } catch {
        // The file is being replaced, or was removed.
      }
      return last;
    };
    content[name] = { get, enumerable: true };
  }
  return Object.defineProperties({}, content);
}

/** Maps errors to QUEUE_UNREACHABLE. */
export async function answered<Answer>(request: Promise<Answer>): Promise<Answer> {
  try {
    return await request;
  } catch (error) {
    throw new QuorateError('QUEUE_UNREACHABLE', messageOf(error), {}, error);
  }
}

/** Redis' message if it rejected a command: its disk or memory is full, or it has become a replica. */
export function refusalOf(error: unknown): string | undefined {
  return error instanceof Error && error.name === 'ReplyError' ? error.message : undefined;
}

/** Lua that sets `nowMs` from Redis' clock. A time stored by a worker with a wrong clock would outlive that worker. */
export const nowByRedis = `
local time = redis.call('TIME')
local nowMs = time[1] * 1000 + math.floor(time[2] / 1000)`;

const lateness = `${nowByRedis}
local first = redis.call('ZRANGE', KEYS[1], 0, 0, 'WITHSCORES')
return #first > 0 and math.max(0, nowMs - first[2]) or 0`;

/** How overdue the first entry of a sorted set is. */
export async function lateMs(redis: Redis, set: string): Promise<number> {
  return Number(await redis.eval(lateness, 1, set));
}
