import type { Client } from 'pg';
import { busy, type Move, messageOf, refusal, withSuffix } from '../../../sdk/internal/engine.ts';
import { escapeIdentifier } from '../client/driver.ts';
import {
  type Dependent,
  directViews,
  foreignKeys,
  type Link,
  otherDependents,
  sameGrants,
  schemaMembers,
  sequencesAhead,
} from './table-links.ts';
import { assertMovable, qualified, type Relative, relativesQuery, type TableName } from './table-source.ts';

/** Gives a table its name in one transaction, which runs with the rights of its owner. */

export interface TablePlan {
  owner: string;
  /** The links of the restored table, as they were in the backup. */
  links: Link[];
  /** The foreign keys that the replaced table had to others. They would hold up changes of those tables while it is kept. */
  replacedLinks?: Link[];
  /** What the last exchange has done, for an attempt that finds it committed. */
  last?: Exchanged;
}

interface Exchanged {
  notes: string[];
  unchecked: Link[];
}

export interface Exchange {
  session: Client;
  /** In the staging schema, or in that of the replaced table. Everything in that schema moves. */
  from: TableName;
  to: TableName;
  /** The schema for the table that has the name. Without it, the name must be free. */
  aside: string | undefined;
  /** The table whose present grants count, if it still exists. */
  original: TableName;
  /** Made if they are missing, and can be. */
  links: Link[];
  /** Ends the name of an index or a sequence that is taken. */
  suffix: string;
  move: Move<TablePlan>;
}

const rowsOf = async <Row extends object>(
  session: Client,
  text: string,
  ...values: string[]
): Promise<Row[]> => (await session.query<Row>(text, values)).rows;

const textsOf = async (session: Client, text: string, ...values: string[]): Promise<string[]> =>
  (await rowsOf<Record<string, string>>(session, text, ...values)).flatMap((row) => Object.values(row));

async function runAll(session: Client, statements: string[]): Promise<void> {
  for (const statement of statements) await session.query(statement);
}

/** The server has refused a statement. Other errors leave open what has happened. */
const isRefusal = (error: unknown): error is { code: string } =>
  /^(?!08|57|53|58|XX|25006)[0-9A-Z]{5}$/.test((error as { code?: string }).code ?? '');

/** lock_not_available and deadlock_detected. */
const isLocked = (error: unknown): boolean =>
  ['55P03', '40P01'].includes((error as { code?: string }).code ?? '');

export async function exchangeTable(exchange: Exchange): Promise<Exchanged> {
  const { session, to, move } = exchange;
  // Applications queue behind a lock that is waited for.
  await session.query(`BEGIN; SET LOCAL lock_timeout = '3s'`);
  try {
    const { replacedLinks, ...last } = await exchangeInTransaction(exchange);
    await move.save({ ...move.plan, replacedLinks: move.plan.replacedLinks ?? replacedLinks, last });
    await session.query('COMMIT');
    return last;
  } catch (error) {
    await session.query('ROLLBACK');
    if (isLocked(error)) throw busy(`table ${to.schema}.${to.name}: ${messageOf(error)}`);
    throw isRefusal(error) ? refusal(`PostgreSQL refuses the exchange: ${messageOf(error)}`) : error;
  }
}

async function exchangeInTransaction(exchange: Exchange): Promise<Exchanged & { replacedLinks: Link[] }> {
  const { session, from, to, aside, original, links, move } = exchange;
  const [standing] = await rowsOf<Relative>(session, relativesQuery, qualified(original));
  if (standing?.owner === move.plan.owner)
    await runAll(session, await textsOf(session, sameGrants, qualified(original), qualified(from)));
  const isTaken = (await rowsOf(session, relativesQuery, qualified(to))).length > 0;
  if (isTaken && aside === undefined)
    throw refusal(`table ${to.schema}.${to.name} was created during the restore`);
  const replaced =
    isTaken && aside !== undefined ? await setAside(exchange, aside) : { links: [], notes: [] };
  await moveIn(exchange);
  const {
    out: replacedLinks = [],
    in: incoming = [],
    view: views = [],
  } = Object.groupBy(replaced.links, ({ kind }) => kind);
  const exchanged: Exchanged = { notes: replaced.notes, unchecked: [] };
  for (const link of [...incoming, ...views]) {
    const problem = await create(session, link);
    if (problem)
      throw refusal(`${link.title} does not fit the other table, and is not dropped for you: ${problem}`);
    exchanged.unchecked.push(link);
  }
  for (const link of links) {
    if ((await rowsOf(session, link.find)).length > 0) continue;
    const problem = await create(session, link);
    if (!problem) exchanged.unchecked.push(link);
    if (problem) exchanged.notes.push(`${link.title} was not restored: ${problem}`);
    else if (link.kind !== 'out') exchanged.notes.push(`${link.title} was restored too`);
  }
  return { ...exchanged, replacedLinks };
}

