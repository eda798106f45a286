import type { Readable } from 'node:stream';
import type { ContentsDriver } from './contents.ts';
import type { PartialDriver } from './partial.ts';
import type { SourceDriver } from './source.ts';

/**
 * Backup and restore for one database. This code runs in pods of Quorate's image, which connect to the members and do
 * not use Kubernetes.
 */
export interface BackupDriver {
  /** A binary that is copied from the database's image into the backup pod. See libs/members/backup/program.ts. */
  program?: string;
  /**
   * As `program`, if the spec names the binary. The variables are for the backup container and hold no secret values.
   */
  programOf?(spec: unknown): { name: string; variables: object[] } | undefined;
  /**
   * Each member has its own data and a fixed ordinal, so a backup has one file per member, in order. The cluster
   * cannot be restored next to its old PVCs, because the names would collide.
   */
  isEachAlone?: true;
  /** Whether several members of a cluster with this spec download a backup at the same time. */
  hasSeveralReaders?(spec: object): boolean;
  /** Spec overrides for the smallest cluster that can hold a full backup, usually one member. */
  smallest: object;
  /** A regular expression for the settings of `spec.config` that only a larger cluster accepts. */
  smallestRefuses?: string;
  /** The spec fields that a restored copy does not take from its source, because they would claim its addresses or clients. */
  notCopied?: string[];
  /** Each member restores the whole backup. Except for tar archives, its volume needs space for the files and the data. */
  isUnpacked?: true;
  /** What a restore into a cluster of this spec cannot keep. */
  warning?(spec: object): string | undefined;
  /**
   * Opens a backup that contains every write acknowledged before it started. `hosts` are the available members: pick
   * one that the cluster can spare. Rejects if none responds.
   */
  copy(hosts: string[], access: BackupAccess): Promise<OpenBackup>;
  /** As `copy`, but of the data files, if `copy` is a dump. It is used unless the backup's type is `logical`. */
  copyFiles?(hosts: string[], access: BackupAccess): Promise<OpenBackup>;
  /**
   * A physical backup that reads one member's PVC, used only if the backup's type is `physical`. The pod runs as `uid` on
   * that member's node, with the PVC at `folder`. Rejects with BACKUP_MEMBER_UNFIT to get another member.
   */
  volume?: { uid: number; copy(host: string, folder: string, access: BackupAccess): Promise<OpenBackup> };
  /** Backups of the type `snapshot`. The engine's `MemberProcess` needs `fromSnapshot` too. */
  snapshots?: SnapshotDriver;
  /** Opens a backup of one member, even if it has no quorum. Omit it if one member's data is useless alone. */
  copyOf?(host: string, access: BackupAccess): Promise<OpenBackup>;
  /** Replaces `copyOf` where a login needs quorum. The pod runs as the member's user, with its PVC at `folder`. */
  survivor?: {
    needsVolume(spec: object): boolean;
    copy(host: string, folder: string, access: BackupAccess): Promise<OpenBackup>;
  };
  /**
   * Whether the member already has its data, so that the download can be skipped. If absent, every start downloads the
   * backup.
   */
  hasBegun?(folder: string): boolean;
  /** Cleans up an interrupted restore. It runs first in the next attempt. */
  beginAgain?(folder: string): Promise<void>;
  /**
   * Builds the data directory from the files in its subdirectory `backup`, just before the member starts. Must be
   * idempotent: if the member has run since, its data must stay untouched.
   */
  settle?(folder: string): Promise<void>;
  /**
   * Alternative to `settle` for a logical restore: loads the backup into a new cluster through these members. An
   * interrupted load starts over.
   */
  fill?(hosts: string[], parts: StoredFile[], access: BackupAccess): Promise<void>;
  /** Runs before a restore in place stops any member. Rejects with RESTORE_REFUSED if the database would refuse these files. */
  preflight?(parts: StoredFile[]): Promise<void>;
  /** For a StagingCopy: the shell script that runs the user's SQL, see libs/members/scripts/mask.sh. */
  maskScript?: string;
  /** Archiving of the write log, for point-in-time recovery. */
  log?: LogArchiving;
  /** Replication from `spec.source`. Loaded only by the pod that needs it. */
  source?(): Promise<SourceDriver>;
  /** Reads the data for comparisons. Loaded only where one runs. */
  contents?(): Promise<ContentsDriver>;
  /** Restores one database or table into a running cluster. Loaded only by the pod that does. */
  partial?(): Promise<PartialDriver>;
  /** Backups of the type `dump`, if `copy` makes none. The archived log does not continue them. */
  dump?: {
    /** Whether a server of this version has no other type. */
    isOnlyType(version: string): boolean;
    copy(hosts: string[], access: BackupAccess): Promise<OpenBackup>;
  };
  /** The binaries that `dump` and `partial` run, and a shell statement that puts them on the PATH of the database's image. */
  tools?: { names: string[]; setup: string };
  /** Whether a server of the version `running` can restore a backup of the version `taken`. By default it can. */
  canRestore?(taken: string, running: string): boolean;
  /** For a backup that is one file in a format that other tools use: its name and integrity check. */
  file?: { name: string; check(): IntegrityCheck };
  /** Backup of selected databases in that format, and their restore into a running cluster. */
  databases?: {
    copy(hosts: string[], names: string[], access: BackupAccess): Promise<OpenBackup>;
    /** `host` is the primary. An interrupted load may be retried. */
    load(host: string, file: Readable, access: BackupAccess): Promise<void>;
  };
}

