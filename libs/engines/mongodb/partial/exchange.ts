import type { Document, MongoClient } from 'mongodb';
import {
  type Aside,
  asideName,
  type Move,
  type Moved,
  type Part,
  refusal,
  stagingName,
} from '../../../sdk/internal/engine.ts';
import {
  type AskIn,
  app,
  forgetCachedUsers,
  type KnownUser,
  ownerRole,
  type Role,
} from '../client/accounts.ts';
import { mirrorRoles } from '../client/auth-source.ts';
import { askAt, findAll, hasCode } from '../source/connect.ts';
import { majority } from '../source/marker.ts';
import { type Fields, fieldsOf } from '../source/raw.ts';
import { type Collection, collectionsIn, collectionsOf, homeOf, within } from './collections.ts';

/**
 * Renames the collections one by one: MongoDB has no transaction for that. A later attempt goes on with those that are left. Views
 * cannot be renamed, and are created again.
 */

interface Contents {
  collections: string[];
  views: Collection[];
}

export interface MongoPlan extends Contents {
  /** What each exchange has found under the name. */
  aside?: Partial<Record<Aside, Contents>>;
}

const namespaceExists = 48;

export function assertRenamable(collections: Collection[]): void {
  const series = collections.find(({ type }) => type === 'timeseries');
  if (series)
    throw refusal(
      `MongoDB cannot rename the time series ${series.name}: restore under another name with "as"`,
    );
}

export async function exchange(
  client: MongoClient,
  part: Part,
  move: Move<MongoPlan>,
  why: Aside,
): Promise<Moved> {
  const { destination, plan } = move;
  const home = homeOf(part, destination);
  const only = part.table === undefined ? undefined : destination.name;
  const [from, aside] = [
    why === 'replaced' ? stagingName(part) : asideName(part, 'replaced'),
    asideName(part, why),
  ];
  const incoming = why === 'replaced' ? plan : plan.aside?.replaced;
  if (!incoming) throw refusal('nothing was replaced');
  const run = (command: Document, database = home): Promise<Document> => askAt(client)(command, database);
  const namesNow = async (): Promise<Set<string>> =>
    new Set((await collectionsIn(client, home)).map(({ name }) => name));
  let old = plan.aside?.[why];
  if (!old) {
    const names = await namesNow();
    const lost = incoming.collections.find((name) => !names.has(within(from, name)));
    if (lost !== undefined) throw refusal(`the collection ${within(from, lost)} no longer exists`);
    old = await contentsToSetAside(client, home, only, incoming, destination.replaces);
    await move.save({ ...plan, aside: { ...plan.aside, [why]: old } });
  }
  const names = await namesNow();
  const finalName = (name: string): string => only ?? name;
  const isComing = new Set(incoming.collections.map(finalName));
  const isReplacedView = ({ name }: Collection): boolean => incoming.views.some((each) => each.name === name);
  for (const { name } of (await collectionsIn(client, home)).filter(
    (each) => each.type === 'view' && !isReplacedView(each),
  ))
    if (old.views.some((each) => each.name === name)) await run({ drop: name });
  for (const name of old.collections)
    if (!isComing.has(name) && names.has(name) && !names.has(within(aside, name)))
      await rename(client, home, name, within(aside, name));
  for (const name of incoming.collections)
    if (names.has(within(from, name)))
      await takeName(client, home, within(from, name), finalName(name), within(aside, finalName(name)));
  for (const view of incoming.views) await createView(client, home, view);
  if (home !== part.database) await grantCopy(client, part.database, home);
  const kept = [...(await namesNow())].filter((name) => name.startsWith(within(aside, '')));
  if (kept.length + old.views.length === 0) return { notes: [] };
  return {
    notes: [],
    kept: only === undefined ? `the collections ${within(aside, '*')}` : `collection ${within(aside, only)}`,
  };
}

async function contentsToSetAside(
  client: MongoClient,
  home: string,
  only: string | undefined,
  incoming: Contents,
  replaces: boolean,
): Promise<Contents> {
  const present = await collectionsOf(client, home, only);
  if (replaces) assertRenamable(present);
  const coming = [...incoming.collections, ...incoming.views.map(({ name }) => name)];
  const taken = present.find(({ name }) => only !== undefined || coming.includes(name));
  // A time series has been loaded under its final name.
  if (!replaces && taken && taken.type !== 'timeseries')
    throw refusal(
      `${taken.name} was created during the restore. Any write does that, so use "replace", or another name with "as"`,
    );
  const moved = replaces ? present.filter(({ name }) => name !== 'system.js') : [];
  return {
    collections: moved.filter(({ type }) => type !== 'view').map(({ name }) => name),
    views: moved.filter(({ type }) => type === 'view'),
  };
}

