import { setTimeout as sleep } from 'node:timers/promises';
import {
  type BackupHold,
  type Connection,
  probedRarely,
  type Setup,
  script,
  type UserAdmin,
} from '../../../sdk/internal/engine.ts';
import { forAnyRole, ownRole, restoreRole } from '../account.ts';
import { segmentBytes } from '../backup/wal-files.ts';
import { isPostgresError, postgresError } from '../errors.ts';
import {
  fencingStandbys,
  formatSyncStandbys,
  locationOf,
  type Position,
  type ServerFact,
  type SyncStandbys,
} from '../facts.ts';
import {
  clientPort,
  closedHbaRules,
  fencedLine,
  hbaFile,
  hbaRules,
  isUpgradeTarget,
  onlyTlsOptions,
  ownConnection,
  passwordFile,
  restartFile,
  resyncFile,
  settingsFile,
  targetRules,
} from '../pod/files.ts';
import { backupHoldOf, endBackupHold } from './backup-holds.ts';
import { type CollationCheck, recentStaleDatabases } from './collations.ts';
import { logInAs, type SessionOptions, sqlSessions } from './connection.ts';
import { diskOf } from './disk-probe.ts';
import { hasFreeSpace, volumeOf } from './disk-space.ts';
import { driftCheck } from './drift.ts';
import { escapeLiteral } from './driver.ts';
import { recentBlockersOf, type UpgradeAdmin, upgradeAdmin } from './major-upgrade.ts';
import { rotateOwnPassword, setPassword } from './passwords.ts';
import {
  clientSessions,
  detachedPosition,
  factOf,
  isClosed,
  isDetached,
  type MemberStatus,
  positionOf,
  processId,
  statusQuery,
  timeline,
  unconfirmedWatch,
  visibleLocation,
} from './query.ts';
import { setUpDatabase } from './setup.ts';
import { type SlotAdmin, slotAdmin, withDatabase } from './slots.ts';
import { type StandbyAdmin, standbyAdmin } from './standby.ts';
import { pauseSubscriptions } from './subscriptions.ts';
import { lacksFor, skipTimelines } from './timelines.ts';
import { userAdmin, verifierOf } from './users.ts';
import { settingsCheck } from './verify-settings.ts';

export interface PostgresServer
  extends Connection<ServerFact>,
    UserAdmin,
    SlotAdmin,
    UpgradeAdmin,
    StandbyAdmin {
  /** Detaches a replica, so that it acknowledges no more writes. Returns whether it has replayed all its WAL. */
  turnAway(): Promise<boolean>;
  /** The `position` of `look`, if the process is still `id`. It costs less, for while clients wait. */
  detachedAt(id: string): Promise<Position | null>;
  /** Disconnects all clients. A commit that waits for a standby is not acknowledged. */
  endSessions(): Promise<void>;
  /** Waits a few seconds for a replica to replay up to this LSN. */
  awaitReplay(position: Position): Promise<boolean>;
  /** The databases whose collations this image has in another version. `id` is the process. */
  staleCollations?(id: string, mayAsk: boolean): Promise<CollationCheck>;
  /** Restarts the count of pod/isolation.sh. The simulator has none. */
  renewLease?(): Promise<void>;
  /** The LSN that a replica has received. */
  reached(): Promise<Position>;
  /** The LSN visible to clients. On a primary it covers every acknowledged write. */
  shows(): Promise<Position>;
  /** Promotes a detached replica to `timeline` if it is still at `position`. Returns whether it is now primary. */
  lead(position: Position, timeline: number, confirming: SyncStandbys): Promise<boolean>;
  /** Why a replica at `position` cannot stream from this server: its WAL diverged, or the WAL it needs is gone. */
  lacksFor(position: Position): Promise<'diverged' | 'gone' | undefined>;
  /** Sets `primary_conninfo`, requiring TLS if `isSecured`. Returns whether it changed. */
  follow(host: string, name: string, isSecured: boolean): Promise<boolean>;
  /** Lets Quorate's role log in and replicate. */
  restoreAccount(): Promise<void>;
  /** Sets the synchronous standbys. Returns whether enough of them have flushed all earlier WAL. */
  confirmBy(confirming: SyncStandbys): Promise<boolean>;
  /** Marks the server to resync from the primary at its next start, and optionally restarts it. */
  beginAnew(how: 'rewind' | 'copy', isRestarted: boolean): Promise<void>;
  restart(): Promise<void>;
  /** On a replica this is a restartpoint, at the last checkpoint that it has replayed. */
  checkpoint(): Promise<void>;
  preparedTransactions(): Promise<number>;
  /** Creates the extensions, runs the init SQL if it has never run, and records the outcome. */
  setUp(setup: Setup, ownersPassword?: string): Promise<void>;
  /** Reloads the settings. On the primary, also sets the application's password, and Quorate's own after a rotation. */
  configure(text: string, password: string | undefined): Promise<void>;
}