export interface SnapshotDriver {
  /** Crash recovery reads the log volume. Its snapshot is cut after that of the data. */
  needsLog?: true;
  /**
   * Chooses a member, and returns once its volumes have every write that was acknowledged before. Whatever it holds in the
   * database must end with its connection, because the pod may be killed.
   */
  begin(hosts: string[], access: BackupAccess): Promise<OpenSnapshot>;
}

export interface OpenSnapshot extends Omit<OpenBackup, 'parts'> {
  /**
   * Called once the snapshots are cut. Returns the files that a restore needs beside them. Rejects if the member has
   * restarted, or may have writes that the cluster has discarded.
   */
  end(): Promise<BackupFile[]>;
}

export interface LogArchiving {
  /**
   * Streams the log after `last`, or from now, until the connection ends. The caller then reconnects. Rejects with
   * LOG_INTERRUPTED if the next part of the log no longer exists.
   */
  follow(host: string, last: LogPosition | undefined, access: BackupAccess): AsyncIterable<LogBlock>;
  /** Truncates the log files in this folder at the target time. Omit it if the database stops there by itself. `logFile` is that of the backup. */
  endAt?(folder: string, atMs: number, logFile?: string): Promise<void>;
}

/** A position in a file-based log. */
export interface LogPosition {
  file: string;
  /** In bytes. */
  offset: number;
}

/** The log data at that position. */
export interface LogBlock extends LogPosition {
  data: Buffer;
  /** The log up to this block contains at least every write acknowledged by this time, in Unix milliseconds. */
  untilMs?: number;
}

/** A streaming integrity check of one file. */
export interface IntegrityCheck {
  update(block: Buffer): void | Promise<void>;
  isWhole(): boolean | Promise<boolean>;
}

export interface BackupAccess {
  /** The cluster's password, if it has one. */
  password?: string | undefined;
  /** The one that a member may have instead, around a rotation. */
  otherPassword?: string | undefined;
  /** That of the binding Secret's user. */
  clientPassword?: string | undefined;
  /** Client TLS credentials, in PEM. A renewal changes them, so read them for each new connection. */
  tls?: { authority: string; certificate: string; key: string } | undefined;
  /** Set if the host is that of `spec.source`. The password and the certificates then are from its Secret. */
  foreign?: { port: number; username: string | undefined } | undefined;
  /** Where to connect for a member's port, from outside Kubernetes. Only `contents` must follow it. */
  route?: ((host: string, port: number) => Promise<{ host: string; port: number }>) | undefined;
  signal: AbortSignal;
}

export interface OpenBackup {
  /** Database version at the time of the backup. */
  version: string;
  /** The source member, for display. */
  from: string;
  /** A lower bound of the database's revision, if it has one. */
  revision?: string;
  /** The log file that was current when the backup started. */
  logFile?: string;
  /**
   * The shortest time after which the database deletes some of this data by its age, or `null` if it never does. A restore of a backup
   * that is too old for that starts with `InertRules.expiry` off.
   */
  retentionMs?: number | null;
  parts: BackupFile[];
  /**
   * Lower bounds for what a restored member must contain. Called after all parts are read, and must be cheap on large
   * data. A drill backs up the restored member and compares the counts.
   */
  counts?(): Promise<Counts>;
  /** Releases what the backup holds in the database, whether or not it was read. Never rejects. */
  close?(): Promise<void>;
}

/** Counts by the database's own plural noun, e.g. `{ keys: 12 }`. */
export type Counts = Record<string, number>;

/** A stored backup file. */
export interface StoredFile {
  name: string;
  /** Rejects if `use` does, or at the end if the content fails verification. */
  read(use: (content: Readable) => Promise<void>): Promise<void>;
}

/** A backup file to be stored. */
export interface BackupFile {
  name: string;
  /** Upper bound of the size, if known. */
  expectedBytes?: number;
  /** The file may be empty, e.g. for an empty table. Otherwise an empty file means that the member failed. */
  mayBeEmpty?: true;
  /** A tar archive named `NAME.tar`. A restore unpacks it as it arrives, into `backup/NAME`. */
  isTar?: true;
  /**
   * Adjacent files of one group, such as a member's, are read in order, and several groups in parallel. A file without a
   * group is opened after all before it have been read.
   */
  group?: string;
  /** The stream must fail if the content is incomplete. */
  open(): Readable;
}
