import {
  addressOf,
  type Connection,
  type Connect as ConnectTo,
  messageOf,
  type Progress,
  readingOfProgress,
  readingOfSilence,
  refusesPassword,
  type UserAdmin,
} from '../../../sdk/internal/engine.ts';
import { cassandraError } from '../errors.ts';
import type { MemberFact } from '../facts.ts';
import { ports } from '../pod/start.ts';
import { app, systemKeyspace } from '../resource.ts';
import { textIn } from './cql.ts';
import { peersHeard, reachesNoPeer, readFromPeer } from './isolation.ts';
import { isRefused, openAsOwnUser } from './login.ts';
import { peersIn } from './peers.ts';
import { cleanupIn, repairPercent, streamsIn } from './progress.ts';
import {
  inetOf,
  type Login,
  mapOf,
  openSession,
  type PagedSession,
  type Session,
  textOf,
  timeOf,
  uuidOf,
  type Value,
} from './session.ts';
import {
  accessKeeper,
  defaultSuperuser,
  disableDefaultSuperuser,
  isGuarded,
  makeOwnUser,
  usersIn,
} from './users.ts';
import { volumeOf, writeProgressOf } from './volume.ts';

export interface CassandraMember extends Connection<MemberFact>, UserAdmin {
  /** Disables the default superuser. */
  guard(): Promise<void>;
  setOwnPassword(password: string): Promise<void>;
  /** Fails unless a peer answers now. */
  readFromPeer(): Promise<void>;
}
export type Connect = ConnectTo<CassandraMember>;

export const connectCassandra: Connect = (ip, signal, { tls, passwords } = {}) => {
  const password = passwords?.members ?? '';
  const openAs = (user: Login) => openSession(ip, ports.client, { signal, tls, user });
  const open = () =>
    openAsOwnUser(ip, ports.client, { password, otherPassword: passwords?.otherMembers }, { signal, tls });
  /** Falls back to the default superuser, the only one on a new cluster. */
  const openFirst = () =>
    open().catch((error: unknown) => {
      if (!isRefused(error)) throw error;
      return openAs(defaultSuperuser).catch(() => {
        throw error;
      });
    });
  async function within<Value>(
    opened: Promise<PagedSession>,
    run: (session: PagedSession) => Promise<Value>,
  ) {
    try {
      const session = await opened;
      return await run(session).finally(() => session.close());
    } catch (error) {
      signal.throwIfAborted();
      if (isRefused(error)) throw error;
      throw cassandraError('CASSANDRA_UNREACHABLE', `${ip}: ${messageOf(error)}`, {}, error);
    }
  }
  /** Read along with `look`, because each login costs the server a bcrypt. */
  let progress: Progress | undefined;
  async function checkUser(name: string, expected: string | undefined): Promise<{ password?: true }> {
    const [[stored] = []] = await within(open(), ({ query }) =>
      query('SELECT salted_hash FROM system_auth.roles WHERE role = ?', [name]),
    );
    return refusesPassword(`${ip} ${name}`, [stored?.toString(), expected], (given) =>
      within(openAs({ name, password: given }), async () => true).catch((error: unknown) =>
        isRefused(error) ? false : Promise.reject(error),
      ),
    );
  }

  return {
    ...accessKeeper((run) => within(open(), run)),
    look: () =>
      within(openFirst(), async (session) => {
        const [fact, writes] = await Promise.all([
          factOf(session),
          writeProgressOf(session).catch(() => undefined),
        ]);
        progress = writes;
        return fact;
      }),
    // Soon the writes that wait hold all its request threads.
    disk: async (_, hasTimedOut) =>
      (await readingOfSilence(addressOf(ip, ports.client), hasTimedOut)) ??
      (progress && readingOfProgress(ip, progress)),
    drift: {
      find: ({ password: expected }) => checkUser(app, expected),
      checkUser,
      async correct(_drift, { password: expected }) {
        if (expected)
          await within(open(), ({ query }) => query(`ALTER ROLE ${app} WITH PASSWORD = ${textIn(expected)}`));
      },
    },
    volume: () => within(open(), volumeOf),
    readFromPeer: () => within(open(), readFromPeer),
    setOwnPassword: (given) => within(open(), (session) => makeOwnUser(session, given)),
    async guard() {
      await within(openFirst(), (session) => makeOwnUser(session, password));
      await within(open(), disableDefaultSuperuser);
    },
  };
};

