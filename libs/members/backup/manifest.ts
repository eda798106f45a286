import { z } from 'zod';
import { keepSchema } from '../spec/backup.ts';
import { counts, retentionOwner } from './job.ts';
import { storedSnapshot } from './snapshots/protocol.ts';
import { clusterTraits } from './traits.ts';

/** Lists a backup's files. It is written last, so a directory without it is not a backup. */
export const manifestName = 'manifest.json';

const shared = z.object({
  cluster: z.object({ kind: z.string(), namespace: z.string(), name: z.string(), uid: z.string() }),
  /** The version of the database. */
  version: z.string(),
  takenAt: z.string(),
  /** When the backup finished. It is consistent only from then on, so PITR cannot target an earlier time. */
  endedAt: z.string(),
  isEncrypted: z.boolean(),
  counts: counts.optional(),
  /** See `OpenBackup`. */
  logFile: z.string().optional(),
  retentionMs: z.number().nullable().optional(),
  /** It has the type `dump`, so the archive never continues it. */
  isDump: z.literal(true).optional(),
  keep: keepSchema.optional(),
  /** Absent without `keep`, and in the backups of 0.3.0 and earlier. */
  owner: retentionOwner.optional(),
  /** For these four, see `backupJob`. */
  schedule: z.string().optional(),
  ownKeep: keepSchema.optional(),
  keySecret: z.string().optional(),
  extra: z.boolean().optional(),
  /** Absent in the backups of 0.4.0 and earlier. */
  had: clusterTraits.optional(),
});

/** `sizeBytes` is before compression and encryption. */
const part = z.object({ name: z.string(), sizeBytes: z.number() });

/** Each file is one object beside the manifest. */
const whole = shared.extend({ format: z.literal(1), parts: z.array(part.extend({ sha256: z.string() })) });

/** Each file is a list of compressed chunks, see services/backup/chunks. */
const chunked = shared.extend({
  format: z.literal(2),
  parts: z.array(part.extend({ chunks: z.number().int().min(0), isTar: z.literal(true).optional() })),
  /** The SHA-256 of each index file. */
  index: z.array(z.string()),
  /** The chunks are shared with the cluster's other backups. Otherwise they are in the backup's own directory. */
  isIncremental: z.boolean(),
  /** The same for backups with the same encryption key. */
  keyId: z.string(),
  /** What this backup added to the store. */
  storedBytes: z.number(),
});

/** The data is in VolumeSnapshots. A release that knows only format 2 must refuse it, or it would restore nothing. */
const snapshotted = chunked.extend({ format: z.literal(3), snapshots: z.array(storedSnapshot).min(1) });

export const manifestFormat = snapshotted.shape.format.value;

export const manifest = z.discriminatedUnion('format', [whole, chunked, snapshotted]);

export type Manifest = z.infer<typeof manifest>;

export type ChunkedManifest = z.infer<typeof chunked | typeof snapshotted>;
