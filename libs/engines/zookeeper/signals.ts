import { amountOf, rateOf, type Signals } from '../../sdk/plan.ts';

export const signals: Signals = {
  product: 'ZooKeeper',
  alerts: [],
  panels: [
    {
      title: 'Packets',
      unit: 'ops',
      queries: { in: rateOf('packets_received'), out: rateOf('packets_sent') },
    },
    { title: 'Average latency', unit: 's', queries: { '': `${amountOf('avg_latency')} / 1000` } },
    {
      title: 'Clients',
      queries: {
        connections: amountOf('num_alive_connections'),
        'queued requests': amountOf('outstanding_requests'),
      },
    },
    {
      title: 'Data',
      queries: {
        znodes: amountOf('znode_count'),
        ephemeral: amountOf('ephemerals_count'),
        watches: amountOf('watch_count'),
      },
    },
  ],
};
