import type { Redis } from 'ioredis';

const sections = ['server', 'memory', 'persistence', 'replication', 'modules', 'cluster'];

/**
 * The sections of INFO that Quorate reads. The default ones include `errorstats`, to which a script can add any number of
 * lines in Redis 7.0. Each has its own command, because Redis 6 takes only one.
 */
export async function infoOf(redis: Redis): Promise<string> {
  const texts = await Promise.all(sections.map((section) => redis.info(section)));
  return texts.join('\r\n');
}

/** After it has connected, ioredis calls `info(callback)` until the server has loaded its data. One section tells that. */
export function shortenReadyCheck(redis: Redis): void {
  const info = redis.info.bind(redis) as (...args: unknown[]) => Promise<string>;
  redis.info = (...args: unknown[]): Promise<string> =>
    typeof args[0] === 'function' ? info('persistence', ...args) : info(...args);
}
