import { isDeepStrictEqual } from 'node:util';
import type { AccessFact, Answer, Behind, Facts } from '../../sdk/internal/plan.ts';
import type { PoolerFact } from './pooler/observe.ts';
import type { SlotSync } from './slots.ts';

/** The status of a PostgreSQL server. Omits values that change in steady state. Pure. */

export type PostgresStatus = Answer<ServerFact>;
export type PostgresFacts = Facts<PostgresStatus> & {
  poolers?: Answer<PoolerFact[]>;
  /** By member. Absent if there are none. */
  staleCollations?: Record<string, StaleDatabase[]>;
  /** The replicas with another image than the primary, whose collations are not all checked yet. Absent if there are none. */
  uncheckedCollations?: string[];
  /** For `quorate plan`, which runs before the primary reports them. */
  upgradeBlockers?: UpgradeBlockers;
};

export type UpgradeBlockers = Required<Pick<ServerFact, 'obstacles' | 'physicalObstacles'>>;

/** Its indexes were sorted by another version of libc or ICU than the member's image has. */
export interface StaleDatabase {
  name: string;
  /** One of its collations, with both versions. */
  example: string;
  /** They rebuild the indexes, and record the new versions. */
  statements: string[];
}

export interface Position {
  timeline: number;
  /** The LSN as 16 hex digits, so that it compares as a string. */
  bytes: string;
}

/** The synchronous standbys: a commit is acknowledged once `count` of them have flushed it. */
export interface SyncStandbys {
  count: number;
  names: string[];
}

export interface ServerFact {
  /** Changes at each restart. */
  id: string;
  version: string;
  /** Of the template databases, unless it is the default. See locale.ts. */
  locale?: string;
  /** Also true for the designated primary of a standby. */
  isPrimary: boolean;
  /** Designated primary: it is in recovery and takes no writes. It streams from the source, and the replicas from it. */
  standby?: { timeline: number };
  /** Primary: a promoted standby has made its databases read-only. */
  isSuperseded?: true;
  /** Replica: the member in `primary_conninfo`, or `null`. */
  follows: string | null;
  /** Replica: requires TLS and verifies the primary against the CA. */
  isSecured: boolean;
  /** Replica: is streaming. */
  isLinked: boolean;
  /** Replica: set once it is detached and has replayed all its WAL. */
  position: Position | null;
  /** Primary only. */
  confirming: SyncStandbys;
  /** Primary: the streaming replicas. */
  copies: string[];
  /** Primary: the replay lag of lagging replicas, by name. */
  behind?: Record<string, Behind>;
  /** Primary: a commit has been waiting for synchronous replication for seconds. */
  isAwaited: boolean;
  /** Primary: its standbys are silent, so it will refuse clients unless its lease is renewed. See situations/lease.ts. */
  isUnconfirmed?: true;
  /** Primary: the managed users and databases. */
  access: AccessFact;
  /** Primary: by database, the version of its extensions and init SQL, or a failed attempt and its error. */
  setups?: Record<string, string>;
  /** The pod is from an earlier release and does not admit Quorate's role yet, or the primary lacks the role. */
  lacksAccount?: true;
  /** Replica that is not streaming: its volume has no space for another WAL segment. */
  lacksRoom?: true;
  /** Primary: the users' logical replication slots. */
  slots?: string[];
  /** `wal_keep_size`. Absent until half as much WAL has been written, and if a user has set it with ALTER SYSTEM. */
  walKeep?: { mib: number; isRaised: boolean };
  /** How far the slowest clone from this server is. */
  sentPercent?: number;
  /** Absent if it has no part in slot synchronization. */
  slotSync?: SlotSync;
  /** Primary: a cutover has disabled subscriptions of the users. */
  hasPausedSubscriptions?: true;
  /** Settings that are pending a restart. */
  restartFor: string[];
  /** Primary: the running values of `max_connections` and the other `limits` of config.ts, unless ALTER SYSTEM has set them. */
  limits?: Record<string, number>;
  /** Its settings file has lower limits than its pod records, see situations/limits.ts. */
  hasLoweredLimits?: true;
  /** Source of a major upgrade: what blocks logical replication, and what blocks pg_upgrade. */
  obstacles?: string[];
  physicalObstacles?: string[];
  /** Set on the target of a major upgrade. In the records of earlier releases, the number of tables left to copy. */
  uncopied?: number;
}

/** A standby name that does not exist: it blocks every commit and so fences the primary. */
export const fencingStandbys: SyncStandbys = { count: 1, names: ['nobody'] };

/** With `spec.durability: strict`, commits wait for this name until there is a replica. */
export const awaitedStandby: SyncStandbys = { count: 1, names: ['a replica'] };

/** A primary that can have all data: not an upgrade target before the switchover, nor the source after it. */
export const hasAllData = ({ isPrimary, uncopied, confirming }: ServerFact): boolean =>
  isPrimary && uncopied === undefined && !isDeepStrictEqual(confirming, fencingStandbys);

export const isAhead = (one: Position, other: Position): boolean =>
  one.timeline > other.timeline || (one.timeline === other.timeline && one.bytes > other.bytes);

/** Pads an LSN such as `1/6B374D8`. */
export const bytesOf = (location: string): string =>
  location
    .split('/')
    .map((part) => part.padStart(8, '0'))
    .join('')
    .toUpperCase();

/** The inverse of `bytesOf`. */
export const locationOf = (bytes: string): string => `${bytes.slice(0, 8)}/${bytes.slice(8)}`;

export const noStandbys: SyncStandbys = { count: 0, names: [] };

/** Parses `synchronous_standby_names` in Quorate's format. Any other format counts as no standbys. */
export function parseSyncStandbys(text: string): SyncStandbys {
  const [, count, names = ''] = /^ANY (\d+) \((.*)\)$/.exec(text) ?? [];
  if (count === undefined) return noStandbys;
  return { count: Number(count), names: names.split(', ').map((name) => name.replaceAll('"', '')) };
}

export const formatSyncStandbys = ({ count, names }: SyncStandbys): string =>
  count === 0 ? '' : `ANY ${count} (${names.map((name) => `"${name}"`).join(', ')})`;
