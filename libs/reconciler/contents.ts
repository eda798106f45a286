import type { BackupAccess } from './backup.ts';

/** Reads what a database holds, so that a copy can be compared with its source. See libs/members/contents. */
export interface ContentsDriver {
  /** Of several hosts it reads the primary. The signal closes its connections. */
  open(hosts: string[], access: BackupAccess): Promise<Contents>;
  /** The members that should be equal, each set with its primary first. Omit it if one member cannot be read alone. */
  replicaSets?(hosts: string[], access: BackupAccess): Promise<string[][]>;
}

/** A method rejects if it cannot read something. It never leaves it out. */
export interface Contents<Own extends Range = Range> {
  inventory(): Promise<Inventory>;
  /** One range for each table, collection, partition or key space. It must change if that is redefined or rewritten. */
  tables(): Promise<Own[]>;
  /** Ranges of about so many items, which together cover this one on any server. */
  split?(range: Own, items: number): AsyncIterable<Own>;
  /**
   * For drills of an append-only log: ranges that later appends do not change, the newest first, after an empty one whose stamp shows
   * such appends. `undefined` if the table is no such log.
   */
  splitLog?(table: Own): AsyncIterable<Own> | undefined;
  /** The range may be from another server. */
  checksum(range: Own): Promise<Checksum>;
  /** Runs a user's query. Resolves with whether its result is true. */
  holds?(query: string, database: string | undefined): Promise<boolean>;
}

/** Each key is a name for people, such as `index shop.public.orders_pkey`. No value is shown. */
export interface Inventory {
  /** What is the same in every version of the database. */
  objects: Record<string, string>;
  /** Text that the server generates. It is compared only between servers of one dialect. */
  definitions?: { dialect: string; texts: Record<string, string> } | undefined;
  /** Integers that a copy must have reached, such as the values of sequences. */
  counters?: Record<string, string> | undefined;
}

/** Plain JSON. It may hold users' keys, so only its name is shown. */
export interface Range {
  name: string;
  /** An estimate. Small tables are compared again while writes are paused. */
  bytes?: number | undefined;
  /** It changes without a client, as by a TTL. */
  expires?: boolean | undefined;
  /** Retention leaves it whole until then. */
  expiresAtMs?: number | undefined;
  /** Two servers may sort its keys differently, so only a difference of the whole table counts. */
  isCollated?: boolean | undefined;
  /** Why it cannot be compared. */
  skipped?: string | undefined;
}

export interface Checksum {
  count: number;
  sum: string;
  /** On one server it also changes with a write that was undone. */
  stamp?: string | undefined;
}

export interface Pair {
  source: Contents;
  copy: Contents;
  /** Resolves once the copy has what the source had at the call, or with false after some seconds. */
  catchUp(): Promise<boolean>;
  /** The objects that are meant to differ. */
  ignores?(name: string): boolean;
  /** Equal identity and log position prove the rows, so only small tables are read. */
  isPhysical?: true;
}
