import { behindByName, noAccess } from '../../../sdk/internal/plan.ts';
import { forAnyRole, ownRole } from '../account.ts';
import { archiverName } from '../backup/wal-files.ts';
import { limits } from '../config.ts';
import {
  bytesOf,
  fencingStandbys,
  noStandbys,
  type Position,
  parseSyncStandbys,
  type ServerFact,
} from '../facts.ts';
import { defaultLocale, localeQuery } from '../locale.ts';
import {
  closedRule,
  hbaFile,
  isUpgradeTarget,
  loweredLine,
  onlyTlsOptions,
  passwordFile,
  settingsFile,
} from '../pod/files.ts';
import { upgradeLine, upgradeName } from '../pod/major-upgrade.ts';
import { raisedMark, type SlotSync, slotSyncQuery } from '../slots.ts';
import { marks } from './marks.ts';
import { setups } from './setup.ts';
import { hasPausedSubscriptions } from './subscriptions.ts';
import { managedDatabases, managedUsers } from './users.ts';

/** The single status query of each reconcile, and its parsing. Pure. */

/** A commit that waits longer counts as blocked. */
const timeoutSeconds = 2;

/**
 * How long a replica may receive nothing from its primary. It pings an idle primary after half of
 * `wal_receiver_timeout` (10 s in pods of earlier releases), and the primary may stall for 2 s just then. In newer pods
 * that timeout closes the connection first.
 */
const silentSeconds = 8;

/** The replica is detached and has replayed all its WAL. */
export const isDetached = `current_setting('primary_conninfo') = '' AND
  NOT EXISTS (SELECT FROM pg_stat_activity WHERE backend_type = 'walreceiver') AND
  EXISTS (SELECT FROM pg_stat_activity WHERE backend_type = 'startup'
    AND wait_event IN ('RecoveryRetrieveRetryInterval', 'RecoveryWalStream'))`;

export const isWalSegment = `name ~ '^[0-9A-F]{24}$'`;

/** Read from the WAL file names, because the control file may be stale. */
export const timeline = `(SELECT max(substr(name, 1, 8)) FROM pg_ls_waldir() WHERE ${isWalSegment})`;

/**
 * Marks the designated primary of a standby. The setting is otherwise unused, can be reloaded, and is not passed on to
 * clones.
 */
export const designation = { restore_command: 'false' };

export const isDesignated = `(pg_is_in_recovery() AND current_setting('restore_command') = '${designation.restore_command}')`;

/** The timeline that a primary writes or a replica replays. */
export const currentTimeline = `CASE WHEN pg_is_in_recovery() THEN ${timeline}
  ELSE substr(pg_walfile_name(pg_current_wal_lsn()), 1, 8) END`;

/** The LSN visible to clients. */
export const visibleLocation =
  'CASE WHEN pg_is_in_recovery() THEN pg_last_wal_replay_lsn() ELSE pg_current_wal_flush_lsn() END';

/** A setting of the databases that a promoted standby has made read-only. */
export const supersededSetting = 'quorate.superseded';

/** For the cutover of a major upgrade, the server refuses all clients. */
export const isClosed = `position('${closedRule}' IN pg_read_file('${hbaFile}')) > 0`;

export const clientSessions = `SELECT pid FROM pg_stat_activity WHERE backend_type = 'client backend' AND usename <> '${ownRole}'`;

/** See pod/isolation.sh. */
export const unconfirmedWatch = `pg_stat_activity WHERE usename = '${ownRole}' AND application_name = 'quorate-unconfirmed'`;

const walKeep = `(SELECT json_build_object('mib', bytes / 1048576, 'isRaised', altered IS NOT NULL)
  FROM pg_size_bytes(current_setting('wal_keep_size')) AS bytes,
    substring(pg_read_file('postgresql.auto.conf', 0, 1048576, true), '(?n)^wal_keep_size = ''(.)') AS altered
  WHERE altered = '${raisedMark}' OR altered IS NULL AND ${visibleLocation} - '0/0'::pg_lsn > bytes / 2)`;

export const backupSlots = `pg_replication_slots WHERE temporary AND slot_type = 'physical' AND starts_with(slot_name, 'quorate_backup_')`;

