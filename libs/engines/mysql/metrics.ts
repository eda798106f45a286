import { type MetricsSource, metricsUser } from '../../sdk/internal/plan.ts';
import { clientPort } from './pod/start.ts';

export const metrics = {
  port: 9104,
  exporter: {
    image: 'quay.io/prometheus/mysqld-exporter:v0.18.0',
    program: '/bin/mysqld_exporter',
    hasShell: true,
    // No flag turns off /probe, or the parameter `target` of /metrics.
    innerPort: 19_104,
    login: {
      passwordVariable: 'MYSQLD_EXPORTER_PASSWORD',
      // The exporter's manual grants SELECT on all data, which these collectors do not need.
      rights: ['PROCESS, REPLICATION CLIENT ON *.*', 'SELECT ON performance_schema.*'],
    },
    args: () => [
      `--mysqld.address=127.0.0.1:${clientPort}`,
      `--mysqld.username=${metricsUser}`,
      // This turns TLS on, which MySQL always accepts.
      '--tls.insecure-skip-verify',
      '--collect.perf_schema.replication_group_members',
      '--collect.perf_schema.replication_group_member_stats',
    ],
  },
} satisfies MetricsSource;
