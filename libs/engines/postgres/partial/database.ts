import { setTimeout as sleep } from 'node:timers/promises';
import {
  type Aside,
  asideDatabase,
  busy,
  type Destination,
  type Loaded,
  type Moved,
  messageOf,
  narrowed,
  type Part,
  type PartTarget,
  refusal,
  stagingName,
} from '../../../sdk/internal/engine.ts';
import { accessOf, commentOf, settingsOf } from '../backup/database-access.ts';
import { escapeIdentifier } from '../client/driver.ts';
import { renewGrants } from '../client/grants.ts';
import { managedSetting } from '../client/marks.ts';
import { contentsOf } from '../contents/index.ts';
import { type SourceDatabase, textsOf } from '../source/catalog.ts';
import { codeOf, rowOf, type Server } from '../source/connections.ts';
import { creation } from '../source/database.ts';
import { guardLoad, unguard } from '../user-code/guard.ts';
import {
  assertFits,
  assertRolesExist,
  connectSide,
  databaseIn,
  endEarlierAttempts,
  hasDatabase,
  pipeDump,
  rightsBeyond,
  type Side,
} from './side.ts';

/**
 * A whole database. A superuser loads it under user-code/guard.ts, into a database that admits no client. One transaction then renames
 * the old and the new one.
 */

export type Operations<Plan> = Omit<PartTarget<Plan>, 'journal' | 'assertPrimary' | 'volume'>;

/** Only a superuser can set it. A user who may create databases could otherwise take the staging name. */
const stagingSetting = 'quorate.staged';

/** The WAL that a load leaves until the next checkpoint, with PostgreSQL's default `max_wal_size`. */
export const withWal = (bytes: number): number => bytes + Math.min(bytes, 2 ** 30);

export function databaseTarget(side: Side, part: Part): Operations<null> {
  const staging = stagingName(part);
  const drop = (name: string): Promise<unknown> =>
    side.server().run(`DROP DATABASE IF EXISTS ${escapeIdentifier(name)} WITH (FORCE)`);
  return {
    async exists(name) {
      assertFits(name);
      return hasDatabase(side, name);
    },

    async openSource(servers, destination) {
      const scratch = await connectSide(servers, part);
      const database = await databaseIn(scratch, part.database);
      const isLive = await hasDatabase(side, part.database);
      if (destination.replaces) await assertReplaceable(side, destination.name);
      await assertRolesExist(side, await rolesIn(scratch, part.database, isLive));
      const present = isLive ? await rightsBeyond(side, part) : [];
      const { bytes } = await rowOf<{ bytes: number }>(
        scratch.server(),
        'SELECT pg_database_size($1)::float8 AS bytes',
        [part.database],
      );
      return {
        bytes: withWal(bytes),
        gainedRights: (await rightsBeyond(scratch, part)).filter((right) => !present.includes(right)),
        load: (progress) => load({ side, scratch, part, database }, progress),
      };
    },

    async discard() {
      await endEarlierAttempts(side, part);
      await drop(staging);
    },

    async publish({ destination }) {
      await endEarlierAttempts(side, part);
      const isStaged = await side
        .server()
        .ask(
          `SELECT FROM pg_db_role_setting JOIN pg_database ON pg_database.oid = setdatabase WHERE datname = $1 AND '${stagingSetting}=yes' = ANY (setconfig)`,
          [staging],
        );
      return exchange(side, part, isStaged.length > 0 ? staging : undefined, destination, 'replaced');
    },

    async undo({ destination }) {
      await endEarlierAttempts(side, part);
      const from = asideDatabase(part, 'replaced');
      const isKept = await hasDatabase(side, from);
      if (!isKept && !(await hasDatabase(side, asideDatabase(part, 'undone'))))
        throw refusal(`the replaced database ${from} no longer exists`);
      return exchange(side, part, isKept ? from : undefined, destination, 'undone');
    },

    drop: async (aside) => void (await drop(asideDatabase(part, aside))),
  };
}

