import type { Answer } from '../../reconciler/contract.ts';

/** What a member of Cassandra says, as a fact. What changes while nothing happens is left out. */

export type CassandraSaid = Answer<MemberFact>;

export interface MemberFact {
  /** Of its place in the ring: Cassandra's `host_id`. */
  id: string;
  version: string;
  /** The others that it knows to have a place in the ring: their ids, and where they were last. */
  peers: Record<string, string>;
  /** The rack of each of them, by its id. */
  racks: Record<string, string>;
  /** By the name of each user, which password it was told last; absent while anybody can come as Cassandra's first user. */
  users?: Record<string, string>;
  /**
   * When it last began to repair each keyspace that has copies, of those times that its process has ended well, in milliseconds since
   * 1970; 0 where there is none.
   */
  repaired?: Record<string, number>;
  /** The keyspace of users that has the most copies, and how many. */
  mostCopied?: { keyspace: string; copies: number };
  /** How many copies the keyspace of users has that has the fewest. */
  fewestCopies?: number;
  /** What it sends because the ring changes, and the last that it has sent. */
  streams?: Stream[];
  /** The keyspace of users that it repairs now. */
  repairing?: { keyspace: string; percent: number };
  /** The file that it cleans up now. */
  cleaning?: { table: string; percent: number };
  /** The number of the member after whose joining its process has cleaned up. */
  cleanedAfter?: number;
}

export interface Stream {
  /** The same at all members that take part. */
  id: string;
  sentBytes: number;
  bytes: number;
  isOver: boolean;
}
