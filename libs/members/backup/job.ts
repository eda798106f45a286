import { z } from 'zod';
import { storeDestination } from '../../store/destination.ts';
import { alsoKeep, drillQuery, interval, keepSchema } from '../spec/backup.ts';
import { certificateFiles } from '../state/tls.ts';
import { snapshotStage, storedSnapshot } from './snapshots/protocol.ts';
import { clusterTraits } from './traits.ts';

/**
 * The input and result of a backup pod. Both are visible to users, so they hold no secrets. Those are mounted as
 * files.
 */

/** The variable of the pod that holds the job. */
export const jobVariable = 'QUORATE_JOB';

/** Set only if the spec has a `concurrency`. */
export const concurrencyVariable = 'QUORATE_JOB_CONCURRENCY';

/** Mount paths of the Secrets and the backup PVC. */
export const folders = {
  credentials: '/etc/quorate/credentials',
  encryption: '/etc/quorate/encryption',
  password: '/etc/quorate/password',
  tls: '/etc/quorate/tls',
  source: '/etc/quorate/source',
  program: '/program',
  backups: '/backups',
  volume: '/member',
  trial: '/trial',
};

/** The entry of the Secret for encryption that holds the key. */
export const encryptionKey = 'key';

export const progressPort = 8080;

const dayMs = 24 * 3_600_000;
export const intervalMs = { daily: dayMs, weekly: 7 * dayMs, monthly: 30 * dayMs };

/** What a cluster's spec says of all backups at its own destination. */
export const upkeep = z.object({
  keep: keepSchema.optional(),
  alsoKeep: alsoKeep.optional(),
  /** All schedules, if the cluster has named ones. Each retains its own backups. */
  schedules: z
    .array(z.object({ name: z.string(), keep: keepSchema, alsoKeep: alsoKeep.optional() }))
    .optional(),
  timeZone: z.string().optional(),
  scrub: interval.optional(),
  /** A drill will restore it without the archive, and needs checksums from this time. */
  notesContents: z.literal(true).optional(),
});

export type Upkeep = z.infer<typeof upkeep>;

/**
 * Whose retention a backup applies, and is subject to. Two destinations that differ in the spec can be the same
 * directory, so the manifest records it.
 */
export const retentionOwner = z.enum(['schedule', 'manual']);

/** The location of one backup. */
export const backupSource = z.object({
  to: storeDestination,
  /** This backup's own directory. */
  folder: z.string(),
  isEncrypted: z.boolean(),
  /** Set if `folder` is a single file without a manifest, in the format of this engine's native tools. */
  fileOf: z.string().optional(),
  /** The PITR target time, in ISO 8601. */
  at: z.string().optional(),
  /** The VolumeSnapshots that have its data. */
  snapshots: z.array(storedSnapshot).optional(),
});

export type BackupSource = z.infer<typeof backupSource>;

export const backupJob = backupSource.extend({
  engine: z.string(),
  cluster: z.object({ kind: z.string(), namespace: z.string(), name: z.string(), uid: z.string() }),
  /** Names of the available members. */
  hosts: z.array(z.string()).min(1),
  /** The IPs of their pods, and since when each is ready. */
  addresses: z.array(z.object({ host: z.string(), ip: z.string(), sinceMs: z.number() })).optional(),
  /** Only this member is queried, and it needs no quorum. */
  isAlone: z.literal(true).optional(),
  /** File names of the client TLS credentials. */
  tls: certificateFiles.optional(),
  ...upkeep.shape,
  owner: retentionOwner.optional(),
  /** The name of its schedule. Absent for the main one. */
  schedule: z.string().optional(),
  /** For this backup alone, which then does not count towards `keep`. */
  ownKeep: keepSchema.optional(),
  had: clusterTraits.optional(),
  /** The name of the Secret with the encryption key. */
  keySecret: z.string().optional(),
  /** The host is that of `spec.source`, whose Secret is mounted. */
  foreign: z.object({ port: z.number(), tls: z.boolean() }).optional(),
  /** It shares no chunk with other backups. */
  isFull: z.literal(true).optional(),
  /** It shares chunks, even if the store cannot tell that they last. */
  isIncremental: z.literal(true).optional(),
  /** Only if the user chose one. */
  type: z.enum(['physical', 'logical', 'snapshot', 'dump']).optional(),
  /** The member whose PVC is mounted, see `BackupDriver.volume`. */
  volumeOf: z.string().optional(),
  /** Excluded from a numeric `keep`. */
  extra: z.boolean().optional(),
  /** Directories of older backups to retain, because a restore is waiting for them. */
  spared: z.array(z.string()).optional(),
  /** Appends revision and time to the file name, so that no file overwrites another. */
  isDated: z.literal(true).optional(),
  /** The resource that such files belong to. */
  writer: z.object({ uid: z.string(), createdAtMs: z.number() }).optional(),
  timeoutSeconds: z.number().optional(),
  /** Backs up only these databases, see `Copying.databases`. */
  databases: z.array(z.string()).optional(),
});