/** Resolves with why the server refuses it. */
async function create(session: Client, link: Link): Promise<string | undefined> {
  await session.query('SAVEPOINT link');
  try {
    await session.query(link.create);
    return undefined;
  } catch (error) {
    if (!isRefusal(error) || isLocked(error)) throw error;
    await session.query('ROLLBACK TO link');
    return messageOf(error);
  }
}

/** Throws unless all that depends on the table can be moved to another. Returns notes on the rest. */
export async function assertReplaceable(
  ask: <Row extends object>(text: string, values: string[]) => Promise<Row[]>,
  table: TableName,
  owner: string,
): Promise<{ relatives: Relative[]; notes: string[] }> {
  const [first, ...others] = await ask<Relative>(relativesQuery, [qualified(table)]);
  if (!first) return { relatives: [], notes: [] };
  const title = `table ${table.schema}.${table.name}`;
  if (assertMovable([first, ...others]) !== owner)
    throw refusal(`${title} belongs to ${first.owner} now, and the other to ${owner}: restore beside it`);
  const dependents = await ask<Dependent>(otherDependents, [qualified(table)]);
  const tied = dependents.filter(({ isHarmless }) => !isHarmless).map((each) => each.view ?? each.title);
  if (tied.length > 0)
    throw refusal(
      `${title} cannot be replaced while these depend on it: ${tied.join(', ')}. Drop them, restore beside it, or restore the database`,
    );
  return {
    relatives: [first, ...others],
    notes: dependents.map((each) => `the ${each.title} stays with the old table`),
  };
}

async function setAside(
  { session, from, to, move }: Exchange,
  aside: string,
): Promise<{ links: Link[]; notes: string[] }> {
  const name = qualified(to);
  await session.query(`LOCK TABLE ${name}`);
  const { relatives, notes } = await assertReplaceable(
    (text, values) => rowsOf(session, text, ...values),
    to,
    move.plan.owner,
  );
  const links = [
    ...(await rowsOf<Link>(session, foreignKeys, name)),
    ...(await rowsOf<Link>(session, directViews, name)),
  ];
  await runAll(session, [
    ...links.flatMap(({ drop }) => drop ?? []),
    ...relatives.map((each) => `ALTER TABLE ${qualified(each)} SET SCHEMA ${aside}`),
  ]);
  await runAll(session, await textsOf(session, sequencesAhead(from.schema, aside)));
  return { links, notes };
}

async function moveIn({ session, from, to, suffix }: Exchange): Promise<void> {
  const rename = (name: string, next: string): string =>
    `ALTER TABLE ${qualified({ schema: from.schema, name })} RENAME TO ${escapeIdentifier(next)}`;
  if (from.name !== to.name) await session.query(rename(from.name, to.name));
  const taken = await textsOf(
    session,
    `SELECT relname FROM pg_class WHERE relnamespace = to_regnamespace($1)
      INTERSECT SELECT relname FROM pg_class WHERE relnamespace = to_regnamespace($2) ORDER BY 1`,
    from.schema,
    escapeIdentifier(to.schema),
  );
  await runAll(
    session,
    taken.map((name, index) => rename(name, withSuffix(name, `${suffix}${index || ''}`))),
  );
  // A move can change how the others are named.
  for (;;) {
    const [member] = await textsOf(session, schemaMembers, from.schema);
    if (member === undefined) return;
    await session.query(`ALTER ${member} SET SCHEMA ${escapeIdentifier(to.schema)}`);
  }
}

/** Rows of other tables may refer to rows that the restored table does not have, or the reverse. Returns a note for each such key. */
export async function validate(session: Client, links: Link[]): Promise<string[]> {
  const notes: string[] = [];
  for (const { title, validate: statement } of links)
    if (statement !== null)
      await session.query(statement).catch((error: unknown) => {
        if (!isRefusal(error)) throw error;
        notes.push(
          `${title} is NOT VALID: some rows refer to rows that do not exist. It holds for new writes`,
        );
      });
  return notes;
}
