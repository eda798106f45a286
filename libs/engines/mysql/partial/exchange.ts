import {
  type Aside,
  asideDatabase,
  busy,
  type Destination,
  type Move,
  type Moved,
  type Part,
  refusal,
  stagingName,
} from '../../../sdk/internal/engine.ts';
import { isPlainName } from '../client/accounts.ts';
import { errnoOf, ignoring, quoted, type Session } from '../source/sessions.ts';
import {
  crossingKeys,
  hasDatabase,
  hasTable,
  isLocked,
  isRefusal,
  type Link,
  programsIn,
  reasonOf,
  tablesIn,
} from './catalog.ts';
import { grantCopy, grantTableCopy } from './grants.ts';

/**
 * Moves tables to their name. DDL is not transactional, so the journal has all that the steps below remove, and one RENAME TABLE decides
 * whether a later attempt starts over or finishes:
 *
 * 1. Under LOCK TABLES: drop the old triggers and the foreign keys to other tables, rename, and create the new ones. No write misses them.
 * 2. Exchange the routines, views and events, which MySQL does not allow under that lock.
 */

interface Contents {
  tables: string[];
  links: Link[];
}

export interface MysqlPlan extends Contents {
  /** The default of the restored database. */
  collation: string;
  /** What each exchange has found under the name. */
  aside?: Partial<Record<Aside, Contents>>;
}

/** Where the part gets its name. `table` is absent for a whole database. */
const placeOf = ({ database, table }: Part, { name }: Destination): { database: string; table?: string } =>
  table === undefined ? { database: name } : { database, table: name };

async function contentsAt(session: Session, part: Part, destination: Destination): Promise<Contents> {
  const { database, table } = placeOf(part, destination);
  if (!(await hasDatabase(session, database))) return { tables: [], links: [] };
  const tables = (await tablesIn(session, database, table)).map(({ name }) => name);
  // With foreign_key_checks off, a key outlasts the table that it refers to.
  const keys = await crossingKeys(session, database, table === undefined ? tables : [table]);
  return { tables, links: [...(await programsIn(session, database, table)), ...keys] };
}

/** Its foreign key would follow the old table. Changing it would lock another team's table. */
export async function assertReplaceable(
  session: Session,
  part: Part,
  destination: Destination,
): Promise<void> {
  const { database } = placeOf(part, destination);
  const { links } = await contentsAt(session, part, destination);
  const foreign = links.filter(({ key }) => key && key.child[0] !== database).map(({ title }) => title);
  if (foreign.length > 0)
    throw refusal(
      `${destination.name} cannot be replaced while another database refers to it: drop ${foreign.join(', ')}, or restore beside it`,
    );
}

const isUnderLock = ({ kind }: Link): boolean => kind === 'TRIGGER' || kind === 'FOREIGN KEY';

const merged = (...lists: Link[][]): Link[] => [
  ...new Map(lists.flat().map((link) => [link.title, link])).values(),
];

export async function exchange(
  session: Session,
  part: Part,
  move: Move<MysqlPlan>,
  why: Aside,
): Promise<Moved> {
  const { destination, plan } = move;
  const { database, table } = placeOf(part, destination);
  const [from, aside] = [
    why === 'replaced' ? stagingName(part) : asideDatabase(part, 'replaced'),
    asideDatabase(part, why),
  ];
  const incoming = why === 'replaced' ? plan : plan.aside?.replaced;
  if (!incoming) throw refusal('nothing was replaced');
  let old = plan.aside?.[why];
  const [first] = incoming.tables;
  const isRenamed =
    old !== undefined &&
    (first === undefined
      ? old.tables.length === 0 || (await hasTable(session, aside, old.tables[0] ?? ''))
      : !(await hasTable(session, from, first)));
  const notes: string[] = [];
  if (!old || !isRenamed) {
    const present = await contentsAt(session, part, destination);
    if (destination.replaces) await assertReplaceable(session, part, destination);
    else if (present.tables.length > 0) throw refusal(`${destination.name} was created during the restore`);
    // An earlier attempt may have dropped some.
    old = { tables: present.tables, links: merged(old?.links.filter(isUnderLock) ?? [], present.links) };
    await move.save({ ...plan, aside: { ...plan.aside, [why]: old } });
    for (const name of hasContents(old) ? [database, aside] : [database])
      await session.ask(`CREATE DATABASE IF NOT EXISTS ${quoted(name)} COLLATE ?`, [plan.collation]);
    if (table !== undefined && !destination.replaces)
      notes.push(...(await dropTakenChecks(session, from, database)));
  }
  // The keys of other tables stay as they are now.
  const staying = old.links.filter(({ key }) => key && !old.tables.includes(key.child[1]));
  const wanted = merged(incoming.links, staying);
  const renames = [
    ...old.tables.map((name) => [quoted(database, name), quoted(aside, name)]),
    ...incoming.tables.map((name) => [quoted(from, name), quoted(database, table ?? name)]),
  ];
  await session.ask(`USE ${quoted(database)}`);
  if (!isRenamed && renames.length > 0)
    await renameUnderLock(session, renames, old.links, wanted).catch(async (error: unknown) => {
      // After a lost connection, the rename may have happened.
      if ((await tablesIn(session, aside)).length === 0)
        await session.ask(`DROP DATABASE IF EXISTS ${quoted(aside)}`);
      throw error;
    });
  try {
    notes.push(...(await createAll(session, wanted.filter(isUnderLock))));
  } finally {
    await session.ask('UNLOCK TABLES');
  }
  await session.ask('SET SESSION lock_wait_timeout = 20');
  // A view's definer needs them.
  if (part.table === undefined && database !== part.database)
    await grantCopy(session, part.database, database);
  if (part.table !== undefined && table !== undefined && table !== part.table)
    await grantTableCopy(session, database, part.table, table);
  const programs = wanted.filter((link) => !isUnderLock(link));
  await dropAll(
    session,
    old.links.filter((link) => !isUnderLock(link) && !programs.some(({ title }) => title === link.title)),
  );
  notes.push(...(await createAll(session, programs)), ...(await orphansOf(session, wanted)));
  if (!hasContents(old)) return { notes };
  if (isPlainName(aside))
    await grantCopy(session, database, aside).catch((error: unknown) => {
      if (!(error instanceof RangeError)) throw error;
      notes.push(`only root can read ${aside}: its name is too long for a GRANT`);
    });
  return { notes, kept: table === undefined ? `database ${aside}` : `table ${aside}.${table}` };
}