/** The journal's next write waits for a majority. */
const rename = (
  client: MongoClient,
  home: string,
  from: string,
  to: string,
  dropTarget = false,
): Promise<unknown> =>
  askAt(client)({
    renameCollection: `${home}.${from}`,
    to: `${home}.${to}`,
    dropTarget,
    writeConcern: { w: 1 },
  });

/**
 * Between the two renames, a write creates the collection again. The new collection then refuses further writes for a moment, its documents join the
 * kept collection, and it is replaced at once. So no acknowledged write is lost.
 */
async function takeName(
  client: MongoClient,
  home: string,
  from: string,
  name: string,
  aside: string,
): Promise<void> {
  const namespaceNotFound = 26;
  await rename(client, home, name, aside).catch((error: unknown) => {
    if (!hasCode(error, namespaceNotFound, namespaceExists)) throw error;
  });
  try {
    await rename(client, home, from, name);
    return;
  } catch (error) {
    if (!hasCode(error, namespaceExists)) throw error;
  }
  const ask = askAt(client);
  await ask(
    {
      collMod: name,
      validator: { $nor: [{}] },
      validationLevel: 'strict',
      validationAction: 'error',
      writeConcern: { w: 1 },
    },
    home,
  );
  const documents = await client
    .db(home)
    .collection(name)
    .find<Buffer>({}, { raw: true, readConcern: { level: 'local' } })
    .toArray();
  // An upsert may have made a second document with the `_id` or a unique key of one that is kept.
  for (const raw of documents) {
    const insert = (into: string): Promise<unknown> =>
      ask(
        {
          insert: into,
          documents: [fieldsOf(Buffer.from(raw))],
          bypassDocumentValidation: true,
          writeConcern: { w: 1 },
        },
        home,
      );
    const duplicateKey = 11000;
    const unlessDuplicate = (then: () => unknown) => (error: unknown) =>
      hasCode(error, duplicateKey) ? then() : Promise.reject(error);
    await insert(aside).catch(
      unlessDuplicate(() => insert(`${aside}.late`).catch(unlessDuplicate(() => undefined))),
    );
  }
  await rename(client, home, from, name, true);
}

async function createView(
  client: MongoClient,
  home: string,
  { name, definition = '' }: Collection,
): Promise<void> {
  const options = Object.fromEntries(fieldsOf(Buffer.from(definition, 'base64')).get('options') as Fields);
  const create = (): Promise<unknown> =>
    askAt(client)({ create: name, ...options, writeConcern: majority }, home);
  await create().catch(async (error: unknown) => {
    const [present] = await collectionsOf(client, home, name);
    if (!hasCode(error, namespaceExists) || present?.type !== 'view') throw error;
    await askAt(client)({ drop: name }, home);
    await create();
  });
}

/** An owner gets no right to manage users in the copy. Those would outlast the revocation of its namespace. */
const onCopy: Record<string, string[]> = {
  read: ['read'],
  readWrite: ['readWrite'],
  dbAdmin: ['dbAdmin'],
  [ownerRole]: ['readWrite', 'dbAdmin'],
};

/** Gives the users of the database `app` their built-in roles on the copy too. client/users.ts revokes them along with the original's. */
async function grantCopy(client: MongoClient, original: string, copy: string): Promise<void> {
  const ask = askAt(client);
  const users = await findAll<KnownUser & { _id: string }>(ask, 'admin', 'system.users', [
    { $match: { db: app, 'roles.db': original } },
    { $project: { user: 1, roles: 1 } },
  ]);
  for (const { _id, roles } of users) {
    const added = roles.flatMap(({ role, db }): Role[] =>
      db === original && Object.hasOwn(onCopy, role)
        ? (onCopy[role] ?? []).map((each) => ({ role: each, db: copy }))
        : [],
    );
    const u = {
      $addToSet: { roles: { $each: added } },
      $set: { [`customData.originals.${copy}`]: original },
    };
    // Unless it has lost a role since.
    await ask({ update: 'system.users', updates: [{ q: { _id, roles }, u }], writeConcern: majority });
  }
  const askIn: AskIn = (command, database) => ask(command, database);
  await forgetCachedUsers(askIn);
  for (const { user } of users) await mirrorRoles(askIn, (await askIn({ usersInfo: user }, app))['users'][0]);
}
