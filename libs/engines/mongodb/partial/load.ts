import type { MongoClient } from 'mongodb';
import {
  type Contents,
  type Destination,
  narrowed,
  type Part,
  type PartSource,
  refusal,
  stagingName,
} from '../../../sdk/internal/engine.ts';
import { contentsAt, type Documents } from '../contents.ts';
import { copyCollection } from '../source/copy.ts';
import { type Collection, collectionsIn, collectionsOf, homeOf, within } from './collections.ts';
import { assertRenamable, type MongoPlan } from './exchange.ts';

/** Copies the part's collections from the scratch cluster. No user's code runs, because validators are bypassed. */

/** About what a load can write in the minute between two checkpoints. */
const maxJournalBytes = 4 * 1024 ** 3;

interface Loading {
  part: Part;
  destination: Destination;
  source: MongoClient;
  target: MongoClient;
}

export async function openSource(loading: Loading): Promise<PartSource<MongoPlan>> {
  const { part, destination, source, target } = loading;
  const { database, table } = part;
  const found = await collectionsOf(source, database, table);
  if (found.length === 0)
    throw refusal(
      table === undefined
        ? `there was no database ${database} at that time`
        : `database ${database} had no collection ${table} at that time`,
    );
  const { views = [], stored = [] } = Object.groupBy(found, ({ type }) =>
    type === 'view' ? 'views' : 'stored',
  );
  if (table !== undefined && views.length > 0)
    throw refusal(`${table} is a view: create it again, or restore the database`);
  const home = homeOf(part, destination);
  const isCopy = destination.name !== (table ?? database);
  if (!isCopy) assertRenamable([...stored, ...(await collectionsOf(target, database, table))]);
  // MongoDB renames neither of these.
  const isStaged = ({ type, name }: Collection): boolean => type === 'collection' && name !== 'system.js';
  const copied = stored.filter(({ name }) => name !== 'system.js');
  const places = new Map(
    copied.map((each) => [
      each.name,
      isStaged(each)
        ? within(stagingName(part), each.name)
        : table === undefined
          ? each.name
          : destination.name,
    ]),
  );
  let [bytes, buildsIndexes] = [0, false];
  for (const { name } of copied) {
    const { storageSize, totalIndexSize, nindexes } = await source.db(database).command({ collStats: name });
    bytes += Number(storageSize) + Number(totalIndexSize);
    buildsIndexes ||= Number(nindexes) > 1;
  }
  return {
    // The oplog has every document too, for a while. The journal has both until the next checkpoint.
    bytes: 2 * bytes + Math.min(2 * bytes, maxJournalBytes),
    reservedBytes: buildsIndexes ? await indexBuildReserve(target) : 0,
    gainedRights: [],
    async load(progress) {
      let doneBytes = 0;
      for (const [index, [name, place]] of [...places].entries()) {
        const show = (more: string, written = 0): void => {
          doneBytes += written;
          progress(
            `loading collection ${index + 1} of ${places.size}: ${name}${written ? '' : more}`,
            doneBytes,
          );
        };
        show('');
        const lease = { assertHeld: async () => undefined };
        await copyCollection(
          { source, target, lease, show: (more, written) => show(`, ${more}`, written) },
          [database, name],
          [home, place],
        );
      }
      const same = new Map([...places.keys()].map((name) => [name, name]));
      return {
        source: contentsOf(source, database, [database, same]),
        copy: contentsOf(target, database, [home, places]),
        plan: { collections: copied.filter(isStaged).map(({ name }) => name), views },
        notes: [
          ...(stored.length > copied.length ? ['the stored JavaScript in system.js was left out'] : []),
          ...(table === undefined ? [] : await missingViews(loading, table)),
        ],
      };
    },
  };
}

/** From version 7.1 on, MongoDB builds no index with less free disk space than this, 500 MB by default. */
async function indexBuildReserve(client: MongoClient): Promise<number> {
  const { indexBuildMinAvailableDiskSpaceMB = 0 } = await client.db('admin').command({ getParameter: '*' });
  return Number(indexBuildMinAvailableDiskSpaceMB) * 1024 * 1024;
}

/** A view finds its collection by name, so one that still exists reads the restored collection. */
async function missingViews(
  { part: { database }, source, target }: Loading,
  collection: string,
): Promise<string[]> {
  const views = await source.db(database).listCollections({ 'options.viewOn': collection }).toArray();
  const present = (await collectionsIn(target, database)).map(({ name }) => name);
  return views
    .filter(({ name }) => !present.includes(name))
    .map(({ name }) => `the view ${name} depended on the collection, and was not restored`);
}

/** The collections under their own names. `places` has the name that each has in the database `home`. */
function contentsOf(
  client: MongoClient,
  database: string,
  [home, places]: [string, Map<string, string>],
): Contents<Documents> {
  const contents = contentsAt(client, { database: home, collections: [...places.values()] });
  const names = new Map([...places].map(([name, place]) => [place, name]));
  const here = (range: Documents): Documents => ({
    ...range,
    database: home,
    collection: places.get(range.collection) ?? '',
  });
  return narrowed({ ...contents, checksum: (range) => contents.checksum(here(range)) }, (title) => {
    const [, kind, path = ''] = /^(collection|index) [^.]*\.(.*)$/s.exec(title) ?? [];
    // An index's name follows that of its collection, and both may have dots.
    const parts = path.split('.');
    const prefixes =
      kind === 'index' ? parts.map((_, index) => parts.slice(0, -1 - index).join('.')) : [path];
    const place = prefixes.find((each) => names.has(each));
    return place === undefined
      ? undefined
      : `${kind} ${database}.${names.get(place)}${path.slice(place.length)}`;
  });
}
