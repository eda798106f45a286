import { setTimeout as sleep } from 'node:timers/promises';
import type { RowDataPacket, Connection as Session } from 'mysql2/promise';
import {
  type BackupHold,
  behindBy,
  type Connection,
  type DiskReading,
  type MemberOptions,
  messageOf,
  noAccess,
  type Passwords,
  readingOfProgress,
  type Setup,
  type UserAdmin,
} from '../../../sdk/internal/engine.ts';
import type { SettingsChange } from '../config.ts';
import { isMysqlError, mysqlError } from '../errors.ts';
import { areEventsLate, enableEvents } from '../events.ts';
import type { Peer, ServerFact } from '../facts.ts';
import { countOf } from '../gtids.ts';
import { membersUser } from '../pod/start.ts';
import { channel } from '../source/settings.ts';
import { setRootPassword } from './accounts.ts';
import { isApplierDeadlocked } from './applier-deadlock.ts';
import { backupHoldsOf, endBackupHold } from './backup-holds.ts';
import { endClientSessions } from './client-sessions.ts';
import { diskProgressOf } from './disk-progress.ts';
import { driftCheck } from './drift.ts';
import { createConnection } from './driver.ts';
import { isSessionHookStale, keepSessionHook } from './generated-keys.ts';
import { allowWrites, keepReadOnly, staysReadOnly } from './read-only.ts';
import { codeOf, openSession, safeMessageOf, sessionWith } from './session.ts';
import { setVariables } from './set-variables.ts';
import { setUpDatabase, setups } from './setup.ts';
import { managedDatabases, managedUsers, tenantDatabases, userAdmin } from './users.ts';
import { settingsCheck } from './verify-settings.ts';
import { volumeOf } from './volume.ts';

export interface MysqlServer extends Connection<ServerFact>, UserAdmin {
  /** Bootstraps a new group. With `isReadOnly`, its primary never becomes writable by itself. */
  begin(isMultiPrimary: boolean, isReadOnly?: boolean): Promise<void>;
  /** Starts joining the group, and may return before that completes. `isEmpty` allows cloning a donor. */
  join(seeds: string[], isEmpty: boolean, isMultiPrimary: boolean): Promise<void>;
  /** Returns whether the member has left its group. */
  leave(): Promise<boolean>;
  /** Whether it has applied all that it received, or applies more within two seconds. */
  isApplying(): Promise<boolean>;
  /** Makes the member with this `server_uuid` the primary. */
  handOver(id: string): Promise<void>;
  /** Switches to multi-primary mode, or to single-primary mode with this member as primary. */
  changeMode(isMultiPrimary: boolean): Promise<void>;
  /** Sets dynamic variables. Returns the names of those that need a restart. */
  setVariables(values: SettingsChange['values']): Promise<string[]>;
  /** The GTIDs of this set that the server has neither executed nor received. */
  lacks(transactions: string): Promise<string>;
  /** Sets the root passwords on a writable server. On any other, fails until they have replicated. */
  takePassword(passwords: Passwords): Promise<void>;
  setUp(setup: Setup, ownersPassword: string): Promise<void>;
  /** Enables the scheduled events that ran on the previous primary. */
  takeEvents(): Promise<void>;
  /** See generated-keys.ts. */
  keepSessionHook(): Promise<void>;
  /** Makes a primary writable whose group stays read-only. */
  allowWrites(): Promise<void>;
  /** Ends the sessions of clients, and returns their number. */
  endClientSessions(): Promise<number>;
  close(): void;
}

export type Connect = (ip: string, options: MemberOptions) => MysqlServer;

/** Received transactions count too: the member applies them before it joins or bootstraps a group. */
const received = `(SELECT received_transaction_set FROM performance_schema.replication_connection_status
  WHERE channel_name = 'group_replication_applier')`;

const allOf = `REPLACE(CONCAT_WS(',', NULLIF(@@GLOBAL.gtid_executed, ''), NULLIF(${received}, '')), '\\n', '')`;

/**
 * MySQL reports a full disk only in its error log. A blocked binlog write repeats the message every ten minutes. The
 * table holds at most 5 MB. The query took 40 ms with 45,000 rows, and under 1 ms after a start.
 */
const fullSecondsAgo = `(SELECT TIMESTAMPDIFF(SECOND, MAX(logged), NOW()) FROM performance_schema.error_log
  WHERE logged > NOW() - INTERVAL 11 MINUTE
  AND prio <> 'Note' AND (data LIKE '%No space left on device%' OR data LIKE '%system error number 28.%'))`;

const waitsIn = (state: string): string => `EXISTS (SELECT * FROM information_schema.processlist
  WHERE state = '${state}' AND command IN ('Query', 'Execute') AND time > 5)`;

/** A write that failed this recently means that the disk is still full. */
const stillFullSeconds = 60;