export type BackupJob = z.infer<typeof backupJob>;

const members = backupJob.pick({ engine: true, hosts: true, tls: true });

/** Reads a backup only to verify it. */
export const verifyJob = backupSource.extend({
  /** The volumes of a restored member are mounted below `folders.trial`. */
  hasTrialVolumes: z.literal(true).optional(),
  /** The members share the backup's files, and need no second copy of them. */
  isSpread: z.literal(true).optional(),
  /** The server that must be able to restore it. */
  restorer: z.object({ engine: z.string(), version: z.string() }).optional(),
  /** For a drill with PITR: it notes the checksums of these members, and chooses the target time. */
  ...members.partial().shape,
});

export type VerifyJob = z.infer<typeof verifyJob>;

/** Verifies a backup of selected databases, then loads it into a running cluster. */
export const loadJob = verifyJob.extend({
  /** `host` is the primary. */
  into: z.object({ engine: z.string(), host: z.string() }),
  /** A pod can stay Pending for weeks. It loads nothing after this time, in Unix milliseconds. */
  notAfterMs: z.number(),
});

export type LoadJob = z.infer<typeof loadJob>;

export type DrillQuery = z.infer<typeof drillQuery>;

/** Compares a cluster with `spec.source`, whose Secret is mounted. */
export const compareJob = members.extend({
  /** That of the members. */
  port: z.number(),
  source: z.object({ host: z.string(), port: z.number(), tls: z.boolean() }),
});

export type CompareJob = z.infer<typeof compareJob>;

/** Reads all data of a cluster, and checks it against the checksums beside its backup. */
export const readJob = members.extend({
  backup: backupSource.optional(),
  queries: z.array(drillQuery).optional(),
  /** Its version has only backups of the type `dump`. */
  isDump: z.literal(true).optional(),
});

export type ReadJob = z.infer<typeof readJob>;

/** A logical restore into a new cluster whose members are available. */
export const fillJob = backupSource.extend(members.shape);

export type FillJob = z.infer<typeof fillJob>;

/** What a backup asks of the cluster that restores it. */
export const restoreNeeds = z.object({
  /** Absent for the backups of 0.4.0 and earlier. */
  had: clusterTraits.optional(),
  /** The version of the database. */
  version: z.string().optional(),
  /** The backup is so old that the database would delete restored data by its age. */
  wouldExpire: z.literal(true).optional(),
  /** The space on each volume of a member, for the backup and for the archived log. */
  volumes: z.record(z.string(), z.object({ bytes: z.number(), archiveBytes: z.number() })),
  /** `bytes` are the sizes of VolumeSnapshots, which do not tell how full they are. */
  isEstimate: z.literal(true).optional(),
});

export type RestoreNeeds = z.infer<typeof restoreNeeds>;

/** Looks for the newest backup below `home`. With `replays`, also for the end of its archived log. */
export const findJob = backupSource
  .pick({ to: true, isEncrypted: true })
  .extend({ home: z.string(), replays: z.boolean(), engine: z.string().optional() });

export type FindJob = z.infer<typeof findJob>;

const restorePoint = z.object({
  folder: z.string(),
  at: z.string().optional(),
  snapshots: backupSource.shape.snapshots,
  needs: restoreNeeds.optional(),
});

export type RestorePoint = z.infer<typeof restorePoint>;

/** The termination message of that. `null` proves that there is no backup. */
export const found = restorePoint.extend({
  folder: z.string().nullable(),
  /** The archive still grows, so the backup's cluster runs somewhere. */
  isGrowing: z.literal(true).optional(),
  /** With `snapshots`: the newest backup that needs none. `losesSince` is set unless the archive leads from it as far. */
  fallback: restorePoint.extend({ losesSince: z.string().optional() }).optional(),
});