export const processId = 'extract(epoch FROM pg_postmaster_start_time())::text';

export const detachedPosition = `CASE WHEN pg_is_in_recovery() AND NOT ${isDesignated} AND ${isDetached}
  THEN json_build_object('timeline', ${timeline}, 'location', pg_last_wal_replay_lsn()) END`;

const isLimit = `name = ANY ('{${Object.keys(limits).join()}}')`;

const runningLimits = `(SELECT json_object_agg(name, setting::int) FROM pg_settings WHERE ${isLimit}
  AND (source = 'default' OR source = 'configuration file' AND sourcefile NOT LIKE '%.auto.conf'))`;

/** PostgreSQL wants a restart for any setting that was removed from the files, also for a limit that already runs at its default. */
const pendingRestart = `(SELECT json_agg(name) FROM pg_settings AS running WHERE CASE
  WHEN pending_restart AND ${isLimit} AND setting = boot_val THEN EXISTS (SELECT FROM pg_file_settings WHERE name = running.name)
  ELSE pending_restart END)`;

export const statusQuery = `SELECT json_build_object(
  'version', split_part(current_setting('server_version'), ' ', 1),
  'id', ${processId},
  'isPrimary', NOT pg_is_in_recovery() OR ${isDesignated},
  'standby', CASE WHEN ${isDesignated} THEN ${timeline} END,
  'isSuperseded', EXISTS (SELECT FROM ${marks} WHERE '${supersededSetting}=yes' = ANY (setconfig)),
  'locale', ${localeQuery},
  'conninfo', current_setting('primary_conninfo'),
  'isLinked', NOT ${isDesignated} AND EXISTS (SELECT FROM pg_stat_wal_receiver WHERE status = 'streaming'
    AND last_msg_receipt_time > clock_timestamp() - interval '${silentSeconds} s'),
  'position', ${detachedPosition},
  'confirming', current_setting('synchronous_standby_names'),
  'copies', (SELECT json_agg(application_name) FROM pg_stat_replication
    WHERE state = 'streaming' AND application_name NOT IN ('${archiverName}', '${upgradeName}')),
  'lagSeconds', (SELECT json_object_agg(application_name, extract(epoch FROM replay_lag)) FROM pg_stat_replication
    WHERE state = 'streaming' AND application_name NOT IN ('${archiverName}', '${upgradeName}') AND replay_lag IS NOT NULL),
  'isAwaited', EXISTS (SELECT FROM pg_stat_activity WHERE wait_event = 'SyncRep'
    AND query_start < clock_timestamp() - interval '${timeoutSeconds} s'),
  'isUnconfirmed', EXISTS (SELECT FROM ${unconfirmedWatch}),
  'users', ${managedUsers},
  'databases', ${managedDatabases},
  'setups', ${setups},
  'isGiving', position('${upgradeLine}' IN pg_read_file('${settingsFile}')) > 0,
  'isPausing', ${hasPausedSubscriptions},
  'isClosed', ${isClosed},
  'isGetting', ${isUpgradeTarget}
    OR EXISTS (SELECT FROM pg_subscription WHERE starts_with(subname, '${upgradeName}')),
  'lacksAccount', NOT starts_with(pg_read_file('${passwordFile}'), '${forAnyRole}')
    OR current_user <> '${ownRole}' AND NOT pg_is_in_recovery(),
  'slots', (SELECT json_agg(slot_name ORDER BY slot_name) FROM pg_replication_slots
    WHERE slot_type = 'logical' AND NOT temporary AND slot_name !~ '^(${upgradeName}|pg_[0-9]+_sync_)'),
  'slotSync', ${slotSyncQuery},
  'walKeep', ${walKeep},
  'sentPercent', (SELECT min(100 * backup_streamed / nullif(backup_total, 0))
    FROM pg_stat_progress_basebackup JOIN pg_stat_activity USING (pid) WHERE application_name = 'pg_basebackup'),
  'backups', (SELECT json_agg(json_build_object('slot', slot_name, 'timeline', lower(${currentTimeline})) ORDER BY slot_name)
    FROM ${backupSlots}),
  'limits', CASE WHEN NOT pg_is_in_recovery() THEN ${runningLimits} END,
  'hasLoweredLimits', position('${loweredLine}' IN pg_read_file('${settingsFile}')) > 0,
  'restartFor', ${pendingRestart}
) AS said`;

