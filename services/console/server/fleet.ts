import { engineOf, engines } from '../../../libs/engines/index.ts';
import { messageOf } from '../../../libs/errors/catalogue.ts';
import { followClusters, readClusters } from '../../../libs/inspect/fleet/clusters.ts';
import { followDecisions } from '../../../libs/inspect/fleet/decisions.ts';
import {
  type ClusterState,
  createClusterState,
  type KnownCluster,
} from '../../../libs/inspect/fleet/state.ts';
import type { WatchableKube } from '../../../libs/kube/client.ts';
import { formatKey } from '../../../libs/kube/key.ts';
import type { KubeObject } from '../../../libs/kube/object.ts';
import { backupResource } from '../../../libs/members/backup/backup-resource.ts';
import { restoreResource } from '../../../libs/members/backup/restore-resource.ts';
import type { Log } from '../../../libs/service/log.ts';
import { type Cluster, type KeptBackup, nameOf } from '../model/answers.ts';
import { hasMembers, pictureOf } from '../model/picture.ts';

/** The current state of all clusters, watched once for all users. */
export interface Fleet {
  /** Watches one Kubernetes cluster until the signal is aborted. Throws if the first list fails. */
  follow(kube: WatchableKube, log: Log, signal: AbortSignal): Promise<void>;
  /** By `nameOf`. A cluster that has not changed is the same object as before. */
  clusters(): ReadonlyMap<string, Cluster>;
  /** By Kubernetes cluster, why its data is missing or stale. */
  troubles(): ReadonlyMap<string, string>;
}

const shown = engines.filter(
  ({ name, resource }) => hasMembers(name) || resource === backupResource || resource === restoreResource,
);

/** The interval of the API server's health check. A broken watch only goes silent. */
const askEveryMs = 10_000;

export function createFleet(natsUrl: string | undefined): Fleet {
  const states = new Map<ClusterState, string>();
  const troubles = new Map<string, string>();
  const versions = new WeakMap<Cluster, string>();
  let clusters = new Map<string, Cluster>();
  let isStale = false;
  const changed = () => {
    isStale = true;
  };

  function clustersOf(kube: string, state: ClusterState): Cluster[] {
    const known = state.clusters();
    const backups = Map.groupBy(
      known.map(({ resource }) => resource).filter(({ kind }) => kind === backupResource.kind),
      originOf,
    );
    return known
      .filter(({ engine }) => hasMembers(engine))
      .map((cluster) => {
        const {
          kind,
          metadata: { namespace = '', name },
        } = cluster.resource;
        const address = { kube, key: formatKey({ engine: cluster.engine, namespace, name }) };
        const own = backups.get(`${kind}/${namespace}/${name}`) ?? [];
        const version = versionOf(cluster, own);
        const before = clusters.get(nameOf(address));
        if (before && versions.get(before) === version) return before;
        const fresh = {
          ...address,
          picture: pictureOf(cluster, engineOf(cluster.engine)),
          backups: own.map(keptBackup).sort((a, b) => b.time.localeCompare(a.time)),
        };
        versions.set(fresh, version);
        return fresh;
      });
  }

  return {
    troubles: () => troubles,
    clusters() {
      if (!isStale) return clusters;
      const all = [...states].flatMap(([state, kube]) => clustersOf(kube, state));
      clusters = new Map(all.map((cluster) => [nameOf(cluster), cluster]));
      isStale = false;
      return clusters;
    },
    async follow(kube, log, signal) {
      const { id } = kube;
      const note = (trouble: string) => troubles.set(id, `The API server of ${id} ${trouble}`);
      note('is being queried.');
      // A watch covers one namespace or all.
      const scopes = (kube.namespaces ?? [undefined]).map((namespace) => ({
        namespace,
        state: createClusterState(shown),
      }));
      const ask = () =>
        kube.answers(signal).then(
          (isTaken) =>
            isTaken ? troubles.delete(id) : note('rejects the credentials, so the data may be stale.'),
          () => signal.aborted || note('does not respond, so the data may be stale.'),
        );
      let timer: NodeJS.Timeout | undefined;
      try {
        await Promise.all(scopes.map(({ namespace, state }) => readClusters(kube, shown, state, namespace)));
        for (const { state } of scopes) states.set(state, id);
        troubles.delete(id);
        changed();
        timer = setInterval(() => void ask(), askEveryMs);
        await Promise.all([
          ...scopes.map(({ namespace, state }) =>
            followClusters(
              { kube, engines: shown, ...(namespace && { namespace }), log, signal },
              state,
              changed,
            ),
          ),
          natsUrl !== undefined &&
            followDecisions({ natsUrl, kube: id, log, since: 'last', signal }, (decision) => {
              // Of a Backup or Restore, only its resource is shown.
              if (!hasMembers(decision.engine.name)) return;
              const isOf = ({ namespace }: (typeof scopes)[number]) =>
                !namespace || decision.key.split('/')[1] === namespace;
              scopes.find(isOf)?.state.decision(decision);
              changed();
            }),
        ]);
      } catch (error) {
        note(`cannot be used: ${messageOf(error)}`);
        throw error;
      } finally {
        clearInterval(timer);
        if (signal.aborted) troubles.delete(id);
        for (const { state } of scopes) states.delete(state);
        changed();
      }
    },
  };
}

const versionOf = ({ resource, pods, decision, restores }: KnownCluster, backups: KubeObject[]): string =>
  [
    decision?.id,
    JSON.stringify(restores),
    ...[resource, ...pods, ...backups].map(({ metadata }) => metadata.resourceVersion),
  ].join();

/** A backup's source cluster: `<kind>/<namespace>/<name>`. */
function originOf({ metadata, spec }: KubeObject): string {
  const { kind, name } = (spec as { cluster?: { kind?: string; name?: string } } | undefined)?.cluster ?? {};
  return `${kind}/${metadata.namespace}/${name}`;
}

function keptBackup({ metadata: { name, creationTimestamp = '' }, status = {} }: KubeObject): KeptBackup {
  const { state = 'Waiting', size = '', completedAt } = status as Record<string, string | undefined>;
  return { name, state, size, time: completedAt ?? creationTimestamp };
}
