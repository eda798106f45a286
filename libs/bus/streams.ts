import {
  DiscardPolicy,
  JetStreamApiCodes,
  JetStreamApiError,
  type JetStreamManager,
  RetentionPolicy,
  StorageType,
  type StreamInfo,
} from '@nats-io/jetstream';
import { nanos } from '@nats-io/transport-node';
import { QuorateError } from '../errors/catalogue.ts';
import { wait } from '../service/backoff.ts';
import { allSubjects } from './subjects.ts';

export interface StreamLimits {
  maxAgeMs: number;
  /** The server reserves this much disk, and discards the oldest messages beyond it. */
  maxBytes: number;
}

export type StreamName = keyof typeof allSubjects;

const hourMs = 3_600_000;
const mebibyte = 1024 * 1024;

/**
 * The last event of an object expires too, so `lastEvents` lacks objects that were unchanged for a week. The watcher
 * republishes them from its list. Only their deletion while no watcher runs goes unseen, and the periodic resync covers
 * that.
 */
export const defaultLimits: Record<StreamName, StreamLimits> = {
  events: { maxAgeMs: 7 * 24 * hourMs, maxBytes: 1024 * mebibyte },
  decisions: { maxAgeMs: 30 * 24 * hourMs, maxBytes: 1024 * mebibyte },
  dead: { maxAgeMs: 30 * 24 * hourMs, maxBytes: 64 * mebibyte },
};

const duplicateWindowMs = 5 * 60_000;

const prefix = process.env['NATS_STREAM_PREFIX'] ?? '';

/** The stream's name on the server. */
export const nameOf: Record<StreamName, string> = {
  events: `${prefix}EVENTS`,
  decisions: `${prefix}DECISIONS`,
  dead: `${prefix}DEAD`,
};

/** The limits to enforce. Read-only clients leave the streams as they are. */
export type StreamPolicy = Record<StreamName, StreamLimits> | 'as they are';

/** Stream replicas on a clustered NATS. */
const copies = 3;

/**
 * Creates missing streams and updates outdated ones. Returns their creation times, by which a recreated stream is
 * detected.
 *
 * `settleMs` delays the creation: nats-server 2.9 keeps cleaning up after it has announced a deletion, and a stream
 * created in that time accepts no messages.
 */
export async function ensureStreams(
  manager: JetStreamManager,
  care: StreamPolicy,
  { isClustered, settleMs = 0 }: { isClustered: boolean; settleMs?: number },
): Promise<string> {
  const streams = Object.keys(nameOf) as StreamName[];
  // Check all names first. A stream created now would hold its subjects when Quorate restarts with another prefix.
  const found = await Promise.all(streams.map((stream) => streamInfo(manager, nameOf[stream])));
  const infos = await Promise.all(
    streams.map((stream, index) =>
      care === 'as they are'
        ? found[index]
        : ensureStream(manager, stream, found[index], care[stream], isClustered, settleMs).catch(
            (error: unknown) => Promise.reject(explained(error, care)),
          ),
    ),
  );
  return infos.map((info) => info?.created ?? 'missing').join(' ');
}

/** The disk space that NATS reserves for all streams. */
export const reservedBytes = (limits: Record<StreamName, StreamLimits>): number =>
  Object.values(limits).reduce((sum, { maxBytes }) => sum + maxBytes, 0);

/** JetStream's "insufficient storage resources available". The client library has no name for it. */
const insufficientStorage = 10047;

function explained(error: unknown, limits: Record<StreamName, StreamLimits>): unknown {
  if (!(error instanceof JetStreamApiError) || error.code !== insufficientStorage) return error;
  return new QuorateError('BUS_NO_SPACE', `they reserve ${reservedBytes(limits) / mebibyte} MiB`, {}, error);
}

async function ensureStream(
  manager: JetStreamManager,
  stream: StreamName,
  present: StreamInfo | undefined,
  limits: StreamLimits,
  isClustered: boolean,
  settleMs: number,
): Promise<StreamInfo> {
  const wanted = {
    name: nameOf[stream],
    subjects: [...allSubjects[stream]],
    retention: RetentionPolicy.Limits,
    storage: StorageType.File,
    discard: DiscardPolicy.Old,
    max_age: nanos(limits.maxAgeMs),
    max_bytes: limits.maxBytes,
    duplicate_window: nanos(Math.min(duplicateWindowMs, limits.maxAgeMs)),
  };
  type Copied = { num_replicas?: number };
  if (present === undefined) {
    await wait(settleMs);
    // Another client may have been faster. NATS then refuses, unless it has the space for a second stream of that size.
    const add = (copied: Copied = {}) =>
      manager.streams
        .add({ ...wanted, ...copied })
        .catch(async (error: unknown) => (await streamInfo(manager, wanted.name)) ?? Promise.reject(error));
    return isClustered ? withCopies(add, add) : add();
  }
  const { config } = present;
  const update = (copied: Copied = config) =>
    manager.streams.update(wanted.name, { ...wanted, num_replicas: copied.num_replicas ?? 1 });
  const same =
    config.subjects?.join() === wanted.subjects.join() &&
    config.discard === wanted.discard &&
    config.max_age === wanted.max_age &&
    config.max_bytes === wanted.max_bytes &&
    config.duplicate_window === wanted.duplicate_window;
  const right = same ? present : await update();
  return isClustered && config.num_replicas === 1 ? withCopies(update, async () => right) : right;
}

/** Tries a replicated stream, and falls back if the servers lack capacity or peers. */
async function withCopies(
  make: (copied: { num_replicas: number }) => Promise<StreamInfo>,
  otherwise: () => Promise<StreamInfo>,
): Promise<StreamInfo> {
  try {
    return await make({ num_replicas: copies });
  } catch (error) {
    if (error instanceof JetStreamApiError) return otherwise();
    throw error;
  }
}

/** Throws BUS_STREAM_TAKEN for a stream that has none of our subjects. */
async function streamInfo(manager: JetStreamManager, name: string): Promise<StreamInfo | undefined> {
  try {
    const info = await manager.streams.info(name);
    if (!info.config.subjects?.some((subject) => subject.startsWith('quorate.')))
      throw new QuorateError(
        'BUS_STREAM_TAKEN',
        `${name}; choose other names with NATS_STREAM_PREFIX, or the chart's nats.streamPrefix`,
      );
    return info;
  } catch (error) {
    if (error instanceof JetStreamApiError && error.code === JetStreamApiCodes.StreamNotFound)
      return undefined;
    throw error;
  }
}