export type Found = z.infer<typeof found>;

/** Archives a cluster's log for the cluster's lifetime. */
export const logJob = backupJob
  .pick({ to: true, isEncrypted: true, engine: true, cluster: true, tls: true })
  .extend({
    /** The primary. */
    host: z.string(),
    /** Changes when the cluster restarts from other data, whose log does not continue the old one. */
    life: z.string(),
  });

export type LogJob = z.infer<typeof logJob>;

/** The archiver and the source pod have no result, so SIGTERM is their normal end. */
export const runsUntilStopped = (command: string): boolean => command === 'log' || command === 'source';

/** On the archiver pod, which reads it as the file `host` in this folder: the host of the primary. */
export const primaryAnnotation = 'quorate.io/primary-host';
export const primaryFolder = '/etc/quorate/primary';

/** A backup's files are distributed in order over the members. `index` is this member's, from 0. */
const share = z.object({ index: z.number().int().min(0), of: z.number().int().min(1) });

export type Share = z.infer<typeof share>;

export const shareOf = <Part>(parts: Part[], { index, of }: Share): Part[] =>
  parts.filter((_, place) => Math.floor((place * of) / parts.length) === index);

export const fetchJob = backupSource.extend({
  engine: z.string(),
  /** The data directory of the member being restored. */
  dataFolder: z.string(),
  share,
});

export type FetchJob = z.infer<typeof fetchJob>;

/** See `Copy`. */
export const counts = z.record(z.string(), z.number());

/** The termination message of a successful backup. */
export const taken = z.object({
  sizeBytes: z.number(),
  /** What it added to the store. */
  storedBytes: z.number().optional(),
  version: z.string(),
  /** See `Copy`. */
  revision: z.string().optional(),
  from: z.string(),
  snapshots: backupSource.shape.snapshots,
  counts: counts.optional(),
  /** Directories of the older backups that were deleted. */
  deleted: z.array(z.string()),
  /** Why expired backups could not be deleted. */
  trouble: z.string().optional(),
  /** What a scrub has found broken. Empty if nothing, and absent without a scrub. */
  damage: z.string().optional(),
  /** A member whose data could not be backed up. */
  damagedMember: z.string().optional(),
  /** The archived log does not continue it. */
  isDump: z.literal(true).optional(),
  /** The earliest time from which PITR is possible up to now. */
  pitrSince: z.string().optional(),
});

export type Taken = z.infer<typeof taken>;

/** The termination message of a completed verification. An interrupted pod writes none, whatever its exit code. */
export const verified = z.object({
  isWhole: z.literal(true),
  at: z.string().optional(),
  needs: restoreNeeds.optional(),
});

/** The termination message after reading all of a cluster's data. */
export const dataRead = z.object({ counts, checked: z.string().optional() });

/** The termination message of a failed pod. */
export const failed = z.object({
  code: z.string(),
  message: z.string(),
  retryable: z.boolean(),
  deleted: taken.shape.deleted.optional(),
});

export type Failed = z.infer<typeof failed>;

/** What a pod says while it works. */
export const progress = z.object({
  doneBytes: z.number(),
  expectedBytes: z.number().optional(),
  snapshot: snapshotStage.optional(),
  /** What it waits for, if it has made no progress for a while. */
  waitsFor: z.string().max(500).optional(),
});

export type Progress = z.infer<typeof progress>;

/** Progress of a logical restore: it verifies the backup, sends it, and waits for the members to process it. */
export const fillProgress = z.object({
  stage: z.enum(['checking', 'sending', 'finishing']),
  /** Progress within the stage. An integer, because every change causes a status update. */
  percent: z.number(),
  sizeBytes: z.number(),
});

export type FillProgress = z.infer<typeof fillProgress>;

/** The archive counts as behind after this long without a segment. */
export const archiveLateMs = 60_000;

/** The archiver's progress. */
export const logProgress = z.object({
  /** Start of the gapless archive. */
  sinceMs: z.number().optional(),
  /** End of the archive, if it lags. */
  untilMs: z.number().optional(),
  trouble: z.string().optional(),
});

export type LogProgress = z.infer<typeof logProgress>;

/**
 * The directory of a cluster's backups. It includes the uid, so a later cluster of the same name never deletes them.
 */
export const clusterFolder = ({ kind, namespace, name, uid }: BackupJob['cluster']): string =>
  [kind.toLowerCase(), namespace, name, uid].join('/');