/**
 * An expelled member rejoins by itself, and STOP GROUP_REPLICATION would cancel that. It stays in ERROR meanwhile, but
 * each attempt starts a new applier. That shows even with performance_schema=OFF, unlike the auto-rejoin thread. The
 * five minutes between two attempts are not worth waiting for.
 */
const isRejoining = `(EXISTS (SELECT * FROM performance_schema.replication_group_members
    WHERE member_id = @@server_uuid AND member_state = 'ERROR')
  AND EXISTS (SELECT * FROM information_schema.processlist
    WHERE user = 'system user' AND info LIKE 'Group replication applier%' AND time < 60))`;

const isJoiningOrLeaving = `EXISTS (SELECT * FROM information_schema.processlist
  WHERE info LIKE 'START GROUP_REPLICATION%' OR info LIKE 'STOP GROUP_REPLICATION%') OR ${isRejoining}`;

/** The process list needs a temporary table on disk, and would wait for it too. */
const statusQuery = (isDiskWaiting: boolean): string => `SELECT JSON_OBJECT(
  'id', @@server_uuid,
  'version', @@version,
  'has', ${allOf},
  'applied', @@GLOBAL.gtid_executed,
  'isBusy', ${isDiskWaiting ? false : isJoiningOrLeaving},
  'isBeginning', @@group_replication_bootstrap_group,
  'isSinglePrimary', @@group_replication_single_primary_mode,
  'group', (SELECT JSON_ARRAYAGG(JSON_OBJECT('id', member_id, 'host', member_host, 'state', member_state,
    'role', member_role)) FROM performance_schema.replication_group_members),
  'users', ${managedUsers},
  'databases', ${managedDatabases},
  'tenantDatabases', ${tenantDatabases},
  'setups', ${setups},
  'areEventsLate', ${areEventsLate},
  'isSessionHookStale', ${isSessionHookStale},
  'staysReadOnly', ${staysReadOnly},
  'fullSecondsAgo', ${fullSecondsAgo},
  'waitsForLock', ${!isDiskWaiting && waitsIn('Waiting for global read lock')},
  'hasWaitingCommit', ${isDiskWaiting || waitsIn('waiting for handler commit')}
) AS said`;

const cloneQuery = `SELECT 100 * data DIV NULLIF(estimate, 0) AS percent FROM performance_schema.clone_progress
  WHERE stage = 'FILE COPY' AND state = 'In Progress'`;

interface MemberStatus
  extends Omit<
    ServerFact,
    | 'group'
    | 'isBusy'
    | 'isBeginning'
    | 'state'
    | 'isPrimary'
    | 'isMultiPrimary'
    | 'access'
    | 'setups'
    | 'areEventsLate'
    | 'isSessionHookStale'
    | 'lacksRoom'
    | 'refusesWrites'
  > {
  applied: string;
  /** MySQL returns some of these as numbers and some as booleans. */
  isBusy: number | boolean;
  isBeginning: number | boolean;
  isSinglePrimary: number | boolean;
  group: { id: string; host: string; state: string; role: string }[] | null;
  users: Record<string, string> | null;
  databases: Record<string, string> | null;
  tenantDatabases?: Record<string, string> | null;
  setups?: Record<string, string> | null;
  areEventsLate: number | boolean;
  isSessionHookStale: number | boolean;
  staysReadOnly: number | boolean;
  fullSecondsAgo: number | null;
  waitsForLock: number | boolean;
  hasWaitingCommit: number | boolean;
}

const states: Record<string, ServerFact['state']> = { ONLINE: 'online', RECOVERING: 'recovering' };

function factOf(answer: MemberStatus): ServerFact {
  const { id, version, has, isBusy, isBeginning, group, users, databases, areEventsLate: late } = answer;
  const own = group?.find((member) => member.id === id);
  const state = states[own?.state ?? ''] ?? 'offline';
  const peers = (group ?? []).map(
    (member): Peer => ({
      name: member.host.split('.')[0] ?? '',
      isHeard: member.state !== 'UNREACHABLE',
      isOnline: member.state === 'ONLINE',
      isPrimary: member.role === 'PRIMARY',
    }),
  );
  const isPrimary = state === 'online' && own?.role === 'PRIMARY';
  const behind = state !== 'offline' && behindBy(countOf(has ?? '') - countOf(answer.applied), 'entries');
  const { fullSecondsAgo: fullAgo, hasWaitingCommit: isWaiting } = answer;
  const isStillFull = fullAgo !== null && (fullAgo < stillFullSeconds || Boolean(isWaiting));
  return {
    id,
    state,
    isPrimary,
    isBusy: Boolean(isBusy),
    isBeginning: Boolean(isBeginning),
    isMultiPrimary: state !== 'offline' && !answer.isSinglePrimary,
    version: /^[\d.]+/.exec(version)?.[0] ?? version,
    group: state === 'offline' ? [] : peers.sort((a, b) => (a.name < b.name ? -1 : 1)),
    has: state === 'offline' ? has : null,
    ...(behind && { behind }),
    access: isPrimary
      ? { users: users ?? {}, databases: databases ?? {}, tenantDatabases: answer.tenantDatabases ?? {} }
      : noAccess,
    ...(isPrimary && answer.setups && { setups: answer.setups }),
    areEventsLate: isPrimary && Boolean(late),
    ...(state === 'online' && Boolean(answer.isSessionHookStale) && { isSessionHookStale: true }),
    ...(isPrimary && Boolean(answer.staysReadOnly) && { isReadOnly: true }),
    ...(fullAgo !== null && { lacksRoom: true }),
    ...(Boolean(answer.waitsForLock) && { isLocked: true }),
    ...(isPrimary && (isStillFull || Boolean(answer.waitsForLock)) && { refusesWrites: true }),
  };
}

