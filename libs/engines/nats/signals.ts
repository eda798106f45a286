import { amountOf, connectionsHigh, nearLimit, rateOf, type Signals } from '../../sdk/plan.ts';

const [stored, storeLimit] = [
  'gnatsd_varz_jetstream_stats_storage',
  'gnatsd_varz_jetstream_config_max_storage',
];

export const signals: Signals = {
  product: 'NATS',
  alerts: [
    connectionsHigh('Nats', 'gnatsd_varz_connections{$scope}', 'gnatsd_varz_max_connections{$scope}'),
    nearLimit(
      'QuorateNatsStoreHigh',
      'max_file_store',
      `${stored}{$scope}`,
      `${storeLimit}{$scope}`,
      'the-disk-is-full',
    ),
  ],
  panels: [
    {
      title: 'Messages',
      unit: 'ops',
      queries: { in: rateOf('gnatsd_varz_in_msgs'), out: rateOf('gnatsd_varz_out_msgs') },
    },
    {
      title: 'Connections',
      queries: { clients: amountOf('gnatsd_varz_connections'), routes: amountOf('gnatsd_varz_routes') },
    },
    { title: 'Slow consumers', unit: 'ops', queries: { '': rateOf('gnatsd_varz_slow_consumers') } },
    {
      title: 'JetStream storage',
      unit: 'bytes',
      queries: { used: amountOf(stored), limit: amountOf(storeLimit) },
    },
    { title: 'Memory', unit: 'bytes', queries: { '': amountOf('gnatsd_varz_mem') } },
  ],
};
