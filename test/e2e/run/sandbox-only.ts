/**
 * These test forecasts, commands or database internals, not Kubernetes. On a real Kubernetes they run only when named. The
 * soak runs them in the sandbox, and all other files on four nodes.
 */
export const sandboxOnly: string[] = [
  ...['plan', 'plan-settings', 'waves', 'pages', 'settings', 'mishaps', 'recover'],
  ...['pitr', 'interrupted', 'initial-data', 'stores', 'etcd-full'],
  ...['images', 'major-version', 'pg-upgrade', 'postgres-cutover', 'postgres-workload', 'promotion'],
  ...['sessions', 'dead-clients', 'mysql-settings', 'mysql-source-archive', 'mongodb', 'mongodb-physical'],
  ...['postgres', 'postgres-peers', 'kafka', 'kafka-listeners', 'cassandra', 'cassandra-backups'],
];