/** `isLive`: the database's own owner and grants are taken from the running cluster. */
const rolesIn = ({ server }: Side, database: string, isLive: boolean): Promise<string[]> =>
  textsOf(
    server(),
    `SELECT DISTINCT pg_get_userbyid(refobjid) FROM pg_shdepend, pg_database WHERE datname = $1 AND refclassid = 'pg_authid'::regclass
      AND (dbid = pg_database.oid OR NOT ${isLive} AND classid = 'pg_database'::regclass AND objid = pg_database.oid)`,
    [database],
  );

/** Slots and subscriptions would stay with the old database. */
async function assertReplaceable({ server }: Side, name: string): Promise<void> {
  const ties = await textsOf(
    server(),
    `SELECT 'the replication slot ' || slot_name FROM pg_replication_slots WHERE database = $1
      UNION ALL SELECT 'the subscription ' || subname FROM pg_subscription JOIN pg_database ON pg_database.oid = subdbid WHERE datname = $1
      UNION ALL SELECT 'the prepared transaction ' || gid FROM pg_prepared_xacts WHERE database = $1`,
    [name],
  );
  if (ties.length > 0)
    throw refusal(
      `database ${name} cannot be replaced while it has ${ties.join(', ')}: remove that, or restore beside it`,
    );
}

interface Copying {
  side: Side;
  scratch: Side;
  part: Part;
  database: SourceDatabase;
}

async function load(
  copying: Copying,
  progress: (activity: string, doneBytes: number) => void,
): Promise<Loaded<null>> {
  const { side, scratch, part, database } = copying;
  const [staging, { server }] = [stagingName(part), side];
  await server().run(`${creation({ ...database, name: staging })} CONNECTION LIMIT 0`);
  await server().run(`ALTER DATABASE ${staging} SET ${stagingSetting} = 'yes'`);
  await server(staging).run(guardLoad);
  await pipeDump({
    ...{ part, from: scratch, encoding: database.encoding, args: [] },
    into: { ...side, database: staging, settings: { session_replication_role: 'replica', lc_messages: 'C' } },
    progress: (bytes) => progress(`loading database ${part.database}`, bytes),
  });
  await server(staging).run(unguard);
  await server(staging).run('ANALYZE');
  await giveBack(copying);
  const scope = { databases: [part.database], isLogical: true, isDumped: true };
  const staged: Server = (name) => server(name === part.database ? staging : name);
  // Roles and the database's own rights are those of the running cluster.
  const inDatabase = (name: string): string | undefined =>
    name.includes(` ${part.database}.`) && !/^(role|login of role|grant of role|setting) /.test(name)
      ? name
      : undefined;
  const subscriptions = await textsOf(
    scratch.server(),
    'SELECT subname FROM pg_subscription JOIN pg_database ON pg_database.oid = subdbid WHERE datname = $1',
    [part.database],
  );
  return {
    source: narrowed(contentsOf(scratch.server, scope), inDatabase),
    copy: narrowed(contentsOf(staged, scope), inDatabase),
    plan: null,
    notes: subscriptions.map((name) => `the subscription ${name} was left out`),
  };
}

/**
 * Gives the loaded database to its owner. If the original still exists, its present owner and grants count, so that a restore undoes no
 * revocation.
 */
async function giveBack({ side, scratch, part }: Copying): Promise<void> {
  const [staging, { server }] = [stagingName(part), side];
  // A dump does not say who has created an extension.
  const extensions = await scratch
    .server(part.database)
    .ask<{ name: string; owner: string }>(
      'SELECT extname AS name, rolname AS owner FROM pg_extension JOIN pg_roles ON pg_roles.oid = extowner WHERE NOT rolsuper',
    );
  for (const { name, owner } of extensions)
    await server(staging).ask(
      `WITH changed AS (UPDATE pg_extension SET extowner = (SELECT oid FROM pg_roles WHERE rolname = $2) WHERE extname = $1 RETURNING oid, extowner)
        UPDATE pg_shdepend SET refobjid = extowner FROM changed, pg_database
        WHERE datname = current_database() AND dbid = pg_database.oid AND classid = 'pg_extension'::regclass AND objid = changed.oid AND deptype = 'o'`,
      [name, owner],
    );
  const roles = await textsOf(server(), 'SELECT rolname FROM pg_roles');
  const settings = (await settingsOf(scratch.server(), part.database, staging)).filter(
    ({ role, name }) => name !== managedSetting && (role === null || roles.includes(role)),
  );
  const authority = (await hasDatabase(side, part.database)) ? side : scratch;
  await server().run(
    [
      ...(await accessOf(authority.server(), part.database, staging)),
      ...(await commentOf(scratch.server(), part.database, staging)),
      ...settings.map(({ statement }) => statement),
    ].join('; '),
  );
}

