import { statfs } from 'node:fs/promises';
import { retentionOf, retentionSettings } from '../../../libs/bus/retention.ts';
import { reservedBytes } from '../../../libs/bus/streams.ts';
import { QuorateError } from '../../../libs/errors/catalogue.ts';
import { sizeText } from '../../../libs/members/backup/size.ts';

/** nats-server gives JetStream this share of the disk space that is free when it starts. */
const jetStreamShare = 0.75;

/** Throws BUS_NO_SPACE if a nats-server in `dir` would refuse Quorate's streams. The services would then wait for ever. */
export async function assertNatsHasSpace(
  dir: string,
  environment: Record<string, string | undefined>,
): Promise<void> {
  const settings = retentionSettings.safeParse(environment);
  // The services report an invalid setting themselves.
  if (!settings.success) return;
  const neededBytes = reservedBytes(retentionOf(settings.data)) / jetStreamShare;
  const { bavail, bsize } = await statfs(dir);
  const freeBytes = bavail * bsize;
  if (freeBytes >= neededBytes) return;
  const detail = `${dir} has ${sizeText(freeBytes)} free, and needs ${sizeText(neededBytes)}`;
  throw new QuorateError('BUS_NO_SPACE', detail);
}
