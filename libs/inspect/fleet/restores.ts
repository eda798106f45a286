import type { KubeObject } from '../../kube/object.ts';

/** A restore of one database or table that runs, or still keeps what it has replaced. */
export interface PartialRestoreView {
  name: string;
  isRunning: boolean;
  message: string;
}

interface Restore {
  spec?: { database?: object; cluster?: { namespace?: string; name?: string } };
  status?: {
    state?: string;
    database?: { kept?: string };
    conditions?: { type: string; message?: string }[];
  };
}

/**
 * By `NAMESPACE/NAME` of the cluster that they restore into. A tenant's Restore is left out: the Restore that does its work is in the
 * cluster's namespace. Pure.
 */
export function partialRestoresOf(restores: Iterable<KubeObject>): Map<string, PartialRestoreView[]> {
  const found = new Map<string, PartialRestoreView[]>();
  for (const restore of restores) {
    const { name, namespace = 'default' } = restore.metadata;
    const { spec: { database, cluster } = {}, status = {} } = restore as Restore;
    if (!database || (cluster?.namespace ?? namespace) !== namespace) continue;
    const isRunning = status.state !== 'Complete' && status.state !== 'Failed';
    if (!isRunning && status.database?.kept === undefined) continue;
    const { message = 'not begun yet' } = status.conditions?.find(({ type }) => type === 'Complete') ?? {};
    const key = `${namespace}/${cluster?.name}`;
    found.set(key, [...(found.get(key) ?? []), { name, isRunning, message }]);
  }
  return found;
}
