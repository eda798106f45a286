import {
  type Contents,
  type Destination,
  hasPrefix,
  narrowed,
  type Part,
  type PartSource,
  refusal,
  splitByKey,
  stagingName,
} from '../../../sdk/internal/engine.ts';
import { checksumAt, keyAfter, type Rows, tablesAt } from '../contents/rows.ts';
import { schemaAt } from '../contents/schema.ts';
import { enableEvents } from '../events.ts';
import { beginReading, exactTable, insertsOf } from '../source/exact-rows.ts';
import { errnoOf, quoted, type Session } from '../source/sessions.ts';
import {
  crossingKeys,
  hasDatabase,
  isRefusal,
  type Link,
  programsIn,
  reasonOf,
  type Table,
  tablesIn,
} from './catalog.ts';
import { assertReplaceable, type MysqlPlan } from './exchange.ts';

/** Copies the part's tables from the scratch cluster into the staging database. Those have no triggers, so no user's code runs. */

export type Opener = (options?: { timeoutMs: number; isBinary?: true }) => Promise<Session>;

interface Loading {
  part: Part;
  destination: Destination;
  /** On the running cluster. */
  session: Session;
  open: Opener;
  openScratch: Opener;
  lockLoader(loader: Session): Promise<void>;
}

export async function openSource(loading: Loading): Promise<PartSource<MysqlPlan>> {
  const { part, destination, session } = loading;
  const { database, table, tenant } = part;
  const scratch = await loading.openScratch();
  await scratch.ask('SET SESSION wait_timeout = 31536000');
  if (!(await hasDatabase(scratch, database)))
    throw refusal(`there was no database ${database} at that time`);
  const all = await tablesIn(scratch, database, table);
  if (table !== undefined && all.length === 0)
    throw refusal(`database ${database} had no table ${table} at that time`);
  const { remote = [], tables = [] } = Object.groupBy(all, ({ engine }) =>
    engine === 'InnoDB' ? 'tables' : 'remote',
  );
  if (destination.replaces) await assertReplaceable(session, part, destination);
  // A backup of a secondary does not show which events were enabled.
  await enableEvents(scratch.ask);
  const keys = await crossingKeys(
    scratch,
    database,
    tables.map(({ name }) => name),
  );
  const found = [...(await programsIn(scratch, database, table)), ...keys];
  const links = found.filter((link) => whyLeftOut(loading, link) === undefined);
  const present =
    tenant && (await hasDatabase(session, database)) ? await programsIn(session, database, table) : [];
  const gained = links.filter(
    ({ definer, create }) =>
      tenant &&
      definer !== undefined &&
      !hasPrefix(tenant.prefix, definer) &&
      !present.some((each) => each.create === create),
  );
  const isCopy = table === undefined && destination.name !== database;
  const notes = [
    ...remote.map(({ name, engine }) => `the ${engine} table ${name} was left out`),
    ...found.flatMap((link) => whyLeftOut(loading, link) ?? []),
    ...links
      .filter(({ create }) => isCopy && create.replaceAll('`', '').includes(`${database}.`))
      .map(({ title }) => `${title} still names the database ${database}`),
  ];
  return {
    // The binlog has every row too.
    bytes: 2 * tables.reduce((sum, { bytes }) => sum + bytes, 0),
    gainedRights: gained.map(({ title, definer }) => `${title} of ${definer}`),
    async load(progress) {
      const collation = await copyTables(loading, scratch, tables, keys, progress);
      const names = tables.map(({ name }) => name);
      const keyNames = keys.map(({ title }) =>
        title.replace(/^the foreign key (.*) of (.*)$/s, 'constraint $2.$1'),
      );
      return {
        source: contentsOf(scratch, part, names, database),
        copy: contentsOf(session, part, names, stagingName(part)),
        ignores: (name) => keyNames.includes(name),
        plan: { tables: names, links, collation },
        notes,
      };
    },
  };
}

/** Returns the note, if the link is not restored. */
function whyLeftOut(
  { part: { database, table, tenant }, destination }: Loading,
  { kind, key, title }: Link,
): string | undefined {
  const isCopy = destination.name !== (table ?? database);
  if (isCopy && (table !== undefined || key || kind === 'EVENT'))
    return `${title} was left out, because the copy has another name`;
  const isForeign =
    key && (key.child[0] !== database || (tenant && !hasPrefix(tenant.prefix, key.parent[0])));
  return isForeign ? `${title} was left out, because it ties two databases` : undefined;
}

