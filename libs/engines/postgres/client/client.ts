import { setTimeout as sleep } from 'node:timers/promises';
import type { MemberOptions } from '../../../members/auth/credentials.ts';
import type { Connection } from '../../../members/client/member-client.ts';
import type { AccessKeeper } from '../../../members/steps/users.ts';
import { forAnyRole, ownRole, restoreRole } from '../account.ts';
import { fileBytes } from '../backup/wal-files.ts';
import { isPostgresError, postgresError } from '../errors.ts';
import {
  bytesOf,
  type Confirming,
  formatConfirming,
  locationOf,
  nobodyEver,
  type Position,
  type ServerFact,
} from '../facts.ts';
import {
  accessFile,
  accessRules,
  againFile,
  anewFile,
  clientPort,
  databaseFolder,
  onlyTlsLine,
  onlyTlsOptions,
  passedOver,
  passwordFile,
  settingsFile,
} from '../pod/files.ts';
import { askPostgres } from './connection.ts';
import { hasRoom } from './disk-space.ts';
import { escapeLiteral } from './driver.ts';
import { obstaclesOf, type SuccessorKeeper, successorKeeper, uncopiedOf } from './major-upgrade.ts';
import { factOf, isLogFile, isSettled, positionOf, question, type Said, timeline } from './query.ts';
import { type SlotKeeper, slotKeeper, withDatabase } from './slots.ts';
import { accessKeeper, verifierOf } from './users.ts';

/** What is asked of one server, and told to it. */
export interface PostgresServer extends Connection<ServerFact>, AccessKeeper, SlotKeeper, SuccessorKeeper {
  /** Lets it copy nobody, and replay all that it has. Answers whether it has. From then on it confirms no write. */
  turnAway(): Promise<boolean>;
  /** How far a replica has got the writes of its primary. */
  reached(): Promise<Position>;
  /** How far clients find the writes at this server; at a primary, all that were confirmed by now. */
  shows(): Promise<Position>;
  /**
   * Lets a replica lead that copies nobody and is still there, as the promotion of that number, and its writes be confirmed so.
   * Answers whether it does.
   */
  lead(position: Position, timeline: number, confirming: Confirming): Promise<boolean>;
  /** What keeps a replica that is there from copying this server, if anything: other writes, or missing ones. */
  lacksFor(position: Position): Promise<'diverged' | 'gone' | undefined>;
  /** Lets it copy the member of that host, under its own name; with TLS alone, if so. Answers whether that is a change. */
  follow(host: string, name: string, isSecured: boolean): Promise<boolean>;
  /** Lets Quorate's role log in and replicate. */
  restoreAccount(): Promise<void>;
  /** Changes who confirms its writes. Answers whether enough of these have all that was written before. */
  confirmBy(confirming: Confirming): Promise<boolean>;
  /** Its next start, which may be now, makes its data that of the primary. */
  beginAnew(how: 'rewind' | 'copy', isRestarted: boolean): Promise<void>;
  restart(): Promise<void>;
  /** Gives it other settings, and where it leads, clients their password. */
  configure(text: string, password: string | undefined): Promise<void>;
}

export type Connect = (ip: string, options: MemberOptions) => PostgresServer;

const timelineName = (number: number): string => number.toString(16).toUpperCase().padStart(8, '0');

/** So soon all processes of a server that are idle have read changed settings, in milliseconds. */
const reloadMs = 200;

const hasCheckpointerRead = `EXISTS (SELECT FROM pg_stat_activity WHERE backend_type = 'checkpointer'
  AND wait_event IN ('CheckpointerMain', 'CheckpointWriteDelay'))`;

/**
 * What of its files a server refuses, and would not start with. What only waits for a restart is called an error, too; that it does,
 * PostgreSQL notes while it reads the files. So this is asked for each line, and never before them.
 */
const refusedSettings = `SELECT name, error FROM pg_file_settings AS asked WHERE error IS NOT NULL AND NOT coalesce(
  (SELECT pending_restart FROM pg_settings WHERE pg_settings.name = asked.name), false)`;

/** On a replica that waits until others have read what it is to change, these end: a long report may take hours. */
const endReaders = `SELECT pg_terminate_backend(pid) FROM pg_stat_activity
  WHERE backend_type = 'client backend' AND xact_start IS NOT NULL AND pid <> pg_backend_pid() AND EXISTS (
    SELECT FROM pg_stat_activity WHERE backend_type = 'startup'
      AND (wait_event LIKE 'RecoveryConflict%' OR wait_event_type IN ('Lock', 'BufferPin')))`;

/** How long something may take that a server does by itself at once, in milliseconds. */
const soonMs = 3000;

