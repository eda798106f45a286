import { messageOf } from '../../libs/errors/catalogue.ts';
import { pieceName, piecesBefore, piecesIn } from '../../libs/members/backup/archive-segments.ts';
import type { TakeJob } from '../../libs/members/backup/job.ts';
import { clusterFolder } from '../../libs/members/backup/job.ts';
import { type Manifest, manifestName } from '../../libs/members/backup/manifest.ts';
import { timeInName } from '../../libs/members/backup/time-name.ts';
import type { Store } from '../../libs/store/store.ts';
import { abandonedMs } from './abandoned.ts';
import { isNeeded } from './needed.ts';
import { readManifest } from './read.ts';

const unitsMs: Record<string, number> = { h: 3_600_000, d: 24 * 3_600_000, w: 7 * 24 * 3_600_000 };

/** Of the log, there are thousands of pieces a day. */
const mostPiecesAtOnce = 20;

interface Old {
  job: TakeJob;
  /** The one just made. */
  newest: Manifest;
  store: Store;
  signal: AbortSignal;
}

/** So many go at once: their names are among the pod's last words, of which Kubernetes keeps 4096 bytes. The rest goes next time. */
const mostAtOnce = 10;

/** What became of older backups. */
export interface Tidied {
  /** The folders of those that are no more. */
  deleted: string[];
  /** Why others are still there that should not be. */
  trouble?: string;
}

/**
 * Deletes older backups of this very cluster, as many as `keep` leaves over. Only those go that were made to be deleted some
 * day, which their manifests say. What is as new as the one just made stays, and what is being restored. The log goes with the oldest
 * backup that needs it: one that is to stay for ever needs it while it is being restored. Never rejects: a backup is as good where older ones cannot be deleted.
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
    const folders = [...new Set(files.map((name) => name.slice(0, name.lastIndexOf('/'))))]
      // Another may have been made meanwhile, and counts itself as the newest.
      .filter((folder) => folder.startsWith(`${home}/`) && folder < job.folder)
      .sort()
      .reverse();
    // As the folders say it, which one clock has named. That of this node may be years ahead.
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
    for (const folder of leaving.slice(-mostAtOnce)) {
      const own = (await store.list(folder, signal)).map(({ name }) => name);
      // Somebody may have begun to restore it since the first list was read.
      if (isNeeded(own, nowMs)) continue;
      // The manifest first: without it, what may be left is no backup that looks whole.
      own.sort((name) => (name.endsWith(`/${manifestName}`) ? -1 : 1));
      for (const [index, name] of own.entries()) {
        await store.delete(name, signal);
        if (index === 0) deleted.push(folder);
      }
    }
    // One that could not be read may need it, too.
    if (trouble !== undefined) return;
    const oldest = [...withLog].findLast(([folder]) => !deleted.includes(folder))?.[1] ?? newest;
    const pieces = piecesBefore(oldest, piecesIn(files)).map(pieceName);
    for (let index = 0; index < pieces.length; index += mostPiecesAtOnce)
      await Promise.all(
        pieces.slice(index, index + mostPiecesAtOnce).map((name) => store.delete(name, signal)),
      );
  });
  return { deleted, ...(trouble !== undefined && { trouble }) };
}

const durationMs = (text: string): number => Number.parseInt(text, 10) * (unitsMs[text.slice(-1)] ?? 0);
