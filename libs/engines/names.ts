/** The built-in engines, by folder name. Adding one here registers it. */
export const engineNames = [
  'etcd',
  'redis',
  'postgres',
  'mysql',
  'mongodb',
  'zookeeper',
  'kafka',
  'cassandra',
  'nats',
  'app',
] as const;

/** The cluster of `quorate up --example`, for help texts. */
export const exampleCluster = {
  name: 'example-etcd-cluster',
  key: 'etcd/default/example-etcd-cluster',
  /** A command line that prints its resource, edited. */
  edited: "kubectl get etcd example-etcd-cluster -o yaml | sed 's/size: 3/size: 5/'",
  /** A first cluster for the chart's notes. */
  first: {
    apiVersion: 'etcd.database.coreos.com/v1beta2',
    kind: 'EtcdCluster',
    metadata: { name: 'example' },
    spec: { size: 3 },
  },
};
