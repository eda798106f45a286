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
  /** Messages older than this go. */
  maxAgeMs: number;
  /** When the stream is larger than this, its oldest messages go. The server reserves this much disk. */
  maxBytes: number;
}

export type StreamName = keyof typeof allSubjects;

const hourMs = 3_600_000;
const mebibyte = 1024 * 1024;

/**
 * The limits of our streams. The last message per subject of `events` is the last known state of each
 * object, and it too goes when it is old: an object that nobody touched for a week is then missing from
 * `lastEvents`. That is no loss: the watcher compares with what Kubernetes lists and publishes it again. Only
 * the deletion of such an object while no watcher ran would go unseen, and the periodic resync covers that.
 */
export const defaultLimits: Record<StreamName, StreamLimits> = {
  events: { maxAgeMs: 7 * 24 * hourMs, maxBytes: 1024 * mebibyte },
  decisions: { maxAgeMs: 30 * 24 * hourMs, maxBytes: 1024 * mebibyte },
  dead: { maxAgeMs: 30 * 24 * hourMs, maxBytes: 64 * mebibyte },
};

/** Within this time, a second message of the same id is recognised. */
const duplicateWindowMs = 5 * 60_000;

const prefix = process.env['NATS_STREAM_PREFIX'] ?? '';

/** The stream's name on the server. */
export const nameOf: Record<StreamName, string> = {
  events: `${prefix}EVENTS`,
  decisions: `${prefix}DECISIONS`,
  dead: `${prefix}DEAD`,
};

/** What to do about the streams: keep them to these limits, or leave them as they are, for who only reads. */
export type StreamCare = Record<StreamName, StreamLimits> | 'as they are';

/** So many servers keep a stream where there are several, so that all goes on while one is away. */
const copies = 3;

/**
 * Creates the streams that are missing and corrects those that differ from our configuration. Returns when
 * each was created: a stream that was lost and made again by anybody is recognised by another time.
 * `settleMs` is how long to leave a missing one alone first: nats-server 2.9 goes on clearing up after a deletion
 * that it has already announced, and a stream made in that time takes no messages, measured here. `isClustered`: the server is
 * one of several.
 */
export async function ensureStreams(
  manager: JetStreamManager,
  care: StreamCare,
  { isClustered, settleMs = 0 }: { isClustered: boolean; settleMs?: number },
): Promise<string> {
  const streams = Object.keys(nameOf) as StreamName[];
  // Before any is made: its subjects would be taken when Quorate comes back with other names.
  const found = await Promise.all(streams.map((stream) => streamInfo(manager, nameOf[stream])));
  const infos = await Promise.all(
    streams.map((stream, index) =>
      care === 'as they are'
        ? found[index]
        : ensureStream(manager, stream, found[index], care[stream], isClustered, settleMs),
    ),
  );
  return infos.map((info) => info?.created ?? 'missing').join(' ');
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
    // To add a stream that somebody else has just added with the same configuration is no error.
    const add = (copied: Copied = {}) => manager.streams.add({ ...wanted, ...copied });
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

/** Makes a stream with copies, or does what is given where the server has no room or no others for them: one is enough to go on. */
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
