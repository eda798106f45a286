import { compareVersions } from '../../members/spec/versions.ts';
import { differingFields } from '../../members/status/spec-applied.ts';
import type { World } from './world.ts';

/**
 * The database file of a member. What was deleted and forgotten in it is free for new data, but the file never shrinks by
 * itself, and it is the file that must not reach the quota. To defragment it is to write it anew. Pure.
 */
export interface DatabaseFile {
  sizeBytes: number;
  inUseBytes: number;
}

/** For seconds to minutes a member that defragments serves nobody. For less than this that is not worth it. */
const leastWorthBytes = 100_000_000;

export const isFragmented = ({ sizeBytes, inUseBytes }: DatabaseFile): boolean =>
  // Before etcd 3.4 a member does not tell what is in use.
  inUseBytes > 0 && sizeBytes >= leastWorthBytes && inUseBytes < sizeBytes / 2;

/** The first release of the minor version of this one, or of the next that has any, among those of 3.4, 3.5 and 3.6. */
const releaseFor = (version: string, of34: string, of35: string, of36: string): string =>
  compareVersions(version, '3.6.0') >= 0 ? of36 : compareVersions(version, '3.5.0') >= 0 ? of35 : of34;

/**
 * From this release on an etcd keeps its data and goes on, whatever happens while it defragments (etcd's CHANGELOG-3.4, -3.5 and
 * -3.6). Before, a snapshot that came meanwhile could spoil the file (https://github.com/etcd-io/etcd/pull/20653), and etcd crashed
 * where its volume had no room for the new one (https://github.com/etcd-io/etcd/issues/18810).
 */
export const safeFrom = (version: string): string => releaseFor(version, '3.4.38', '3.5.23', '3.6.5');

export const mayDefragment = (version: string): boolean => compareVersions(version, safeFrom(version)) >= 0;

/**
 * How much of a full database may be in use for it to be defragmented. While nobody can write no snapshot comes, and a small copy
 * finds room, so older releases may, too. But 3.5.0 to 3.5.5 may do again what was done already when they are cut off
 * (https://github.com/etcd-io/etcd/pull/14730), and those before 3.4.4 could spoil the file
 * (https://github.com/etcd-io/etcd/pull/11613).
 */
export function mostInUse(version: string): number {
  if (mayDefragment(version)) return 0.8;
  return compareVersions(version, releaseFor(version, '3.4.4', '3.5.6', '3.6.0')) >= 0 ? 0.5 : 0;
}

/** etcd's own (its `DefaultQuotaBytes`). */
const defaultQuotaBytes = 2 * 1024 ** 3;

const quotaVariable = 'ETCD_QUOTA_BACKEND_BYTES';

/** The values of variables are secret, so of a quota that is given so nothing is known. */
export const hasHiddenQuota = ({ template }: World): boolean =>
  (template.pod.env ?? []).some(({ name }) => name === quotaVariable);

/** The quota of all members; `undefined` where it is not known, or some were made with other settings. */
export function quotaOf(world: World): number | undefined {
  const { variables } = world.template.paths;
  const isOther = (path: string) => path === 'spec.config' || path === variables;
  if (hasHiddenQuota(world) || world.pods.some((pod) => differingFields(world, pod).some(isOther)))
    return undefined;
  return Number(world.spec.config?.['quota-backend-bytes'] ?? 0) || defaultQuotaBytes;
}

/**
 * Whether a member may not be ready just because a database is full, as before 3.4.19. It serves what it can, and a larger quota or a
 * newer version may be what makes room.
 */
export function isJustFull({ facts }: World, name: string): boolean {
  const status = facts.members[name]?.status;
  const alarms = status?.ok ? status.value.alarms : [];
  return alarms.length > 0 && alarms.every(({ kind }) => kind === 'NOSPACE');
}

/** The world, whose clients still come to members of before 3.4.19 when all of these are not ready just because a database is full. */
export function withWayToFull(world: World): World {
  const { pods, template } = world;
  const isShut = pods.every(({ ready }) => !ready) && pods.some(({ name }) => isJustFull(world, name));
  return isShut ? { ...world, template: { ...template, leadsToUnready: true } } : world;
}

/** Whether so large a file would soon be full again. */
export const isNearlyFull = (sizeBytes: number, quota: number): boolean => sizeBytes > quota * 0.9;

/** For so long nobody tries again where a file did not become smaller, in milliseconds. */
const restMs = 6 * 3_600_000;

/** The member that was the last to write its file anew, a while ago, and still has a large one; and until when it is left alone. */
export function notShrunk(world: World): { name: string; untilMs: number } | undefined {
  const { notes, nowMs } = world;
  if (!notes?.defragmented || !isLarge(world, notes.defragmented.name)) return undefined;
  const { name, atMs } = notes.defragmented;
  return nowMs < atMs + restMs ? { name, untilMs: atMs + restMs } : undefined;
}

/** `undefined` while nobody can tell: it may be writing its file anew. */
export function isLarge(world: World, name: string): boolean | undefined {
  const { status, quorum } = world.facts.members[name] ?? {};
  if (!status?.ok || !quorum?.ok) return undefined;
  const { isFragmented = false, database } = status.value;
  return (
    isFragmented ||
    (database !== undefined && isNearlyFull(database.sizeBytes, quotaOf(world) ?? Number.POSITIVE_INFINITY))
  );
}
