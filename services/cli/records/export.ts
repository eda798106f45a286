import { writeRecording } from '../../../libs/inspect/records/file.ts';
import { inOrder } from '../../../libs/inspect/timeline/timeline.ts';
import { type ClusterKey, formatKey } from '../../../libs/kube/key.ts';
import type { RecordingEntry } from '../../../libs/reconciler/recording.ts';

export interface Exported {
  kube: string;
  key: ClusterKey;
  since: Date | undefined;
  /** The start of the retained history. */
  kept: Date | undefined;
  until: Date;
}

export async function exportRecords(path: string, about: Exported, records: RecordingEntry[]): Promise<void> {
  const { kube, key, since, kept, until } = about;
  const entries = inOrder(since === undefined ? records : from(since, records));
  const iso = (date: Date | undefined) => date?.toISOString() ?? null;
  const header = {
    kube,
    keys: [formatKey(key)],
    since: iso(since),
    until: until.toISOString(),
    keptSince: iso(kept),
  };
  await writeRecording(path, header, entries);
  const say = path === '-' ? console.error : console.log;
  say(`${path}: ${entries.length} records of ${formatKey(key)}`);
}

/** Drops events before `since`, except the last of each object, which is the baseline of its next change. */
function from(since: Date, records: RecordingEntry[]): RecordingEntry[] {
  const isOlder = (entry: RecordingEntry) =>
    'event' in entry && Date.parse(entry.event.event.time) < since.getTime();
  const older = inOrder(records.filter(isOlder));
  const last = new Map(
    older.flatMap((entry) => ('event' in entry ? [[entry.event.subject, entry] as const] : [])),
  );
  return [...last.values(), ...records.filter((entry) => !isOlder(entry))];
}