export type Connect = (ip: string, options: SessionOptions) => PostgresServer;

const stopScript = script('libs/engines/postgres/pod/stop.sh');

/** Time for all idle server processes to pick up a reload. */
const reloadMs = 200;

const hasCheckpointerRead = `EXISTS (SELECT FROM pg_stat_activity WHERE backend_type = 'checkpointer'
  AND wait_event IN ('CheckpointerMain', 'CheckpointWriteDelay'))`;

/**
 * Settings in the files that would prevent a start. Those that only need a restart also show an error, and PostgreSQL
 * sets `pending_restart` while it reads the files. So the subquery must run per row, never before the files are read.
 * One that was removed has no name there.
 */
const refusedSettings = `SELECT name, error FROM pg_file_settings AS asked
  WHERE error NOT LIKE '%cannot be changed without restarting%' AND NOT coalesce(
  (SELECT pending_restart FROM pg_settings WHERE pg_settings.name = asked.name), false)`;

/** Terminates queries while they block WAL replay: a long report could take hours. */
const terminateBlockingQueries = `SELECT pg_terminate_backend(pid) FROM pg_stat_activity
  WHERE backend_type = 'client backend' AND xact_start IS NOT NULL AND pid <> pg_backend_pid() AND EXISTS (
    SELECT FROM pg_stat_activity WHERE backend_type = 'startup'
      AND (wait_event LIKE 'RecoveryConflict%' OR wait_event_type IN ('Lock', 'BufferPin')))`;

/** Timeout for operations that are normally immediate. */
const pollTimeoutMs = 3000;
const promotionTimeoutMs = 6000;

