import { createWriteStream } from 'node:fs';
import { readFile, rename } from 'node:fs/promises';
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { createGzip } from 'node:zlib';
import { messageOf, QuorateError } from '../../errors/catalogue.ts';
import {
  decodeRecording,
  encodeRecording,
  type RecordingEntry,
  type RecordingHeader,
} from '../../reconciler/recording.ts';
import { version } from '../../service/version.ts';

/** Writes a recording atomically, or to standard output for `-`. */
export async function writeRecording(
  path: string,
  header: Omit<RecordingHeader, 'format' | 'exportedAt' | 'quorateVersion'>,
  entries: readonly RecordingEntry[],
): Promise<void> {
  const whole = { ...header, exportedAt: new Date().toISOString(), quorateVersion: version };
  const lines = Readable.from(encodeRecording(whole, entries));
  if (path === '-') return pipeline(lines, createGzip(), process.stdout, { end: false });
  const unfinished = `${path}.${process.pid}`;
  await pipeline(lines, createGzip(), createWriteStream(unfinished, { mode: 0o600 }));
  await rename(unfinished, path);
}

/** Throws RECORDING_REFUSED if the file is unreadable, corrupt or not a recording. */
export async function readRecording(
  path: string,
): Promise<{ header: RecordingHeader; entries: RecordingEntry[] }> {
  const bytes = await readFile(path).catch((error: unknown) => {
    throw new QuorateError('RECORDING_REFUSED', messageOf(error));
  });
  const { header, decisions, events } = decodeRecording(bytes);
  const entries: RecordingEntry[] = [
    ...events.map((event) => ({ event })),
    ...decisions.map((decision) => ({ decision })),
  ];
  return { header, entries };
}
