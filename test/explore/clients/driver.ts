import type { Random } from '../../support/random.ts';
/** What the explorer asks of a database, through its usual driver. */

/** The entries of the Secret `<name>-app`. */
export type Binding = Record<string, string>;

/** A writer goes through this many lanes. Together they reach every shard and partition. */
export const lanes = 12;

/** Begins the keys of a saturating load, which nobody reads back. */
export const loadPrefix = 'load-';

export interface Write {
  /** Writes of one lane go to the same shard or partition. */
  lane: number;
  /** Letters, digits and `-`. Two writers may send the same key. */
  key: string;
  /** Letters, digits and `-`. No two writes have the same value. */
  value: string;
}

export interface Receipt {
  /** What only one value can ever hold: the key, or an offset in a log. */
  slot: string;
  /** The documented RPO allows a failover to lose it, e.g. because no replica answered Redis' WAIT. */
  isVolatile?: true;
}

export interface Connection {
  /** Creates the table, topic or stream, unless it exists. */
  prepare(replicas: number): Promise<void>;
  /** Inserts, and never overwrites. `undefined` if the key is taken. */
  write(write: Write): Promise<Receipt | undefined>;
  /** Only where every connection must see all acknowledged writes. */
  read?(slot: string): Promise<string | undefined>;
  /** The writes that follow stay in an open transaction. */
  begin?(): Promise<unknown>;
  /** Deletes a write. A log cannot. */
  remove?(slot: string, value: string): Promise<unknown>;
  /** Every slot with its value, by a read that sees all acknowledged writes. Empty if the table is gone. */
  readAll(): Promise<Record<string, string>>;
  /** None of its sockets has closed, so a pool would keep it. */
  isIntact(): boolean;
  close(): Promise<void>;
}

/** How a DBA reaches a cluster. */
export interface Access {
  binding: Binding;
  /** From the Secret that holds the administrator's password, if there is one. */
  adminPassword: string | undefined;
  /** The DNS name of one member. */
  member: string;
}

export interface Role {
  leads: boolean;
  /** The same for all members of one shard. */
  shard?: string | undefined;
  /** The database moves it at will, so it only helps to aim a fault. */
  movesFreely?: true;
}

export interface Driver {
  connect(binding: Binding): Promise<Connection>;
  /** The settings that the member runs with, without those that name a member, a cluster, a role or a secret. */
  settings(access: Access): Promise<Record<string, string>>;
  /** Where the label `quorate.io/role` does not tell it all. */
  role?(access: Access): Promise<Role>;
  /** When the server started, for one that can restart inside its container. */
  startedAt?(access: Access): Promise<string>;
  /** What a DBA does by hand, by name. None deletes the explorer's data. */
  byHand: Record<string, (access: Access) => Promise<void>>;
  /** Ends the action `read-only`, which Quorate reports and leaves alone. */
  allowWrites?(access: Access): Promise<void>;
  /** Runs so many statements of workloads/ in the database `workload`. The server may refuse each. */
  changeSchema?(access: Access, random: Random, count: number): Promise<void>;
  /** That database on one member, if the workload has no `dumpScript`. */
  dump?(access: Access): Promise<string>;
  /** Plants those of test/explore/workloads/canaries.ts, as the owner of a database. It can be repeated. */
  plantCanaries?(binding: Binding): Promise<void>;
  /** Creates logins as a DBA would, unless they exist. Returns the username and password of each. */
  addLogins?(access: Access): Promise<Binding[]>;
  /** Inside `briefly`: a session in the binding's database, which runs statements of workloads/teams.ts. */
  session?(binding: Binding): Promise<(statement: string) => Promise<unknown>>;
  /** That of the user `reports`. */
  changeUserPassword?(access: Access): Promise<void>;
}
