import {
  type AccessFact,
  type Answer,
  type Behind,
  type Facts,
  minorOf,
  partsOf,
  seriesOf,
} from '../../sdk/internal/plan.ts';
import { versions } from '../versions.ts';

/** Facts reported by a MongoDB member. Values that change in a steady state are omitted. */

export type MongodbMemberStatus = Answer<MemberFact>;
export type MongodbFacts = Facts<MongodbMemberStatus>;

/**
 * `new`: never in a replica set.
 * `starting`: was in one, and does not know its state yet.
 * `apart`: was in one, but does not find itself in the config.
 * `syncing`: in initial sync or recovery.
 * `stale`: has fallen off the oplog, and cannot catch up.
 */
export type MemberState = 'new' | 'starting' | 'apart' | 'syncing' | 'stale' | 'secondary' | 'primary';

export interface MemberFact {
  state: MemberState;
  /** It lags the primary by seconds at most. */
  isCurrent: boolean;
  /** Set for a lagging secondary. */
  behind?: Behind;
  /** During an initial sync. */
  syncedPercent?: number;
  /** A physical backup has locked it. `abandoned`: the backup's pod is gone. */
  backupLock?: 'held' | 'abandoned';
  /** By a user's `fsyncLock`. */
  isLocked?: true;
  /** The primary that it knows of. */
  primary: string | null;
  /** Its copy of the replica set config. */
  set: SetFact | null;
  /** The feature compatibility version (FCV), e.g. "8.0". Empty if it is changing or unknown. */
  features: string;
  /** The target of an FCV change, which may have been interrupted or rejected. */
  nextFeatures?: string;
  /** Primary only: the application user's password version, or `null` if the user does not exist. */
  password?: string | null;
  /** Primary only: the application can still change Quorate's other users. See client/confinement.ts. */
  isUnconfined?: true;
  /** Primary only: the other managed users and databases. */
  access?: AccessFact;
}

export interface SetFact {
  /** Configs are ordered by term, then version. */
  term: number;
  version: number;
  /** The names of the voting and non-voting members. */
  voters: string[];
  others: string[];
  /** Voters that were manually given priority 0. They are never elected. */
  passive?: string[];
  /** The address that each member advertises to external clients, if they do. */
  external?: Record<string, string>;
}

/** Stands in until a member's external address is known, because all members of a horizon need one. */
export const unknownAddress = (name: string): string => `${name}.invalid:27017`;

/** MongoDB's limit. */
export const maxVoters = 7;

/** With fewer, one more failure would stop writes while a physical backup has locked a member. */
export const minVotersToLock = 5;

/** Why this replica set can have no physical backup. */
export function whyNoPhysicalBackup(version: string, members: number): string | undefined {
  // A locked 4.4 can stop answering, so that Quorate cannot unlock it. 5.0 to 7.0 are untested.
  if (partsOf(version).major < 8)
    return `a physical backup needs MongoDB 8.0 or later, and this is ${version}`;
  return members < minVotersToLock
    ? `a physical backup locks a secondary, so it needs ${minVotersToLock} members, and the cluster has ${members}`
    : undefined;
}

/** It is restored like a physical backup. */
export const whyNoSnapshot = (version: string): string | undefined =>
  partsOf(version).major < 8
    ? `a snapshot backup needs MongoDB 8.0 or later, and this is ${version}`
    : undefined;

/** MongoDB's ordering. A forced config has no term. */
export const isNewer = (one: SetFact, other: SetFact): boolean =>
  one.term !== other.term && one.term >= 0 && other.term >= 0
    ? one.term > other.term
    : one.version > other.version;

/**
 * Whether a version supports this FCV: its own, or one that it upgrades from. An unlisted release upgrades from the
 * preceding x.0.
 */
export function canRun(version: string, features: string): boolean {
  const { major, minor } = partsOf(version);
  const from = seriesOf(versions.mongodb, version)?.upgradesFrom ?? `${minor > 0 ? major : major - 1}.0`;
  const oldest = from.split('.').map(Number);
  const has = partsOf(features);
  return isAtLeast(has, oldest) && !isAtLeast(has, [major, minor + 1]);
}

const isAtLeast = (
  { major, minor }: { major: number; minor: number },
  [least = 0, smallest = 0]: number[],
): boolean => major > least || (major === least && minor >= smallest);

/** The desired FCV. It is never lowered unless the spec asks for it. */
export function wantedFeatures(version: string, features: string, asked: string | undefined): string {
  if (asked !== undefined) return asked;
  const { major, minor } = partsOf(version);
  return isAtLeast(partsOf(features), [major, minor]) ? features : minorOf(version);
}

export const nameOf = (host: string): string => host.split('.')[0] ?? host;
