import type { BackupAccess, LogBlock } from './backup.ts';
import type { Pair } from './contents.ts';

/**
 * A partial restore brings one database or table back into a running cluster. The backup is recovered in a scratch cluster first.
 * This is what a database adds to that. services/backup/partial.ts has the order of the calls.
 *
 * The part is loaded into a staging area that no application uses, is compared there, and gets its name in one brief step.
 */
export interface PartialDriver {
  /** Connects to the primary of the running cluster. The signal closes the connections. */
  open(cluster: ClusterAccess, part: Part): Promise<PartTarget>;
  /** The drops and truncations in these blocks, oldest first. Each file begins at offset 0, and no byte repeats. */
  drops(blocks: AsyncIterable<LogBlock>, cluster: ClusterAccess): Promise<Drop[]>;
}

export interface ClusterAccess {
  hosts: string[];
  access: BackupAccess;
}

export interface Part {
  /** Sixteen hexadecimal digits. They name the journal entry, the staging area, and what is set aside. */
  id: string;
  database: string;
  /** Absent for the whole database. */
  table?: string | undefined;
  /** Set if a tenant asked for it. */
  tenant?: { prefix: string; extensions: string[] } | undefined;
}

export interface Destination {
  /** Of the database, or of the table if the part is one. */
  name: string;
  /** What has this name is set aside. Otherwise the name must be free. */
  replaces: boolean;
}

/** Why data was set aside: a restore has replaced it, or that restore was undone. */
export type Aside = 'replaced' | 'undone';

/**
 * A rejection with PARTIAL_RESTORE_REFUSED or PARTIAL_RESTORE_BUSY means that applications see no change. After any other, the same call is
 * made again in a new pod.
 */
export interface PartTarget<Plan = unknown> {
  /** The entry of this restore, as JSON. It is stored in the cluster, so a failover keeps it consistent with the data. */
  journal: { read(): Promise<string | undefined>; write(entry: string): Promise<void> };
  /** Rejects unless the server is still the primary. */
  assertPrimary(): Promise<void>;
  /** Whether a database has this name, or a table if the part is one. Rejects if the name cannot be used. */
  exists(name: string): Promise<boolean>;
  /** The use of the data volume. A database that cannot see its file system leaves out the capacity. */
  volume(): Promise<{ usedBytes: number; capacityBytes?: number } | undefined>;
  /** Finds the part in the scratch cluster. */
  openSource(scratch: ClusterAccess, destination: Destination): Promise<PartSource<Plan>>;
  /** Ends the sessions of earlier attempts, and drops the staging area. */
  discard(destination: Destination): Promise<void>;
  /** Gives the staged part its name. */
  publish(move: Move<Plan>): Promise<Moved>;
  /** Exchanges the restored part for what it has replaced. */
  undo(move: Move<Plan>): Promise<Moved>;
  drop(aside: Aside): Promise<void>;
}

export interface PartSource<Plan> {
  /** The disk space that the copy takes on each member, with its log. */
  bytes: number;
  /** The server refuses a part of the load while it has less free space than this. */
  reservedBytes?: number;
  /**
   * The code in the part that would run with more rights than the tenant has, and that the running database does not have now.
   * Empty without a tenant.
   */
  gainedRights: string[];
  /** Fills the staging area. */
  load(progress: (activity: string, doneBytes: number) => void): Promise<Loaded<Plan>>;
}

export interface Loaded<Plan> extends Pick<Pair, 'source' | 'copy' | 'ignores'> {
  /** What `publish` needs once the scratch cluster is gone. Plain JSON. */
  plan: Plan;
  /** What was left out, or was restored along with the part. */
  notes: string[];
}

export interface Move<Plan> {
  destination: Destination;
  plan: Plan;
  /** Stores the plan in the journal, for a later attempt and for `undo`. */
  save(plan: Plan): Promise<void>;
}

export interface Moved {
  /** Where the data is that had the name before, in the database's own notation. */
  kept?: string | undefined;
  notes: string[];
}

export interface Drop {
  action: 'dropped' | 'truncated';
  database: string;
  /** Absent if the database was dropped. */
  table?: string | undefined;
  /** The latest target time that still has the data, in Unix milliseconds. */
  beforeMs: number;
}
