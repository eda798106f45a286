import { dirname } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { isError, QuorateError } from '../../libs/errors/catalogue.ts';
import type { FindJob, Found, RestorePoint, VerifyJob } from '../../libs/members/backup/job.ts';
import type { Manifest } from '../../libs/members/backup/manifest.ts';
import { isSnapshotFolder } from '../../libs/members/backup/snapshots/names.ts';
import { isoSeconds, timeInName } from '../../libs/members/backup/time-name.ts';
import type { Store } from '../../libs/store/store.ts';
import { logSince } from './archive/ranges.ts';
import { type Archive, latestStretch, openStretch, stretchesIn } from './archive/stretch.ts';
import { attemptsIn, clustersIn, firstComplete, newestFirst, readManifest } from './manifests.ts';
import { restoreNeeds } from './room.ts';

type Finding = FindJob & Pick<VerifyJob, 'isSpread'>;

/**
 * The newest backup of any cluster that had this name, and how far its archive reaches. It answers that there is none
 * only after a complete listing. An unusable newest backup is an error: an older one would lose writes unnoticed.
 * VolumeSnapshots may be gone, which only the worker can see, so it also gets the newest backup without any.
 */
export async function findNewest(job: Finding, store: Store, signal: AbortSignal): Promise<Found> {
  const { home, isEncrypted, replays } = job;
  const clusters = await clustersIn(store, home, signal);
  const attempts = await Promise.all(clusters.map((each) => attemptsIn(store, each, signal)));
  const all = newestFirst(attempts.flat());
  const withoutSnapshots = all.filter((each) => !isSnapshotFolder(each));
  // A standby is elsewhere, where the snapshots are not. It replays the archive from any backup.
  const folder = await newestUsable({ store, signal }, replays ? all : withoutSnapshots, replays);
  if (folder === undefined && (await firstComplete(store, all.filter(isSnapshotFolder), signal)))
    throw new QuorateError(
      'SNAPSHOT_MISSING',
      `all backups of ${home} are snapshots, from which no standby can start`,
    );
  if (folder === undefined) return { folder: null };
  const manifest = await readManifest(store, folder, signal);
  if (manifest.isEncrypted !== isEncrypted) {
    const remedy = isEncrypted
      ? 'is not encrypted: add the encryption later'
      : 'is encrypted: set its key in the spec';
    throw new QuorateError('BACKUP_KEY_WRONG', `${folder} ${remedy}`);
  }
  if (!replays) return { folder, needs: await restoreNeeds(job, manifest) };
  const [archive, own] = [{ store, signal }, dirname(folder)];
  // Before the end is read, because the archive may still grow.
  const spans = new Map<string, Span>();
  for (const cluster of clusters) spans.set(cluster, await spanOf(archive, cluster));
  const { point, endMs } = await latestPointOf(job, archive, folder, manifest);
  const firstMs = spans.get(own)?.firstMs ?? 0;
  for (const [cluster, other] of spans) {
    // An older cluster that wrote on beside this one is the original, and this one only a rehearsal.
    if (
      other.lastMs > Math.max(endMs, timeInName(folder)) ||
      (other.firstMs < firstMs && other.lastMs > firstMs)
    )
      throw new QuorateError(
        'BACKUP_AMBIGUOUS',
        `the newest backup is ${folder}, which reaches ${isoSeconds(endMs)}. It lacks what was written after ${other.newest ?? `the start of ${cluster}`}, until ${isoSeconds(other.lastMs)}`,
      );
  }
  const older = point.snapshots && (await newestUsable(archive, withoutSnapshots, replays));
  const fallback = older ? await fallbackOf(job, archive, older, endMs) : undefined;
  return { ...point, ...(fallback && { fallback }) };
}

/** An archive that ends longer ago than this is not watched. */
const recentMs = 120_000;

