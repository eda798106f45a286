import { isDeepStrictEqual } from 'node:util';
import { resourceTypeOf } from '../../kube/definition.ts';
import { lastAnnotations, parseOutcome } from '../../members/backup/last-outcome.ts';
import { type ClusterBackup, withArchive } from '../../members/spec/backup.ts';
import { isFollowing } from '../../members/state/source.ts';
import { parseState, stateAnnotation } from '../../members/state/stored.ts';
import type { Engine, ObserveContext } from '../../reconciler/contract.ts';
import { clusterFact } from '../backup/observe.ts';
import type { FoundSource } from './plan.ts';

interface Restoring {
  database: Engine;
  found: FoundSource;
  /** That of the backup. */
  version: string | undefined;
  /** The backup's name, for a drill without a target time of its own. */
  drilled: string | undefined;
}

/** What depends on how the backup's cluster is now: it may have another major version, and an archive that a drill can replay. */
export async function fromCluster(
  { database, found, version, drilled }: Restoring,
  context: ObserveContext,
): Promise<Partial<FoundSource>> {
  const { clusterSpec, of, origin, kind } = found;
  const { version: running, backup } = (clusterSpec ?? {}) as { version?: string; backup?: ClusterBackup };
  if (version && running && database.copying?.canRestore?.(version, running) === false)
    return { clusterSpec: { ...clusterSpec, version: running.replace(/^[\d.]+/, version) } };
  const isArchived =
    database.copying?.log &&
    withArchive(backup)?.continuous &&
    isDeepStrictEqual(backup?.to, origin.to) &&
    of &&
    origin.folder.includes(of.uid);
  if (!drilled || !isArchived) return {};
  const { kube, key, signal } = context;
  const cluster = await kube.get(resourceTypeOf(database.resource), key.namespace, of.name, signal);
  const state = parseState(cluster?.metadata.annotations?.[stateAnnotation], Number.POSITIVE_INFINITY);
  // The archive need not continue an older backup.
  if (parseOutcome(cluster?.metadata.annotations?.[lastAnnotations.backup])?.name !== drilled) return {};
  // A standby archives nothing.
  if (state.state === 'recorded' && isFollowing(state.notes.source)) return {};
  const archived = await clusterFact(database, { cluster: { kind, name: of.name } }, context);
  return archived?.hosts.length ? { archived } : {};
}