/** The login and all queries share one timeout. One after another, they would make a busy member look down. */
async function factOf(session: PagedSession): Promise<MemberFact> {
  const { query } = session;
  const [[[id, version] = []], peers, keyspaces, streams, cleanup] = await Promise.all([
    query('SELECT host_id, release_version FROM system.local'),
    peersIn(session, 'host_id, peer, rack'),
    query('SELECT keyspace_name, replication, WRITETIME(durable_writes) FROM system_schema.keyspaces'),
    streamsIn(session),
    cleanupIn(session),
  ]);
  const known = peers.owners
    .map(([peer, address, rack]) => ({ id: uuidOf(peer), ip: inetOf(address), rack: textOf(rack) }))
    .sort((a, b) => (a.id < b.id ? -1 : 1));
  const copied = keyspaces.map(([name, replication]) => ({
    keyspace: textOf(name),
    copies: replicationFactorOf(mapOf(replication)),
  }));
  const ofUsers = copied
    .filter(({ keyspace }) => !systemKeyspace.test(keyspace))
    .sort((a, b) => b.copies - a.copies || (a.keyspace < b.keyspace ? -1 : 1));
  const created = keyspaces
    .map(([name, , time]) => [textOf(name), time?.toString('hex') ?? ''] as const)
    .filter(([name]) => !systemKeyspace.test(name));
  const access = copied.find(({ keyspace }) => keyspace === 'system_auth');
  const hasRoles = isGuarded(access?.copies ?? 0);
  const [users, isIsolated, hears, repairs] = await Promise.all([
    hasRoles && usersIn(session),
    hasRoles && known.length > 0 && reachesNoPeer(session),
    known.length < 3
      ? known.length
      : peersHeard(
          session,
          uuidOf(id),
          known.map((peer) => peer.id),
          performance.now(),
        ),
    repairsIn(
      session,
      copied.flatMap(({ keyspace, copies }) => (copies > 1 ? keyspace : [])),
    ),
  ]);
  return {
    id: uuidOf(id),
    version: textOf(version),
    peers: Object.fromEntries(known.map((each) => [each.id, each.ip])),
    ...(peers.tokenless.length > 0 && { tokenless: peers.tokenless.map(([peer]) => uuidOf(peer)).sort() }),
    racks: Object.fromEntries(known.map((each) => [each.id, each.rack])),
    ...(isIsolated && { isIsolated }),
    ...(hears < known.length && { hears }),
    ...(users && { users }),
    ...(created.length > 0 && { keyspaces: Object.fromEntries(created) }),
    ...repairs,
    ...(ofUsers[0] && {
      mostCopied: ofUsers[0],
      fewestCopies: Math.min(...ofUsers.map(({ copies }) => copies)),
    }),
    ...streams,
    ...cleanup,
  };
}

export { systemKeyspace };

/** Its data is useful for only a few days, so `nodetool repair` skips it. */
const leftOut = 'system_distributed';

async function repairsIn(
  session: Session,
  copied: string[],
): Promise<Pick<MemberFact, 'repaired' | 'repairing' | 'caughtUpAtMs'>> {
  const { query } = session;
  const [tables, repairs] = await Promise.all([
    query('SELECT DISTINCT keyspace_name FROM system_schema.tables'),
    query(
      'SELECT keyspace_name, id, completed, failure_cause, options_primary_range, last_updated_at FROM system_views.repairs',
    ),
  ]);
  // The repair of a keyspace without tables is reported as failed.
  const withTables = tables.map(([name]) => textOf(name));
  const keyspaces = copied.filter((name) => name !== leftOut && withTables.includes(name)).sort();
  const began = repairs
    .filter(([, , isOver, failure, isWhole]) => isOver?.[0] === 1 && !failure && isWhole?.[0] === 1)
    .map(([keyspace, id]) => [textOf(keyspace), timeOf(id)] as const);
  const repaired = Object.fromEntries(
    keyspaces.map((keyspace) => {
      const times = began.flatMap(([name, ms]) => (name === keyspace ? ms : []));
      return [keyspace, Math.max(0, ...times)];
    }),
  );
  const [name, id] =
    repairs.find(([its, , isOver]) => !isOver?.[0] && !systemKeyspace.test(textOf(its))) ?? [];
  if (!id) return { repaired, ...caughtUp(repairs, keyspaces) };
  return { repaired, repairing: { keyspace: textOf(name), percent: await repairPercent(session, id) } };
}

/** The start script's repair is the only one that covers more than the primary ranges. */
function caughtUp(repairs: Value[][], keyspaces: string[]): Pick<MemberFact, 'caughtUpAtMs'> {
  const all = repairs
    .filter(([, , , , isPrimaryRange]) => isPrimaryRange?.[0] !== 1)
    .map(([keyspace, , isOver, failure, , at]) => ({
      keyspace: textOf(keyspace),
      isDone: isOver?.[0] === 1 && !failure,
      atMs: Number(at?.readBigInt64BE() ?? 0),
    }))
    .filter(({ keyspace }) => keyspaces.includes(keyspace))
    .sort((a, b) => a.atMs - b.atMs);
  const latest = [...new Map(all.map((each) => [each.keyspace, each])).values()];
  const isDone = latest.length > 0 && latest.every((each) => each.isDone);
  return isDone ? { caughtUpAtMs: Math.max(...latest.map(({ atMs }) => atMs)) } : {};
}

/**
 * The replication factor in a single data center: `{class: …, replication_factor: 3}` or `{class: …, dc1: 3}`. For
 * `3/1`, the first number counts.
 */
export const replicationFactorOf = ({ class: _class, ...counts }: Record<string, string>): number =>
  Math.max(0, ...Object.values(counts).map((count) => Number.parseInt(count, 10) || 0));
