import type { Example } from '../../sdk/internal/plan.ts';
import { servers } from './local-programs.ts';

export const example: Example = {
  file: 'redis.yaml',
  servers,
  required: { password: {}, tls: {} },
  sizes: { pod: { resources: { requests: { cpu: '250m', memory: '1Gi' }, limits: { memory: '1Gi' } } } },
  tries: [
    [
      'Inspect the cluster; describe shows what Quorate did and why:',
      'kubectl get redis,pods && kubectl describe redis example-redis',
    ],
    [
      'Write on one node and read on another; the pod has the password, and -c follows the key to its shard:',
      'kubectl exec example-redis-1 -- redis-cli -c set greeting hello',
      'kubectl exec example-redis-3 -- redis-cli -c get greeting',
    ],
    [
      'Spread the keys over four shards:',
      `kubectl patch redis example-redis --type=merge --patch='{"spec":{"shards":4}}'`,
    ],
    [
      'Delete a pod and watch the cluster recover:',
      'kubectl delete pod example-redis-1 --wait=false && npx quorate status --watch',
    ],
  ],
};