/** How long to wait for an early error from a statement that continues in the background. */
const earlyErrorMs = 1000;

/** Timeout for bootstrapping or leaving a group. */
const groupTimeoutMs = 10_000;

/**
 * The clone threshold of an empty member. Below it, the member replays the donor's binlog if that is complete.
 * Otherwise it clones the donor and restarts. A member with data always replays, unless the binlog has been purged.
 */
const cloneThreshold = 10_000;

/** Transactions that delay a switchover for longer are rolled back. */
const switchoverSeconds = 3;

export const connectMysql: Connect = (host, { timeoutMs, signal, password }) => {
  let session: Promise<Session> | undefined;

  async function ask<Row extends object>(
    sql: string,
    values: string[] = [],
    timeout = timeoutMs,
  ): Promise<Row[]> {
    signal.throwIfAborted();
    try {
      session ??= openSession(sessionWith({ host, password, timeoutMs }));
      const [rows] = await (await session).query<RowDataPacket[]>({ sql, values, timeout });
      return rows as unknown as Row[];
    } catch (error) {
      signal.throwIfAborted();
      const { errno } = error as { errno?: number };
      throw mysqlError(codeOf(errno), `${host}: ${safeMessageOf(error, sql)}`, { errno });
    }
  }

  let disk: DiskReading | undefined;
  let holds: BackupHold[] = [];
  const server: MysqlServer = {
    async look() {
      disk ??= readingOfProgress(host, await diskProgressOf(ask));
      // First, because the status query may wait for the hold's end.
      if (disk.state !== 'Waiting') holds = await backupHoldsOf(ask);
      const [row] = await ask<{ said: MemberStatus | string }>(statusQuery(disk.state === 'Waiting'));
      const report = row?.said;
      const fact = factOf(
        typeof report === 'string' ? (JSON.parse(report) as MemberStatus) : (report as MemberStatus),
      );
      if (fact.state !== 'recovering') return fact;
      const [clone] = await ask<{ percent: number | null }>(cloneQuery).catch(() => []);
      const isDeadlocked = !clone && disk.state !== 'Waiting' && (await isApplierDeadlocked(host, ask));
      return {
        ...fact,
        ...(clone?.percent && { clonedPercent: Number(clone.percent) }),
        ...(isDeadlocked && { isDeadlocked }),
      };
    },

    volume: () => volumeOf(ask, holds.length > 0),
    backupHolds: { seen: () => holds, end: (id) => endBackupHold(ask, id) },
    disk: async () => disk,
    drift: driftCheck(host, ask),
    settings: settingsCheck(ask),

    async begin(isMultiPrimary, isReadOnly) {
      const { state } = await server.look();
      if (state === 'offline') {
        await prepare(isMultiPrimary);
        if (isReadOnly) await keepReadOnly(ask);
        await ask('SET GLOBAL group_replication_bootstrap_group = ON');
        await ask('START GROUP_REPLICATION', [], groupTimeoutMs);
      }
      await ask('SET GLOBAL group_replication_bootstrap_group = OFF');
    },

    async join(seeds, isEmpty, isMultiPrimary) {
      await prepare(isMultiPrimary);
      await ask('SET GLOBAL group_replication_bootstrap_group = OFF');
      await ask('SET GLOBAL group_replication_group_seeds = ?', [seeds.join(',')]);
      await ask(`SET GLOBAL group_replication_clone_threshold = ${isEmpty ? cloneThreshold : 'DEFAULT'}`);
      const started = ask('START GROUP_REPLICATION', [], groupTimeoutMs);
      // The join continues on the server after we stop waiting.
      await Promise.race([started, sleep(earlyErrorMs, undefined, { signal })]).finally(() =>
        started.catch(() => undefined),
      );
    },

    async leave() {
      const stopped = ask('STOP GROUP_REPLICATION', [], groupTimeoutMs).then(() => true);
      return stopped.catch((error: unknown) => {
        if (isMysqlError(error, 'MYSQL_REFUSED')) throw error;
        return false;
      });
    },

    async isApplying() {
      await ask(`SET @before = @@GLOBAL.gtid_executed, @received = IFNULL(${received}, '')`);
      await ask('DO WAIT_FOR_EXECUTED_GTID_SET(@received, 2)');
      const [row] = await ask<{ moves: number }>(
        'SELECT GTID_SUBSET(@received, @before) OR NOT GTID_SUBSET(@@GLOBAL.gtid_executed, @before) AS moves',
      );
      return Number(row?.moves) === 1;
    },

    async handOver(id) {
      // MySQL refuses a switchover while the primary replicates. The source pod starts the channel on the next one.
      if ((await server.look()).isReadOnly)
        await ask(`STOP REPLICA FOR CHANNEL '${channel}'`, [], groupTimeoutMs).catch((error: unknown) => {
          if (!isMysqlError(error, 'MYSQL_REFUSED')) throw error;
        });
      await ask(`SELECT group_replication_set_as_primary(?, ${switchoverSeconds})`, [id], groupTimeoutMs);
    },

    async changeMode(isMultiPrimary) {
      const mode = isMultiPrimary ? 'multi_primary_mode()' : 'single_primary_mode(@@server_uuid)';
      await ask(`SELECT group_replication_switch_to_${mode}`, [], groupTimeoutMs);
    },

    setVariables: (values) => setVariables(ask, values),

    async lacks(transactions) {
      const [row] = await ask<{ lacking: string }>(`SELECT GTID_SUBTRACT(?, ${allOf}) AS lacking`, [
        transactions,
      ]);
      return row?.lacking ?? '';
    },

    async takePassword({ password: first, other }) {
      // In multi-primary mode, a member with a newer version than the others is read-only.
      const [row] = await ask<{ isClosed: number; stays: number }>(
        `SELECT @@super_read_only AS isClosed, ${staysReadOnly} AS stays`,
      );
      // Only its source writes to such a group.
      if (row?.stays) return;
      if (!row?.isClosed && (await server.look()).isPrimary) {
        // Another primary may just have done the same.
        await ask("SET SESSION group_replication_consistency = 'BEFORE'");
        await setRootPassword(ask, first);
        // RETAIN keeps the password that was just set, so both are valid.
        if (other === undefined) await ask('ALTER USER root DISCARD OLD PASSWORD');
        else await ask('ALTER USER root IDENTIFIED BY ? RETAIN CURRENT PASSWORD', [other]);
        return;
      }
      for (const each of [first, other ?? first]) {
        const client = await createConnection(
          sessionWith({ host, user: 'root', password: each, timeoutMs }),
        ).catch((error: unknown) => {
          throw mysqlError(
            'MYSQL_UNREACHABLE',
            `${host}: the password has not replicated yet: ${messageOf(error)}`,
          );
        });
        client.destroy();
      }
    },

    ...userAdmin(ask),

    setUp: (setup, ownersPassword) =>
      setUpDatabase(ask, setup, () =>
        createConnection({
          ...sessionWith({ host, user: setup.owner?.name ?? 'root', password: ownersPassword, timeoutMs }),
          // LOAD DATA LOCAL would read the worker's files.
          ...{ database: setup.database, multipleStatements: true, flags: ['-LOCAL_FILES'] },
        }),
      ),

    allowWrites: () => allowWrites(ask),

    endClientSessions: () => endClientSessions(ask),

    takeEvents: () => enableEvents(ask),

    keepSessionHook: () => keepSessionHook(ask),

    close: () => void session?.then((opened) => opened.destroy()).catch(() => undefined),
  };

  /** An expelled member must leave first. Only then can the mode and the recovery user be set. */
  async function prepare(isMultiPrimary: boolean): Promise<void> {
    if (!(await server.leave()))
      throw mysqlError('MYSQL_NOT_MOVED', `${host}: the member has not left its group yet`);
    // A restart has reset it, and clients come as soon as the member is in the group. A later step repeats a failure.
    await keepSessionHook(ask).catch(() => undefined);
    // MySQL refuses to have both of these on, even for a moment.
    const checks = 'SET GLOBAL group_replication_enforce_update_everywhere_checks';
    await ask(`${checks} = OFF`);
    await ask(`SET GLOBAL group_replication_single_primary_mode = ${!isMultiPrimary}`);
    if (isMultiPrimary) await ask(`${checks} = ON`);
    await ask(
      "CHANGE REPLICATION SOURCE TO SOURCE_USER = ?, SOURCE_PASSWORD = ? FOR CHANNEL 'group_replication_recovery'",
      [membersUser, password ?? ''],
    );
  }

  return server;
};