/** As `findNewest`. If the archive has grown lately, it looks again after `pause`, to see whether the archive's cluster still runs. */
export async function findForRecovery(
  job: Finding,
  store: Store,
  signal: AbortSignal,
  pause: () => Promise<unknown> = () => sleep(15_000, undefined, { signal }),
): Promise<Found> {
  const first = await findNewest(job, store, signal);
  if (first.at === undefined || Date.now() - Date.parse(first.at) > recentMs) return first;
  await pause();
  const second = await findNewest(job, store, signal);
  return second.at === first.at ? second : { ...second, isGrowing: true };
}

/** No archive continues a dump. So an older backup is better if its archive reaches further, and a standby needs one. */
async function newestUsable(
  archive: Archive,
  folders: string[],
  replays: boolean,
): Promise<string | undefined> {
  const { store, signal } = archive;
  let dump: { folder: string; takenAtMs: number } | undefined;
  for (const folder of folders) {
    if (!(await firstComplete(store, [folder], signal))) continue;
    // The caller reports a damaged manifest, unless it is older than a dump.
    const manifest = await readManifest(store, folder, signal).catch((error: unknown) =>
      isError(error, 'BACKUP_DAMAGED') ? undefined : Promise.reject(error),
    );
    if (manifest?.isDump) dump ??= { folder, takenAtMs: Date.parse(manifest.takenAt) };
    else if (!dump || !replays) return folder;
    else {
      const log = manifest && (await logSince(archive, dirname(folder), manifest));
      return log && log.last.untilMs > dump.takenAtMs ? folder : dump.folder;
    }
  }
  if (dump && !replays)
    throw new QuorateError(
      'LOG_MISSING',
      `${dump.folder} and all older backups are dumps, from which no standby can start`,
    );
  return dump?.folder;
}

/** The backup, with all of the archive that continues it. */
async function latestPointOf(
  job: Finding,
  archive: Archive,
  folder: string,
  manifest: Manifest,
): Promise<{ point: RestorePoint; endMs: number }> {
  const endedMs = Date.parse(manifest.endedAt);
  const log = await logSince(archive, dirname(folder), manifest);
  const replayed = log && log.last.untilMs > endedMs ? log : undefined;
  const point = {
    folder,
    ...(manifest.format === 3 && { snapshots: manifest.snapshots }),
    ...(replayed && { at: new Date(replayed.last.untilMs).toISOString() }),
    needs: await restoreNeeds(job, manifest, replayed?.sizeBytes),
  };
  return { point, endMs: replayed?.last.untilMs ?? endedMs };
}

/** A damaged older backup must not keep a cluster from starting from its snapshots. */
async function fallbackOf(
  job: Finding,
  archive: Archive,
  folder: string,
  newestMs: number,
): Promise<Found['fallback']> {
  const manifest = await readManifest(archive.store, folder, archive.signal).catch((error: unknown) =>
    isError(error, 'BACKUP_DAMAGED') ? undefined : Promise.reject(error),
  );
  if (manifest?.isEncrypted !== job.isEncrypted) return undefined;
  const { point, endMs } = await latestPointOf(job, archive, folder, manifest);
  return endMs >= newestMs
    ? point
    : { ...point, losesSince: isoSeconds(Date.parse(point.at ?? manifest.takenAt)) };
}

/** From when to when one cluster has stored data. */
interface Span {
  firstMs: number;
  lastMs: number;
  /** Its last backup. */
  newest: string | undefined;
}

async function spanOf(archive: Archive, cluster: string): Promise<Span> {
  const { store, signal } = archive;
  const attempts = await attemptsIn(store, cluster, signal);
  const oldest = await firstComplete(store, attempts, signal);
  const newest = await firstComplete(store, attempts.toReversed(), signal);
  const times = [
    ...[oldest, newest].flatMap((folder) => (folder ? timeInName(folder) : [])),
    (await openStretch(archive, await stretchesIn(archive, cluster)))?.first.untilMs,
    (await latestStretch(archive, cluster))?.last.untilMs,
  ]
    .filter((ms) => ms !== undefined)
    .sort((a, b) => a - b);
  return { firstMs: times[0] ?? 0, lastMs: times.at(-1) ?? 0, newest };
}
