import { basename } from 'node:path';
import { Readable } from 'node:stream';
import { json } from 'node:stream/consumers';
import { z } from 'zod';
import { isError, messageOf } from '../../libs/errors/catalogue.ts';
import { segmentName } from '../../libs/members/backup/archive-segments.ts';
import { type BackupJob, clusterFolder, intervalMs, type Taken } from '../../libs/members/backup/job.ts';
import { isoSeconds, timeInName } from '../../libs/members/backup/time-name.ts';
import { latestStretch, measure, openStretch, segmentsOf, split, stretchesIn } from './archive/stretch.ts';
import { type Listed, readCatalog } from './catalog.ts';
import { sharedFolder, verifyChunks } from './chunks/read.ts';
import { inParallel } from './concurrency.ts';
import { readManifest } from './manifests.ts';
import { type Reading, verifyBackup } from './read.ts';
import { readSegment } from './read-log.ts';
import { drain } from './read-object.ts';

/** After a backup: reads the older backups and the archive if that is due, and says what can be restored. */

type Scrubbing = Omit<Reading, 'job'> & { job: BackupJob };

/** The last scrub. It is in the store, because each destination has its own. */
const record = z.object({ atMs: z.number(), isIntact: z.boolean() });

/** What cannot be restored. It stays small, also if every segment is damaged. */
class Damage {
  readonly backups = new Set<string>();
  /** The number of the last damaged segment, by stretch. */
  readonly lastSegment = new Map<string, number>();
  readonly #names: string[] = [];
  #count = 0;
  #cause: string | undefined;

  add(name: string, cause: string): void {
    console.error(`${name} cannot be restored: ${cause}`);
    this.#cause ??= cause;
    if (++this.#count <= 10)
      this.#names.push(basename(name).replace(/^(\d{9}_\w{15})_.*/, 'archive segment $1'));
  }

  /** It must fit into the termination message. The pod's log has all. */
  get text(): string {
    const more = this.#count > 10 ? ` and ${this.#count - 10} more` : '';
    return this.#cause
      ? `${this.#names.join(', ')}${more} cannot be restored: ${this.#cause.slice(0, 300)}`
      : '';
  }
}

/** Any other error says nothing of the data, and ends the scrub. */
function damageOf(error: unknown): string {
  const codes = ['BACKUP_MISSING', 'BACKUP_DAMAGED', 'BACKUP_KEY_WRONG'] as const;
  if (codes.some((code) => isError(error, code))) return messageOf(error);
  throw error;
}

async function scrubBackups(place: Scrubbing, backups: Listed[], damage: Damage): Promise<void> {
  const { job, cipher, store, signal } = place;
  const intact = new Set<string>();
  // A backup with the key of another Secret is restored with that Secret, which this pod does not have.
  const hasKey = ({ manifest }: Listed): boolean =>
    !manifest?.isEncrypted ||
    (cipher !== undefined && (manifest.keySecret ?? job.keySecret) === job.keySecret);
  async function verify(folder: string): Promise<undefined> {
    const manifest = await readManifest(store, folder, signal);
    const own = {
      ...place,
      cipher: manifest.isEncrypted ? cipher : undefined,
      folder,
      job: { ...job, folder },
    };
    await (manifest.format === 2 ? verifyChunks(own, manifest, intact) : verifyBackup(own));
  }
  for (const { folder, manifest, error } of backups.filter(hasKey)) {
    const cause = manifest && folder !== job.folder ? await verify(folder).catch(damageOf) : error;
    if (cause === undefined) continue;
    damage.add(folder, cause);
    damage.backups.add(folder);
  }
}

async function scrubArchive(place: Scrubbing, home: string, damage: Damage): Promise<void> {
  const folders = await stretchesIn(place, home);
  // Another life of the archive may have another Secret too.
  const lifeOf = (stretch = ''): string => stretch.slice(stretch.lastIndexOf('-'));
  for (const folder of folders.filter((each) => lifeOf(each) === lifeOf(folders.at(-1)))) {
    const stretch = await openStretch(place, [folder]);
    if (!stretch) continue;
    await inParallel(segmentsOf(stretch), (segment) =>
      drain(readSegment(place, segment)).catch((error: unknown) => {
        damage.add(segmentName(segment), damageOf(error));
        damage.lastSegment.set(folder, Math.max(segment.number, damage.lastSegment.get(folder) ?? 0));
      }),
    );
    const { missing } = await measure(stretch);
    const next = missing && (await split(stretch, ({ number }) => number < missing.last)).after;
    if (next) damage.add(segmentName(next), 'the segment before it is missing');
  }
}

/** The end of the oldest backup from which the archive leads to the present. */
async function pitrSince(
  place: Scrubbing,
  home: string,
  backups: Listed[],
  damage: Damage,
): Promise<string | undefined> {
  const stretch = await latestStretch(place, home);
  if (!stretch) return undefined;
  const broken = Math.max(
    (await measure(stretch)).missing?.last ?? 0,
    damage.lastSegment.get(stretch.folder) ?? 0,
  );
  // A file is needed from its beginning, so the one with the damage is lost as a whole.
  const lost = broken > 0 && (await split(stretch, ({ number }) => number <= broken)).before;
  const first = lost ? (await split(stretch, ({ file }) => file <= lost.file)).after : stretch.first;
  const oldest = backups.findLast(
    ({ folder, manifest }) =>
      first &&
      manifest?.logFile !== undefined &&
      manifest.logFile >= first.file &&
      Date.parse(manifest.takenAt) >= timeInName(stretch.folder) &&
      !damage.backups.has(folder),
  );
  return oldest?.manifest && isoSeconds(Date.parse(oldest.manifest.endedAt) + 999);
}

/** `isSuspect`: the backup has met a damaged chunk. Never rejects, because the new backup is complete. */
export async function survey(
  place: Scrubbing,
  isSuspect: boolean,
): Promise<Pick<Taken, 'damage' | 'pitrSince'>> {
  const { job, store, signal } = place;
  const [home, nowMs] = [clusterFolder(job.cluster), timeInName(job.folder)];
  const name = `${sharedFolder(home)}/scrub.json`;
  const last = await store
    .read(name, signal)
    .then(json)
    .then(record.parse)
    .catch(() => undefined);
  // An hour early, or a backup that starts a second sooner than the last would skip it.
  const isDue =
    isSuspect ||
    last?.isIntact === false ||
    (job.scrub !== undefined && Math.abs(nowMs - (last?.atMs ?? 0)) > intervalMs[job.scrub] - 3_600_000);
  const note = (isIntact: boolean) =>
    store.write(
      name,
      Readable.from([Buffer.from(JSON.stringify({ atMs: nowMs, isIntact }))], { objectMode: false }),
      signal,
    );
  try {
    if (isDue) await note(false);
    const catalog = await readCatalog(store, home, signal);
    const damage = new Damage();
    if (isDue) {
      await scrubBackups(place, catalog, damage);
      await scrubArchive(place, home, damage);
      if (damage.text === '') await note(true);
    }
    const since = await pitrSince(place, home, catalog, damage);
    return { ...(isDue && { damage: damage.text }), ...(since && { pitrSince: since }) };
  } catch (error) {
    return isDue ? { damage: `the older backups could not be read: ${messageOf(error).slice(0, 300)}` } : {};
  }
}