/** `from` is `undefined` if an earlier attempt has renamed it. */
async function exchange(
  side: Side,
  part: Part,
  from: string | undefined,
  { name, replaces }: Destination,
  why: Aside,
): Promise<Moved> {
  const aside = asideDatabase(part, why);
  const isTaken = await hasDatabase(side, name);
  if (from === undefined && (!isTaken || (await hasDatabase(side, stagingName(part)))))
    throw refusal('the staging database was dropped or replaced');
  if (from !== undefined && isTaken && !replaces)
    throw refusal(`database ${name} was created during the restore`);
  if (from !== undefined) await rename(side, part, { from, name, aside: isTaken ? aside : undefined });
  if (!(await hasDatabase(side, aside))) return { notes: [] };
  return { kept: `database ${aside}`, notes: await endSessionsOnReplicas(side, aside) };
}

async function rename(
  side: Side,
  part: Part,
  { from, name, aside }: { from: string; name: string; aside: string | undefined },
): Promise<void> {
  const { server } = side;
  const alter = (database: string): string => `ALTER DATABASE ${escapeIdentifier(database)}`;
  const statements = [`SET LOCAL lock_timeout = '5s'`];
  // Grants that were given after the backup.
  await renewGrants((text, database) => server(database).run(text), part.database, from);
  if (aside !== undefined) {
    await assertReplaceable(side, name);
    const mark = (await settingsOf(server(), name, from)).filter((each) => each.name === managedSetting);
    statements.push(
      ...(await accessOf(server(), name, from)),
      ...mark.map(({ statement }) => statement),
      `${alter(name)} RESET ${managedSetting}`,
      `${alter(name)} RENAME TO ${escapeIdentifier(aside)}`,
    );
  }
  statements.push(
    `${alter(from)} RESET ${stagingSetting}`,
    `${alter(from)} RENAME TO ${escapeIdentifier(name)}`,
  );
  const ids = await textsOf(server(), 'SELECT oid::text FROM pg_database WHERE datname = ANY ($1)', [
    [from, name],
  ]);
  const { pid } = await rowOf<{ pid: number }>(server(), 'SELECT pg_backend_pid() AS pid');
  let isOver = false;
  // RENAME locks new sessions out, and then waits 5 s for the others to end. So a lost pod leaves no database closed.
  async function endSessions(other = side.newServer()()): Promise<void> {
    for (; !isOver; await sleep(20))
      await other.ask(
        `SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datid::text = ANY ($1) AND datid IN (
          SELECT objid FROM pg_locks WHERE pid = $2 AND classid = 'pg_database'::regclass AND mode = 'AccessExclusiveLock')`,
        [ids, pid],
      );
  }
  const ending = endSessions().catch(() => undefined);
  try {
    await server().run(statements.join('; '));
  } catch (error) {
    // object_in_use, lock_not_available and deadlock_detected.
    if (['55006', '55P03', '40P01'].includes(codeOf(error)))
      throw busy(`database ${name}: ${messageOf((error as Error).cause)}`);
    throw error;
  } finally {
    isOver = true;
    await ending;
  }
}

/** A session on a replica would go on reading the old database under its new name. Returns a note for each replica that lags. */
async function endSessionsOnReplicas(side: Side, aside: string): Promise<string[]> {
  async function endOn(host: string): Promise<string[]> {
    const replica = { ...side, server: side.newServer(host) };
    for (let attempt = 0; attempt < 300; attempt++, await sleep(100)) {
      if (!(await hasDatabase(replica, aside))) continue;
      await replica
        .server()
        .ask('SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = $1', [aside]);
      return [];
    }
    throw new Error('it lags');
  }
  const notes = side.hosts
    .filter((host) => host !== side.host)
    .map((host) =>
      endOn(host).catch(() => [`sessions that are open on ${host.split('.')[0]} may still read ${aside}`]),
    );
  return (await Promise.all(notes)).flat();
}
