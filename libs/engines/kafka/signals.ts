import { amountOf, rateOf, type Signals } from '../../sdk/internal/plan.ts';
import { lagGauge } from './lag/gauges.ts';

const ofCluster = (gauge: string): string => `sum by (cluster_namespace, engine, cluster) (${gauge}{$scope})`;

const offline = 'kafka_controller_kafkacontroller_offlinepartitionscount';
const underMinIsr = 'kafka_server_replicamanager_underminisrpartitioncount';

/** The series without a topic is the sum of the others. */
const ofBroker = (name: string): string =>
  `sum by (member) (rate(kafka_server_brokertopicmetrics_${name}_total{$scope,topic=""}[$__rate_interval]))`;

/** Two workers report it for a while, when the sampling moves from one to the other. */
const lag = (offset = ''): string =>
  `max by (kube, cluster_namespace, engine, cluster, group, topic) (${lagGauge.name}{$scope}${offset})`;

export const signals: Signals = {
  product: 'Kafka',
  alerts: [
    {
      name: 'QuorateKafkaPartitionsUnwritable',
      measure: `${ofCluster(offline)} + ${ofCluster(underMinIsr)}`,
      firesIf: '> 0',
      for: '5m',
      severity: 'critical',
      summary: '{{ $value }} partitions have no leader, or fewer in-sync replicas than min.insync.replicas',
      entry: 'kafka-partitions-refuse-writes',
    },
    {
      name: 'QuorateKafkaConsumerLagging',
      // A group that works off a backlog needs no attention, however large that is.
      measure: `${lag()} >= ${lag(' offset 5m')}`,
      firesIf: '> 1000',
      for: '10m',
      severity: 'warning',
      summary:
        'the group {{ $labels.group }} is {{ $value }} messages behind on {{ $labels.topic }}, and is not catching up',
      entry: 'a-kafka-consumer-lags',
    },
  ],
  panels: [
    { title: 'Messages in', unit: 'ops', queries: { '': ofBroker('messagesin') } },
    { title: 'Network', unit: 'Bps', queries: { in: ofBroker('bytesin'), out: ofBroker('bytesout') } },
    {
      title: 'Partitions in trouble',
      queries: {
        'under-replicated': amountOf('kafka_server_replicamanager_underreplicatedpartitions'),
        'under min ISR': amountOf(underMinIsr),
        offline: amountOf(offline),
      },
    },
    {
      title: 'Partitions',
      queries: {
        replicas: amountOf('kafka_server_replicamanager_partitioncount'),
        leaders: amountOf('kafka_server_replicamanager_leadercount'),
      },
    },
    {
      title: 'ISR shrinks',
      unit: 'ops',
      queries: { '': rateOf('kafka_server_replicamanager_isrshrinks_total') },
    },
    { title: 'Log size', unit: 'bytes', queries: { '': amountOf('kafka_log_log_size') } },
    {
      title: 'JVM memory',
      unit: 'bytes',
      queries: { '{{area}}': amountOf('jvm_memory_used_bytes', 'area') },
    },
  ],
};
