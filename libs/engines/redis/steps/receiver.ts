import { setTimeout as sleep } from 'node:timers/promises';
import type { RedisNode } from '../client/client.ts';
import type { Receiver } from '../client/move-keys.ts';
import { redisError } from '../errors.ts';

/** The source's writes are paused meanwhile. */
export const replicatedWithinMs = 1000;

/**
 * The target of a slot migration, with each replica that could replace it. WAIT would cover only the writes of its own connection,
 * and the keys arrive on the source's. So the offsets are compared.
 */
export function receiverOf(target: RedisNode, replicas: RedisNode[]): Receiver {
  return {
    async awaitReplicas() {
      const untilMs = performance.now() + replicatedWithinMs;
      const wanted = await target.position();
      async function reach(replica: RedisNode): Promise<void> {
        do {
          const has = await replica.position().catch(() => undefined);
          if (!has) break;
          if (has.history === wanted.history && has.offset >= wanted.offset) return;
          await sleep(1);
        } while (performance.now() < untilMs);
        throw redisError('REDIS_REFUSED', 'a replica of the target has not caught up, so no more keys move');
      }
      await Promise.all(replicas.map(reach));
    },
    discard: async (keys) => target.discardImported?.(keys),
  };
}