export const connectPostgres: Connect = (ip, options) => {
  const { signal } = options;
  const { run: ask, query, endSession } = sqlSessions(ip, options);

  const queryValue = async <Value>(expression: string): Promise<Value> =>
    ((await query<{ value: Value }>(`SELECT ${expression} AS value`))[0] as { value: Value }).value;

  async function positionAt(location: string): Promise<Position> {
    const [found] = await query<{ digits: string; location: string }>(
      `SELECT ${timeline} AS digits, ${location} AS location`,
    );
    return positionOf(found?.digits ?? '', found?.location ?? '0/0');
  }

  /** Polls the expression briefly, running `help` between polls. */
  async function awaitTrue(expression: string, help?: string, limitMs = pollTimeoutMs): Promise<boolean> {
    const endMs = performance.now() + limitMs;
    for (let pauseMs = 1; performance.now() < endMs; pauseMs = Math.min(20, pauseMs + 1)) {
      if (await queryValue<boolean>(expression)) return true;
      if (help) await query(help);
      await sleep(pauseMs, undefined, { signal });
    }
    return false;
  }

  /** ALTER SYSTEM cannot run in a transaction. Only a new session proves that every process has been told to reload. */
  async function set(settings: Record<string, string>, { keepsSession = false } = {}): Promise<void> {
    for (const [name, value] of Object.entries(settings))
      await query(`ALTER SYSTEM SET ${name} = ${escapeLiteral(value)}`);
    await query('SELECT pg_reload_conf()');
    if (!keepsSession) endSession();
  }

  /** Writes the lines verbatim: the delimiter and quote characters never occur in them. */
  const write = (file: string, text: string): string =>
    `COPY (SELECT line FROM unnest(string_to_array(${escapeLiteral(text)}, E'\\n')) AS line WHERE line <> '')
      TO ${escapeLiteral(file)} (FORMAT csv, DELIMITER E'\\x01', QUOTE E'\\x02')`;

  async function reloadAccess(settings: string, isReleased = false): Promise<void> {
    const isTarget = !isReleased && (await queryValue<boolean>(isUpgradeTarget));
    await ask(write(hbaFile, isTarget ? closedHbaRules(settings, targetRules) : hbaRules(settings)));
    await ask('SELECT pg_reload_conf()');
  }

  /** Returns whether the new `synchronous_standby_names` is fully in effect. */
  async function setSyncStandbys(confirming: SyncStandbys): Promise<boolean> {
    const text = formatSyncStandbys(confirming);
    await set({ synchronous_standby_names: text });
    const list = confirming.names.map((name) => escapeLiteral(name)).join(', ') || 'NULL';
    // Every WAL sender must have reloaded, so that a removed standby no longer counts. In recovery, none counts yet.
    const isInForce = `current_setting('synchronous_standby_names') = ${escapeLiteral(text)} AND NOT EXISTS (
      SELECT FROM pg_stat_replication WHERE NOT pg_is_in_recovery() AND (sync_priority > 0) <> coalesce(application_name IN (${list}), false))`;
    if (!(await awaitTrue(isInForce))) return false;
    // Commits only wait once the checkpointer has reloaded too, which it does between tasks.
    await sleep(reloadMs, undefined, { signal });
    return awaitTrue(hasCheckpointerRead);
  }

  /** Whether commits block. On a slow or recently frozen machine, only a real commit proves it. */
  async function isCommitHeld(): Promise<boolean> {
    const commit = `SELECT pg_logical_emit_message(true, 'quorate', 'is this held?')`;
    // Expected to fail: the backend is terminated as soon as it waits.
    void ask(commit).catch(() => undefined);
    return awaitTrue(`(SELECT count(pg_terminate_backend(pid)) > 0 FROM pg_stat_activity
      WHERE wait_event = 'SyncRep' AND query = ${escapeLiteral(commit)})`);
  }

  /** Whether enough of the standbys have flushed all WAL so far. */
  async function isReplicated({ count, names }: SyncStandbys): Promise<boolean> {
    if (count === 0) return true;
    const list = names.map((name) => escapeLiteral(name)).join(', ') || 'NULL';
    const reached = await queryValue<string>(visibleLocation);
    return awaitTrue(`(SELECT count(*) FROM pg_stat_replication WHERE application_name IN (${list})
      AND flush_lsn >= '${reached}') >= ${count}`);
  }

  const settingsText = (): Promise<string> => queryValue(`pg_read_file(${escapeLiteral(settingsFile)})`);

  /** A commit that waits is replicated but not visible, and an asynchronous one does not wait. So the clients must go too. */
  async function closeToClients(): Promise<boolean> {
    const rules = closedHbaRules(await settingsText());
    await ask(`${write(hbaFile, rules)}; SELECT pg_reload_conf()`);
    const endSessions = () =>
      awaitTrue(`(SELECT count(pg_terminate_backend(pid)) = 0 FROM (${clientSessions}) AS each)`);
    await endSessions();
    // This outlasts a restart. A login that was under way has arrived by then, and the commit flushes the asynchronous ones.
    if (!((await setSyncStandbys(fencingStandbys)) && (await endSessions()))) return false;
    if (!((await pauseSubscriptions(ask, awaitTrue)) && (await isCommitHeld()))) return false;
    await ask(write(hbaFile, rules + fencedLine));
    return true;
  }

  let holds: BackupHold[] = [];
  const server: PostgresServer = {
    async look() {
      const answer = await queryValue<MemberStatus>(`(${statusQuery})`);
      holds = (answer.backups ?? []).map(backupHoldOf);
      const report = factOf(answer);
      // A replica keeps running on a full volume. Only its WAL receiver fails, repeatedly.
      if (!report.isPrimary)
        return report.follows && !report.isLinked && !(await hasFreeSpace(ask, 2 * segmentBytes))
          ? { ...report, lacksRoom: true }
          : report;
      return report.obstacles ? { ...report, ...(await recentBlockersOf(ip, ask)) } : report;
    },

    // A health poll makes all of these, so they share its session.
    volume: () => volumeOf(query),
    disk: async (hasAnswered) => (hasAnswered ? probedRarely(ip, () => diskOf(query)) : undefined),
    backupHolds: { seen: () => holds, end: (slot) => endBackupHold(query, slot) },
    drift: driftCheck(ip, ask, query),
    settings: settingsCheck(query),

    async turnAway() {
      if (await queryValue<boolean>(isDetached)) return true;
      await set({ primary_conninfo: '' });
      if (!(await awaitTrue(`current_setting('primary_conninfo') = ''`))) return false;
      // Once replay has paused, the startup process, which starts WAL receivers, has reloaded too.
      await query('SELECT pg_wal_replay_pause()');
      const hasPaused = await awaitTrue(
        `pg_get_wal_replay_pause_state() = 'paused'`,
        terminateBlockingQueries,
      );
      await query('SELECT pg_wal_replay_resume()');
      return hasPaused && (await awaitTrue(isDetached, terminateBlockingQueries));
    },

    async detachedAt(id) {
      const found = await queryValue<MemberStatus['position']>(
        `CASE WHEN ${processId} = ${escapeLiteral(id)} THEN ${detachedPosition} END`,
      );
      return found?.location ? positionOf(found.timeline, found.location) : null;
    },

    async endSessions() {
      await query(`SELECT pg_terminate_backend(pid) FROM (${clientSessions}) AS each`);
    },

    awaitReplay: ({ bytes }) =>
      awaitTrue(`pg_last_wal_replay_lsn() >= '${locationOf(bytes)}'`, terminateBlockingQueries),

    async renewLease() {
      await ask(`SELECT pg_terminate_backend(pid) FROM ${unconfirmedWatch}`);
    },

    staleCollations: (id, mayAsk) => recentStaleDatabases(`${ip} ${id}`, mayAsk ? ask : undefined),

    reached: () => positionAt('greatest(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn())'),

    shows: () => positionAt(visibleLocation),

    async lead(position, number, confirming) {
      await set({ synchronous_standby_names: formatSyncStandbys(confirming) }, { keepsSession: true });
      await skipTimelines(ask, position.timeline, number);
      const isThere = `${isDetached} AND pg_last_wal_replay_lsn() = '${locationOf(position.bytes)}'`;
      // The reload wakes the startup process, so for a moment the replica does not count as detached.
      if (!(await awaitTrue(`CASE WHEN ${isThere} THEN pg_promote(false) END`, undefined, reloadMs)))
        return false;
      // The wait of pg_promote would look only every 100 ms.
      return awaitTrue('NOT pg_is_in_recovery()', undefined, promotionTimeoutMs);
    },

    lacksFor: (position) => lacksFor(query, position),

    async follow(host, name, isSecured) {
      const conninfo = [
        `host=${host} port=${clientPort} user=${ownRole} passfile=${passwordFile} application_name=${name} connect_timeout=5`,
        // The WAL receiver ignores connect_timeout, and a DNS cache may have the IP of the primary's former pod.
        'tcp_user_timeout=5000',
        ownConnection,
        ...(isSecured ? [onlyTlsOptions] : []),
      ].join(' ');
      const present = await queryValue<string>(`current_setting('primary_conninfo')`);
      if (present.replace(withDatabase, '') === conninfo) return false;
      // A new primary has no slot for this replica yet.
      await set({ primary_slot_name: '', primary_conninfo: conninfo });
      return true;
    },

    async restoreAccount() {
      // The replicas may need the role before they can acknowledge anything.
      if (!(await queryValue<boolean>('pg_is_in_recovery()')))
        await ask(
          `SET synchronous_commit = local; ${restoreRole(escapeLiteral(verifierOf(options.password ?? '')))}`,
        );
      await reloadAccess(await settingsText());
      // The server's environment has the password, so it is in no statement.
      await ask(
        `COPY (SELECT WHERE false) TO PROGRAM 'echo "${forAnyRole}$MEMBERS_PASSWORD" >${passwordFile}'`,
      );
    },

    async confirmBy(confirming) {
      if (await queryValue<boolean>(isClosed)) await reloadAccess(await settingsText());
      return (await setSyncStandbys(confirming)) && isReplicated(confirming);
    },

    async beginAnew(how, isRestarted) {
      await ask(write(resyncFile, how));
      if (isRestarted) await server.restart();
    },

    async restart() {
      await ask(write(restartFile, 'now'));
      // The server may exit before it responds.
      await ask(`COPY (SELECT WHERE false) TO PROGRAM ${escapeLiteral(stopScript)}`).catch(
        (error: unknown) => {
          if (isPostgresError(error, 'POSTGRES_REFUSED')) throw error;
        },
      );
    },

    checkpoint: async () => void (await ask('CHECKPOINT')),

    preparedTransactions: () => queryValue('(SELECT count(*)::int FROM pg_prepared_xacts)'),

    async configure(text, clientPassword) {
      const before = await settingsText();
      await ask(write(settingsFile, text));
      const [refused] = await ask<{ name: string | null; error: string }>(refusedSettings);
      if (refused) {
        // Roll back: the server would not start with these settings.
        await ask(write(settingsFile, before));
        throw postgresError('POSTGRES_REFUSED', `${ip}: ${refused.name ?? 'settings'}: ${refused.error}`);
      }
      await reloadAccess(text);
      if (clientPassword === undefined || (await queryValue<boolean>('pg_is_in_recovery()'))) return;
      if (options.otherPassword !== undefined) await rotateOwnPassword(ask, options);
      await setPassword(ask, 'app', clientPassword);
    },

    setUp: (setup, password = '') =>
      setUpDatabase(ask, setup, () =>
        logInAs(ip, options, { user: setup.owner?.name ?? '', password, database: setup.database }),
      ),

    ...userAdmin(ask, queryValue<boolean>, options.password),
    ...slotAdmin(ask, awaitTrue),
    ...standbyAdmin({
      ...{ ask, awaitTrue, set, isReplicated },
      hasReplayed: () => awaitTrue(isDetached, terminateBlockingQueries),
      restart: () => server.restart(),
    }),
    ...upgradeAdmin(
      ask,
      awaitTrue,
      closeToClients,
      async () => reloadAccess(await settingsText(), true),
      () => server.restart(),
    ),
  };
  return server;
};
