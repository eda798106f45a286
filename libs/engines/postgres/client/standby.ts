import { numberOf, type WalLocation } from '../backup/wal-files.ts';
import { formatSyncStandbys, locationOf, type Position, type SyncStandbys } from '../facts.ts';
import { databaseFolder } from '../pod/files.ts';
import { type History, includes } from '../source/history.ts';
import type { RunSql } from './connection.ts';
import { currentTimeline, designation, isDesignated, isDetached, visibleLocation } from './query.ts';
import { skipTimelines } from './timelines.ts';

/** Operations on the designated primary of a standby. */

export interface StandbyAdmin {
  /** Makes a detached replica the designated primary, if it is still at `position`. Returns whether it is now. */
  designate(position: Position, confirming: SyncStandbys): Promise<boolean>;
  /** Makes a former designated primary a detached replica. */
  leaveSource(): Promise<void>;
  /** Restarts a primary in recovery, as the designated primary. */
  demote(): Promise<void>;
  /**
   * Stops streaming, once the server and its synchronous standbys have `position`. Returns whether all WAL is
   * replayed. Without a position it waits only for the replay.
   */
  finishReplay(position: WalLocation | undefined, confirming: SyncStandbys): Promise<boolean>;
  /** Ends recovery on a new timeline. Returns whether the server takes writes. */
  promoteStandby(present: number, next: number): Promise<boolean>;
}

/** The columns of `HistoryRow`. */
export const historyColumns = `${currentTimeline} AS digits, ${visibleLocation} AS location,
  pg_read_file('pg_wal/' || ${currentTimeline} || '.history', 0, 10000000, true) AS history`;

export interface HistoryRow {
  digits: string;
  location: string;
  history: string | null;
}

export const historyOf = ({ digits, location, history }: HistoryRow): History => ({
  timeline: Number.parseInt(digits, 16),
  bytes: numberOf(location),
  history: history ?? '',
});

interface Server {
  ask: RunSql;
  awaitTrue(expression: string): Promise<boolean>;
  set(settings: Record<string, string>): Promise<void>;
  isReplicated(confirming: SyncStandbys): Promise<boolean>;
  hasReplayed(): Promise<boolean>;
  restart(): Promise<void>;
}

const unlinked = { primary_conninfo: '', primary_slot_name: '' };

export function standbyAdmin(server: Server): StandbyAdmin {
  const { ask, awaitTrue, set } = server;
  return {
    async designate({ bytes }, confirming) {
      const there = await ask(
        `SELECT WHERE ${isDetached} AND pg_last_wal_replay_lsn() = '${locationOf(bytes)}'`,
      );
      if (there.length === 0) return false;
      // The synchronous standbys take effect with the promotion.
      await set({ ...unlinked, synchronous_standby_names: formatSyncStandbys(confirming), ...designation });
      return awaitTrue(isDesignated);
    },

    async leaveSource() {
      await set({ ...unlinked, restore_command: '' });
      await awaitTrue(`NOT ${isDesignated}`);
    },

    async demote() {
      // It shortens the shutdown, during which no side takes writes. It goes on after a timeout.
      await ask('CHECKPOINT').catch(() => undefined);
      await set({ ...unlinked, ...designation });
      const signal = `${databaseFolder}/standby.signal`;
      await ask(`COPY (SELECT WHERE false) TO PROGRAM 'touch ${signal} && sync ${signal} ${databaseFolder}'`);
      // The shutdown waits until every standby that streams has all WAL.
      await server.restart();
    },

    async finishReplay(position, confirming) {
      if (position) {
        const [row] = await ask<HistoryRow>(`SELECT ${historyColumns}`);
        // Otherwise a failover right after the promotion would lose the source's last writes.
        if (!row || !includes(historyOf(row), position) || !(await server.isReplicated(confirming)))
          return false;
      }
      await set(unlinked);
      return server.hasReplayed();
    },

    async promoteStandby(present, next) {
      // An earlier attempt may finish meanwhile, and its history must stay.
      await skipTimelines(ask, present, next, { keepsFiles: true });
      await ask('SELECT pg_promote(false)');
      if (!(await awaitTrue('NOT pg_is_in_recovery()'))) return false;
      await set({ restore_command: '' });
      return true;
    },
  };
}