/** Returns the database's default collation. */
async function copyTables(
  { part, session, open, openScratch, lockLoader }: Loading,
  scratch: Session,
  tables: Table[],
  keys: Link[],
  progress: (activity: string, doneBytes: number) => void,
): Promise<string> {
  const [{ database }, staging] = [part, stagingName(part)];
  const { collation } = await scratch.one<{ collation: string }>(
    'SELECT default_collation_name AS collation FROM information_schema.schemata WHERE schema_name = ?',
    [database],
  );
  await session.ask(`CREATE DATABASE ${staging} COLLATE ?`, [collation]);
  await session.ask(`USE ${staging}`);
  // Every table must be as it was.
  await session.ask(`SET SESSION sql_generate_invisible_primary_key = OFF, sql_require_primary_key = OFF,
    innodb_strict_mode = OFF, restrict_fk_on_non_standard_key = OFF`);
  const [reader, loader] = [await openScratch(), await open({ timeoutMs: 0, isBinary: true })];
  await beginReading(reader);
  await lockLoader(loader);
  await loader.ask(`USE ${staging}`);
  await loader.ask("SET NAMES utf8mb4, SESSION foreign_key_checks = OFF, sql_mode = 'NO_AUTO_VALUE_ON_ZERO'");
  let bytes = 0;
  for (const [index, { name }] of tables.entries()) {
    const refuse = (why: (error: unknown) => string) => (error: unknown) =>
      Promise.reject(
        isRefusal(error) ? refusal(`MySQL refuses the copy of table ${name}: ${why(error)}`) : error,
      );
    const shown = await scratch.one<Record<string, string>>(`SHOW CREATE TABLE ${quoted(database, name)}`);
    await session.ask(shown['Create Table'] ?? '').catch(refuse(reasonOf));
    // The staged table must not hold up changes of the tables that it refers to.
    for (const { key, drop } of keys)
      if (key?.child[0] === database && key.child[1] === name)
        await session.ask(drop.replace(quoted(database), staging));
    let writing: Promise<unknown> | undefined;
    for await (const { statement = '' } of insertsOf(
      reader,
      'INSERT',
      await exactTable(scratch, database, name),
    )) {
      await writing;
      // MySQL's message may quote a row, which must stay out of the status.
      writing = loader.ask(statement).catch(refuse((error) => `error ${errnoOf(error)}`));
      writing.catch(() => undefined);
      bytes += statement.length;
      progress(`loading table ${index + 1} of ${tables.length}: ${name}`, bytes);
    }
    await writing;
    await session.ask(`ANALYZE TABLE ${quoted(name)}`);
  }
  return collation;
}

/** The tables as they are in `actual`, under the name of the part's database. Stored programs are not staged. */
function contentsOf(session: Session, { database }: Part, tables: string[], actual: string): Contents<Rows> {
  const here = (range: Rows): Rows => ({
    ...range,
    table: range.table.replace(quoted(database), () => quoted(actual)),
  });
  const renamed = (text: string): string => text.replaceAll(actual, () => database);
  const all: Contents<Rows> = {
    async inventory() {
      const { objects, definitions } = await schemaAt(session, actual);
      return {
        definitions,
        objects: Object.fromEntries(Object.entries(objects).map(([name, facts]) => [name, renamed(facts)])),
      };
    },
    tables: () => tablesAt(session, actual),
    split: (range, items) => splitByKey(range, (rest) => keyAfter(session, here(rest), items)),
    checksum: (range) => checksumAt(session, here(range)),
  };
  const wanted = new Set(tables);
  return narrowed(all, (name) => {
    const [, kind, rest = ''] = /^(table|partition|column|index|constraint|JSON in) (.*)$/s.exec(name) ?? [];
    const parts = rest.slice(actual.length + 1).split('.');
    // A table's name may have dots too.
    const isWanted = parts.some((_, index) => wanted.has(parts.slice(0, index + 1).join('.')));
    return kind !== undefined && isWanted ? renamed(name) : undefined;
  });
}
