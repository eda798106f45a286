import type { Ask } from './backup-lock.ts';

/**
 * mongod reads `replication.oplogSizeMB` only when it creates the oplog, so Quorate resizes an existing one. The member
 * remembers its size from before, to return to it when the setting is removed.
 */

const collection = 'quorate.oplogSize';

type Batch<Document> = { cursor: { firstBatch: Document[] } };

async function sizeBefore(ask: Ask): Promise<number | undefined> {
  const { cursor } = await ask<Batch<{ mb: number }>>({ find: collection }, 'local');
  return cursor.firstBatch[0]?.mb;
}

/** In MB. `undefined` if it is as wanted, or the member has no oplog yet. */
export async function oplogDifference(
  ask: Ask,
  askedMb: number | undefined,
): Promise<{ has: number; wanted: number } | undefined> {
  const wanted = askedMb ?? (await sizeBefore(ask));
  if (wanted === undefined) return undefined;
  const list = { listCollections: 1, filter: { name: 'oplog.rs' } };
  const [oplog] = (await ask<Batch<{ options: { size: unknown } }>>(list, 'local')).cursor.firstBatch;
  const has = oplog && Math.round(Number(oplog.options.size) / 2 ** 20);
  return has === undefined || has === wanted ? undefined : { has, wanted };
}

export async function resizeOplog(ask: Ask, askedMb: number | undefined): Promise<void> {
  const difference = await oplogDifference(ask, askedMb);
  if (difference) {
    const updates = [{ q: { _id: 'before' }, u: { $setOnInsert: { mb: difference.has } }, upsert: true }];
    await ask({ update: collection, updates, writeConcern: { w: 1, j: true } }, 'local');
    await ask({ replSetResizeOplog: 1, size: difference.wanted });
  }
  // From here on the size is the user's to change by hand.
  if (askedMb === undefined) await ask({ delete: collection, deletes: [{ q: {}, limit: 0 }] }, 'local');
}
