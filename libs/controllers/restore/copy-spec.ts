import type { RestoreSpec } from '../../members/backup/restore-resource.ts';
import type { ClusterBackup } from '../../members/spec/backup.ts';
import type { BackupDriver } from '../../reconciler/backup.ts';

/** The spec of the cluster that a Restore creates. Without overrides, it must be valid whenever its source's is. Pure. */

interface SourceSpec {
  storage?: object;
  config?: object;
  tls?: { secret?: string };
  backup?: ClusterBackup;
  paused?: boolean;
}

type Smallest = Pick<BackupDriver, 'smallest' | 'smallestRefuses'>;

export const copySpec = (
  { drill, cluster }: RestoreSpec,
  source: SourceSpec | null,
  driver: Smallest & Pick<BackupDriver, 'notCopied'>,
): object => ({
  ...source,
  // The copy must not claim the DNS name of its source.
  externalAccess: undefined,
  ...Object.fromEntries((driver.notCopied ?? []).map((field) => [field, undefined])),
  stopped: undefined,
  ...(source?.paused && { paused: undefined }),
  source: undefined,
  ...(drill && drillSpec(source ?? {}, driver)),
  ...cluster.spec,
  ...((drill || cluster.temporary) && { storage: unretained(source?.storage, cluster.spec?.['storage']) }),
});

/** A temporary cluster's PVCs are deleted with it, unless its own `storage` asks to keep them. That replaces the source's. */
const unretained = (ofSource: object | undefined, own: unknown): object =>
  own === undefined ? { ...ofSource, keepAfterDelete: 0 } : { keepAfterDelete: 0, ...Object(own) };

/** For `cluster.spec` of the Restore that recovers a scratch cluster. Only Quorate's pods can connect to it. `null` removes a field. */
export function scratchSpec(source: SourceSpec, driver: Smallest): object {
  const closed = { networkPolicy: { clients: [] }, allowOpenPorts: undefined };
  const fields = { ...drillSpec(source, driver), tenants: undefined, ...closed };
  return Object.fromEntries(Object.entries(fields).map(([field, value]) => [field, value ?? null]));
}

/** The smallest cluster that the database allows. */
function drillSpec(
  { config = {}, tls, backup }: SourceSpec,
  { smallest, smallestRefuses }: Smallest,
): object {
  const { config: own }: SourceSpec = smallest;
  const kept = Object.entries(config).filter(([name]) => !smallestRefuses || !name.match(smallestRefuses));
  return {
    ...smallest,
    ...((own || smallestRefuses) && { config: { ...Object.fromEntries(kept), ...own } }),
    // The user's certificate does not cover the drill's names.
    ...(tls?.secret !== undefined && { tls: {} }),
    // Without a schedule, it writes nothing there.
    backup: backup?.pods && { to: backup.to, pods: backup.pods },
    deletionProtection: undefined,
    // Strict needs a second member.
    durability: undefined,
    maintenance: undefined,
    pooler: undefined,
  };
}
