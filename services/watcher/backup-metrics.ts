import { Gauge, type Registry } from 'prom-client';
import { parseEventSubject } from '../../libs/bus/subjects.ts';
import type { KubeObject } from '../../libs/kube/object.ts';
import { lastAnnotations, type Outcome, parseOutcome } from '../../libs/members/backup/last-outcome.ts';

interface Outcomes {
  labels: { kube: string; cluster_namespace: string; engine: string; cluster: string };
  backup: Outcome | undefined;
  drill: Outcome | undefined;
}

const successOf = (last: Outcome) => (last.isComplete ? last : last.lastComplete);

function successSeconds(last: Outcome): number | undefined {
  const success = successOf(last);
  return success && Date.parse(success.at) / 1000;
}

const failed = ({ isComplete }: Outcome): number => Number(!isComplete);

/**
 * The result of each cluster's latest backup and drill. It is read from the resources, so the metrics survive restarts.
 */
export function backupMetrics(registry: Registry) {
  const clusters = new Map<string, Outcomes>();
  const gauge = (
    of: 'backup' | 'drill',
    name: string,
    what: string,
    read: (last: Outcome) => number | undefined,
  ) =>
    new Gauge({
      name: `quorate_${of}_${name}`,
      help: `${what}, by kube, cluster_namespace, engine and cluster. Every watcher reports the same value`,
      labelNames: ['kube', 'cluster_namespace', 'engine', 'cluster'],
      registers: [registry],
      collect() {
        this.reset();
        for (const { labels, [of]: last } of clusters.values()) {
          const value = last && read(last);
          if (value !== undefined) this.set(labels, value);
        }
      },
    });
  gauge('backup', 'failed', 'Whether the latest backup failed (1 or 0)', failed);
  gauge(
    'backup',
    'success_timestamp_seconds',
    'Completion time of the last successful backup',
    successSeconds,
  );
  gauge('drill', 'failed', 'Whether the latest drill (restore test) failed (1 or 0)', failed);
  gauge(
    'drill',
    'success_timestamp_seconds',
    'Time of the last successful drill (restore test)',
    successSeconds,
  );
  gauge(
    'drill',
    'success_duration_seconds',
    'Time that the last successful drill took until the restored cluster was available',
    (last) => successOf(last)?.servedSeconds,
  );

  return {
    /** See `seen` of `runWatcher`. */
    see(subject: string, resource?: KubeObject): void {
      const { [lastAnnotations.backup]: backup, [lastAnnotations.drill]: drill } =
        resource?.metadata.annotations ?? {};
      const parts = (backup ?? drill) === undefined ? undefined : parseEventSubject(subject);
      clusters.delete(subject);
      if (!parts) return;
      const { kube, namespace, engine, cluster } = parts;
      const labels = { kube, cluster_namespace: namespace, engine, cluster };
      clusters.set(subject, { labels, backup: parseOutcome(backup), drill: parseOutcome(drill) });
    },
    /** For a Kubernetes cluster that is no longer managed. */
    forget(kube: string): void {
      for (const [subject, { labels }] of clusters) if (labels.kube === kube) clusters.delete(subject);
    },
  };
}
