import { Counter, Gauge, type Registry } from 'prom-client';
import { z } from 'zod';
import { parseEventSubject } from '../../libs/bus/subjects.ts';
import type { KubeObject } from '../../libs/kube/object.ts';
import { failoversField } from '../../libs/reconciler/failovers.ts';
import { healthFields, type MemberHealth } from '../../libs/reconciler/health.ts';

/**
 * The metrics that every database cluster has. They are read from the status of its resource, so they survive restarts,
 * and all watchers agree.
 */

const names = z.array(z.string()).default([]);

/** Only a database cluster has `members`. Messages are dropped, to save memory. */
const statusSchema = z.object({
  phase: z.string(),
  members: z.object({ ready: names, unready: names }),
  conditions: z.array(z.object({ type: z.string(), status: z.string(), reason: z.string().default('') })),
  ...healthFields,
  failovers: failoversField,
});

type Status = z.infer<typeof statusSchema>;

/** A value, and its labels beside the cluster's. It is omitted if unknown. */
type Sample = [value: number | undefined, labels?: Record<string, string>];

interface FleetMetric {
  name: string;
  help: string;
  labels?: string[];
  samples(status: Status): Sample[];
}

const ofMembers =
  (read: (member: MemberHealth) => Sample | undefined) =>
  ({ topology = [] }: Status): Sample[] =>
    topology.map((member) => {
      const [value, labels] = read(member) ?? [];
      return [value, { member: member.name, ...labels }];
    });

const secondsOf = (time: string | undefined): number | undefined =>
  time === undefined ? undefined : Date.parse(time) / 1000;

const fleet: FleetMetric[] = [
  {
    name: 'quorate_cluster_phase',
    help: 'Always 1. The label gives status.phase',
    labels: ['phase'],
    samples: ({ phase }) => [[1, { phase }]],
  },
  {
    name: 'quorate_cluster_condition',
    help: '1 if the condition is True, 0 if it is False. An Unknown one is omitted',
    labels: ['condition', 'reason'],
    samples: ({ conditions }) =>
      conditions.map(({ type, status, reason }) => [
        status === 'Unknown' ? undefined : Number(status === 'True'),
        { condition: type, reason },
      ]),
  },
  {
    name: 'quorate_cluster_fault_tolerance',
    help: 'How many more members may be lost before the cluster is unavailable. Negative if it is already unavailable',
    samples: ({ faultTolerance }) => [[faultTolerance]],
  },
  {
    name: 'quorate_member_ready',
    help: 'Whether the member is ready (1 or 0)',
    labels: ['member'],
    samples: ({ members: { ready, unready } }) =>
      [...ready, ...unready].map((member) => [Number(ready.includes(member)), { member }]),
  },
  {
    name: 'quorate_member_role',
    help: "Always 1. The label gives the role that the member reports, in the database's own term",
    labels: ['member', 'role'],
    samples: ofMembers(({ role }) => (role === undefined ? undefined : [1, { role }])),
  },
  {
    name: 'quorate_member_replication_in_sync',
    help: 'Whether a replica keeps up (1 or 0). The state is InSync, Behind or Disconnected',
    labels: ['member', 'state'],
    samples: ofMembers(({ replication: state }) => state && [Number(state === 'InSync'), { state }]),
  },
  {
    name: 'quorate_member_replication_lag',
    help: 'Lower bound of the lag, a power of ten in seconds, entries or bytes. 0, without a unit, while a replica is in sync',
    labels: ['member', 'unit'],
    samples: ofMembers(({ lag, replication }) =>
      lag ? [lag.over, { unit: lag.unit }] : [replication === 'InSync' ? 0 : undefined],
    ),
  },
  {
    name: 'quorate_member_volume_used_bytes',
    help: "Used space on the member's volume, rounded up",
    labels: ['member'],
    samples: ofMembers(({ volume }) => [volume?.usedBytes]),
  },
  {
    name: 'quorate_member_volume_capacity_bytes',
    help: "Size of the member's volume",
    labels: ['member'],
    samples: ofMembers(({ volume }) => [volume?.capacityBytes]),
  },
  {
    name: 'quorate_failovers_total',
    help: 'Failovers since the cluster was created. Planned switchovers are not counted',
    samples: ({ failovers }) => [[failovers?.count]],
  },
  {
    name: 'quorate_failover_seconds_total',
    help: 'Sum of the durations of the failovers that quorate_failovers_total counts, each from finding the primary lost to finding its successor',
    samples: ({ failovers }) => [[failovers?.totalSeconds]],
  },
  {
    name: 'quorate_failover_last_timestamp_seconds',
    help: 'End of the latest failover',
    samples: ({ failovers }) => [[secondsOf(failovers?.last?.at)]],
  },
  {
    name: 'quorate_failover_last_duration_seconds',
    help: 'Duration of the latest failover',
    samples: ({ failovers }) => [[failovers?.last?.seconds]],
  },
  {
    name: 'quorate_certificate_expiry_timestamp_seconds',
    help: 'End of validity of the certificate or CA certificate that expires first',
    samples: ({ certificate }) => [[secondsOf(certificate?.notAfter)]],
  },
  {
    name: 'quorate_certificate_start_timestamp_seconds',
    help: 'Start of validity of the certificate or CA certificate that expires first',
    samples: ({ certificate }) => [[secondsOf(certificate?.notBefore)]],
  },
];

interface Cluster {
  labels: { kube: string; cluster_namespace: string; engine: string; cluster: string };
  status: Status;
}

export interface FleetMetrics {
  /** See `seen` of `runWatcher`. */
  see(subject: string, resource?: KubeObject): void;
  /** For a Kubernetes cluster that is no longer managed. */
  forget(kube: string): void;
}

export function fleetMetrics(registry: Registry): FleetMetrics {
  const clusters = new Map<string, Cluster>();
  for (const { name, help, labels = [], samples } of fleet) {
    const labelNames = ['kube', 'cluster_namespace', 'engine', 'cluster', ...labels];
    const about = {
      name,
      help: `${help}. By ${labelNames.join(', ')}. Every watcher reports the same value`,
      labelNames,
      registers: [registry],
      collect(): void {
        metric.reset();
        for (const { labels: whose, status } of clusters.values())
          for (const [value, own] of samples(status))
            if (value !== undefined) metric.inc({ ...whose, ...own }, value);
      },
    };
    const metric: Counter | Gauge = name.endsWith('_total') ? new Counter(about) : new Gauge(about);
  }
  return {
    see(subject, resource) {
      clusters.delete(subject);
      // The status of a cluster that is being deleted is no longer updated.
      if (!resource || resource.metadata.deletionTimestamp !== undefined) return;
      const { data: status } = statusSchema.safeParse(resource['status']);
      const parts = status && parseEventSubject(subject);
      if (!status || !parts) return;
      const { kube, namespace, engine, cluster } = parts;
      clusters.set(subject, { labels: { kube, cluster_namespace: namespace, engine, cluster }, status });
    },
    forget(kube) {
      for (const [subject, { labels }] of clusters) if (labels.kube === kube) clusters.delete(subject);
    },
  };
}
