import { messageOf } from '../../libs/errors/catalogue.ts';
import { segmentName, segmentsBefore, segmentsIn } from '../../libs/members/backup/archive-segments.ts';
import type { BackupJob } from '../../libs/members/backup/job.ts';
import { clusterFolder } from '../../libs/members/backup/job.ts';
import { type Manifest, manifestName } from '../../libs/members/backup/manifest.ts';
import { timeInName } from '../../libs/members/backup/time-name.ts';
import type { Store } from '../../libs/store/store.ts';
import { abandonedMs } from './abandoned.ts';
import { inBatches } from './concurrency.ts';
import { readManifest } from './manifests.ts';
import { isNeeded } from './needed.ts';

const unitsMs: Record<string, number> = { h: 3_600_000, d: 24 * 3_600_000, w: 7 * 24 * 3_600_000 };

interface Old {
  job: BackupJob;
  /** The one just made. */
  newest: Manifest;
  store: Store;
  signal: AbortSignal;
}

/** Their names must fit in the 4096 bytes of the termination message. The rest are deleted next time. */
const maxAtOnce = 10;

export interface Tidied {
  /** The folders of the deleted backups. */
  deleted: string[];
  /** Why expired backups remain. */
  trouble?: string;
}

/**
 * Applies `keep` to this cluster's older backups. It deletes only those whose manifest allows it, and none that is
 * being restored. The archive is pruned up to the oldest backup that needs it. A permanent backup needs it only during
 * a restore. Never rejects, because retention must not fail a backup.
 */
export async function deleteOld({ job, newest, store, signal }: Old): Promise<Tidied> {
  const { keep } = job;
  if (keep === undefined) return { deleted: [] };
  const deleted: string[] = [];
  let trouble: string | undefined;
  const trying = async (work: () => Promise<void>) => {
    try {
      await work();
    } catch (error) {
      trouble ??= messageOf(error).slice(0, 500);
    }
  };
  await trying(async () => {
    const home = clusterFolder(job.cluster);
    const files = (await store.list(home, signal)).map(({ name }) => name);
    const folders = [
      ...new Set(files.map((name) => name.slice(0, name.indexOf('/', home.length + 1) + 1).slice(0, -1))),
    ]
      // A newer backup applies its own retention.
      .filter((folder) => folder.startsWith(`${home}/`) && folder < job.folder)
      .sort()
      .reverse();
    // Uses the time in the folder's name, because this node's clock may be wrong.
    const nowMs = timeInName(job.folder);
    const leaving: string[] = [];
    const withLog = new Map([[job.folder, newest]]);
    let kept = job.extra ? 0 : 1;
    for (const folder of folders) {
      const ageMs = nowMs - timeInName(folder);
      if (!files.includes(`${folder}/${manifestName}`)) {
        if (ageMs > abandonedMs) leaving.push(folder);
        continue;
      }
      await trying(async () => {
        const manifest = await readManifest(store, folder, signal);
        if (manifest.cluster.uid !== job.cluster.uid) return;
        const isAwaited = job.spared?.includes(folder);
        const own = files.filter((name) => name.startsWith(`${folder}/`));
        const holdsLog = manifest.keep !== undefined || isAwaited || isNeeded(own, nowMs);
        if (manifest.logFile !== undefined && holdsLog) withLog.set(folder, manifest);
        if (manifest.keep === undefined) return;
        const isOver = typeof keep === 'number' ? kept >= keep : ageMs > durationMs(keep);
        if (!isOver) kept += manifest.extra ? 0 : 1;
        else if (!isAwaited) leaving.push(folder);
      });
    }
    for (const folder of leaving.slice(-maxAtOnce)) {
      const own = (await store.list(folder, signal)).map(({ name }) => name);
      // A restore may have started since the first list.
      if (isNeeded(own, nowMs)) continue;
      // Delete the manifest first, so that a partial backup never looks complete.
      await store.delete(`${folder}/${manifestName}`, signal);
      deleted.push(folder);
      await inBatches(own, (name) => store.delete(name, signal));
    }
    // An unreadable backup may still need the archive.
    if (trouble !== undefined) return;
    const oldest = [...withLog].findLast(([folder]) => !deleted.includes(folder))?.[1] ?? newest;
    const pieces = segmentsBefore(oldest, segmentsIn(files)).map(segmentName);
    await inBatches(pieces, (name) => store.delete(name, signal));
  });
  return { deleted, ...(trouble !== undefined && { trouble }) };
}

const durationMs = (text: string): number => Number.parseInt(text, 10) * (unitsMs[text.slice(-1)] ?? 0);
