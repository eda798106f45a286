import { setTimeout as sleep } from 'node:timers/promises';
import type { RowDataPacket, Connection as Session } from 'mysql2/promise';
import { messageOf } from '../../../errors/catalogue.ts';
import type { MemberOptions } from '../../../members/auth/credentials.ts';
import type { Passwords } from '../../../members/auth/password.ts';
import { noAccess } from '../../../members/auth/users.ts';
import type { Connection } from '../../../members/client/member-client.ts';
import type { AccessKeeper } from '../../../members/steps/users.ts';
import { behindBy } from '../../../reconciler/lag.ts';
import type { SettingsChange } from '../config.ts';
import { isMysqlError, mysqlError } from '../errors.ts';
import { areEventsLate, takeEvents } from '../events.ts';
import type { Peer, ServerFact } from '../facts.ts';
import { countOf } from '../gtids.ts';
import { membersUser } from '../pod/start.ts';
import { createConnection } from './driver.ts';
import { codeOf, openSession, sessionWith } from './session.ts';
import { setVariables } from './set-variables.ts';
import { accessKeeper, keptDatabases, keptUsers } from './users.ts';

/** What is asked of one server, and told to it. */
export interface MysqlServer extends Connection<ServerFact>, AccessKeeper {
  /** Begins a group that it is alone in. */
  begin(isMultiPrimary: boolean): Promise<void>;
  /** Lets it join the group that these are in, which goes on after the answer. `isEmpty`: it may copy all files of one of them. */
  join(seeds: string[], isEmpty: boolean, isMultiPrimary: boolean): Promise<void>;
  /** Answers whether it is out of its group. */
  leave(): Promise<boolean>;
  /** Lets the member of this id take writes in place of the present one. */
  handOver(id: string): Promise<void>;
  /** Lets every member of its group take writes, or itself alone. */
  changeMode(isMultiPrimary: boolean): Promise<void>;
  /** Takes these settings while it runs. Answers the names of those that need a restart. */
  setVariables(values: SettingsChange['values']): Promise<string[]>;
  /** Of these transactions those that it does not have, nor is about to. */
  lacks(transactions: string): Promise<string>;
  /** Gives clients these passwords, where it takes writes. Else it fails as long as it does not know them. */
  takePassword(passwords: Passwords): Promise<void>;
  /** Runs the scheduled events that the primary before it ran. */
  takeEvents(): Promise<void>;
  close(): void;
}

export type Connect = (ip: string, options: MemberOptions) => MysqlServer;

/** What it has got of its group and not applied yet counts, too: it does that before it joins or begins again. */
const received = `(SELECT received_transaction_set FROM performance_schema.replication_connection_status
  WHERE channel_name = 'group_replication_applier')`;

const allOf = `REPLACE(CONCAT_WS(',', NULLIF(@@GLOBAL.gtid_executed, ''), NULLIF(${received}, '')), '\\n', '')`;

/**
 * MySQL tells of a full disk in its log alone. A write to the binary log waits, and says so again every ten minutes. The table keeps
 * 5 MB at most. With 45,000 lines this took 40 ms, and under 1 ms with those of a start.
 */
const lacksRoom = `EXISTS (SELECT * FROM performance_schema.error_log WHERE logged > NOW() - INTERVAL 11 MINUTE
  AND prio <> 'Note' AND (data LIKE '%No space left on device%' OR data LIKE '%system error number 28.%'))`;

const question = `SELECT JSON_OBJECT(
  'id', @@server_uuid,
  'version', @@version,
  'has', ${allOf},
  'applied', @@GLOBAL.gtid_executed,
  'isBusy', EXISTS (SELECT * FROM information_schema.processlist
    WHERE info LIKE 'START GROUP_REPLICATION%' OR info LIKE 'STOP GROUP_REPLICATION%'),
  'isBeginning', @@group_replication_bootstrap_group,
  'isSinglePrimary', @@group_replication_single_primary_mode,
  'group', (SELECT JSON_ARRAYAGG(JSON_OBJECT('id', member_id, 'host', member_host, 'state', member_state,
    'role', member_role)) FROM performance_schema.replication_group_members),
  'users', ${keptUsers},
  'databases', ${keptDatabases},
  'areEventsLate', ${areEventsLate},
  'lacksRoom', ${lacksRoom}
) AS said`;

interface Said
  extends Omit<
    ServerFact,
    | 'group'
    | 'isBusy'
    | 'isBeginning'
    | 'state'
    | 'isPrimary'
    | 'isMultiPrimary'
    | 'access'
    | 'areEventsLate'
    | 'lacksRoom'
  > {
  applied: string;
  /** MySQL answers some of these with a number, and some with `true`. */
  isBusy: number | boolean;
  isBeginning: number | boolean;
  isSinglePrimary: number | boolean;
  group: { id: string; host: string; state: string; role: string }[] | null;
  users: Record<string, string> | null;
  databases: Record<string, string> | null;
  areEventsLate: number | boolean;
  lacksRoom: number | boolean;
}

