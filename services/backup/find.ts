import { dirname } from 'node:path';
import { QuorateError } from '../../libs/errors/catalogue.ts';
import { logFolder, segmentsIn, segmentsSince } from '../../libs/members/backup/archive-segments.ts';
import type { FindJob, Found } from '../../libs/members/backup/job.ts';
import type { Store } from '../../libs/store/store.ts';
import { backupsIn, readManifest } from './manifests.ts';

/**
 * The newest backup of any cluster that had this name, and how far its archive reaches. It answers that there is none
 * only after a complete listing. An unusable newest backup is an error: an older one would lose writes unnoticed.
 */
export async function findNewest(
  { home, isEncrypted, replays }: FindJob,
  store: Store,
  signal: AbortSignal,
): Promise<Found> {
  const folder = (await backupsIn(store, home, signal)).at(-1);
  if (folder === undefined) return { folder: null };
  const manifest = await readManifest(store, folder, signal);
  if (manifest.isEncrypted !== isEncrypted) {
    const remedy = isEncrypted
      ? 'is not encrypted: add the encryption later'
      : 'is encrypted: set its key in the spec';
    throw new QuorateError('BACKUP_KEY_WRONG', `${folder} ${remedy}`);
  }
  const names = replays ? await store.list(`${dirname(folder)}/${logFolder}`, signal) : [];
  const endMs = segmentsSince(manifest, segmentsIn(names.map(({ name }) => name))).at(-1)?.untilMs ?? 0;
  return { folder, ...(endMs > Date.parse(manifest.endedAt) && { at: new Date(endMs).toISOString() }) };
}
