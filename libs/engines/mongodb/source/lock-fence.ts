import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Document } from 'mongodb';
import { type Ask, isFsyncLocked, processOf } from '../client/backup-lock.ts';
import { kill, type Operation, operationsAt } from '../client/operations.ts';
import { findAll } from './connect.ts';

/**
 * The fence of a source without access control: an `fsyncLock` that is requested, but never granted. A granted one would not
 * do, because a shutdown releases it first, and then acknowledges the writes that have waited.
 *
 * So a write of Quorate's sleeps, and the lock waits for it. Later writes wait behind the lock, and reads pass. A shutdown
 * either interrupts them all at once, or waits for the lock until the kubelet kills the server. Both commands outlive their
 * connections. A marker in `local` shows that the lock is Quorate's, for one process of the server.
 */

const collection = 'quorate.fence';

/** An expression. The server does not yield its locks within one, and it ends a function after a minute. */
export const sleeping = (times: number, ms: number): Document => ({
  $map: {
    input: { $range: [0, times] },
    in: { $function: { lang: 'js', body: 'function (ms) { sleep(ms); return 0; }', args: [ms] } },
  },
});

const isSleeper = ({ op, ns }: Operation): boolean => op === 'update' && ns === `local.${collection}`;

type Requests = { mode: string; compatibleFirst: boolean }[];

/** The number of writers that `fsyncLock` waits for. No other request lets compatible ones go first. */
async function writersAhead(ask: Ask): Promise<number> {
  const { lockInfo } = await ask<{ lockInfo: { granted: Requests; pending: Requests }[] }>({ lockInfo: 1 });
  const global = lockInfo.find(({ pending }) =>
    pending.some((each) => each.mode === 'S' && each.compatibleFirst),
  );
  return global?.granted.filter(({ mode }) => mode.endsWith('X')).length ?? 0;
}

/** One that has just begun has no lock yet. */
const isAsleep = async (ask: Ask): Promise<boolean> =>
  (await operationsAt(ask)).some((each) => isSleeper(each) && each.planSummary !== undefined);

async function markerAt(ask: Ask): Promise<string | undefined> {
  const match = { $match: { _id: await processOf(ask) } };
  return (await findAll<{ stamp: string }>(ask, 'local', collection, [match]))[0]?.stamp;
}

/** It differs for each time that the fence was closed. `undefined` while it is not. */
export const lockStamp = async (ask: Ask): Promise<string | undefined> =>
  (await writersAhead(ask)) > 0 && (await isAsleep(ask)) ? markerAt(ask) : undefined;

/** Sends a command that does not return, and waits until it shows. */
async function begin(
  ask: Ask,
  command: Document,
  database: string,
  shows: () => Promise<boolean>,
): Promise<void> {
  let end: Error | undefined;
  ask(command, database).then(
    () => (end = new Error(`the fence's ${Object.keys(command)[0]} has returned`)),
    (error: Error) => (end = error),
  );
  while (!(await shows())) {
    if (end) throw end;
    await sleep(20);
  }
}

/** Resolves with a test of whether a write that began before is still running. */
export async function lock(ask: Ask): Promise<() => Promise<boolean>> {
  if ((await lockStamp(ask)) === undefined) {
    if ((await isFsyncLocked(ask)) && (await markerAt(ask)) === undefined)
      throw new Error('another client has locked the source: run db.fsyncUnlock() there');
    // What is left of an interrupted attempt.
    await unlock(ask);
    const documents = [{ _id: await processOf(ask), stamp: randomUUID() }];
    await ask({ insert: collection, documents, writeConcern: { j: true } }, 'local');
    // It never matches, and takes a month to find that out. In a `delete`, `$function` crashes 4.4.
    const updates = [{ q: { $expr: { $eq: [sleeping(100_000, 30_000), '$stamp'] } }, u: {} }];
    await begin(ask, { update: collection, updates }, 'local', () => isAsleep(ask));
    await begin(ask, { fsync: 1, lock: true }, 'admin', async () => (await writersAhead(ask)) > 0);
  }
  return async () => (await writersAhead(ask)) > 1;
}

export async function unlock(ask: Ask): Promise<void> {
  if ((await findAll(ask, 'local', collection, [])).length === 0) return;
  await kill(ask, (await operationsAt(ask)).filter(isSleeper));
  // This waits until the lock is granted.
  if ((await markerAt(ask)) !== undefined && (await isFsyncLocked(ask))) await ask({ fsyncUnlock: 1 });
  await ask({ drop: collection }, 'local');
}
