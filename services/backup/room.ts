import { QuorateError } from '../../libs/errors/catalogue.ts';
import type { VerifyJob } from '../../libs/members/backup/job.ts';
import type { Manifest } from '../../libs/members/backup/manifest.ts';
import { sizeText } from '../../libs/members/backup/size.ts';

type Sized = { sizeBytes: number; isTar?: true | undefined };

const sum = (some: Sized[]): number => some.reduce((bytes, { sizeBytes }) => bytes + sizeBytes, 0);

/**
 * Throws VOLUME_TOO_SMALL if a restore cannot fit. A tar archive is unpacked as it arrives. Any other file stays on
 * the volume while the database builds its data from it, unless it is used as it is.
 */
export function checkDiskSpace({ roomBytes, isSpread }: VerifyJob, manifest: Manifest, log: Sized[]): void {
  const parts: Sized[] = manifest.parts;
  const copied = isSpread ? 0 : sum(parts.filter(({ isTar }) => !isTar));
  // Each file is whole on some member.
  const data = isSpread ? parts.reduce((most, { sizeBytes }) => Math.max(most, sizeBytes), 0) : sum(parts);
  if (roomBytes === undefined || data + copied + sum(log) <= roomBytes) return;
  const ofLog = sum(log) > 0 ? `, plus ${sizeText(sum(log))} of archived log` : '';
  const needed = `${copied > data / 2 ? 'twice ' : ''}${sizeText(data)} of the backup${ofLog}`;
  throw new QuorateError('VOLUME_TOO_SMALL', `${sizeText(roomBytes)} are less than ${needed}`);
}
