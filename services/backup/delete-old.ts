import { messageOf } from '../../libs/errors/catalogue.ts';
import { segmentName } from '../../libs/members/backup/archive-segments.ts';
import type { BackupJob } from '../../libs/members/backup/job.ts';
import { clusterFolder } from '../../libs/members/backup/job.ts';
import { manifestName } from '../../libs/members/backup/manifest.ts';
import { isSnapshotFolder } from '../../libs/members/backup/snapshots/names.ts';
import { timeInName } from '../../libs/members/backup/time-name.ts';
import type { Store } from '../../libs/store/store.ts';
import { abandonedMs } from './abandoned.ts';
import { segmentsBefore } from './archive/ranges.ts';
import { stretchesIn } from './archive/stretch.ts';
import { readCatalog } from './catalog.ts';
import { concurrency, inOrder, inParallel } from './concurrency.ts';
import { deleteFolder } from './manifests.ts';
import { isNeeded } from './needed.ts';
import { type Complete, retainedBySchedule, scheduleOf, subjectTo } from './retention.ts';

interface Old {
  job: BackupJob;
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
 * Applies the retention to this cluster's backups, see retention.ts. It deletes none that is being restored. The archive is
 * pruned up to the oldest backup that needs it. Never rejects, because retention must not fail a backup. `earlier` is what
 * this pod has deleted already.
 */
export async function deleteOld({ job, store, signal }: Old, earlier: string[] = []): Promise<Tidied> {
  const { keep } = job;
  const deleted = [...earlier];
  if (keep === undefined) return { deleted };
  try {
    const home = clusterFolder(job.cluster);
    const [all, stretches] = await Promise.all([
      readCatalog(store, home, signal),
      stretchesIn({ store, signal }, home),
    ]);
    // A newer backup applies its own retention.
    const backups = all.filter(({ folder }) => folder <= job.folder);
    // The time in the folder's name, because this node's clock may be wrong.
    const nowMs = timeInName(job.folder);
    const ofCluster = backups.flatMap(({ manifest, ...rest }) =>
      manifest?.cluster.uid === job.cluster.uid ? { ...rest, manifest } : [],
    );
    const complete = subjectTo(job, ofCluster);
    const { window, kept } = retainedBySchedule(complete, {
      ...job,
      keep,
      nowMs,
      hasArchive: stretches.length > 0,
    });
    // Expired backups go first, so that leftovers which cannot be removed hold up none.
    const leaving = [
      ...backups.filter(
        ({ folder, manifest, error }) => !manifest && !error && nowMs - timeInName(folder) > abandonedMs,
      ),
      ...complete.filter(({ folder }) => !kept.has(folder) && !job.spared?.includes(folder)),
    ];
    for (const { folder, manifest } of leaving.reverse().slice(0, maxAtOnce - deleted.length)) {
      if (await isNeeded(store, folder, nowMs, signal)) continue;
      // Delete the manifest first, so that a partial backup never looks complete.
      await store.delete(`${folder}/${manifestName}`, signal);
      deleted.push(folder);
      // The worker deletes the snapshots, and this pod's report may be lost. What is left here is reported again, as abandoned.
      if (!manifest || !isSnapshotFolder(folder)) await deleteFolder(store, folder, signal);
    }
    // An unreadable backup may still need the archive.
    const unread = backups.find(({ error }) => error)?.error;
    if (unread) return { deleted, trouble: unread.slice(0, 500) };
    // Only a cluster with a schedule has an archive.
    if (job.owner === 'manual') return { deleted };
    const left = complete.filter(({ folder }) => !deleted.includes(folder));
    const bases = left.filter(({ manifest }) => manifest.logFile !== undefined);
    const begun = left.filter((each) => bases.includes(each) || each.manifest.isDump);
    // The first backup of a slow schedule may still be running, and needs the archive since its start.
    if (job.schedules?.some(({ name }) => !begun.some((each) => scheduleOf(each) === name)))
      return { deleted };
    const offsite = job.to.claim ? undefined : lastWithoutSnapshots(bases, stretches);
    const needsArchive = async (folder: string) =>
      window.has(folder) ||
      folder === offsite ||
      !kept.has(folder) ||
      job.spared?.includes(folder) ||
      isNeeded(store, folder, nowMs, signal);
    const oldest = await firstWhere(bases.reverse(), ({ folder }) => needsArchive(folder));
    if (oldest)
      await inParallel(segmentsBefore({ store, signal }, home, oldest.manifest), (segment) =>
        store.delete(segmentName(segment), signal),
      );
    return { deleted };
  } catch (error) {
    return { deleted, trouble: messageOf(error).slice(0, 500) };
  }
}

/**
 * Snapshots are lost with their Kubernetes cluster. Only this backup and the archive since then would be left, unless the archive
 * has begun again after it. `bases` are newest first.
 */
function lastWithoutSnapshots(bases: Complete[], stretches: string[]): string | undefined {
  const last = bases.find(({ folder }) => !isSnapshotFolder(folder));
  return last && Date.parse(last.manifest.endedAt) >= timeInName(stretches.at(-1) ?? '')
    ? last.folder
    : undefined;
}

async function firstWhere<Item>(
  items: Item[],
  test: (item: Item) => Promise<boolean>,
): Promise<Item | undefined> {
  for await (const found of inOrder(items, concurrency, async (item) => (await test(item)) && item))
    if (found) return found;
  return undefined;
}