export interface MemberStatus
  extends Omit<
    ServerFact,
    | 'follows'
    | 'isSecured'
    | 'position'
    | 'confirming'
    | 'copies'
    | 'behind'
    | 'access'
    | 'restartFor'
    | 'limits'
    | 'hasLoweredLimits'
    | 'obstacles'
    | 'uncopied'
    | 'lacksAccount'
    | 'slots'
    | 'setups'
    | 'slotSync'
    | 'walKeep'
    | 'sentPercent'
    | 'standby'
    | 'isSuperseded'
    | 'isUnconfirmed'
  > {
  isUnconfirmed: boolean;
  standby: string | null;
  isSuperseded: boolean;
  lacksAccount: boolean;
  slots: string[] | null;
  slotSync: SlotSync;
  walKeep: ServerFact['walKeep'] | null;
  sentPercent: number | null;
  backups: { slot: string; timeline: string }[] | null;
  setups: Record<string, string> | null;
  isGiving: boolean;
  isPausing: boolean;
  isGetting: boolean;
  isClosed: boolean;
  conninfo: string;
  position: { timeline: string; location: string | null } | null;
  confirming: string;
  copies: string[] | null;
  lagSeconds: Record<string, number> | null;
  users: Record<string, string> | null;
  databases: Record<string, string> | null;
  restartFor: string[] | null;
  limits: Record<string, number> | null;
  hasLoweredLimits: boolean;
}

export function factOf(answer: MemberStatus): ServerFact {
  const { conninfo, position, confirming, copies, users, databases, restartFor, ...rest } = answer;
  const {
    isGiving,
    isPausing,
    isGetting,
    isClosed: refusesClients,
    lagSeconds,
    lacksAccount,
    slots,
    slotSync,
    walKeep: kept,
    sentPercent,
    backups: _holds,
    setups: outcomes,
    standby,
    isSuperseded,
    isUnconfirmed,
    locale,
    limits: running,
    hasLoweredLimits,
    ...report
  } = rest;
  const { isPrimary } = report;
  const behind = behindByName(Object.entries(lagSeconds ?? {}), 'seconds');
  return {
    ...report,
    follows: (!isPrimary && /(?:^| )host=([^. ]+)/.exec(conninfo)?.[1]) || null,
    isSecured: !isPrimary && conninfo.includes(onlyTlsOptions),
    position: position?.location ? positionOf(position.timeline, position.location) : null,
    confirming: isPrimary ? parseSyncStandbys(confirming) : noStandbys,
    copies: (copies ?? []).toSorted(),
    ...(behind && { behind }),
    access: isPrimary ? { users: users ?? {}, databases: databases ?? {} } : noAccess,
    restartFor: (restartFor ?? []).toSorted(),
    ...(standby && { standby: { timeline: Number.parseInt(standby, 16) } }),
    ...(isPrimary && !standby && isSuperseded && { isSuperseded }),
    ...(isUnconfirmed && { isUnconfirmed }),
    ...(locale && locale !== defaultLocale && { locale }),
    ...(isPrimary && !standby && isPausing && { hasPausedSubscriptions: true }),
    ...(running && { limits: running }),
    ...(hasLoweredLimits && { hasLoweredLimits }),
    ...(kept && { walKeep: kept }),
    ...(sentPercent && { sentPercent }),
    ...(lacksAccount && { lacksAccount }),
    ...(isPrimary && outcomes && { setups: outcomes }),
    ...(isPrimary && slots && { slots }),
    ...(Object.values(slotSync).some(({ length }) => length > 0) && { slotSync }),
    // Whatever has closed it, the plan then opens it by setting the synchronous standbys.
    ...(isPrimary && refusesClients && { confirming: fencingStandbys, isAwaited: true }),
    // A placeholder: the client fills it in per database.
    ...(isPrimary && isGiving && { obstacles: [] }),
    ...(isGetting && { uncopied: 0 }),
  };
}

export const positionOf = (digits: string, location: string): Position => ({
  timeline: Number.parseInt(digits, 16),
  bytes: bytesOf(location),
});
