import type { CollectionInfo, MongoClient } from 'mongodb';
import { type Destination, isAsideName, isStagingName, type Part } from '../../../sdk/internal/engine.ts';
import { driver } from '../client/driver.ts';
import { askAt } from '../source/connect.ts';
import { majority } from '../source/marker.ts';

/** Lists and names the collections of a partial restore. */

export interface Collection {
  name: string;
  type: string;
  /** Of a view, as BSON in base64. It keeps the order of its fields. */
  definition?: string;
}

/** The database in which the part is staged, and ends up. */
export const homeOf = ({ database, table }: Part, { name }: Destination): string =>
  table === undefined ? name : database;

/** The name of a collection while it is staged, or set aside. */
export const within = (area: string, name: string): string => `${area}.${name}`;

export async function collectionsIn(client: MongoClient, database: string): Promise<Collection[]> {
  const raws = await client.db(database).listCollections({}, { raw: true }).toArray();
  return raws.flatMap((each): Collection[] => {
    const raw = Buffer.from(each as unknown as Buffer);
    const { name, type = 'collection' } = driver().BSON.deserialize(raw) as CollectionInfo;
    if (name.startsWith('system.') && name !== 'system.js') return [];
    return [{ name, type, ...(type === 'view' && { definition: raw.toString('base64') }) }];
  });
}

/** Those that a restore of the part covers. What other restores have staged or set aside stays where it is. */
export async function collectionsOf(
  client: MongoClient,
  database: string,
  only: string | undefined,
): Promise<Collection[]> {
  const all = await collectionsIn(client, database);
  return all.filter(({ name }) =>
    only === undefined ? !isStagingName(name) && !isAsideName(name) : name === only,
  );
}

export async function dropAll(
  client: MongoClient,
  database: string,
  isMeant: (collection: Collection) => boolean,
): Promise<void> {
  for (const { name } of (await collectionsIn(client, database)).filter(isMeant))
    await askAt(client)({ drop: name, writeConcern: majority }, database);
}