const states: Record<string, ServerFact['state']> = { ONLINE: 'online', RECOVERING: 'recovering' };

function factOf(answer: Said): ServerFact {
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
    access: isPrimary ? { users: users ?? {}, databases: databases ?? {} } : noAccess,
    areEventsLate: isPrimary && Boolean(late),
    ...(Boolean(answer.lacksRoom) && { lacksRoom: true }),
  };
}

/** For so long we wait whether a server refuses what goes on after its answer, in milliseconds. */
const soonMs = 1000;

/** How long a group may take to begin, or a member to leave it, in milliseconds. */
const patienceMs = 10_000;

/**
 * So many transactions a new member gets one by one, if the others have them all in their logs. Else it copies all files of one of
 * them, and has to start again with these. Whoever has data always gets what it lacks, unless the logs do not go back so far.
 */
const mostReplayed = 10_000;

/** How long transactions that run may hold up a handover, in seconds. Then they are rolled back. */
const handoverSeconds = 3;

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
      throw mysqlError(codeOf(errno), `${host}: ${messageOf(error)}`, { errno });
    }
  }

  const server: MysqlServer = {
    async look() {
      const [row] = await ask<{ said: Said | string }>(question);
      const said = row?.said;
      return factOf(typeof said === 'string' ? (JSON.parse(said) as Said) : (said as Said));
    },

    async begin(isMultiPrimary) {
      const { state } = await server.look();
      if (state === 'offline') {
        await prepare(isMultiPrimary);
        await ask('SET GLOBAL group_replication_bootstrap_group = ON');
        await ask('START GROUP_REPLICATION', [], patienceMs);
      }
      await ask('SET GLOBAL group_replication_bootstrap_group = OFF');
    },

    async join(seeds, isEmpty, isMultiPrimary) {
      await prepare(isMultiPrimary);
      await ask('SET GLOBAL group_replication_bootstrap_group = OFF');
      await ask('SET GLOBAL group_replication_group_seeds = ?', [seeds.join(',')]);
      await ask(`SET GLOBAL group_replication_clone_threshold = ${isEmpty ? mostReplayed : 'DEFAULT'}`);
      const started = ask('START GROUP_REPLICATION', [], patienceMs);
      // It goes on when nobody waits any more.
      await Promise.race([started, sleep(soonMs, undefined, { signal })]).finally(() =>
        started.catch(() => undefined),
      );
    },

    async leave() {
      const stopped = ask('STOP GROUP_REPLICATION', [], patienceMs).then(() => true);
      return stopped.catch((error: unknown) => {
        if (isMysqlError(error, 'MYSQL_REFUSED')) throw error;
        return false;
      });
    },

    async handOver(id) {
      await ask(`SELECT group_replication_set_as_primary(?, ${handoverSeconds})`, [id], patienceMs);
    },

    async changeMode(isMultiPrimary) {
      const mode = isMultiPrimary ? 'multi_primary_mode()' : 'single_primary_mode(@@server_uuid)';
      await ask(`SELECT group_replication_switch_to_${mode}`, [], patienceMs);
    },

    setVariables: (values) => setVariables(ask, values),

    async lacks(transactions) {
      const [row] = await ask<{ lacking: string }>(`SELECT GTID_SUBTRACT(?, ${allOf}) AS lacking`, [
        transactions,
      ]);
      return row?.lacking ?? '';
    },

    async takePassword({ password: first, other }) {
      // Of several primaries, one with a newer version than the others takes no writes.
      const [row] = await ask<{ isClosed: number }>('SELECT @@super_read_only AS isClosed');
      if (!row?.isClosed && (await server.look()).isPrimary) {
        // Another primary may just have done the same.
        await ask("SET SESSION group_replication_consistency = 'BEFORE'");
        await ask('ALTER USER root IDENTIFIED BY ?', [first]);
        // The first one counts as the present one here, and so both are good.
        if (other === undefined) await ask('ALTER USER root DISCARD OLD PASSWORD');
        else await ask('ALTER USER root IDENTIFIED BY ? RETAIN CURRENT PASSWORD', [other]);
        return;
      }
      for (const each of [first, other ?? first]) {
        const client = await createConnection(
          sessionWith({ host, user: 'root', password: each, timeoutMs }),
        ).catch((error: unknown) => {
          throw mysqlError('MYSQL_UNREACHABLE', `${host}: has yet to get the password: ${messageOf(error)}`);
        });
        client.destroy();
      }
    },

    ...accessKeeper(ask),

    takeEvents: () => takeEvents(ask),

    close: () => void session?.then((opened) => opened.destroy()).catch(() => undefined),
  };

  /** One that was expelled has to leave first. Then it can be told who takes writes, and with which user members come to each other. */
  async function prepare(isMultiPrimary: boolean): Promise<void> {
    if (!(await server.leave()))
      throw mysqlError('MYSQL_NOT_MOVED', `${host}: it has yet to leave its group`);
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
