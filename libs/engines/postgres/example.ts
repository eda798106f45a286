import type { Example } from '../../sdk/internal/plan.ts';
import { servers } from './local-programs.ts';

export const example: Example = {
  file: 'postgres.yaml',
  servers,
  required: { tls: {} },
  sizes: { pod: { resources: { requests: { cpu: '500m', memory: '2Gi' }, limits: { memory: '2Gi' } } } },
  tries: [
    [
      'Inspect the cluster; describe shows what was done and why:',
      'kubectl get postgres,pods && kubectl describe postgres example-postgres',
    ],
    [
      'Write on the primary and read on a replica:',
      `kubectl exec example-postgres-1 -- psql app -c 'CREATE TABLE greetings AS SELECT now()'`,
      `kubectl exec example-postgres-2 -- psql app -c 'TABLE greetings'`,
    ],
    [
      'Delete the primary and watch the failover:',
      'kubectl delete pod example-postgres-1 --wait=false && npx quorate status --watch',
    ],
  ],
};
