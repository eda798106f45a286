import type { AdoptionDriver } from './adoption.ts';
import type { BackupAccess, LogBlock, LogPosition } from './backup.ts';
import type { Pair } from './contents.ts';

/**
 * Replication from a database that runs elsewhere, for `spec.source`. This code runs in the pod `<cluster>-source`, so
 * only the cluster's own namespace needs the source's credentials and a route to it.
 */
export interface SourceDriver {
  /** Sends no request. */
  open(link: SourceLink): SourceSession;
  adoption?: AdoptionDriver;
}

/** The source server, with the entries of its Secret. */
export interface SourceServer {
  host: string;
  port: number;
  username: string | undefined;
  password: string | undefined;
  /** Without `authority`, the server's certificate must be from a public CA. */
  tls:
    | { authority: string | undefined; mode?: 'verify-full' | 'verify-ca' | 'require' | undefined }
    | undefined;
}

export interface SourceLink {
  /** Absent for a standby that has only the archive. */
  server?: SourceServer | undefined;
  /** For an adoption: the other server in the source's pod, see `AdoptionDriver.companion`. */
  companion?: SourceServer | undefined;
  /** The source's archived log from this position on. It waits for more, and never ends. */
  archive?: ((from: LogPosition) => AsyncIterable<LogBlock>) | undefined;
  isStandby: boolean;
  /** Set for `spec.source.adopt`. The check then also refuses what would lose a client's login. */
  adoption?: { isDump: boolean; mayRestart: boolean } | undefined;
  /** Eight hex digits that are unique to this cluster, for the names of objects on the source. */
  id: string;
  /** The cluster's database version, and the size of each volume. */
  version: string;
  roomBytes: number | undefined;
  /** What the engine's `Rules.source.settings` took from the spec. */
  settings: Record<string, unknown>;
  /** The current order. The primary can change at any time. */
  order(): SourceOrder;
  /** For the cluster's own members. A function, because credentials rotate. */
  access(): BackupAccess;
  /** Shows what a long call is doing, e.g. "12 of 40 tables copied". */
  progress(text: string): void;
  signal: AbortSignal;
}

/** What the plan tells the pod. */
export interface SourceOrder {
  /** When the phase began. */
  sinceMs?: number;
  /** The DNS name of the primary, if the cluster has one. */
  primary?: string | undefined;
  /** The DNS names of all members. */
  members: string[];
  /** The promotion does not wait for the source. */
  isForced?: true | undefined;
  /** The user agreed to discard writes that the source does not have. */
  mayDiscard?: true | undefined;
  /** A position of the source: the one that a promotion waits for, and afterwards the one that it reached. */
  position?: string | undefined;
  /** What `demote` returned. The cluster may hold writes up to there that its source lacks. */
  demotedAt?: string | undefined;
  /** The cluster took no writes before this demotion, so it has nothing to hand over. */
  wasReadOnly?: true | undefined;
  /** An adoption has paused the source's clients at this time. The session sees it only once the source is fenced. */
  pausedMs?: number | undefined;
}

/**
 * Each method is called again and again, also by a new pod, so it must be idempotent and find its state in the databases.
 * An error is shown in the status, and the call is retried.
 */
export interface SourceSession {
  /** Runs before any member exists, and changes nothing. */
  check(): Promise<SourceCheck>;
  /** Starts or repairs the copy and the replication, keeps the cluster read-only, and reports the lag. */
  follow(): Promise<Following>;
  /**
   * Copies what replication leaves out, and returns the differences that only this engine can see. It runs before each use
   * of `contents`. `isAtRest`: the source has stopped, and the cluster has caught up.
   */
  compare(isAtRest: boolean): Promise<string[]>;
  /** Both sides, for the shared comparison. The signal closes them. */
  contents?(isAtRest: boolean, signal: AbortSignal): Promise<Pair | undefined>;
  /** What a user can do about a difference. */
  remedy?: string;
  /** What the promotion leaves behind, as of now. */
  skipped?(): Promise<string[]>;
  /**
   * For standbys, as the last act before a planned promotion: takes the source's token, or says why the promotion is refused.
   * See libs/members/source/handover.ts.
   */
  claim?(): Promise<string | undefined>;
  /** Ends the replication, and resolves once the cluster takes writes. */
  detach(): Promise<void>;
  /**
   * Removes what replication needed from the source, and returns a warning if the source has writes that the cluster
   * lacks. A standby also makes its former source read-only.
   */
  cleanUp(): Promise<string | undefined>;
  /** For standbys: resolves with the final position once the cluster takes no more writes. */
  demote?(): Promise<string>;
}

export interface SourceCheck {
  /** Why the copy cannot start, each with its remedy. */
  problems: string[];
  /** What will not be copied. */
  skipped: string[];
}

/** A replication link by which the source itself gets writes. */
export interface Upstream {
  name: string;
  /** Why writes do not arrive by it, with the remedy. */
  problem?: string | undefined;
  /** Changes whenever the other end signals that it has sent all it has. Empty before the first. */
  heartbeat: string;
  /** The source has applied all that it has received. */
  isApplied: boolean;
}

export interface Following {
  /** A source that is a replica also looks quiet when it is cut off. */
  upstreams?: Upstream[] | undefined;
  /** Set during the initial copy: how far it is. */
  copying?: string | undefined;
  /** Why replication cannot continue without a person, with the remedy. */
  problem?: string | undefined;
  /** A failure that may pass. Unlike a thrown error, it keeps the other fields in the report. */
  trouble?: string | undefined;
  /** In the database's own unit. */
  lag?: { amount: number; unit: 'bytes' | 'transactions' | 'seconds' } | undefined;
  /** The source's position. It must stay the same while no client writes there. */
  position?: string | undefined;
  /** The cluster has durably applied everything up to `position`, and up to that of the order. */
  isCaughtUp: boolean;
  /** For standbys. Absent if the source does not answer. */
  isSourceWritable?: boolean | undefined;
}
