import { retentionMsOfEarlier } from '../../libs/engines/backups.ts';
import type { Manifest } from '../../libs/members/backup/manifest.ts';

/**
 * Whether a database that deletes by age would delete most of some restored data at once. That begins at half of the retention.
 * A younger backup keeps its retention on, because a recovered production cluster would otherwise fill its disks.
 */
export function wouldExpire({ retentionMs, takenAt, cluster }: Manifest, nowMs: number): boolean {
  const shortestMs = retentionMs === undefined ? retentionMsOfEarlier(cluster.kind) : retentionMs;
  return shortestMs !== null && nowMs - Date.parse(takenAt) >= shortestMs / 2;
}
