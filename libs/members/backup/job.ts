import { z } from 'zod';
import { storePlace } from '../../store/place.ts';
import { certificateFiles } from '../tls/certificates.ts';

/**
 * What the pod of a backup is asked to do, and what it says when it has ended. Both are read by people, too, and neither
 * holds a secret: those are mounted as files.
 */

/** The variable of the pod that holds the job. */
export const jobVariable = 'QUORATE_JOB';

/** Where the pod finds its Secrets, each as a folder, and the claim that keeps backups. */
export const folders = {
  credentials: '/etc/quorate/credentials',
  encryption: '/etc/quorate/encryption',
  password: '/etc/quorate/password',
  tls: '/etc/quorate/tls',
  program: '/program',
  backups: '/backups',
};

/** The entry of the Secret for encryption that holds the key. */
export const encryptionKey = 'key';

/** The port on which a pod tells how far it is. */
export const progressPort = 8080;

/** Not `m`: whoever means months would lose all backups but those of the last minute. */
const error = 'must be a number of backups, or a length of time in h, d or w, e.g. 7 or 30d';

export const keepSchema = z.union(
  [z.number().int().min(1, error), z.string().regex(/^[1-9][0-9]*[dhw]$/, error)],
  { error },
);

/** Where one backup is. */
export const backupSource = z.object({
  to: storePlace,
  /** Its own. */
  folder: z.string(),
  isEncrypted: z.boolean(),
  /** It has no manifest, and `folder` is no folder but its one file, as the own tools of this engine's database write and read it. */
  fileOf: z.string().optional(),
  /** The moment to which what was written since then brings it, as ISO 8601 has it. */
  at: z.string().optional(),
});

export type BackupSource = z.infer<typeof backupSource>;

export const takeJob = backupSource.extend({
  engine: z.string(),
  cluster: z.object({ kind: z.string(), namespace: z.string(), name: z.string(), uid: z.string() }),
  /** The members that serve, by their names. */
  hosts: z.array(z.string()).min(1),
  /** It is the only one that is asked, and need not reach others. */
  isAlone: z.literal(true).optional(),
  /** With what to come to them, where they speak TLS: names of files. */
  tls: certificateFiles.optional(),
  keep: keepSchema.optional(),
  /** Where `keep` is a number, it does not count. */
  extra: z.boolean().optional(),
  /** The folders of older ones that stay all the same, as somebody is waiting to restore them. */
  spared: z.array(z.string()).optional(),
  /** Of files: each has its revision and time behind the name, so that none replaces another. */
  isDated: z.literal(true).optional(),
  timeoutSeconds: z.number().optional(),
  /** Only these are copied, see `databases` of `Copying`. */
  databases: z.array(z.string()).optional(),
});

export type TakeJob = z.infer<typeof takeJob>;

/** Of a pod that only reads a backup, to see that it is whole. */
export const verifyJob = backupSource.extend({
  /** How much room each member has that is to begin with it. */
  roomBytes: z.number().optional(),
});

export type VerifyJob = z.infer<typeof verifyJob>;

/** Of a pod that reads a backup of some databases, and loads it into a cluster that runs if it is whole. */
export const loadJob = verifyJob.extend({
  /** The host leads to the member where clients write. */
  into: z.object({ engine: z.string(), host: z.string() }),
  /** A pod may wait for weeks for its start. After this it loads nothing, in milliseconds since 1970. */
  notAfterMs: z.number(),
});

export type LoadJob = z.infer<typeof loadJob>;

/** Of a pod that reads all that the members of a cluster have, and keeps nothing of it. */
export const readJob = takeJob.pick({ engine: true, hosts: true, tls: true });

export type ReadJob = z.infer<typeof readJob>;

/** Of a pod that brings a backup into a new cluster whose members serve. */
export const fillJob = backupSource.extend(readJob.shape);

export type FillJob = z.infer<typeof fillJob>;

/** Of a pod that keeps what is written to a cluster, for as long as that lives. */
export const logJob = takeJob
  .pick({ to: true, isEncrypted: true, engine: true, cluster: true, tls: true })
  .extend({
    /** Leads to the member where clients write. */
    host: z.string(),
    /** Another one where the cluster has begun with other data: what is written then does not go on where this ended. */
    life: z.string(),
  });

export type LogJob = z.infer<typeof logJob>;

/** The files of a backup are dealt out in their order over so many members, of which this one is number `index`, from 0. */
const share = z.object({ index: z.number().int().min(0), of: z.number().int().min(1) });

export type Share = z.infer<typeof share>;

export const shareOf = <Part>(parts: Part[], { index, of }: Share): Part[] =>
  parts.filter((_, place) => Math.floor((place * of) / parts.length) === index);

export const fetchJob = backupSource.extend({
  engine: z.string(),
  /** The data folder of the member that begins with it. */
  dataFolder: z.string(),
  share,
});

export type FetchJob = z.infer<typeof fetchJob>;

/** See `Copy`. */
export const counts = z.record(z.string(), z.number());

/** The last words of a pod that has made a backup. */
export const taken = z.object({
  sizeBytes: z.number(),
  version: z.string(),
  /** See `Copy`. */
  revision: z.string().optional(),
  from: z.string(),
  counts: counts.optional(),
  /** The folders of older ones that were deleted. */
  deleted: z.array(z.string()),
  /** Why others are still there that should be gone. */
  trouble: z.string().optional(),
});

export type Taken = z.infer<typeof taken>;

/** The last words of a pod that has read a whole backup. One that was ended before is silent, whatever its exit code. */
export const verified = z.object({ isWhole: z.literal(true) });

/** The last words of a pod that has read all that a cluster has. */
export const dataRead = z.object({ counts });

/** The last words of a pod that has failed. */
export const failed = z.object({ code: z.string(), message: z.string(), retryable: z.boolean() });

export type Failed = z.infer<typeof failed>;

/** What a pod says while it works. */
export const progress = z.object({ doneBytes: z.number(), expectedBytes: z.number().optional() });

export type Progress = z.infer<typeof progress>;

/** What a pod says that brings a backup into a new cluster. It reads all to check it, sends it, and waits for what members make of it. */
export const fillProgress = z.object({
  stage: z.enum(['checking', 'sending', 'finishing']),
  /** Of that stage, in whole numbers: each change of it is written to a status. */
  percent: z.number(),
  sizeBytes: z.number(),
});

export type FillProgress = z.infer<typeof fillProgress>;

/** What a pod says that keeps what is written. */
export const logProgress = z.object({
  /** Since when nothing is missing. */
  sinceMs: z.number().optional(),
  /** Until when, where it has fallen behind. */
  untilMs: z.number().optional(),
  trouble: z.string().optional(),
});

export type LogProgress = z.infer<typeof logProgress>;

/**
 * The folder of all backups of one cluster. One of the same name that comes later has another uid, and so another folder:
 * nobody deletes the backups of a cluster that is gone.
 */
export const clusterFolder = ({ kind, namespace, name, uid }: TakeJob['cluster']): string =>
  [kind.toLowerCase(), namespace, name, uid].join('/');
