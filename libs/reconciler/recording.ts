import { createHash } from 'node:crypto';
import { gunzipSync } from 'node:zlib';
import { z } from 'zod';
import { type RepeatLine, withRepeats } from '../compat/records.ts';
import { messageOf, QuorateError } from '../errors/catalogue.ts';
import { type Decision, readDecision } from './decision.ts';

/**
 * A recording holds the stored history of clusters in a standalone file. It is gzipped JSON Lines: a header, the
 * entries in time order, and a footer that detects truncation or changes.
 */
const recordingFormat = 'quorate-recording/1';

const headerSchema = z.object({
  format: z.literal(recordingFormat),
  kube: z.string(),
  /** The clusters in it: `<engine>/<namespace>/<name>`. */
  keys: z.array(z.string()),
  /** The requested start, ISO 8601. `null` means from the oldest record. */
  since: z.string().nullable(),
  until: z.string(),
  exportedAt: z.string(),
  quorateVersion: z.string(),
  /** Time of the oldest retained decision record of these clusters. `null` if there is none. */
  keptSince: z.string().nullable(),
});

/** A stored event. `libs/bus` parses its envelope. */
const recordedEvent = z.object({
  subject: z.string(),
  storedAt: z.string(),
  event: z.looseObject({ id: z.string(), type: z.string(), time: z.string() }),
});

const lineSchema = z.union([
  z.object({ decision: z.unknown() }).refine((line) => line.decision !== undefined),
  z.object({ event: recordedEvent }),
  z.object({
    repeat: z.object({
      decision: z.string(),
      count: z.number(),
      firstTime: z.string(),
      lastTime: z.string(),
    }),
  }),
]);

const footerSchema = z.object({
  end: z.object({
    decisions: z.number(),
    events: z.number(),
    /** SHA-256 in hex of all lines before this one, each with its line end. */
    sha256: z.string(),
  }),
});

export type RecordingHeader = z.infer<typeof headerSchema>;
export type RecordedEvent = z.infer<typeof recordedEvent>;
export type RecordingEntry = { decision: Decision } | { event: RecordedEvent };

export interface Recording {
  header: RecordingHeader;
  decisions: Decision[];
  events: RecordedEvent[];
}

/** The lines of a recording, each with its line end; to be compressed with gzip. */
export async function* encodeRecording(
  header: Omit<RecordingHeader, 'format'>,
  entries: AsyncIterable<RecordingEntry> | Iterable<RecordingEntry>,
): AsyncGenerator<string> {
  const hash = createHash('sha256');
  const counts = { decisions: 0, events: 0 };
  const line = (value: object) => {
    const text = `${JSON.stringify(value)}\n`;
    hash.update(text);
    return text;
  };
  yield line({ format: recordingFormat, ...header });
  for await (const entry of entries) {
    if ('decision' in entry) counts.decisions++;
    else counts.events++;
    yield line(entry);
  }
  yield `${JSON.stringify({ end: { ...counts, sha256: hash.digest('hex') } })}\n`;
}

/** Throws RECORDING_REFUSED if the file is not a recording or is corrupt. */
export function decodeRecording(file: Uint8Array): Recording {
  const lines = linesOf(file);
  const hash = createHash('sha256');
  for (const line of lines.slice(0, -1)) hash.update(`${line}\n`);
  return decodeLines(lines, hash.digest('hex'));
}

/** As `decodeRecording`, for callers with a faster way to get the lines and the SHA-256 of all but the last. */
export function decodeLines(lines: readonly string[], checksum: string): Recording {
  const header = headerOf(lines[0]);
  const footer = footerSchema.safeParse(jsonOf(lines.at(-1), lines.length));
  if (lines.length < 2 || !footer.success)
    throw refused(`it is truncated after line ${lines.length}: the footer is missing`);
  const { sha256, ...counts } = footer.data.end;
  if (checksum !== sha256) throw refused('it is corrupt: the checksum differs');
  const recording: Recording = { header, decisions: [], events: [] };
  const repeats: RepeatLine[] = [];
  for (const [index, text] of lines.slice(1, -1).entries()) addEntry(recording, repeats, text, index + 2);
  const found = { decisions: recording.decisions.length, events: recording.events.length };
  if (JSON.stringify(found) !== JSON.stringify(counts))
    throw refused('it has fewer entries than its footer states');
  return repeats.length === 0
    ? recording
    : { ...recording, decisions: withRepeats(recording.decisions, repeats) };
}

function linesOf(file: Uint8Array): string[] {
  // The first two bytes of every gzip file (RFC 1952).
  if (file[0] !== 0x1f || file[1] !== 0x8b) throw refused('it is not a gzip file');
  try {
    const lines = new TextDecoder('utf-8', { fatal: true }).decode(gunzipSync(file)).split('\n');
    return lines.at(-1) === '' ? lines.slice(0, -1) : lines;
  } catch (error) {
    throw refused(`it cannot be decompressed, so it is truncated or corrupt: ${messageOf(error)}`);
  }
}

function headerOf(line: string | undefined): RecordingHeader {
  const value = jsonOf(line, 1);
  const format = (value as { format?: unknown } | null)?.format;
  if (typeof format !== 'string' || !format.startsWith('quorate-recording/'))
    throw refused('it has no Quorate recording header');
  if (format !== recordingFormat)
    throw refused(`it has the format ${format}; this version reads ${recordingFormat}`);
  const read = headerSchema.safeParse(value);
  if (read.success) return read.data;
  const [issue] = read.error.issues;
  throw refused(`its header: ${issue?.path.join('.')}: ${issue?.message}`);
}

function addEntry(recording: Recording, repeats: RepeatLine[], text: string, line: number): void {
  const read = lineSchema.safeParse(jsonOf(text, line));
  if (!read.success) throw refused(`line ${line} is not a recording entry`);
  const entry = read.data;
  if ('event' in entry) recording.events.push(entry.event);
  else if ('repeat' in entry) repeats.push(entry.repeat);
  else recording.decisions.push(readDecision(entry.decision));
}

function jsonOf(text: string | undefined, line: number): unknown {
  try {
    return JSON.parse(text ?? '');
  } catch (error) {
    throw refused(`line ${line} is not JSON: ${messageOf(error)}`);
  }
}

const refused = (reason: string) => new QuorateError('RECORDING_REFUSED', reason);
