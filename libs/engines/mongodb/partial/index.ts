import type { MongoClient } from 'mongodb';
import {
  type Aside,
  asideName,
  type ClusterAccess,
  type Part,
  type PartialDriver,
  type PartTarget,
  refusal,
  stagingName,
} from '../../../sdk/internal/engine.ts';
import { connect, primaryIn } from '../contents.ts';
import { askAt, findAll } from '../source/connect.ts';
import { majority } from '../source/marker.ts';
import { collectionsIn, dropAll, homeOf, within } from './collections.ts';
import { dropsIn } from './drops.ts';
import { exchange, type MongoPlan } from './exchange.ts';
import { openSource } from './load.ts';

/**
 * Restores one database or collection. A rename into another database would copy the data again, so the collections are staged in the
 * database where they end up, under other names. What is replaced stays there too.
 */

const clientOf = async ({ hosts, access }: ClusterAccess): Promise<MongoClient> =>
  connect(await primaryIn(hosts, access), access);

/** Beside the marker of an adoption. `config` is replicated, and no user's role reaches this collection. */
const journalCollection = 'quorate.restores';

export const partialDriver: PartialDriver = {
  async open(cluster, part) {
    if (['admin', 'config', 'local'].includes(part.database))
      throw refusal(`${part.database} is one of the server's own databases: restore the whole cluster`);
    const client = await clientOf(cluster);
    const ask = askAt(client);
    const target: PartTarget<MongoPlan> = {
      journal: {
        read: async () =>
          (
            await findAll<{ entry: string }>(ask, 'config', journalCollection, [{ $match: { _id: part.id } }])
          )[0]?.entry,
        async write(entry) {
          const updates = [{ q: { _id: part.id }, u: { entry }, upsert: true }];
          await ask({ update: journalCollection, updates, writeConcern: majority }, 'config');
        },
      },
      async assertPrimary() {
        const { isWritablePrimary } = await client.db('admin').command({ hello: 1 }, { timeoutMS: 10_000 });
        if (!isWritablePrimary) throw new Error('the member is no longer the primary');
      },
      async volume() {
        const { fsUsedSize, fsTotalSize } = await ask<Record<string, unknown>>({ dbStats: 1 }, 'local');
        return { usedBytes: Number(fsUsedSize), capacityBytes: Number(fsTotalSize) };
      },
      async exists(name) {
        assertUsable(part, name);
        if (part.table !== undefined)
          return (await collectionsIn(client, part.database)).some((each) => each.name === name);
        // The staged collections do not count.
        return (await collectionsIn(client, name)).some((each) => !each.name.startsWith(stagingName(part)));
      },
      openSource: async (scratch, destination) =>
        openSource({ part, destination, target: client, source: await clientOf(scratch) }),
      async discard(destination) {
        const home = homeOf(part, destination);
        await dropAll(client, home, (each) => each.name.startsWith(within(stagingName(part), '')));
        // A time series is loaded under its final name, which was free.
        const wasFree = ({ name }: { name: string }): boolean =>
          part.table === undefined || name === destination.name;
        if (destination.name !== (part.table ?? part.database) && !destination.replaces)
          await dropAll(client, home, (each) => each.type === 'timeseries' && wasFree(each));
      },
      publish: (move) => exchange(client, part, move, 'replaced'),
      undo: (move) => exchange(client, part, move, 'undone'),
      drop: (aside: Aside) =>
        dropAll(client, part.database, ({ name }) => name.startsWith(within(asideName(part, aside), ''))),
    };
    return target as PartTarget;
  },

  drops: dropsIn,
};

function assertUsable({ table }: Part, name: string): void {
  const isValid =
    table === undefined
      ? /^[^/\\. "$*<>:|?]+$/.test(name) && Buffer.byteLength(name) < 64
      : !/\$|^system\./.test(name);
  if (!isValid || (table === undefined && ['admin', 'config', 'local'].includes(name)))
    throw refusal(`MongoDB does not allow the name ${name}`);
}
