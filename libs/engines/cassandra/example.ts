import type { Example } from '../../sdk/internal/plan.ts';
import { servers } from './local-programs.ts';

export const example: Example = {
  file: 'cassandra.yaml',
  servers,
  required: { tls: {} },
  sizes: { pod: { resources: { requests: { cpu: '500m', memory: '4Gi' }, limits: { memory: '4Gi' } } } },
  tries: [
    [
      'Inspect the cluster; describe shows what Quorate did and why:',
      'kubectl get cassandras,pods && kubectl describe cassandra example-cassandra',
    ],
    ['See the ring:', 'kubectl exec example-cassandra-1 -- nodetool status'],
    [
      'Scale out to four members; the new one streams its share of the data:',
      'kubectl scale cassandra example-cassandra --replicas=4',
    ],
    [
      'Write, and read:',
      `kubectl get secret example-cassandra-app -o jsonpath='{.data.password}' | base64 --decode | kubectl exec -i example-cassandra-1 -- sh -c 'cqlsh -u app -p "$(cat)" example-cassandra-client -e "$1"' cql "CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3}; CREATE TABLE shop.orders (id text PRIMARY KEY, what text); INSERT INTO shop.orders (id, what) VALUES ('1', 'a book'); SELECT * FROM shop.orders"`,
    ],
  ],
};
