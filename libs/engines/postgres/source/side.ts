import { isDesignated, isDetached, isWalSegment } from '../client/query.ts';
import { type HistoryRow, historyColumns, historyOf } from '../client/standby.ts';
import { promotingLine, settingsFile } from '../pod/files.ts';
import { type Database, rowOf } from './connections.ts';
import type { History } from './history.ts';

/** The state of a standby's designated primary, or of its source. */

export interface Side extends History {
  /** Equal for all clones of one `initdb`. */
  system: string;
  /** Changes at each restart. */
  started: string;
  isInRecovery: boolean;
  isDesignated: boolean;
  isPromoting: boolean;
  isStreaming: boolean;
  /** It receives nothing, and has replayed all its WAL. */
  isDetached: boolean;
  conninfo: string;
  /** When the last replayed transaction was committed. */
  replayedAt: string | null;
  oldestSegment: string;
}

const sideQuery = `SELECT ${historyColumns}, system_identifier::text AS system,
  pg_postmaster_start_time()::text AS started, pg_is_in_recovery() AS "isInRecovery", ${isDesignated} AS "isDesignated",
  position('${promotingLine}' IN pg_read_file('${settingsFile}')) > 0 AS "isPromoting",
  EXISTS (SELECT FROM pg_stat_wal_receiver WHERE status = 'streaming') AS "isStreaming", ${isDetached} AS "isDetached",
  current_setting('primary_conninfo') AS conninfo, pg_last_xact_replay_timestamp()::text AS "replayedAt",
  (SELECT '00000000' || min(substr(name, 9)) FROM pg_ls_waldir() WHERE ${isWalSegment}) AS "oldestSegment"
  FROM pg_control_system()`;

export async function sideOf(server: Database): Promise<Side> {
  const row = await rowOf<HistoryRow & Omit<Side, keyof History>>(server, sideQuery);
  return { ...row, ...historyOf(row) };
}
