import type { AccessFact, Answer, Behind, Facts } from '../../sdk/internal/plan.ts';

/** The status of a MySQL server. Omits values that change in steady state. Pure. */

export type MysqlStatus = Answer<ServerFact>;

export interface MysqlFacts extends Facts<MysqlStatus> {
  /** The server options from spec.config, if set. `null` if the ConfigMap or its "my.cnf" is missing. */
  settings?: Answer<string[] | null>;
}

/** A group member as seen by another member. */
export interface Peer {
  name: string;
  isHeard: boolean;
  isOnline: boolean;
  isPrimary: boolean;
}

export interface ServerFact {
  /** `server_uuid`, which identifies the data directory. */
  id: string;
  version: string;
  /** `offline` means not in a group. */
  state: 'online' | 'recovering' | 'offline';
  /** As reported by the server itself. */
  isPrimary: boolean;
  isMultiPrimary: boolean;
  /** START or STOP GROUP_REPLICATION is running, or an attempt to auto-rejoin. */
  isBusy: boolean;
  /** `group_replication_bootstrap_group` is still on, so a rejoin would create a second group. */
  isBeginning: boolean;
  /** This server's view of the group, including itself. */
  group: Peer[];
  /** The GTID set, if the server is offline. */
  has: string | null;
  /** In a group: the applier backlog. */
  behind?: Behind;
  /** It is RECOVERING, and its applier will never go on. */
  isDeadlocked?: true;
  /** While it clones a donor. */
  clonedPercent?: number;
  /** Primary: the managed users and databases. */
  access: AccessFact;
  /** Primary: the last outcome of each database's setup. */
  setups?: Record<string, string>;
  /** Primary: has not yet enabled the previous primary's scheduled events. */
  areEventsLate: boolean;
  /** It does not apply `generatedPrimaryKeys` as the users have it, see client/generated-keys.ts. */
  isSessionHookStale?: true;
  /** Primary: the group stays read-only, see client/read-only.ts. */
  isReadOnly?: true;
  /** Has recently logged a full disk. */
  lacksRoom?: true;
  /** Writes wait for the global read lock. */
  isLocked?: true;
  /** Primary: writes still fail or hang for one of those reasons. */
  refusesWrites?: true;
}

/** Without a majority, a member serves stale reads and accepts no writes, whatever state it reports. */
export const hasMajority = ({ group }: ServerFact): boolean =>
  group.filter(({ isHeard }) => isHeard).length * 2 > group.length;

/**
 * The group has a majority and an ONLINE member. A sole member has just bootstrapped it, and will be ONLINE shortly.
 */
export const isAlive = (report: ServerFact): boolean =>
  hasMajority(report) && (report.group.length === 1 || report.group.some(({ isOnline }) => isOnline));

export const isServing = (report: ServerFact): boolean => report.state === 'online' && hasMajority(report);