export const connectPostgres: Connect = (ip, options) => {
  const { signal } = options;
  const ask = askPostgres(ip, options);

  const askOne = async <Value>(expression: string): Promise<Value> =>
    ((await ask<{ value: Value }>(`SELECT ${expression} AS value`))[0] as { value: Value }).value;

  async function positionAt(location: string): Promise<Position> {
    const [found] = await ask<{ digits: string; location: string }>(
      `SELECT ${timeline} AS digits, ${location} AS location`,
    );
    return positionOf(found?.digits ?? '', found?.location ?? '0/0');
  }

  /** Whether it becomes true soon. `help` is asked for until then. */
  async function awaitTrue(expression: string, help?: string): Promise<boolean> {
    for (
      const endMs = performance.now() + soonMs;
      performance.now() < endMs;
      await sleep(20, undefined, { signal })
    ) {
      if (await askOne<boolean>(expression)) return true;
      if (help) await ask(help);
    }
    return false;
  }

  /** None of these can be part of a transaction. */
  async function set(settings: Record<string, string>): Promise<void> {
    for (const [name, value] of Object.entries(settings))
      await ask(`ALTER SYSTEM SET ${name} = ${escapeLiteral(value)}`);
    await ask('SELECT pg_reload_conf()');
  }

  /** Each line of the text is one of the file: none of these characters is in any. */
  const write = (file: string, text: string): string =>
    `COPY (SELECT line FROM unnest(string_to_array(${escapeLiteral(text)}, E'\\n')) AS line WHERE line <> '')
      TO ${escapeLiteral(file)} (FORMAT csv, DELIMITER E'\\x01', QUOTE E'\\x02')`;

  async function reloadAccess(settings: string): Promise<void> {
    await ask(write(accessFile, accessRules(settings.includes(onlyTlsLine) ? 'hostssl' : 'host')));
    await ask('SELECT pg_reload_conf()');
  }

  /** Answers whether writes are confirmed so, and no other way. */
  async function tellConfirming(confirming: Confirming): Promise<boolean> {
    const text = formatConfirming(confirming);
    await set({ synchronous_standby_names: text });
    const list = confirming.names.map((name) => escapeLiteral(name)).join(', ') || 'NULL';
    // Each connection to a replica has read it, so that none counts any more that is not to.
    const isInForce = `current_setting('synchronous_standby_names') = ${escapeLiteral(text)} AND NOT EXISTS (
      SELECT FROM pg_stat_replication WHERE (sync_priority > 0) <> coalesce(application_name IN (${list}), false))`;
    if (!(await awaitTrue(isInForce))) return false;
    // Commits wait only when the checkpointer has read it as well, which it does between two of its works.
    await sleep(reloadMs, undefined, { signal });
    return awaitTrue(hasCheckpointerRead);
  }

  /** Whether a commit gets no answer. On a machine that is slow, or was frozen, nothing but a commit shows that. */
  async function isCommitHeld(): Promise<boolean> {
    const commit = `SELECT pg_logical_emit_message(true, 'quorate', 'is this held?')`;
    // It fails where all is well: it is ended as soon as it waits.
    void ask(commit).catch(() => undefined);
    return awaitTrue(`(SELECT count(pg_terminate_backend(pid)) > 0 FROM pg_stat_activity
      WHERE wait_event = 'SyncRep' AND query = ${escapeLiteral(commit)})`);
  }

  const confirmNothing = async (): Promise<string | undefined> =>
    (await tellConfirming(nobodyEver)) && (await isCommitHeld())
      ? askOne<string>('pg_current_wal_flush_lsn()')
      : undefined;

  const server: PostgresServer = {
    async look() {
      const said = factOf(await askOne<Said>(`(${question})`));
      // Its server runs on when the volume is full. Only its WAL receiver fails, again and again.
      if (!said.isPrimary)
        return said.follows && !said.isLinked && !(await hasRoom(ask, 2 * fileBytes))
          ? { ...said, lacksRoom: true }
          : said;
      // Only one database can be asked at a time, so nobody is asked in vain.
      if (said.obstacles) return { ...said, obstacles: await obstaclesOf(ask) };
      return said.uncopied === undefined ? said : { ...said, uncopied: await uncopiedOf(ask) };
    },

    async turnAway() {
      if (await askOne<boolean>(isSettled)) return true;
      await set({ primary_conninfo: '' });
      if (!(await awaitTrue(`current_setting('primary_conninfo') = ''`))) return false;
      // Where it has paused, also the process has read this that lets others connect.
      await ask('SELECT pg_wal_replay_pause()');
      const hasPaused = await awaitTrue(`pg_get_wal_replay_pause_state() = 'paused'`, endReaders);
      await ask('SELECT pg_wal_replay_resume()');
      return hasPaused && (await awaitTrue(isSettled, endReaders));
    },

    reached: () => positionAt('greatest(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn())'),

    shows: () =>
      positionAt(
        'CASE WHEN pg_is_in_recovery() THEN pg_last_wal_replay_lsn() ELSE pg_current_wal_flush_lsn() END',
      ),

    async lead(position, number, confirming) {
      await set({ synchronous_standby_names: formatConfirming(confirming) });
      // It takes the number after the last one that it knows. These were given to others, who are lost.
      const passed = Array.from({ length: Math.max(0, number - position.timeline - 1) }, (_, index) =>
        timelineName(position.timeline + 1 + index),
      );
      for (const name of passed)
        await ask(write(`${databaseFolder}/pg_wal/${name}.history`, `1\t0/1\t${passedOver}`));
      const isThere = `${isSettled} AND pg_last_wal_replay_lsn() = '${locationOf(position.bytes)}'`;
      const [promoted] = await ask<{ done: boolean }>(`SELECT pg_promote(true, 3) AS done WHERE ${isThere}`);
      return (
        promoted?.done === true || (promoted !== undefined && (await awaitTrue('NOT pg_is_in_recovery()')))
      );
    },

    async lacksFor({ timeline: number, bytes }) {
      // The file that it needs next may not have been begun.
      const [own] = await ask<{ digits: string; has: boolean }>(
        `SELECT substr(pg_walfile_name(pg_current_wal_lsn()), 1, 8) AS digits,
          min(substr(name, 9)) <= substr(pg_walfile_name('${locationOf(bytes)}'::pg_lsn + 1), 9) AS has
          FROM pg_ls_waldir() WHERE ${isLogFile}`,
      );
      const current = Number.parseInt(own?.digits ?? '', 16);
      if (number !== current) {
        const file = `${databaseFolder}/pg_wal/${timelineName(current)}.history`;
        const history = current === 1 ? '' : await askOne<string>(`pg_read_file(${escapeLiteral(file)})`);
        // Each line: a timeline, and the location where the next one left it.
        const left = history
          .split('\n')
          .map((line) => line.split('\t'))
          .find(([digits]) => Number(digits) === number);
        if (!left?.[1] || bytesOf(left[1]) < bytes) return 'diverged';
      }
      return own?.has ? undefined : 'gone';
    },

    async follow(host, name, isSecured) {
      const conninfo = [
        `host=${host} port=${clientPort} user=${ownRole} passfile=${passwordFile} application_name=${name} connect_timeout=5`,
        ...(isSecured ? [onlyTlsOptions] : []),
      ].join(' ');
      const present = await askOne<string>(`current_setting('primary_conninfo')`);
      if (present.replace(withDatabase, '') === conninfo) return false;
      // Another primary has no slot for it yet.
      await set({ primary_slot_name: '', primary_conninfo: conninfo });
      return true;
    },

    async restoreAccount() {
      // The replicas may need the role before they can confirm anything.
      if (!(await askOne<boolean>('pg_is_in_recovery()')))
        await ask(
          `SET synchronous_commit = local; ${restoreRole(escapeLiteral(verifierOf(options.password ?? '')))}`,
        );
      await reloadAccess(await askOne<string>(`pg_read_file(${escapeLiteral(settingsFile)})`));
      // The server's environment has the password, so it is in no statement.
      await ask(`COPY (SELECT 1) TO PROGRAM 'echo "${forAnyRole}$MEMBERS_PASSWORD" >${passwordFile}'`);
    },

    async confirmBy(confirming) {
      const { count, names } = confirming;
      if (!(await tellConfirming(confirming))) return false;
      if (count === 0) return true;
      const list = names.map((name) => escapeLiteral(name)).join(', ') || 'NULL';
      const reached = await askOne<string>('pg_current_wal_flush_lsn()');
      return awaitTrue(`(SELECT count(*) FROM pg_stat_replication WHERE application_name IN (${list})
        AND flush_lsn >= '${reached}') >= ${count}`);
    },

    async beginAnew(how, isRestarted) {
      await ask(write(anewFile, how));
      if (isRestarted) await server.restart();
    },

    async restart() {
      await ask(write(againFile, 'now'));
      // It may end before it answers.
      await ask(
        `COPY (SELECT 1) TO PROGRAM 'kill -INT "$(head -n 1 ${databaseFolder}/postmaster.pid)"'`,
      ).catch((error: unknown) => {
        if (isPostgresError(error, 'POSTGRES_REFUSED')) throw error;
      });
    },

    async configure(text, clientPassword) {
      const before = await askOne<string>(`pg_read_file(${escapeLiteral(settingsFile)})`);
      await ask(write(settingsFile, text));
      const [refused] = await ask<{ name: string | null; error: string }>(refusedSettings);
      if (refused) {
        // With these it would not start again.
        await ask(write(settingsFile, before));
        throw postgresError('POSTGRES_REFUSED', `${ip}: ${refused.name ?? 'settings'}: ${refused.error}`);
      }
      await reloadAccess(text);
      if (clientPassword === undefined || (await askOne<boolean>('pg_is_in_recovery()'))) return;
      await ask(`ALTER ROLE app PASSWORD ${escapeLiteral(verifierOf(clientPassword))}`);
    },

    ...accessKeeper(ask, askOne<boolean>),
    ...slotKeeper(ask, awaitTrue),
    ...successorKeeper(ask, awaitTrue, confirmNothing),
  };
  return server;
};
