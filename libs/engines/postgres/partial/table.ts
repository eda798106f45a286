import {
  type Aside,
  asideName,
  type Destination,
  type Move,
  type Moved,
  messageOf,
  narrowed,
  type Part,
  type PartSource,
  refusal,
  stagingName,
} from '../../../sdk/internal/engine.ts';
import { escapeIdentifier } from '../client/driver.ts';
import { contentsOf } from '../contents/index.ts';
import { textsOf } from '../source/catalog.ts';
import { codeOf, rowOf } from '../source/connections.ts';
import { type Operations, withWal } from './database.ts';
import { asOwner, dropLogin } from './owner-login.ts';
import {
  assertFits,
  assertRolesExist,
  connectSide,
  databaseIn,
  endEarlierAttempts,
  hasDatabase,
  pipeDump,
  type Side,
} from './side.ts';
import { assertReplaceable, exchangeTable, type TablePlan, validate } from './table-exchange.ts';
import { type Link, schemaMembers, withParts } from './table-links.ts';
import { addMissingObjects, parseTable, prepareTable, qualified, type TableName } from './table-source.ts';

/** One table, with its partitions. It is loaded into a staging schema of the running database, and moved from there. */

interface Restoring {
  side: Side;
  part: Part;
  table: TableName;
}

const hasTable = async ({ side, part }: Restoring, table: TableName): Promise<boolean> =>
  (await side.server(part.database).ask('SELECT WHERE to_regclass($1) IS NOT NULL', [qualified(table)]))
    .length > 0;

const destinationOf = ({ table }: Restoring, { name }: Destination): TableName =>
  parseTable(name, table.schema);

const isOwnName = (restoring: Restoring, destination: Destination): boolean =>
  qualified(destinationOf(restoring, destination)) === qualified(restoring.table);

export function tableTarget(side: Side, part: Part, text: string): Operations<TablePlan> {
  const restoring = { side, part, table: parseTable(text) };
  const [staging, live] = [stagingName(part), side.server(part.database)];
  return {
    async exists(name) {
      const table = parseTable(name, restoring.table.schema);
      assertFits(table.name);
      if (!(await hasDatabase(side, part.database)))
        throw refusal(`there is no database ${part.database}: restore the whole database`);
      if ((await live.ask('SELECT FROM pg_namespace WHERE nspname = $1', [table.schema])).length === 0)
        throw refusal(`database ${part.database} has no schema ${table.schema}: create it`);
      return hasTable(restoring, table);
    },

    openSource: async (servers, destination) =>
      openTable(restoring, await connectSide(servers, part), destination),

    async discard() {
      await endEarlierAttempts(side, part);
      await dropLogin(side, part);
      if (await hasDatabase(side, part.database)) await live.run(`DROP SCHEMA IF EXISTS ${staging} CASCADE`);
    },

    publish: (move) =>
      exchange(
        restoring,
        move,
        staging,
        isOwnName(restoring, move.destination) ? move.plan.links : [],
        'replaced',
      ),

    undo: (move) =>
      exchange(restoring, move, asideName(part, 'replaced'), move.plan.replacedLinks ?? [], 'undone'),

    async drop(aside) {
      const schema = asideName(part, aside);
      if (!(await hasDatabase(side, part.database))) return;
      const tables = await textsOf(
        live,
        `SELECT oid::regclass::text FROM pg_class WHERE relnamespace = to_regnamespace($1) AND relkind IN ('r', 'p')`,
        [schema],
      );
      const statements = [
        ...(tables.length > 0 ? [`DROP TABLE ${tables.join(', ')}`] : []),
        `DROP SCHEMA IF EXISTS ${schema}`,
      ];
      await live.run(`SET LOCAL lock_timeout = '10s'; ${statements.join('; ')}`).catch((error: unknown) => {
        // dependent_objects_still_exist
        throw codeOf(error) === '2BP01' ? refusal(messageOf((error as Error).cause)) : error;
      });
    },
  };
}

