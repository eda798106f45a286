import type { MetricsSource } from '../../sdk/plan.ts';

/** The exporter reads the monitoring port, which has no login. */
export const metrics = {
  port: 7777,
  exporter: {
    image: 'docker.io/natsio/prometheus-nats-exporter:0.20.1',
    program: '/prometheus-nats-exporter',
    hasShell: true,
    args: ({ ports }) => [
      ...['-varz', '-healthz', '-jsz=all', '-use_internal_server_name'],
      `http://127.0.0.1:${ports['monitor']}`,
    ],
  },
} satisfies MetricsSource;
