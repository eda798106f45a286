import type { Redis } from 'ioredis';
import { keysOf } from './redis.ts';

/**
 * The order of waiting tasks. BullMQ hands out the task with the lowest score in its sorted set `prioritized`. Its own priorities
 * cannot be fair, so each task is added at the end of that set, and `place` then gives it its score:
 *
 * 1. Each urgency has a range of scores, so a more urgent task goes first.
 * 2. Within a range, namespaces take turns. A task comes one round after the last of its namespace, or after the first in the range.
 * 3. Every tenth start moves a less urgent task to the front, so that no amount of urgent work stops the rest.
 */

/** Most urgent first. */
export const urgencies = ['failover', 'repair', 'change', 'routine'] as const;

export type Urgency = (typeof urgencies)[number];

export const rankOf = (urgency: Urgency): number => urgencies.indexOf(urgency);

/** All ranges lie below the scores of BullMQ's highest priority, which start at 2 ** 32. */
const rangeSize = 1e9;

const routine = rankOf('routine');
const lessUrgentEvery = 10;

/** Lua for the scripts of this folder. */
export const orderFunctions = `
local function firstIn(waiting, rank)
  return redis.call('ZRANGEBYSCORE', waiting, rank * ${rangeSize}, '(' .. (rank + 1) * ${rangeSize}, 'WITHSCORES', 'LIMIT', 0, 1)
end

-- A run takes the key's rank with it. That counts until the run has said how urgent the next is, so it outlasts a dying worker.
local function ofRun(key) return key .. ' run' end

local function rankIn(ranks, key)
  local found = redis.call('HMGET', ranks, key, ofRun(key))
  return math.min(tonumber(found[1]) or ${routine}, tonumber(found[2]) or ${routine})
end

-- The key's next task will be at least this urgent.
local function urge(ranks, key, rank)
  if rank < (tonumber(redis.call('HGET', ranks, key)) or ${routine}) then redis.call('HSET', ranks, key, rank) end
end

local function takeRank(ranks, key)
  local rank = rankIn(ranks, key)
  redis.call('HDEL', ranks, key)
  if rank < ${routine} then redis.call('HSET', ranks, ofRun(key), rank) end
end

-- Step 3. The less urgent ranges take turns.
local function countStart(waiting, rounds)
  if redis.call('EXISTS', waiting) == 0 then
    return redis.call('DEL', rounds, ${urgencies.map((_, rank) => `rounds .. ':${rank}'`).join(', ')})
  end
  local starts = redis.call('INCR', rounds)
  if starts % ${lessUrgentEvery} ~= 0 then return end
  local firsts = {}
  for rank = 0, ${routine} do firsts[#firsts + 1] = firstIn(waiting, rank)[1] end
  if #firsts > 1 then redis.call('ZADD', waiting, -1, firsts[2 + starts / ${lessUrgentEvery} % (#firsts - 1)]) end
end`;

/** Steps 1 and 2. A task only ever moves forward. Returns 0 if the key has no task. */
const place = `${orderFunctions}
local id = redis.call('GET', KEYS[2])
if not id then return 0 end
local score = tonumber(redis.call('ZSCORE', KEYS[1], id))
local rank = rankIn(KEYS[3], ARGV[1])
if not score or score < (rank + 1) * ${rangeSize} then return 1 end
local rounds = KEYS[4] .. ':' .. rank
local first = firstIn(KEYS[1], rank)[2]
local round = rank * ${rangeSize}
if first then
  round = math.max(first, redis.call('HGET', rounds, ARGV[2]) or 0) + 1
  redis.call('HSET', rounds, ARGV[2], round)
else
  redis.call('DEL', rounds)
end
redis.call('ZADD', KEYS[1], round, id)
return 1`;

/** Whether the key has a task. One that is never placed waits at the end, until the key is due again. */
export async function placeTask(redis: Redis, kube: string, key: string): Promise<boolean> {
  const { waiting, taskOf, ranks, rounds } = keysOf(kube);
  const [, namespace = ''] = key.split('/');
  return (await redis.eval(place, 4, waiting, taskOf(key), ranks, rounds, key, namespace)) === 1;
}

/** Whether a task waits that is at least so urgent. */
export async function isWaiting(redis: Redis, kube: string, urgency: Urgency): Promise<boolean> {
  return (await redis.zcount(keysOf(kube).waiting, 0, `(${(rankOf(urgency) + 1) * rangeSize}`)) > 0;
}

export interface Backlog {
  waiting: Record<Urgency, number>;
  /** 0 if no task waits. */
  oldestMs: number;
}

/** BullMQ's list `wait` has the tasks of workers that have died. They go first. */
const survey = `
local counts, oldest = { ${urgencies.map(() => 0).join(', ')} }, 0
local function count(id, rank)
  counts[rank + 1] = counts[rank + 1] + 1
  local addedAt = tonumber(redis.call('HGET', ARGV[1] .. id, 'timestamp'))
  if addedAt and (oldest == 0 or addedAt < oldest) then oldest = addedAt end
end
for _, id in ipairs(redis.call('LRANGE', KEYS[2], 0, -1)) do count(id, ${rankOf('repair')}) end
local all = redis.call('ZRANGE', KEYS[1], 0, -1, 'WITHSCORES')
for at = 1, #all, 2 do
  local rank = math.floor(all[at + 1] / ${rangeSize})
  count(all[at], rank < 0 and ${routine} or math.min(rank, ${routine}))
end
return { counts, oldest }`;

export async function backlogOf(redis: Redis, kube: string): Promise<Backlog> {
  const { waiting, stalled, task } = keysOf(kube);
  const [counts, addedAtMs] = (await redis.eval(survey, 2, waiting, stalled, task(''))) as [number[], number];
  return {
    waiting: Object.fromEntries(
      urgencies.map((urgency, rank) => [urgency, counts[rank]]),
    ) as Backlog['waiting'],
    oldestMs: addedAtMs === 0 ? 0 : Math.max(0, Date.now() - addedAtMs),
  };
}
