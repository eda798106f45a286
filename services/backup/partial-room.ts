import { sizeText } from '../../libs/members/backup/size.ts';
import { fillingShare } from '../../libs/members/facts/volume-use.ts';

/** Whether the copy of a database or table fits on a member's data volume. Pure. */

/** A copy may fill this share of a volume. Applications write meanwhile. */
const fullShare = 0.9;

interface Volume {
  usedBytes: number;
  capacityBytes: number;
  maxBytes?: number | undefined;
}

/** `undefined` if it fits. `reservedBytes`: what the server needs to stay free. */
export function lackOfRoom(
  { usedBytes, capacityBytes, maxBytes = 0 }: Volume,
  { bytes, reservedBytes = 0 }: { bytes: number; reservedBytes?: number },
): string | undefined {
  const needs = `the copy needs about ${sizeText(bytes)} on each member`;
  const free = Math.max(0, fullShare * Math.max(capacityBytes, maxBytes) - usedBytes);
  if (bytes > free)
    return `${needs}, and ${sizeText(free)} are left until the volume is ${100 * fullShare} % full: raise the cluster's storage.size or storage.max`;
  // A volume that grows is at its fullest just before that.
  const fullest = Math.min(
    usedBytes + bytes,
    maxBytes > capacityBytes ? fillingShare * capacityBytes : Infinity,
  );
  if (capacityBytes - fullest >= reservedBytes) return undefined;
  return `${needs}, and the server builds indexes only while ${sizeText(reservedBytes)} more are free: raise the cluster's storage.size`;
}
