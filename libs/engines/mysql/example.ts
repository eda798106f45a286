import type { Example } from '../../sdk/internal/plan.ts';
import { servers } from './local-programs.ts';

export const example: Example = {
  file: 'mysql.yaml',
  required: { tls: {}, convertToInnodb: true },
  sizes: { resources: { server: { requests: { cpu: '500m', memory: '2Gi' }, limits: { memory: '2Gi' } } } },
  servers,
  tries: [
    [
      'Inspect the cluster; describe shows what was done and why:',
      'kubectl get mysql,pods && kubectl describe mysql example-mysql',
    ],
    [
      'Write on the primary and read on a replica:',
      `kubectl exec example-mysql-1 -- mysql --defaults-file=/data/client.cnf -e 'CREATE DATABASE app; CREATE TABLE app.greetings SELECT now() AS at'`,
      `kubectl exec example-mysql-2 -- mysql --defaults-file=/data/client.cnf -e 'TABLE app.greetings'`,
    ],
    [
      'Delete the primary and watch the failover:',
      'kubectl delete pod example-mysql-1 --wait=false && npx quorate status --watch',
    ],
  ],
};
