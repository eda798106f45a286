/** Every database that Quorate runs, by the name of its folder here. A new one runs as soon as it is in this list. */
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

/** A cluster of the first of them, for texts that need an example: the one that `quorate up --example` brings up. */
export const exampleCluster = {
  name: 'example-etcd-cluster',
  key: 'etcd/default/example-etcd-cluster',
  /** A command line that prints its resource, edited. */
  edited: "kubectl get etcd example-etcd-cluster -o yaml | sed 's/size: 3/size: 5/'",
  /** One to begin with on a Kubernetes that pulls images, for the notes of the chart. */
  first: {
    apiVersion: 'etcd.database.coreos.com/v1beta2',
    kind: 'EtcdCluster',
    metadata: { name: 'example' },
    spec: { size: 3 },
  },
};
