import { statfs } from 'node:fs/promises';
import { join } from 'node:path';
import { folders, type RestoreNeeds, type VerifyJob } from '../../libs/members/backup/job.ts';
import type { Manifest } from '../../libs/members/backup/manifest.ts';
import type { StoredSnapshot } from '../../libs/members/backup/snapshots/protocol.ts';
import { dataVolume } from '../../libs/members/spec/volumes.ts';
import { wouldExpire } from './retention-age.ts';

/** Measures the disk space that a restore needs. The plan decides what follows, see restored-sizes.ts. */

type Sized = { sizeBytes: number; isTar?: true | undefined };

const sum = (some: Sized[]): number => some.reduce((bytes, { sizeBytes }) => bytes + sizeBytes, 0);

/**
 * A tar archive is unpacked as it arrives. Any other file stays on the volume while the database builds its data from it,
 * unless it is used as it is.
 */
function bytesOfFiles(parts: Sized[], isSpread: boolean): number {
  // Each file is whole on some member.
  if (isSpread) return parts.reduce((most, { sizeBytes }) => Math.max(most, sizeBytes), 0);
  return sum(parts) + sum(parts.filter(({ isTar }) => !isTar));
}

async function usedBytesOf({ volume }: StoredSnapshot): Promise<number> {
  const { blocks, bavail, bsize } = await statfs(join(folders.trial, volume));
  return (blocks - bavail) * bsize;
}

/**
 * The archive is downloaded to the data volume. Only a database that replays from its log volume has a snapshot of that, and
 * then needs the archive there too.
 */
export async function restoreNeeds(
  { isSpread, hasTrialVolumes }: Pick<VerifyJob, 'isSpread' | 'hasTrialVolumes'>,
  manifest: Manifest,
  archiveBytes = 0,
): Promise<RestoreNeeds> {
  const had = {
    version: manifest.version,
    ...(manifest.had && { had: manifest.had }),
    ...(wouldExpire(manifest, Date.now()) && { wouldExpire: true as const }),
  };
  if (manifest.format !== 3) {
    const bytes = bytesOfFiles(manifest.parts, isSpread === true);
    return { ...had, volumes: { [dataVolume]: { bytes, archiveBytes } } };
  }
  const volumes = manifest.snapshots.map(async (snapshot) => {
    const bytes = hasTrialVolumes ? await usedBytesOf(snapshot) : snapshot.sizeBytes;
    return [snapshot.volume, { bytes, archiveBytes }] as const;
  });
  return {
    ...had,
    volumes: Object.fromEntries(await Promise.all(volumes)),
    ...(!hasTrialVolumes && { isEstimate: true }),
  };
}
