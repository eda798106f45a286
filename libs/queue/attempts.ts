import type { Redis } from 'ioredis';
import { nowByRedis } from './redis.ts';

/**
 * Counts how often the same work has ended its worker. A dying process can write nothing, so each attempt is noted before it
 * begins, and the note is deleted when it ends in any other way. If Redis loses its data, the count only starts again.
 */

export interface Begun {
  /** How many attempts in a row have not ended. */
  deaths: number;
  /**
   * Only with `runs` was the attempt noted. `suspect`: it may run, if the caller asks again with `isAlone`. `waits`: it may run
   * later. `stopped`: it may not run again under this ID.
   */
  verdict: 'runs' | 'suspect' | 'waits' | 'stopped';
}

export interface Beginning {
  id: string;
  /** The process has waited for its other suspect work. */
  isAlone: boolean;
}

/** The least time between the starts of two attempts, by the number of deaths so far. After the last, the work is stopped. */
const pausesMs = [0, 0, 0, 30_000, 5 * 60_000];

/** Work that is no longer planned is forgotten after this time. */
const keptMs = 24 * 3_600_000;

const keyOf = (kube: string, id: string): string => `quorate-attempt:${kube}:${id}`;

/** ARGV: how long the note is kept, whether the work is alone, and the pauses as JSON. */
const begin = `${nowByRedis}
local pauses = cjson.decode(ARGV[3])
local note = redis.call('HMGET', KEYS[1], 'deaths', 'nextMs')
local deaths = tonumber(note[1]) or 0
local verdict = 'runs'
if deaths >= #pauses then verdict = 'stopped'
elseif nowMs < (tonumber(note[2]) or 0) then verdict = 'waits'
elseif deaths > 0 and ARGV[2] ~= 'true' then verdict = 'suspect'
else
  local pauseMs = pauses[deaths + 2] or 0
  redis.call('HSET', KEYS[1], 'deaths', deaths + 1, 'nextMs', pauseMs > 0 and nowMs + pauseMs or 0)
end
redis.call('PEXPIRE', KEYS[1], ARGV[1])
return { deaths, verdict }`;

export async function beginAttempt(
  redis: Redis,
  kube: string,
  { id, isAlone }: Beginning,
  pauses = pausesMs,
): Promise<Begun> {
  // Up to twice as long, so that work which has only run beside the cause does not meet it again.
  const spread = pauses.map((pauseMs) => Math.round(pauseMs * (1 + Math.random())));
  const answer = await redis.eval(begin, 1, keyOf(kube, id), keptMs, String(isAlone), JSON.stringify(spread));
  const [deaths, verdict] = answer as [number, Begun['verdict']];
  return { deaths, verdict };
}

export async function endAttempt(redis: Redis, kube: string, id: string): Promise<void> {
  await redis.del(keyOf(kube, id));
}
