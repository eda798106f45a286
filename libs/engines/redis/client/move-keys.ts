import type { Redis } from 'ioredis';
import { messageOf } from '../../../sdk/internal/engine.ts';

/**
 * Moves keys of a migrating slot to another primary. MIGRATE deletes a key as soon as the target has it, so a failover of the target
 * could lose the key. With a `Receiver`, the source keeps it until the target's replicas have it too:
 *
 * 1. Copy the keys and pause the source's writes, in one transaction. The copies thus stay current.
 * 2. Wait for the target's replicas. If they do not answer, delete the copies, and move nothing.
 * 3. End the pause and migrate the keys, in one packet. Unlike a deletion, that is right even if the pause has run out.
 */

export interface Receiver {
  /** Resolves once the replicas have all that the target has now. Rejects within a second otherwise. */
  awaitReplicas(): Promise<void>;
  /** Deletes the target's copies of these keys. */
  discard(keys: Buffer[]): Promise<void>;
}

export interface Batch {
  slot: number;
  count: number;
  /** The arguments of MIGRATE before its options. */
  where: (string | number)[];
  auth: string[];
  receiver: Receiver | undefined;
}

/** Ends the pause if the worker dies. */
const pauseMs = 3000;

/** Redis reads 16 KiB at a time, and runs no other client's command within what it has read. */
const packetBytes = 8192;

/** The first key, and as many more as fit into one packet. */
function inOnePacket(keys: Buffer[]): Buffer[] {
  let bytes = 0;
  return keys.filter(({ length }, index) => {
    bytes += length + 16;
    return index === 0 || bytes <= packetBytes;
  });
}

const isRedirect = (error: unknown): boolean => /^(ASK|TRYAGAIN) /.test(messageOf(error));

function assertNoError(replies: [Error | null, unknown][] | null): void {
  const error = replies?.find(([each]) => each)?.[0];
  if (error) throw error;
}

/** Returns 0 once the slot has no keys left. */
export async function moveKeys(redis: Redis, { slot, count, where, auth, receiver }: Batch): Promise<number> {
  const found = (await redis.callBuffer('CLUSTER', 'GETKEYSINSLOT', slot, count)) as Buffer[];
  if (found.length === 0) return 0;
  const migration = (some: Buffer[], ...options: string[]) => [
    ...where,
    ...options,
    'REPLACE',
    ...auth,
    'KEYS',
    ...some,
  ];
  if (!receiver) {
    await redis.call('MIGRATE', ...migration(found));
    return found.length;
  }

  const keys = inOnePacket(found);
  const pausedUntilMs = performance.now() + pauseMs;
  try {
    const copying = redis.multi().call('MIGRATE', ...migration(keys, 'COPY'));
    assertNoError(await copying.call('CLIENT', 'PAUSE', pauseMs, 'WRITE').exec());
    await receiver.awaitReplicas();
  } catch (error) {
    if (isRedirect(error)) {
      // The transaction is refused if a key was deleted or has expired. MIGRATE moves no such key, and takes it off the slot's list.
      const present = await Promise.all(
        keys.map((key) => redis.exists(key).catch((each) => Number(!isRedirect(each)))),
      );
      const missing = keys.filter((_, index) => present[index] === 0);
      if (missing.length > 0) await redis.call('MIGRATE', ...migration(missing));
      return keys.length;
    }
    // A copy would come back to life if a client deleted its original. After the pause, it may be a client's new key instead.
    if (performance.now() < pausedUntilMs - 1000) await receiver.discard(keys).catch(() => undefined);
    await redis.call('CLIENT', 'UNPAUSE').catch(() => undefined);
    throw error;
  }
  assertNoError(
    await redis
      .pipeline()
      .call('CLIENT', 'UNPAUSE')
      .call('MIGRATE', ...migration(keys))
      .exec(),
  );
  return keys.length;
}
