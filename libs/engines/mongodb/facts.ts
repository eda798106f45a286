import type { AccessFact } from '../../members/auth/users.ts';
import type { Facts } from '../../members/facts/facts.ts';
import { seriesOf } from '../../members/spec/version-support.ts';
import { minorOf, partsOf } from '../../members/spec/versions.ts';
import type { Answer } from '../../reconciler/contract.ts';
import type { Behind } from '../../reconciler/lag.ts';
import { versions } from '../versions.ts';

/** What a member of MongoDB says, as a fact. What changes while nothing happens is left out. Pure. */

export type MongodbSaid = Answer<MemberFact>;
export type MongodbFacts = Facts<MongodbSaid>;

/**
 * `new`: it has never been in a replica set. `starting`: it has, and does not know yet what it is there. `apart`: it has, and finds
 * itself in none. `syncing`: it gets what the others have, or finds out what it lacks. `stale`: the others' logs of writes do not reach
 * back to its last one, so it never gets what it lacks.
 */
export type MemberState = 'new' | 'starting' | 'apart' | 'syncing' | 'stale' | 'secondary' | 'primary';

export interface MemberFact {
  state: MemberState;
  /** It has what the primary has, but for the last seconds. */
  isCurrent: boolean;
  /** Of a secondary that is not current. */
  behind?: Behind;
  /** Who leads, as it knows; `null` for nobody. */
  primary: string | null;
  /** The replica set as it knows it. */
  set: SetFact | null;
  /** By which version's features its data is written, e.g. "8.0"; empty while that changes, or is not known. */
  features: string;
  /** While that changes: those of which version are next. It may have been cut off, or refused. */
  nextFeatures?: string;
  /** Of a primary: the version of the password that clients have; `null` where there is no such user. */
  password?: string | null;
  /** Of a primary: which other users and databases it was told to have. */
  access?: AccessFact;
}

export interface SetFact {
  /** Which of several is the newest: a config has the term of the primary that made it, and a number. */
  term: number;
  version: number;
  /** The names of those that vote, and of those that do not, or not yet. */
  voters: string[];
  others: string[];
  /** Voters that a person has given priority 0. They are never elected. */
  passive?: string[];
}

/** More cannot vote in MongoDB. */
export const mostVoters = 7;

/** As MongoDB orders them. A config that was forced upon a member has no term. */
export const isNewer = (one: SetFact, other: SetFact): boolean =>
  one.term !== other.term && one.term >= 0 && other.term >= 0
    ? one.term > other.term
    : one.version > other.version;

/**
 * Whether a version can run with data that has the features of another one: its own, or those that it upgrades from. A release that is
 * not listed takes those of the last x.0 before it.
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

/** The features that members are to use by now. Without the word of a person they are never taken back. */
export function wantedFeatures(version: string, features: string, asked: string | undefined): string {
  if (asked !== undefined) return asked;
  const { major, minor } = partsOf(version);
  return isAtLeast(partsOf(features), [major, minor]) ? features : minorOf(version);
}

/** The name of the member that others find under this host. */
export const nameOf = (host: string): string => host.split('.')[0] ?? host;