const hasContents = ({ tables, links }: Contents): boolean =>
  tables.length > 0 || links.some(({ key }) => !key);

/** Leaves the tables locked, unless it rejects. */
async function renameUnderLock(
  session: Session,
  renames: string[][],
  old: Link[],
  wanted: Link[],
): Promise<void> {
  const { ask } = session;
  const related = new Set(renames.map(([table]) => table));
  for (const { key } of [...old, ...wanted])
    for (const [database, table] of key ? [key.child, key.parent] : [])
      if (await hasTable(session, database, table)) related.add(quoted(database, table));
  const dropped = old.filter(isUnderLock);
  let isLocking = true;
  try {
    // Applications queue behind a lock that is waited for.
    await ask('SET SESSION lock_wait_timeout = 3');
    await ask(`LOCK TABLES ${[...related].map((table) => `${table} WRITE`)}`);
    isLocking = false;
    await dropAll(session, dropped);
    await ask(`RENAME TABLE ${renames.map((pair) => pair.join(' TO '))}`);
  } catch (error) {
    if (!isRefusal(error) && !isLocked(error)) throw error;
    const lost = isLocking ? [] : await createAll(session, dropped);
    await ask('UNLOCK TABLES');
    const why = [reasonOf(error), ...lost].join('; ');
    throw isLocked(error) ? busy(why) : refusal(`MySQL refuses the exchange: ${why}`);
  }
}

async function dropAll({ ask }: Session, links: Link[]): Promise<void> {
  // An earlier attempt has dropped that key.
  for (const { drop } of links) await ask(drop).catch(ignoring(1091));
}

/** The trigger or the foreign key exists already. */
const existing = [1359, 1826];

/** Returns a note for each that MySQL refuses. A view may need another that comes later. */
async function createAll(session: Session, links: Link[]): Promise<string[]> {
  const { ask } = session;
  const refused = new Map<Link, string>();
  for (const link of links) {
    const { kind, title, settings = {} } = link;
    try {
      for (const [name, value] of Object.entries(settings)) await ask(`SET SESSION ${name} = ?`, [value]);
      if (!isUnderLock(link) && kind !== 'VIEW') await ask(link.drop);
      await ask(kind === 'VIEW' ? link.create.replace(/^CREATE/, 'CREATE OR REPLACE') : link.create);
    } catch (error) {
      if (!isRefusal(error)) throw error;
      if (!existing.includes(errnoOf(error) ?? 0))
        refused.set(link, `${title} was not restored: ${reasonOf(error)}`);
    }
    await ask("SET NAMES utf8mb4 COLLATE utf8mb4_unicode_ci, SESSION sql_mode = '', time_zone = '+00:00'");
  }
  return refused.size > 0 && refused.size < links.length
    ? createAll(session, [...refused.keys()])
    : [...refused.values()];
}

/** A key that is added without checks does not look at the existing rows. */
async function orphansOf({ ask }: Session, links: Link[]): Promise<string[]> {
  const notes: string[] = [];
  for (const { key, title } of links) {
    const found =
      key &&
      (await ask(key.orphans).catch((error: unknown) => (isRefusal(error) ? [] : Promise.reject(error))));
    if (found?.length)
      notes.push(`${title} has rows that refer to rows that do not exist. It holds for new writes`);
  }
  return notes;
}

/** A constraint's name is unique in its database. RENAME TABLE changes only those that MySQL has generated. */
async function dropTakenChecks({ ask }: Session, from: string, database: string): Promise<string[]> {
  const taken = await ask<{ tab: string; name: string; type: string }>(
    `SELECT own.table_name AS tab, constraint_name AS name, constraint_type AS type
      FROM information_schema.table_constraints AS own JOIN information_schema.table_constraints AS other USING (constraint_name, constraint_type)
      WHERE own.table_schema = ? AND other.table_schema = ? AND constraint_type IN ('CHECK', 'FOREIGN KEY')`,
    [from, database],
  );
  const named = taken.filter(
    ({ tab, name }) => !name.startsWith(`${tab}_chk_`) && !name.startsWith(`${tab}_ibfk_`),
  );
  for (const { tab, name, type } of named)
    await ask(`ALTER TABLE ${quoted(from, tab)} DROP ${type} ${quoted(name)}`);
  return named.map(
    ({ name }) => `the constraint ${name} was left out, because another table has one of that name`,
  );
}
