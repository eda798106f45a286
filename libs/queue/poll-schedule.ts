import type { Redis } from 'ioredis';
import { keysOf, nowByRedis } from './redis.ts';

/**
 * Which worker polls a key, and when. A poll stays scheduled until the key's next run starts.
 *
 * A key is polled by the worker of its last run, because only that process has read the members' credentials. If a worker stops or
 * falls silent, its polls move to a set that all workers share, and each goes to the first that asks for it.
 */

/** The interval, and a small JSON value that each poll receives. */
export interface Poll {
  everyMs: number;
  /** The delay of the first poll, if it differs. */
  firstAfterMs?: number;
  note: unknown;
}

/** The longest interval between checks for new polls. A first poll may be this late. */
export const askEveryMs = 2000;
/** The minimum polling interval. */
const shortestMs = 100;

/** The interval comes first, so that scripts need not parse the rest. */
export const textOf = ({ everyMs, note }: Poll): string =>
  `${Math.max(shortestMs, Math.round(everyMs))} ${JSON.stringify(note ?? null)}`;

/** Lua for the scripts of this folder. `looks` is the shared set, after which the other keys are named. See `keysOf`. */
export const pollFunctions = `
local function endPolls(looks, key)
  local owner = redis.call('HGET', looks .. ':owners', key)
  redis.call('ZREM', looks, key)
  if not owner then return end
  redis.call('ZREM', looks .. ':of:' .. owner, key)
  redis.call('HDEL', looks .. ':owners', key)
  if redis.call('EXISTS', looks .. ':of:' .. owner) == 0 then redis.call('ZREM', looks .. ':workers', owner) end
end

local function schedulePoll(looks, key, owner, atMs)
  redis.call('ZADD', looks .. ':of:' .. owner, atMs, key)
  redis.call('HSET', looks .. ':owners', key, owner)
  redis.call('ZADD', looks .. ':workers', 'NX', nowMs + ${askEveryMs}, owner)
end

local function share(looks, owner)
  redis.call('ZUNIONSTORE', looks, 2, looks, looks .. ':of:' .. owner, 'AGGREGATE', 'MIN')
  redis.call('DEL', looks .. ':of:' .. owner)
  redis.call('ZREM', looks .. ':workers', owner)
end`;

/**
 * Takes a batch of polls, reschedules them, and returns the time until the next. Polls that are halfway due join the
 * batch, so that they share wake-ups from then on. ARGV: this worker, the size of the batch, and how long a worker may be late.
 */
const take = `${nowByRedis}${pollFunctions}
local looks, me, own, workers = KEYS[1], ARGV[1], KEYS[1] .. ':of:' .. ARGV[1], KEYS[1] .. ':workers'
local function firstAt(set) return tonumber(redis.call('ZRANGE', set, 0, 0, 'WITHSCORES')[2]) or math.huge end
redis.call('ZREM', workers, me)
for _, silent in ipairs(redis.call('ZRANGEBYSCORE', workers, '-inf', nowMs - ARGV[3])) do share(looks, silent) end
local taken = {}
for _, set in ipairs(firstAt(looks) < firstAt(own) and { looks, own } or { own, looks }) do
  local first = #taken < tonumber(ARGV[2]) and redis.call('ZRANGE', set, 0, ARGV[2] - #taken - 1, 'WITHSCORES') or {}
  for at = 1, (#first > 0 and tonumber(first[2]) <= nowMs) and #first or 0, 2 do
    local key = first[at]
    local everyMs, note = string.match(redis.call('HGET', KEYS[2], key) or '', '^(%d+) (.*)')
    if not everyMs then
      redis.call('ZREM', set, key)
    elseif first[at + 1] - everyMs / 2 <= nowMs then
      if set == own then redis.call('ZADD', own, nowMs + everyMs, key)
      else
        endPolls(looks, key)
        schedulePoll(looks, key, me, nowMs + everyMs)
      end
      table.insert(taken, { key, note })
    end
  end
end
redis.call('ZREM', workers, me)
local nextMs = math.max(nowMs, math.min(firstAt(own), firstAt(looks), firstAt(workers) + ARGV[3], nowMs + ${askEveryMs}))
if redis.call('EXISTS', own) == 1 then redis.call('ZADD', workers, nextMs, me) end
return { nextMs - nowMs, taken }`;

export interface Poller {
  redis: Redis;
  kube: string;
  /** Unique among all workers, also those that have ended. */
  worker: string;
  /** A worker that asks for its polls this much later than it has said loses them. */
  silenceMs: number;
}

export async function takePolls(
  { redis, kube, worker, silenceMs }: Poller,
  count: number,
): Promise<[nextMs: number, taken: [key: string, note: string][]]> {
  const { looks, notes } = keysOf(kube);
  return (await redis.eval(take, 2, looks, notes, worker, count, silenceMs)) as [number, [string, string][]];
}

const leave = `${nowByRedis}${pollFunctions}
share(KEYS[1], ARGV[1])`;

/** Gives this worker's polls to the others. */
export async function sharePolls({ redis, kube, worker }: Poller): Promise<void> {
  await redis.eval(leave, 1, keysOf(kube).looks, worker);
}

export const polledCount = ({ redis, kube, worker }: Poller): Promise<number> =>
  redis.zcard(`${keysOf(kube).looks}:of:${worker}`);

const lateness = `${nowByRedis}
local lateMs = 0
local sets = { KEYS[1] }
for _, owner in ipairs(redis.call('ZRANGE', KEYS[1] .. ':workers', 0, -1)) do table.insert(sets, KEYS[1] .. ':of:' .. owner) end
for _, set in ipairs(sets) do
  lateMs = math.max(lateMs, nowMs - (redis.call('ZRANGE', set, 0, 0, 'WITHSCORES')[2] or nowMs))
end
return lateMs`;

/** How overdue the latest poll of any worker is. */
export async function latestPollMs(redis: Redis, kube: string): Promise<number> {
  return Number(await redis.eval(lateness, 1, keysOf(kube).looks));
}