async function openTable(
  restoring: Restoring,
  scratch: Side,
  destination: Destination,
): Promise<PartSource<TablePlan>> {
  const { side, part, table } = restoring;
  const [staging, source, live] = [
    stagingName(part),
    scratch.server(part.database),
    side.server(part.database),
  ];
  const { encoding } = await databaseIn(scratch, part.database);
  const { owner, links, dependents } = await prepareTable(scratch, part, table);
  await addMissingObjects([source, live], part, { schema: table.schema, owner });
  const inStaging = `WITH RECURSIVE ${withParts(`SELECT classid, objid FROM pg_depend WHERE refclassid = 'pg_namespace'::regclass AND refobjid = '${staging}'::regnamespace`)}`;
  await assertRolesExist(side, [
    owner,
    ...(await textsOf(
      source,
      `${inStaging} SELECT pg_get_userbyid(refobjid) FROM pg_shdepend JOIN pg_database ON pg_database.oid = dbid
        WHERE datname = current_database() AND (classid, objid) IN (TABLE parts) AND refclassid = 'pg_authid'::regclass`,
    )),
  ]);
  if (destination.replaces) await assertReplaceable(live.run, destinationOf(restoring, destination), owner);
  const { bytes } = await rowOf<{ bytes: number }>(
    source,
    `SELECT coalesce(sum(pg_total_relation_size(oid)), 0)::float8 AS bytes FROM pg_class WHERE relnamespace = '${staging}'::regnamespace AND relkind = 'r'`,
  );
  const added = (await textsOf(source, schemaMembers, [staging])).filter(
    (each) => !each.startsWith('table '),
  );
  const leftOut = isOwnName(restoring, destination) ? [] : links.map(({ title }) => title);
  const shown = (name: string): string => name.replaceAll(staging, table.schema);
  return {
    bytes: withWal(bytes),
    gainedRights: [],
    async load(progress) {
      await live.run(`CREATE SCHEMA ${staging} AUTHORIZATION ${escapeIdentifier(owner)}`);
      await asOwner(side, part, owner, async ({ target, session }) => {
        await pipeDump({
          ...{ part, from: scratch, encoding, into: target, skipped: `CREATE SCHEMA ${staging};` },
          args: [`--schema=${staging}`, '--no-owner', '--no-publications'],
          progress: (doneBytes) => progress(`loading table ${part.database}.${part.table}`, doneBytes),
        });
        await session.query(`ANALYZE ${qualified({ ...table, schema: staging })}`);
      });
      const scope = { databases: [part.database], isLogical: true, isDumped: true };
      const ofTable = (name: string): string | undefined =>
        name.includes(`.${staging}.`) ? shown(name) : undefined;
      // ALTER DEFAULT PRIVILEGES adds grants to each new table.
      const hasDefaults = await live.ask(
        `SELECT FROM pg_default_acl, aclexplode(nullif(defaclacl, '{}')) WHERE pg_get_userbyid(defaclrole) = $1 AND defaclnamespace = 0
          AND grantee <> defaclrole AND pg_get_userbyid(grantee) !~ '^quorate-'`,
        [owner],
      );
      return {
        source: narrowed(contentsOf(scratch.server, scope), ofTable),
        copy: narrowed(contentsOf(side.server, scope), ofTable),
        ignores: (name) => hasDefaults.length > 0 && name.startsWith('owner or grant of '),
        plan: { owner, links },
        notes: [
          ...added.map((each) => `the ${shown(each)} was restored too`),
          ...leftOut.map((title) => `${title} was left out, because the table has another name`),
          ...dependents.map((title) => `the ${title} depended on the table, and was not restored`),
        ],
      };
    },
  };
}

async function exchange(
  restoring: Restoring,
  move: Move<TablePlan>,
  schema: string,
  links: Link[],
  why: Aside,
): Promise<Moved> {
  const { side, part, table } = restoring;
  const { destination, plan } = move;
  const [live, to, aside] = [
    side.server(part.database),
    destinationOf(restoring, destination),
    asideName(part, why),
  ];
  const from = { schema, name: why === 'replaced' ? table.name : to.name };
  await endEarlierAttempts(side, part);
  const isDue = await hasTable(restoring, from);
  const isKept = (): Promise<boolean> => hasTable(restoring, { ...to, schema: aside });
  if (!isDue && (!plan.last || (why === 'undone' && !(await isKept()))))
    throw refusal(`the table ${schema}.${from.name} no longer exists`);
  if (isDue && destination.replaces)
    await live.run(`CREATE SCHEMA IF NOT EXISTS ${aside} AUTHORIZATION ${escapeIdentifier(plan.owner)}`);
  try {
    const notes = await asOwner(side, part, plan.owner, async ({ session }) => {
      const asked = {
        session,
        from,
        to,
        links,
        move,
        original: why === 'replaced' ? table : to,
        suffix: part.id.slice(0, 8),
      };
      const done = isDue
        ? await exchangeTable({ ...asked, aside: destination.replaces ? aside : undefined })
        : plan.last;
      return [...(done?.notes ?? []), ...(await validate(session, done?.unchecked ?? []))];
    });
    return { notes, ...((await isKept()) && { kept: `table ${aside}.${to.name}` }) };
  } finally {
    // Each goes only if it is empty.
    for (const each of [schema, aside])
      await live.ask(`DROP SCHEMA IF EXISTS ${each}`).catch(() => undefined);
  }
}
